package folkmoot.node.crdt;

import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.Poll;
import folkmoot.node.crdt.Peers.Peer;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.merge.Update;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A disk that refuses writes for a while, for another reason than that it is full: here the process
 * may write no files. It is a process of its own.
 */
@Tag("slow")
@Tag("long")
class CrdtRefusingDiskTest {
  @TempDir private Path folder;

  @Test
  void a_disk_that_refused_a_write_is_written_again_when_it_takes_one() throws Exception {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                Inside.class.getName(),
                folder.toString())
            .redirectErrorStream(true)
            .start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
    assertThat(said).endsWith("good\n");
  }

  /** The other process. */
  static final class Inside {
    private Inside() {}

    /**
     * @param arguments the folder of the disk
     */
    public static void main(String[] arguments) {
      OwnProcess.end(() -> run(Path.of(arguments[0])));
    }

    private static void run(Path folder) throws Exception {
      try (Peers peers = new Peers(folder, 1)) {
        Peer one = peers.start("a");
        require(add(one, "before") instanceof ClientReply.Merged, "it takes a value");
        mayWrite("1:unlimited");
        require(isRefused(add(one, "refused")), "it takes none");
        require(isRefused(add(one, "refused too")), "nor the next");
        require(!one.disk().trouble().isEmpty(), "it says so");
        require(one.shown("before") != null, "reads go on");
        DiskAssignments disks = DiskAssignments.NONE.with(one.self);
        one.decide(disks);

        mayWrite("unlimited:unlimited");
        Poll.until("it recovers without a write", () -> one.disk().trouble().isEmpty());
        Poll.until("it has the disks of all nodes", () -> one.said().equals(disks));
        require(add(one, "after") instanceof ClientReply.Merged, "it takes values again");
        one.kill();
        Peer again = peers.start("a");
        require(again.shown("before") != null, "what was kept is there");
        require(again.shown("after") != null, "and what came later");
        require(again.shown("refused") == null, "and nothing of what was refused");
      }
    }

    private static boolean isRefused(ClientReply reply) {
      return reply instanceof ClientReply.Unknown || reply instanceof ClientReply.Unavailable;
    }

    private static ClientReply add(Peer at, String key) {
      return at.update(key, "or_set", new Update.Add("x".repeat(5_000)));
    }

    private static void mayWrite(String bytes) throws IOException, InterruptedException {
      String pid = "" + ProcessHandle.current().pid();
      List<String> command = List.of("prlimit", "--pid", pid, "--fsize=" + bytes);
      require(new ProcessBuilder(command).inheritIO().start().waitFor() == 0, "the limit is set");
    }

    private static void require(boolean condition, String what) {
      if (!condition) throw new AssertionError("not so: " + what);
    }
  }
}
