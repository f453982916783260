package folkmoot.node.s3;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import com.typesafe.config.ConfigFactory;
import folkmoot.deploy.S3Server;
import folkmoot.deploy.StubNode;
import folkmoot.embedded.EmbeddedNode;
import folkmoot.node.Poll;
import folkmoot.protocol.access.AccessTokens;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

@Tag("slow")
@Tag("long")
class ArchiveSecretsTest {
  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final String CAUSE = "403 InvalidAccessKeyId";

  @TempDir private Path folder;
  private final List<String> said = new CopyOnWriteArrayList<>();
  private final AppenderBase<ILoggingEvent> appender =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent line) {
          said.add(
              line.getFormattedMessage() + ThrowableProxyUtil.asString(line.getThrowableProxy()));
        }
      };

  private String get(EmbeddedNode node, String path) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.httpPort() + path))
            .header("Authorization", "Bearer ops")
            .build();
    String body = HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join().body();
    said.add(body);
    return body;
  }

  private EmbeddedNode start() throws IOException {
    Path access =
        Files.writeString(folder.resolve("access"), "ops admin * " + AccessTokens.hash("ops"));
    Map<String, String> settings =
        Map.of(
            "gateway.access.file",
            access.toString(),
            "archive.target",
            "s3://archive/a",
            "archive.every",
            "1s");
    return EmbeddedNode.builder(folder.resolve("data"))
        .settings(ConfigFactory.parseMap(settings).atPath("folkmoot"))
        .start();
  }

  @Test
  void aNodeRepeatsNoKeyThatTheStoreQuotesInItsRefusal() throws IOException {
    String refusal =
        "<Error><Code>InvalidAccessKeyId</Code><Message>%s %s</Message></Error>"
            .formatted(S3Server.KEY_ID, S3Server.SECRET);
    Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    Level usual = root.getLevel();
    root.setLevel(Level.INFO);
    appender.start();
    root.addAppender(appender);
    try (StubNode store = new StubNode(asked -> new StubNode.Answer(403, refusal))) {
      S3Server.directSdkTo(store.port());
      try (EmbeddedNode node = start()) {
        for (String path : List.of("/v1/cluster/archive", "/v1/cluster"))
          Poll.untilAsserted(() -> assertThat(get(node, path)).contains(CAUSE));
        for (String path : List.of("/status", "/metrics", "/v1/runbooks/archive")) get(node, path);
        Poll.untilAsserted(() ->
            assertThat(said.toString())
                .contains("path=/v1/runbooks/archive", "cannot use the target"));
      }
    } finally {
      root.detachAppender(appender);
      root.setLevel(usual);
    }
    assertThat(said.toString()).doesNotContain(S3Server.KEY_ID, S3Server.SECRET);
  }
}
