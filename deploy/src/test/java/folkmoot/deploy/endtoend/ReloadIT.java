package folkmoot.deploy.endtoend;

import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.cluster.NodeProcess;
import folkmoot.node.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A signal makes the node read its files again, long before its timers would. */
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
    // Its own timer would read fewer versions of the file before the deadline.
    long versions = PATIENCE.toMinutes() + 2;
    AtomicInteger read = new AtomicInteger();
    addUserAndSignal(node, secrets, 0);
    Poll.until(
        "each version of the access file is read",
        () -> {
          if (Files.readString(node.log()).contains("changed=user" + read.get()))
            addUserAndSignal(node, secrets, read.incrementAndGet());
          return read.get() == versions;
        });
    Poll.until(
        "the certificate is read",
        () -> Files.readString(node.log()).contains("the TLS certificate expires at"));
    assertThat(ground.moot("put", "a", "1").code()).isZero();
  }

  private static void addUserAndSignal(ClusterNode node, Path secrets, int user)
      throws IOException {
    Files.writeString(
        secrets.resolve("access"),
        "user%d read * %064x\n".formatted(user, user),
        StandardOpenOption.APPEND);
    assertThat(new NodeProcess(node).signal("HUP")).isTrue();
  }
}
