package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.Poll;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Standard output and standard error are a full pipe that nobody reads. */
@Tag("long")
class BlockedOutputIT {
  /** The write of dd fails when the pipe is full. */
  private static final String BEHIND_FULL_PIPE =
      "mkfifo \"$0\" && exec 3<>\"$0\" && { dd if=/dev/zero of=\"$0\" oflag=nonblock;"
          + " exec \"$@\" >&3 2>&3; }";

  @RegisterExtension static final LocalClusterExtension ground = LocalClusterExtension.forNodes(3);

  @Test
  void theNodeStartsServesAndEndsOnSigterm(@TempDir Path folder) {
    RawNode node = new RawNode(ground, 1);
    node.start(
        List.of("sh", "-c", BEHIND_FULL_PIPE, folder.resolve("pipe").toString()),
        Map.of("PEERS", ""));
    try {
      Poll.until("the node is ready", node::isReady);
      assertThat(Http.put(node.port(), "/key/a", "1").status()).isEqualTo(200);
      node.askToStop();
      assertThat(node.exitCode()).isZero();
    } finally {
      node.kill();
    }
  }
}
