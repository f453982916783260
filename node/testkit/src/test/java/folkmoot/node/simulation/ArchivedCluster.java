package folkmoot.node.simulation;

import static folkmoot.node.simulation.SplitStoryCluster.MAJORITY;
import static folkmoot.node.simulation.SplitStoryCluster.OPTIONS;
import static folkmoot.node.simulation.SplitStoryCluster.reply;
import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.gateway.Gateway;
import folkmoot.gateway.services.ServiceClient;
import folkmoot.node.NodeRules;
import folkmoot.node.archive.Archive;
import folkmoot.node.archive.ArchivePoint;
import folkmoot.node.archive.ArchiveReader;
import folkmoot.node.archive.ArchiveReplay;
import folkmoot.node.archive.ArchiveSettings;
import folkmoot.node.archive.ArchiveTarget;
import folkmoot.node.archive.PointName;
import folkmoot.node.simulation.SimulatedTarget.Health;
import folkmoot.protocol.archive.ArchiveRule;
import folkmoot.protocol.backup.ArchiveStatus;
import folkmoot.protocol.backup.ExportRequest;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.store.StateRules;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Gives a scripted cluster an archive, and can hold back the requests of its nodes. */
final class ArchivedCluster implements AutoCloseable {
  interface Story {
    void play(ArchivedCluster archive) throws IOException;
  }

  interface Upload {
    void begin(String name, byte[] content) throws IOException;
  }

  final SplitStoryCluster cluster;
  final SimulatedTarget target;

  /** The nodes have these from their next start on. An hour takes three seconds. */
  Duration minute = Duration.ofMillis(50);

  Duration every = Duration.ofMillis(300);
  Duration keep = Duration.ofHours(1);
  UnaryOperator<ArchiveTarget> detour = UnaryOperator.identity();
  Upload beforePut = (name, content) -> {};
  boolean areThreadsBusy;
  long maxLogBytes = 1;
  private final ArchiveRule rule;
  private final Supplier<SplitStoryCluster> clusters;
  private ArchiveTarget written;
  private final List<Runnable> held = new ArrayList<>();
  private Predicate<Gateway.Submit> isHeld = submit -> false;

  private ArchivedCluster(Supplier<SplitStoryCluster> clusters, ArchiveRule rule) {
    this.clusters = clusters;
    this.cluster = clusters.get();
    this.rule = rule;
    target = new SimulatedTarget(cluster.world);
    written = target;
    cluster.onEnvironment = this::equip;
  }

  /** Returns the first assertion that fails, or why the archive cannot be read. */
  static List<String> violations(Story story, int nodes, long seed, NodeRules rules) {
    try (ArchivedCluster archive =
        new ArchivedCluster(() -> new SplitStoryCluster(seed, nodes, rules), rules.archive())) {
      story.play(archive);
      return List.of();
    } catch (AssertionError | IOException violated) {
      return List.of(violated.getMessage().strip().replaceAll("\\s+", " "));
    }
  }

  private void equip(SimulatedEnvironment node) {
    var settings = new ArchiveSettings(every, keep, maxLogBytes, minute, 1 << 20);
    node.archive =
        Optional.of(
            new Archive.Setup(
                settings, detour.apply(redirected()), this::execute, node.machine.toString()));
    node.passesGateway =
        submit -> {
          if (!isHeld.test(submit)) return true;
          held.add(() -> cluster.running(node.machine).actors.client.gateway().tell(submit));
          return false;
        };
  }

  /**
   * Returns a cluster that has not started, and does the same as this one if it is used in the same
   * way.
   */
  ArchivedCluster twin() {
    return new ArchivedCluster(clusters, rule);
  }

  /** From now on the nodes use another target. */
  void writeTo(ArchiveTarget other) {
    written = other;
  }

