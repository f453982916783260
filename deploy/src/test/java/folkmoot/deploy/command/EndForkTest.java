package folkmoot.deploy.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.cluster.Folders;
import folkmoot.protocol.ByteWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes a claim of a recorded archive, so that its second term is a fork of the first one. */
@Tag("slow")
class EndForkTest {
  private static final Path RECORDING = Path.of("../node/src/test/resources/archives/20/files");

  @TempDir Path home;
  @TempDir Path target;
  private Shell shell;

  @BeforeEach
  void copyRecording() throws IOException {
    try (Stream<Path> all = Files.walk(RECORDING)) {
      for (Path file : all.skip(1).toList())
        Files.copy(file, target.resolve(RECORDING.relativize(file)));
    }
    shell = new Shell(home);
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> all = Files.walk(target)) {
      return all.filter(Files::isRegularFile).sorted().toList();
    }
  }

  /** Returns the claim. No archiver has marked the fork. */
  private Path fork(Duration patience) throws IOException {
    List<Path> files = files();
    Path claim = files.get(files.size() - 1);
    assertThat(claim.toString()).contains("terms/000000000002-");
    Path first =
        files.stream()
            .filter(file -> file.getParent().endsWith("points"))
            .findFirst()
            .orElseThrow();
    byte[] content =
        new ByteWriter()
            .number(1)
            .text("points/" + first.getFileName())
            .number(patience.toMillis())
            .text("trial")
            .toBytes();
    ByteBuffer bytes = ByteBuffer.allocate(content.length + 5).put((byte) 1).put(content);
    CRC32C checksum = new CRC32C();
    checksum.update(target.relativize(claim).toString().getBytes(UTF_8));
    checksum.update(bytes.array(), 0, bytes.position());
    Files.write(claim, bytes.putInt((int) checksum.getValue()).array());
    return claim;
  }

  private JsonNode archive(int code, String options) {
    assertThat(shell.run(("archive " + target + " --json " + options).split(" ", -1)))
        .as(shell.err())
        .isEqualTo(code);
    return shell.json();
  }

  @Test
  void aBackupDoesNotChooseAHistory() throws IOException {
    fork(Duration.ofMillis(1));
    String backup = "backup " + home.resolve("point.zip") + " --archive " + target;
    assertThat(shell.run(backup.split(" ", -1))).isEqualTo(2);
    assertThat(shell.err()).contains("--history must name");
    assertThat(shell.run((backup + " --history 1").split(" ", -1))).as(shell.err()).isZero();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void onlyTheChosenHistoryStays(boolean isMarked) throws IOException {
    Path claim = fork(Duration.ofMillis(1));
    if (isMarked) Files.createFile(Path.of(claim + "-fork"));
    assertThat(archive(2, "--check").toString())
        .contains("--history must name", "1 (points", "2 (points", "written by trial");
    JsonNode first = archive(0, "--history 1").get("periods");
    assertThat(archive(0, "--history 2").get("periods")).isNotEqualTo(first);
    archive(2, "--end-fork --history 3");

    Path backups = Files.createDirectory(files().get(0).getParent().resolveSibling("backups"));
    Files.createFile(backups.resolve("000000001-20200101T000000.000Z.zip"));
    Path doubtful = Files.createFile(backups.resolve("000000002-29990101T000000.000Z.zip"));
    JsonNode ended = archive(0, "--end-fork --history 1");
    assertThat(ended.get("deletedPoints").asInt()).isPositive();
    assertThat(ended.get("warnings").toString())
        .contains(doubtful.getFileName().toString())
        .doesNotContain("20200101");
    assertThat(shell.run("backup", home + "/a.zip", "--archive", target.toString(), "--stored"))
        .isEqualTo(2);
    assertThat(shell.err()).contains("may be that of a copy", "--at");
    Folders.remove(backups);
    assertThat(archive(2, "--history 2").toString()).contains("not forked");
    assertThat(archive(0, "--check").get("periods")).isEqualTo(first);
    assertThat(files()).noneMatch(file -> file.toString().contains("/000000000002-"));
  }

  @Test
  void aClusterWithRarePointsMayStillRun() throws IOException {
    fork(Duration.ofDays(36_500));
    List<Path> before = files();
    archive(2, "--end-fork --history 1");
    assertThat(shell.err())
        .containsOnlyOnce("moot: ")
        .contains("the history 2", "stop its cluster", "wait until 21");
    assertThat(files()).isEqualTo(before);
  }
}
