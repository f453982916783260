package folkmoot.deploy.endtoend;

import com.fasterxml.jackson.databind.ObjectMapper;
import folkmoot.deploy.endtoend.Codecs.Sample;
import folkmoot.deploy.endtoend.RecordedRequest.Answer;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Holds what a release has answered and stored. Its zip file has this record as JSON, the data
 * folders as a crash would have left them, and a backup of the same data if the release makes any.
 *
 * @param format the format in use, which is that of the release unless it was pinned
 * @param stoppedAtMillis the time at which the folders were left
 * @param states what the release had made of the logs in those folders
 * @param readsOfTheMoment what it answered, when it had been started on those folders, about what
 *     expires soon
 * @param reads the same for what lasts
 * @param readsOfCluster the same for what a backup lacks
 * @param endings the same for the {@link OpenWork}
 * @param later the writes, reads and calls of its clients that followed
 * @param samples entries of its logs, and examples from its tests
 */
record Recording(
    int format,
    int nodes,
    long stoppedAtMillis,
    List<StateHash> states,
    List<Exchange> readsOfTheMoment,
    List<Exchange> reads,
    List<Exchange> readsOfCluster,
    List<Exchange> endings,
    List<Exchange> later,
    List<Sample> samples) {
  static final Path FOLDER = Path.of("src/test/resources/recordings");
  static final int MAX_BYTES = 2_000_000;
  static final String BACKUP = "backup.zip";

  private static final String CONTENT = "recording.json";
  private static final ObjectMapper JSON = new ObjectMapper();

  record Exchange(RecordedRequest request, Answer answer) {}

  /** Holds the hash of all records that a node has of a group after the entry with this index. */
  record StateHash(String node, String storage, long index, long hash) {}

  static Path fileOf(String name) {
    return FOLDER.resolve(name + ".zip");
  }

  List<StateHash> statesOf(String node) {
    return states.stream().filter(state -> state.node().equals(node)).toList();
  }

  /** Returns how far a node had applied a log, among these states. */
  static long indexOf(List<StateHash> states, String node, String storage) {
    return states.stream()
        .filter(state -> state.node().equals(node) && state.storage().equals(storage))
        .mapToLong(StateHash::index)
        .findFirst()
        .orElse(0);
  }

  static Recording read(Path file) throws IOException {
    try (FileSystem zip = FileSystems.newFileSystem(file)) {
      return JSON.readValue(Files.readString(zip.getPath(CONTENT)), Recording.class);
    }
  }

  /** Unpacks one of the data folders, or the backup, into this folder. */
  static Path unpack(Path file, String name, Path folder) throws IOException {
    try (FileSystem zip = FileSystems.newFileSystem(file)) {
      copy(zip.getPath(name), folder.resolve(name));
      return folder.resolve(name);
    }
  }

  /** Writes a new zip file with this record and all that is in the folder. */
  void write(Path file, Path folder) throws IOException {
    try (FileSystem zip = FileSystems.newFileSystem(file, Map.of("create", true))) {
      copy(folder, zip.getPath("/"));
      Files.write(zip.getPath(CONTENT), JSON.writeValueAsBytes(this));
    }
  }

  /** Leaves out the diagnostic logs of RocksDB, which describe the machine. */
  static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> all = Files.walk(from)) {
      for (Path each : all.toList()) {
        Path copy = to.resolve(from.relativize(each).toString());
        if (Files.isDirectory(each)) Files.createDirectories(copy);
        else if (!each.getFileName().toString().startsWith("LOG")) Files.copy(each, copy);
      }
    }
  }

  /**
   * Returns the settings of a node that is recorded, or that replays a recording. Its folder is
   * {@code node-N}.
   *
   * @param nodes how many nodes it knows, itself included
   */
  static Map<String, String> settings(Path folder, int firstPort, int nodes, int number) {
    String peers =
        IntStream.rangeClosed(1, nodes)
            .filter(other -> other != number)
            .mapToObj(other -> "node-" + other + "=127.0.0.1:" + (firstPort + other - 1))
            .collect(Collectors.joining(","));
    Map<String, String> settings = new TreeMap<>();
    settings.put("folkmoot.node-id", "node-" + number);
    settings.put("folkmoot.http-port", "" + (firstPort + number - 1));
    settings.put("folkmoot.peers", peers);
    settings.put("folkmoot.data-dir", folder.resolve("node-" + number).toString());
    Path plugins = folder.resolve("plugins");
    if (Files.isDirectory(plugins)) settings.put("folkmoot.plugins-dir", plugins.toString());
    settings.put("folkmoot.faults.enabled", "true");
    settings.put("folkmoot.journal.segment-bytes", "1MiB");
    settings.put("folkmoot.crdt.value-bytes", "1KiB");
    // Leaders stay on a busy machine, requests wait for them, and idle groups cost little.
    settings.put("folkmoot.raft.heartbeat-interval", "400ms");
    settings.put("folkmoot.raft.election-timeout-min", "2s");
    settings.put("folkmoot.raft.election-timeout-max", "3s");
    settings.put("folkmoot.raft.check-quorum-window", "6s");
    settings.put("folkmoot.gateway.default-timeout", "30s");
    settings.put("folkmoot.gateway.leader-wait", "30s");
    settings.put("pekko.scheduler.tick-duration", "20ms");
    return settings;
  }
}
