package folkmoot.embedded;

import static folkmoot.embedded.Nodes.send;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Large values and bulk imports, through a node with several event loops. */
@Tag("slow")
@Tag("long")
class BulkDataTest {
  private static final String SETTINGS = "folkmoot.gateway.server.event-loops = 3";
  private static final String KEYSPACES = "/v1/keyspaces";
  private static final int LARGE = 20_000;

  @TempDir private Path folder;

  private static String text(char letter) {
    return '"' + String.valueOf(letter).repeat(LARGE) + '"';
  }

  /** A node that stops has flushed its state. */
  private long blobBytes() throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files
          .filter(file -> file.toString().endsWith(".blob"))
          .mapToLong(file -> file.toFile().length())
          .sum();
    }
  }

  private static void putRandomValues(
      EmbeddedNode node, String prefix, int count, String... headers) {
    Random chance = new Random(1);
    for (int key = 0; key < count; key++) {
      byte[] bytes = new byte[LARGE * 3 / 4];
      chance.nextBytes(bytes);
      String value = '"' + Base64.getEncoder().encodeToString(bytes) + '"';
      assertThat(send(node, "PUT", "/key/" + prefix + key, value, headers).statusCode())
          .isEqualTo(200);
    }
  }

  @Test
  void largeValuesAreStoredOnce() throws IOException {
    try (EmbeddedNode node = Nodes.ready(folder, SETTINGS)) {
      putRandomValues(node, "a", 20);
    }
    assertThat(blobBytes()).isBetween(20L * LARGE, 30L * LARGE);
  }

  @Test
  void aBulkImportWritesItsKeysAndEndsTheHistory() throws Exception {
    try (EmbeddedNode node = Nodes.ready(folder, SETTINGS)) {
      String path = KEYSPACES + "/default/import?mode=";
      String lines = "{\"key\":\"a\",\"value\":1}\n{\"key\":\"b\",\"value\":" + text('b') + "}";
      HttpRequest watch =
          HttpRequest.newBuilder(
                  URI.create(Nodes.url(node.httpPort()) + KEYSPACES + "/default/watch"))
              .build();
      Stream<String> events =
          HttpClient.newHttpClient().send(watch, HttpResponse.BodyHandlers.ofLines()).body();
      assertThat(send(node, "POST", path + "bulk", lines).body()).isEqualTo("{\"count\":2}");
      assertThat(events.limit(20)).contains("event: compacted");
      assertThat(send(node, "GET", "/key/b", "").body()).contains(text('b'));
      assertThat(send(node, "GET", KEYSPACES + "/default/watch?from=1", "").statusCode())
          .isEqualTo(410);

      assertThat(send(node, "POST", path + "fast", "").body()).contains("invalid_parameter");
      assertThat(send(node, "POST", path + "bulk&versions=new", "").body())
          .contains("invalid_parameter");
      send(node, "POST", KEYSPACES, "{\"name\":\"events\",\"content\":\"streams\"}");
      assertThat(send(node, "POST", KEYSPACES + "/events/import?mode=bulk", "").body())
          .contains("not_offered");
    }
  }
}
