package folkmoot.deploy.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import folkmoot.deploy.S3Server;
import folkmoot.node.archive.ArchiveTarget;
import folkmoot.node.archive.ArchiveTargets;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("long")
class PatientTargetTest {
  @TempDir Path folder;

  /** Each part gets SlowDown more often than the SDK repeats. */
  @Test
  void onlyTheRefusedPartOfAnUploadIsRepeated() throws IOException {
    Path file = Files.write(folder.resolve("backup"), new byte[9 << 20]);
    Map<String, Integer> attempts = new ConcurrentHashMap<>();
    List<String> accepted = new CopyOnWriteArrayList<>();
    HttpServer store =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    store.createContext(
        "/",
        exchange -> {
          exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
          String method = exchange.getRequestMethod();
          boolean isRefused =
              method.equals("PUT")
                  && attempts.merge(exchange.getRequestURI().getQuery(), 1, Integer::sum) <= 4;
          if (!isRefused) accepted.add(method);
          String body =
              isRefused ? "<Error><Code>SlowDown</Code></Error>" : "<R><UploadId>1</UploadId></R>";
          exchange.sendResponseHeaders(isRefused ? 503 : 200, body.length());
          exchange.getResponseBody().write(body.getBytes(UTF_8));
          exchange.close();
        });
    store.start();
    S3Server.directSdkTo(store.getAddress().getPort());
    try (ArchiveTarget target =
        new PatientTarget(ArchiveTargets.open("s3://archive"), Duration.ofMinutes(2))) {
      target.put("a/1", file, done -> {});
    } finally {
      store.stop(0);
    }
    assertThat(accepted).containsExactly("POST", "PUT", "PUT", "POST");
  }
}