  private ArchiveTarget redirected() {
    return (ArchiveTarget)
        Proxy.newProxyInstance(
            ArchiveTarget.class.getClassLoader(),
            new Class<?>[] {ArchiveTarget.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("put") && arguments[1] instanceof byte[] content)
                beforePut.begin((String) arguments[0], content);
              try {
                return method.invoke(written, arguments);
              } catch (InvocationTargetException failed) {
                throw failed.getCause();
              }
            });
  }

  @Override
  public void close() {
    cluster.close();
  }

  private void execute(Runnable call) {
    if (areThreadsBusy) throw new RejectedExecutionException();
    target.execute(call);
  }

  void hold(Predicate<Gateway.Submit> more) {
    isHeld = isHeld.or(more);
  }

  /** Lets all further requests pass, and drops the requests that it has held back. */
  void holdNothing() {
    isHeld = submit -> false;
    held.clear();
  }

  static boolean reads(Gateway.Submit submit, ExportRequest.Purpose purpose) {
    return submit.operation() instanceof Operation.Scan scan
        && ExportRequest.of(scan.range()).filter(asked -> asked.purpose() == purpose).isPresent();
  }

  /** Stops a round before its read of one group, acts, and returns what that round stores. */
  Map<String, String> beforeReadOf(String group, Runnable action) throws IOException {
    restoreNext();
    awaitPoint();
    interruptRead(group, action);
    return replay(awaitPoint());
  }

  void interruptRead(String group, Runnable action) {
    hold(submit -> submit.group().equals(group) && reads(submit, ExportRequest.Purpose.CROSSING));
    cluster.until("a round reads " + group, () -> !held.isEmpty());
    cluster.pass(100);
    action.run();
    isHeld = submit -> false;
    held.get(0).run();
  }

  PointName awaitPoint() {
    List<String> stored = new ArrayList<>();
    target.onStored =
        name -> {
          if (name.endsWith("-all")) stored.add(name);
        };
    cluster.until("a complete point is stored", () -> !stored.isEmpty());
    return PointName.parse(stored.get(0).replace("cluster/", "")).orElseThrow();
  }

  /** Returns the content of a point whose round begins after now. */
  Map<String, String> restoreNext() throws IOException {
    target.health = Health.SOUND;
    // A former archiver may still store a point.
    cluster.pass(500);
    awaitPoint();
    return replay(awaitPoint());
  }

  /** Returns the keys of all keyspaces, with their values. */
  Map<String, String> replay(PointName name) throws IOException {
    ArchivePoint point = target.files.read(name);
    List<Keyspace.Group> groups =
        point.catalog().groups().stream()
            .filter(group -> point.whole().contains(Keyspace.nameOf(group.id())))
            .toList();
    Map<String, String> content = new TreeMap<>();
    var parts =
        new ArchiveReplay.Dependencies(
            target.files, rule, new ReplayStores(StateRules.paper()), words -> {});
    try (ArchiveReplay replay = new ArchiveReplay(parts, point, groups)) {
      for (Keyspace.Group group : groups)
        replay.export(
            group, record -> content.put(record.key(), new String(record.value(), UTF_8)));
    } catch (RuntimeException failed) {
      throw new AssertionError("the replay fails: " + failed, failed);
    }
    return content;
  }

  ArchiveReader reader() throws IOException {
    return new ArchiveReader(target.files, rule);
  }

  ArchiveReader reader(long history) throws IOException {
    return new ArchiveReader(target.files, rule, Optional.of(history), Runnable::run);
  }

  /** Returns a view of the files in a folder. */
  SortedMap<String, byte[]> folder(String name) {
    return target.contents.subMap("cluster/" + name, "cluster/" + name + '~');
  }

  ArchiveStatus status() {
    return cluster
        .node(cluster.followerBeside(-1))
        .flatMap(node -> node.actors.archive())
        .orElseThrow()
        .status();
  }

  void put(String key, String value) {
    cluster.put(cluster.catalogLeader(), key, value, MAJORITY);
  }

  String groupOf(String keyspace) {
    return cluster.catalog().find(keyspace).orElseThrow().groups().get(0).id();
  }

  void write(String keyspace, Transaction transaction) {
    reply(
        cluster.submit(groupOf(keyspace), ServiceClient.write(transaction), OPTIONS),
        ClientReply.Ran.class);
  }
}
