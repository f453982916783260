package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import com.typesafe.config.ConfigFactory;
import folkmoot.deploy.cluster.Installation;
import folkmoot.deploy.command.Shell;
import folkmoot.deploy.endtoend.Codecs.Codec;
import folkmoot.deploy.endtoend.Codecs.Sample;
import folkmoot.deploy.endtoend.RequestScript.Line;
import folkmoot.embedded.EmbeddedNode;
import folkmoot.node.FreePorts;
import folkmoot.node.Poll;
import folkmoot.node.plugin.EnginePlugin;
import folkmoot.pow.ProofOfWork;
import folkmoot.protocol.Format;
import folkmoot.protocol.membership.Speaks;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests today's code against the {@link Recording} of each release that no longer runs in
 * continuous integration. Every expected value is one that the release has produced.
 */
@Tag("slow")
@Tag("long")
class RecordingsTest {
  private static final Pattern RELEASE = Pattern.compile("(?m)^\\|[^|]+\\| `(\\w+)` \\| \\d+ \\|$");
  private static final CBORMapper CBOR = new CBORMapper();

  /** A node writes these in every format. The releases that do not know them never open them. */
  private static final Set<String> IGNORED_FILES = Set.of("file catalog.copy", "file node.key");

  /** Releases of these formats read these forms, but have them only at some moments. */
  private static final Map<String, Format> TRANSIENT_FORMS =
      Map.of(
          "file journal/journal-N.log.new", Format.FOUNDING,
          "record quorum default d", Format.QUORUM,
          "record quorum default w", Format.QUORUM,
          "record state group 2 d", Format.STAMPS,
          "record state group 6 d", Format.ACROSS_PARTITIONS,
          "record state group 6 h", Format.ACROSS_PARTITIONS);

  private final List<EmbeddedNode> nodes = new ArrayList<>();
  @TempDir private Path folder;

  static List<Path> recordings() throws IOException {
    try (Stream<Path> files = Files.list(Recording.FOLDER)) {
      return files.sorted().toList();
    }
  }

  static List<Path> recordingsWithBackups() throws IOException {
    List<Path> files = new ArrayList<>();
    for (Path file : recordings())
      if (Recording.read(file).format() > Format.FOUNDING.level()) files.add(file);
    return files;
  }

  @AfterEach
  void stopNodes() {
    atOnce(nodes, EmbeddedNode::close);
    nodes.clear();
  }

  @Test
  void everyReleaseButThePreviousOneHasASmallRecording() throws IOException {
    String previous = Files.readString(Path.of("src/test/resources/previous-release")).strip();
    List<Path> needed =
        RELEASE
            .matcher(Files.readString(Path.of("../docs/upgrade.md")))
            .results()
            .map(row -> row.group(1))
            .filter(commit -> !commit.equals(previous))
            .map(Recording::fileOf)
            .toList();
    assertThat(needed).as("the releases in docs/upgrade.md").isNotEmpty();
    assertThat(recordings()).as("what deploy/record-release has made").containsAll(needed);
    for (Path file : recordings())
      assertThat(Files.size(file)).as("%s", file).isLessThanOrEqualTo(Recording.MAX_BYTES);
  }

  @ParameterizedTest
  @MethodSource("recordings")
  void messagesAndEntriesKeepTheirValuesAndTheirBytes(Path file) throws Exception {
    Recording recording = Recording.read(file);
    Codecs codecs = codecsFor(recording);
    List<String> differences = new ArrayList<>();
    for (Sample sample : recording.samples()) {
      String place = sample.codec() + " " + sample.value().path(Codecs.TYPE).asText();
      Object value = codecs.decode(sample.codec(), sample.group(), sample.bytes());
      differences.addAll(Differences.of(place, sample.value(), Codecs.describe(value), Set.of()));
      if (sample.codec() == Codec.PAYLOAD) continue;
      byte[] bytes = codecs.encode(sample.codec(), sample.group(), value);
      if (Arrays.equals(bytes, sample.bytes())) continue;
      if (mayHaveMoreFields(recording, sample) && bytes[1] == sample.bytes()[1])
        differences.addAll(Differences.of(place, cbor(sample.bytes()), cbor(bytes), Set.of()));
      else differences.add(place + " is encoded in other bytes");
    }
    assertThat(differences).isEmpty();
  }

