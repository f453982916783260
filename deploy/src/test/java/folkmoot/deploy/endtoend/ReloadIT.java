package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.cluster.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The node would not read its files again by itself within this test. */
@Tag("long")
class ReloadIT {
  @RegisterExtension
  static final LocalClusterExtension ground =
      LocalClusterExtension.forNodes(
          1, "-Dfolkmoot.tls.reload-interval=1h", "-Dfolkmoot.gateway.access.reload=60s");

  @Test
  void sighupReloadsCertificatesAndTokens() throws IOException {
    assertThat(ground.moot("up", "--secure", "-n", "1").code()).isZero();
    ClusterNode node = ground.cluster().nodes().get(0);
    Path secrets = ground.home().resolve("secure");
    assertThat(ground.moot("certs", secrets.toString(), "127.0.0.1", "--days", "3").code())
        .isZero();
    Files.writeString(
        secrets.resolve("access"),
        "bob read * " + "a".repeat(64) + "\n",
        StandardOpenOption.APPEND);

    assertThat(new NodeProcess(node).signal("HUP")).isTrue();

    Poll.until(
        "both files are read",
        Duration.ofSeconds(30),
        () ->
            Stream.of("changed=bob", "the TLS certificate expires at")
                .allMatch(Files.readString(node.log())::contains));
    assertThat(ground.moot("put", "a", "1").code()).isZero();
  }
}
