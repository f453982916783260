package folkmoot.deploy.cluster;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.cluster.NodeChanges.Stage;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.FileProblem;
import folkmoot.node.journal.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The folder in which a local cluster lives: {@code cluster.json}, a folder for each node, and how
 * far loads have come.
 *
 * <ul>
 *   <li>{@code cluster.json}: nodes, ports, regions
 *   <li>{@code node-1/}, …: the {@code DATA_DIR} of a node, with {@code node.log}, {@code
 *       max-format} (its {@code MAX_FORMAT}), {@code node.pid} (number and start time of the
 *       process) and {@code node.folder} (the folder in which it works)
 *   <li>{@code loads/}: progress of interrupted {@code moot load} commands
 *   <li>{@code checks/}: results of {@code moot check}
 *   <li>{@code build.log}: output of the last build
 * </ul>
 *
 * <p>{@code moot} signals a process only if it matches {@code node.pid} and {@code node.folder}. So
 * it never stops another process that got the same number, and in a copy of this folder it never
 * stops the original nodes.
 */
public final class Home {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration LOCK_PATIENCE = Duration.ofSeconds(30);
  private static final Duration LOCK_POLL = Duration.ofMillis(50);

  private final Path folder;

  public Home(Path folder) {
    this.folder = folder.toAbsolutePath().normalize();
  }

  public Path folder() {
    return folder;
  }

  /** Where loads keep how far they have come. */
  public Path loads() {
    return folder.resolve("loads");
  }

  Path clusterFile() {
    return folder.resolve("cluster.json");
  }

  /** The cluster that was made here, if there is one. */
  public Optional<Cluster> cluster() {
    if (!Files.exists(clusterFile())) return Optional.empty();
    try {
      return Optional.of(read(JSON.readTree(clusterFile().toFile())));
    } catch (IOException | IllegalArgumentException e) {
      throw Failure.of(
          ExitCode.INTERNAL,
          clusterFile() + " cannot be read: " + e.getMessage().lines().findFirst().orElse(""));
    }
  }

  /**
   * The cluster that was made here.
   *
   * @throws Failure if there is none
   */
  public Cluster existing() {
    return cluster()
        .orElseThrow(
            () -> Failure.unavailable("no cluster in " + folder + ": `moot up` starts one"));
  }

  /** Keeps it, in one step. */
  public void keep(Cluster cluster) {
    ObjectNode root = JSON.createObjectNode();
    root.put("version", 1).put("token", cluster.token()).put("regions", cluster.regions().label());
    root.put("faults", cluster.faults()).put("logFormat", cluster.logFormat());
    if (cluster.secure()) root.put("secure", true);
    if (cluster.changes().joins()) root.put("joins", true);
    cluster
        .changes()
        .stages()
        .forEach((id, stage) -> root.withObjectProperty("changes").put(id, stage.label()));
    for (ClusterNode node : cluster.nodes()) {
      root.withArray("nodes")
          .addObject()
          .put("id", node.id())
          .put("port", node.port())
          .put("remotePort", node.remotePort())
          .put("data", folder.relativize(node.data()).toString())
          .put("region", node.region())
          .put("datacenter", node.datacenter());
    }
    try {
      DurableFiles.createFolder(folder);
      DurableFiles.replace(clusterFile(), root.toPrettyString() + "\n");
      DurableFiles.syncFolder(folder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Removes the data of a stopped cluster: only what was made for it, and no link is followed. */
  public void wipe(Cluster cluster) {
    try {
      for (ClusterNode node : cluster.nodes()) Folders.remove(node.data());
      for (String id : cluster.changes().in(Stage.REMOVED)) Folders.remove(folder.resolve(id));
      Folders.remove(loads());
      if (cluster.secure()) Folders.remove(cluster.secureFolder().folder());
      Files.deleteIfExists(clusterFile());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Makes a change while no other command makes one, so that two do not start the same node.
   *
   * @throws Failure if another command does not come to an end, or the folder cannot be used
   */
  public void exclusively(Runnable change) {
    try (FileChannel channel = lockFile()) {
      awaitLock(channel);
      change.run();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private FileChannel lockFile() {
    try {
      DurableFiles.createFolder(folder);
      return FileChannel.open(folder.resolve("lock"), CREATE, WRITE);
    } catch (IOException e) {
      throw Failure.unavailable(
          String.format(
              Locale.ROOT,
              "the folder %s cannot be used for the cluster: %s; name another in MOOT_HOME",
              folder,
              FileProblem.reason(e)));
    }
  }

  /** The lock ends with the channel, and with the process, however that ends. */
  private void awaitLock(FileChannel channel) throws IOException {
    long deadline = System.nanoTime() + LOCK_PATIENCE.toNanos();
    while (channel.tryLock() == null) {
      if (System.nanoTime() - deadline > 0) {
        throw Failure.unavailable("another moot command is changing the cluster in " + folder);
      }
      NodeProcess.rest(LOCK_POLL);
    }
  }

  private Cluster read(JsonNode root) {
    List<ClusterNode> nodes = new ArrayList<>();
    for (JsonNode node : root.required("nodes")) {
      nodes.add(
          new ClusterNode(
              node.required("id").asText(),
              node.required("port").asInt(),
              node.required("remotePort").asInt(),
              folder.resolve(node.required("data").asText()),
              node.required("region").asText(),
              node.required("datacenter").asText()));
    }
    if (nodes.isEmpty()) throw new IllegalArgumentException("it names no nodes");
    Cluster cluster =
        new Cluster(
            root.required("token").asText(),
            Placement.named(root.required("regions").asText()),
            nodes,
            root.path("faults").asBoolean(true),
            root.path("logFormat").asText(Cluster.TEXT),
            readChanges(root));
    return root.path("secure").asBoolean() ? cluster.secured() : cluster;
  }

  private static NodeChanges readChanges(JsonNode root) {
    SortedMap<String, Stage> stages = new TreeMap<>();
    for (Map.Entry<String, JsonNode> change : root.path("changes").properties()) {
      String id = change.getKey();
      if (!id.matches("node-\\d{1,5}"))
        throw new IllegalArgumentException("'" + id + "' is no node id");
      stages.put(id, Stage.valueOf(change.getValue().asText().toUpperCase(Locale.ROOT)));
    }
    return new NodeChanges(root.path("joins").asBoolean(), stages);
  }
}
