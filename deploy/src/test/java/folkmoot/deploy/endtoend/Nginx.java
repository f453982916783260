package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import folkmoot.node.FreePorts;
import folkmoot.node.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs nginx on loopback, with the server of {@code docs/proxy.md} in front of each port. */
final class Nginx implements AutoCloseable {
  private static final String CONFIGURATION =
      """
      daemon off;
      master_process off;
      error_log stderr;
      pid nginx.pid;
      events {}
      http {
        access_log off;
        client_body_temp_path body;
        proxy_temp_path proxy;
        fastcgi_temp_path fastcgi;
        uwsgi_temp_path uwsgi;
        scgi_temp_path scgi;
        SERVERS
      }
      """;

  private final List<String> urls = new ArrayList<>();
  private final Process process;

  /**
   * Skips the test if nginx is not installed, unless {@code REQUIRE_TOOLS} is set.
   *
   * @param change edits the text of the documented server
   */
  Nginx(Path folder, List<Integer> ports, UnaryOperator<String> change) throws IOException {
    Matcher example =
        Pattern.compile("(?s)```nginx(.*?)```")
            .matcher(Files.readString(Path.of("../docs/proxy.md")));
    assertThat(example.find()).isTrue();
    StringBuilder servers = new StringBuilder();
    for (int port : ports) {
      int own = FreePorts.row(1);
      servers.append(
          change.apply(example.group(1)).replace(":8001", ":" + own).replace(":4001", ":" + port));
      urls.add("http://127.0.0.1:" + own);
    }
    Files.writeString(folder.resolve("nginx.conf"), CONFIGURATION.replace("SERVERS", servers));
    Path log = folder.resolve("log");
    // Debian's folder is only on the PATH of root.
    String program = Files.exists(Path.of("/usr/sbin/nginx")) ? "/usr/sbin/nginx" : "nginx";
    try {
      process =
          new ProcessBuilder(program, "-p", folder + "/", "-c", "nginx.conf", "-e", "stderr")
              .redirectErrorStream(true)
              .redirectOutput(log.toFile())
              .start();
    } catch (IOException missing) {
      assumeTrue(System.getenv("REQUIRE_TOOLS") != null, "nginx is not installed");
      throw missing;
    }
    // It writes this file after it has opened its ports.
    Poll.until(
        "nginx listens", () -> !process.isAlive() || Files.exists(folder.resolve("nginx.pid")));
    assertThat(process.isAlive()).as(Files.readString(log)).isTrue();
  }

  String urls() {
    return String.join(",", urls);
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