  /** From the second release on, a node ignores unknown fields in CBOR, which begins with a map. */
  private static boolean mayHaveMoreFields(Recording recording, Sample sample) {
    return recording.format() > Format.FOUNDING.level()
        && sample.codec() == Codec.MESSAGE
        && sample.bytes()[2] == (byte) 0xbf;
  }

  private static JsonNode cbor(byte[] message) throws IOException {
    return CBOR.readTree(message, 2, message.length - 2);
  }

  @ParameterizedTest
  @MethodSource("recordings")
  void theReleaseIsSentOnlyMessagesWhoseNumbersItKnows(Path file) throws Exception {
    Recording recording = Recording.read(file);
    Codecs codecs = codecsFor(recording);
    for (Object message : codecs.wireSamples())
      if (isReadBy(codecs, message))
        assertThat("message " + codecs.encode(Codec.MESSAGE, "", message)[1])
            .as(message.getClass().getName())
            .matches(recording.known()::contains, "is known to the release");
  }

  /** Every node gets {@link Speaks}, and the first release drops it. */
  private static boolean isReadBy(Codecs peer, Object message) throws ReflectiveOperationException {
    return peer.isForPeer(message) && !(message instanceof Speaks);
  }

  @ParameterizedTest
  @MethodSource("recordings")
  void pinnedNodesServeTheDataAndWriteOnlyWhatTheReleaseReads(Path file) throws Exception {
    Recording recording = Recording.read(file);
    for (int number = 1; number <= recording.nodes(); number++)
      Recording.unpack(file, "node-" + number, folder);
    int port = start(recording.nodes(), recording.format());
    Replay replay = new Replay(port);
    replay.exactly(recording.reads());
    replay.exactly(recording.readsOfCluster());
    replay.withNewVersions(recording.later());
    askForNewerFormats(port, recording.format());
    assertFormatIsAtMost(recording.format(), port);
    stopNodes();
    assertAll(
        () -> assertThat(replay.differences()).as("the answers").isEmpty(),
        () -> assertThat(unknownOnDisk(recording)).as("unknown forms on disk").isEmpty(),
        () -> assertThat(unknownInTraffic(recording)).as("unknown forms in messages").isEmpty());
  }

  /** A node may refuse these requests, or serve them in an older form. */
  private static void askForNewerFormats(int port, int format) throws Exception {
    // Each refusal of a new keyspace takes seconds, also that of the services.
    for (String section : List.of("setup", "writes"))
      atOnce(newerRequests(section, format), request -> request.send(port));
    JoinedCalls.assertEachCountsOnce(List.of(port));
  }

  private static List<RecordedRequest> newerRequests(String section, int format)
      throws IOException {
    return RequestScript.lines(section, "newer").stream()
        .filter(line -> line.format() > format)
        .map(Line::request)
        .filter(request -> request.until() == null)
        .toList();
  }

  private static <T> void atOnce(List<T> items, ThrowingConsumer<T> action) {
    items.stream()
        .map(item ->
            CompletableFuture.runAsync(() -> action.accept(item), task -> new Thread(task).start()))
        .toList()
        .forEach(CompletableFuture::join);
  }

  private Set<String> unknownOnDisk(Recording recording) throws Exception {
    Set<String> forms = StoredForms.of(folder, recording.nodes());
    forms.removeAll(recording.stored());
    forms.removeAll(IGNORED_FILES);
    for (var form : TRANSIENT_FORMS.entrySet())
      if (form.getValue().level() <= recording.format()) forms.remove(form.getKey());
    return forms;
  }

