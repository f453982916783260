package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import folkmoot.deploy.cluster.Installation;
import folkmoot.deploy.command.Shell;
import folkmoot.deploy.endtoend.Codecs.Codec;
import folkmoot.deploy.endtoend.Codecs.Sample;
import folkmoot.node.NodeRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests today's code against the {@link Recording} of each release. Every expected value is one
 * that the release has produced. {@link InterruptedUpgradeTest} adds crashes and a missing folder.
 */
@Tag("slow")
@Tag("long")
class RecordingsTest {
  private static final Pattern RELEASE = Pattern.compile("(?m)^\\|[^|]+\\| `(\\w+)` \\| \\d+ \\|$");
  private static final CBORMapper CBOR = new CBORMapper();

  @TempDir private Path folder;

  static List<Path> recordings() throws IOException {
    try (Stream<Path> files = Files.list(Recording.FOLDER)) {
      return files.sorted().toList();
    }
  }

  /** The first release makes no backups. */
  static List<Path> recordingsWithBackups() throws IOException {
    return recordings().stream().filter(file -> !file.equals(Recording.fileOf("cd9640c"))).toList();
  }

  @Test
  void everyReleaseHasASmallRecording() throws IOException {
    List<Path> needed =
        RELEASE
            .matcher(Files.readString(Path.of("../docs/upgrade.md")))
            .results()
            .map(row -> Recording.fileOf(row.group(1)))
            .toList();
    assertThat(needed).as("the releases in docs/upgrade.md").isNotEmpty();
    assertThat(recordings()).as("what deploy/record-release has made").containsAll(needed);
    for (Path file : recordings())
      assertThat(Files.size(file)).as("%s", file).isLessThanOrEqualTo(Recording.MAX_BYTES);
  }

  @ParameterizedTest
  @MethodSource("recordings")
  void messagesAndEntriesKeepTheirValuesAndTheirBytes(Path file) throws Exception {
    Codecs codecs = new Codecs(RecordingsTest.class.getClassLoader());
    List<String> differences = new ArrayList<>();
    for (Sample sample : Recording.read(file).samples()) {
      String place = sample.codec() + " " + sample.value().path(Codecs.TYPE).asText();
      Object value = codecs.decode(sample.codec(), sample.group(), sample.bytes());
      differences.addAll(Differences.of(place, sample.value(), Codecs.describe(value), Set.of()));
      byte[] bytes = codecs.encode(sample.codec(), sample.group(), value);
      if (Arrays.equals(bytes, sample.bytes())) continue;
      if (mayHaveMoreFields(sample) && bytes[1] == sample.bytes()[1])
        differences.addAll(Differences.of(place, cbor(sample.bytes()), cbor(bytes), Set.of()));
      else differences.add(place + " is encoded in other bytes");
    }
    assertThat(differences).isEmpty();
  }

  /** A node ignores unknown fields in CBOR, which begins with a map. */
  private static boolean mayHaveMoreFields(Sample sample) {
    return sample.codec() == Codec.MESSAGE && sample.bytes()[2] == (byte) 0xbf;
  }

  private static JsonNode cbor(byte[] message) throws IOException {
    return CBOR.readTree(message, 2, message.length - 2);
  }

  @Test
  void thePreviousReleaseKnowsTheNumbersOfAllMessages() throws Exception {
    List<Byte> known =
        Recording.read(Recording.fileOf(Release.previousCommit())).samples().stream()
            .filter(sample -> sample.codec() == Codec.MESSAGE)
            .map(sample -> sample.bytes()[1])
            .toList();
    Codecs codecs = new Codecs(RecordingsTest.class.getClassLoader());
    for (Object message : codecs.wireSamples())
      assertThat(codecs.encode(Codec.MESSAGE, "", message)[1])
          .as(message.getClass().getName())
          .isIn(known);
  }

  @ParameterizedTest
  @MethodSource("recordings")
  void theLogsLeadToTheStatesThatTheReleaseHasMadeOfThem(Path file) throws IOException {
    Recording recording = Recording.read(file);
    Set<String> openWork = new TreeSet<>();
    for (int number = 1; number <= recording.nodes(); number++) {
      String node = "node-" + number;
      LogTails tails = new LogTails(Recording.unpack(file, node, folder), recording.statesOf(node));
      assertThat(tails.applied()).as("the entries that only the log of %s has", node).isPositive();
      assertThat(tails.hashes()).containsExactlyInAnyOrderElementsOf(recording.statesOf(node));
      openWork.addAll(tails.openWork());
    }
    assertThat(openWork).isEqualTo(LogTails.openWorkOf(recording.format()));
  }

  @ParameterizedTest
  @MethodSource("recordings")
  void nodesRaiseTheFormatAndGoOnWhereTheReleaseHasStopped(Path file) throws Exception {
    Recording recording = Recording.read(file);
    try (RecordedCluster cluster = RecordedCluster.of(file, recording, folder)) {
      cluster.start(cluster.all(), NodeRules.STANDARD);
      cluster.awaitReady();
      Replay replay = new Replay(cluster.port(1));
      replay.exactly(recording.reads());
      replay.exactly(recording.readsOfCluster());
      // A load ends after five minutes, so only InterruptedUpgradeTest can finish it.
      replay.withNewVersions(
          recording.endings().stream()
              .filter(each -> !each.request().target().contains("/staged/"))
              .toList());
      replay.withNewVersions(recording.later());
      assertThat(replay.differences()).isEmpty();
    }
  }

  @ParameterizedTest
  @MethodSource("recordingsWithBackups")
  void aRestoredBackupHasTheSameData(Path file) throws Exception {
    Path backup = Recording.unpack(file, Recording.BACKUP, folder);
    try (RecordedCluster cluster = new RecordedCluster(folder, 1)) {
      cluster.start(cluster.all(), NodeRules.STANDARD);
      cluster.awaitReady();
      int port = cluster.port(1);
      // One node is too few for PBFT, so these keys go into a Raft keyspace.
      BackupSample.send(port, "POST", "/v1/keyspaces", "{'name':'ledger'}");
      Shell shell = new Shell(folder.resolve("home"), new Installation(folder.resolve("moot")));
      int code = shell.run("restore", backup.toString(), "--url", GrowingData.url(port));
      assertThat(code).as(shell.err()).isZero();
      Replay replay = new Replay(port);
      replay.withNewVersions(Recording.read(file).reads());
      assertThat(replay.differences()).isEmpty();
    }
  }
}
