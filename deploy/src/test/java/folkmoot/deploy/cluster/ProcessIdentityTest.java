package folkmoot.deploy.cluster;

import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import folkmoot.deploy.cluster.ProcessIdentity.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which process it is, and how it is. */
class ProcessIdentityTest {
  @TempDir Path folder;

  private Process process;

  @BeforeEach
  void start() throws IOException {
    process = new ProcessBuilder("sleep", "600").directory(folder.toFile()).start();
  }

  @AfterEach
  void end() throws InterruptedException {
    process.destroyForcibly().waitFor();
  }

  @Test
  void signalsArriveAndShow() throws IOException, InterruptedException {
    ProcessIdentity identity = ProcessIdentity.of(process.pid()).orElseThrow();
    assertThat(identity.state()).isEqualTo(State.RUNNING);
    assertThat(identity.signal("STOP")).isTrue();
    await(identity, State.PAUSED);
    assertThat(identity.signal("CONT")).isTrue();
    await(identity, State.RUNNING);
    assertThat(identity.signal("KILL")).isTrue();
    process.waitFor();
    assertThat(identity.state()).isEqualTo(State.DEAD);
    assertThat(identity.signal("KILL")).isFalse();
  }

  @Test
  void anotherProcessWithTheSameNumberIsNotMeant() throws IOException, InterruptedException {
    ProcessIdentity former = new ProcessIdentity(process.pid(), "12@some-boot");
    assertThat(former.lives()).isFalse();
    assertThat(former.signal("KILL")).isFalse();
    assertThat(process.isAlive()).isTrue();
  }

  @Test
  void itIsReadAsItWasWritten() throws IOException {
    Path file = folder.resolve("node.pid");
    assertThat(ProcessIdentity.read(file)).isEmpty();
    ProcessIdentity identity = ProcessIdentity.of(process.pid()).orElseThrow();
    identity.write(file);
    assertThat(ProcessIdentity.read(file)).contains(identity);
    Files.writeString(file, "nonsense");
    assertThat(ProcessIdentity.read(file)).isEmpty();
  }

  @Test
  void aPidFileHoldsForItsFolderWhereverThatIsAndNotForACopy() throws IOException {
    Path original = Files.createDirectory(folder.resolve("original"));
    ProcessIdentity identity = ProcessIdentity.of(process.pid()).orElseThrow();
    identity.write(original.resolve("node.pid"));
    Path copy = Files.createDirectory(folder.resolve("copy"));
    for (String name : List.of("node.pid", "node.folder")) {
      Files.copy(original.resolve(name), copy.resolve(name));
    }
    assertThat(ProcessIdentity.read(copy.resolve("node.pid"))).isEmpty();

    Path link = Files.createSymbolicLink(folder.resolve("link"), original);
    assertThat(ProcessIdentity.read(link.resolve("node.pid"))).contains(identity);
    Path moved = Files.move(original, folder.resolve("moved"));
    assertThat(ProcessIdentity.read(moved.resolve("node.pid"))).contains(identity);
  }

  /** It takes all that follows the number for the start, which it compares. */
  @Test
  void theFirstReleasedVersionCanReadAPidFile() throws IOException {
    ProcessIdentity identity = ProcessIdentity.of(process.pid()).orElseThrow();
    Path file = folder.resolve("node.pid");
    identity.write(file);
    assertThat(Files.readString(file).strip().split("\\s+", 2))
        .containsExactly(Long.toString(identity.pid()), identity.started());
  }

  @Test
  void aPidFileOfAnEarlierVersionHoldsForTheFolderInWhichItsProcessWorks() throws IOException {
    ProcessIdentity identity = ProcessIdentity.of(process.pid()).orElseThrow();
    Path file = folder.resolve("node.pid");
    Files.writeString(file, identity.pid() + "\n" + identity.started() + "\n");
    assertThat(ProcessIdentity.read(file)).contains(identity);

    assumeTrue(Files.isDirectory(Path.of("/proc/self/cwd")), "only Linux tells the folder");
    Path copy = Files.createDirectory(folder.resolve("copy")).resolve("node.pid");
    Files.copy(file, copy);
    assertThat(ProcessIdentity.read(copy)).isEmpty();
  }

  private static void await(ProcessIdentity identity, State wanted) {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    while (identity.state() != wanted) {
      assertThat(System.nanoTime()).as("%s in time", wanted).isLessThan(deadline);
      Thread.onSpinWait();
    }
  }
}