  /** The traffic also has the entries of all logs with several copies. */
  private Set<String> unknownInTraffic(Recording recording) throws Exception {
    Codecs codecs = codecsFor(recording);
    List<Sample> traffic = new ArrayList<>();
    for (int number = 1; number <= recording.nodes(); number++)
      traffic.addAll(codecs.trafficIn(folder.resolve("node-" + number + ".frames")));
    assertThat(traffic.stream().map(Sample::codec).distinct()).contains(Codec.COMMAND);
    Set<String> unknown = new TreeSet<>();
    for (Sample sent : traffic) {
      if (sent.codec() == Codec.FRAME || sent.codec() == Codec.PAYLOAD) continue;
      boolean isMessage = sent.codec() == Codec.MESSAGE;
      if (isMessage && !isReadBy(codecs, codecs.decode(Codec.MESSAGE, "", sent.bytes()))) continue;
      // A message may gain a field, but what it carries as bytes may not.
      unknownIn(sent.value(), recording.known())
          .filter(name -> !isMessage || !name.contains("."))
          .forEach(unknown::add);
    }
    return unknown;
  }

  /** Finds the types that a release lacks, and the fields that it lacks if they say something. */
  private static Stream<String> unknownIn(JsonNode value, Set<String> known) {
    if (!value.isObject()) return value.valueStream().flatMap(item -> unknownIn(item, known));
    String type = value.get(Codecs.TYPE).asText();
    if (!known.contains(type)) return Stream.of(type);
    return value
        .propertyStream()
        .filter(field -> !field.getKey().equals(Codecs.TYPE) && !Codecs.isEmpty(field.getValue()))
        .flatMap(field ->
            known.contains(type + "." + field.getKey())
                ? unknownIn(field.getValue(), known)
                : Stream.of(type + "." + field.getKey()));
  }

  @ParameterizedTest
  @MethodSource("recordingsWithBackups")
  void aRestoredBackupHasTheSameData(Path file) throws Exception {
    Recording recording = Recording.read(file);
    Path backup = Recording.unpack(file, Recording.BACKUP, folder);
    int port = start(1, recording.format());
    // One node is too few for PBFT, so these keys go into a Raft keyspace.
    BackupSample.send(port, "POST", "/v1/keyspaces", "{'name':'ledger'}");
    Shell shell = new Shell(folder.resolve("home"), new Installation(folder.resolve("moot")));
    int code = shell.run("restore", backup.toString(), "--url", GrowingData.url(port));
    assertThat(code).as(shell.err()).isZero();
    Replay replay = new Replay(port);
    replay.withNewVersions(recording.reads());
    assertThat(replay.differences()).isEmpty();
    assertFormatIsAtMost(recording.format(), port);
  }

  private static void assertFormatIsAtMost(int format, int port) {
    assertThat(Http.get(port, "/status").json().at("/format/inUse").asInt()).isBetween(1, format);
  }

  private static Codecs codecsFor(Recording recording) throws ReflectiveOperationException {
    return new Codecs(RecordingsTest.class.getClassLoader(), recording.format());
  }

  /** Starts nodes whose format is pinned, and returns the port of the first. */
  private int start(int count, int format) throws IOException {
    installProofOfWork();
    int firstPort = FreePorts.row(count);
    for (int number = 1; number <= count; number++) {
      Map<String, String> settings = Recording.settings(folder, firstPort, count, number);
      settings.put("folkmoot.max-format", "" + format);
      settings.put("folkmoot.placement.balance-after", "off");
      settings.put("folkmoot.raft.slow-disk-timeout", "10m");
      nodes.add(
          EmbeddedNode.builder(folder.resolve("node-" + number))
              .settings(ConfigFactory.parseMap(settings))
              .entities(Tallies.TYPE, Tickets.TYPE, Chores.TYPE)
              .activities(Chores.WORKER)
              .start());
    }
    for (EmbeddedNode node : nodes) {
      Poll.until("a node is ready, or has ended", node.ready()::isDone);
      node.ready().join();
    }
    return firstPort;
  }

  /** The tests have the classes of the plug-in, so its jar only names it. */
  private void installProofOfWork() throws IOException {
    Path file = Files.createDirectories(folder.resolve("plugins")).resolve("proof-of-work.jar");
    try (FileSystem jar = FileSystems.newFileSystem(file, Map.of("create", true))) {
      Path services = Files.createDirectories(jar.getPath("META-INF/services"));
      Files.writeString(
          services.resolve(EnginePlugin.class.getName()), ProofOfWork.class.getName());
    }
  }
}
