package folkmoot.node.crdt;

import static folkmoot.node.Poll.PATIENCE;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import folkmoot.crdt.bucket.BucketRules;
import folkmoot.crdt.update.Limits;
import folkmoot.crdt.update.UpdateContext;
import folkmoot.gateway.CountedHeap;
import folkmoot.node.FreePorts;
import folkmoot.node.Poll;
import folkmoot.node.engine.Engine;
import folkmoot.node.faults.BlockedPeers;
import folkmoot.node.store.ReadBudget;
import folkmoot.node.time.Clock;
import folkmoot.node.transport.SendBudget;
import folkmoot.node.transport.WireCodec;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.crdt.CrdtMessage;
import folkmoot.protocol.heap.Share;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.merge.Breadth;
import folkmoot.protocol.merge.Shown;
import folkmoot.protocol.merge.Update;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.wire.WireMessage;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiPredicate;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Down;
import org.apache.pekko.cluster.typed.Join;

/** Actor systems with real remoting, each with a store and a disk of its own. */
final class Peers implements AutoCloseable {
  static final String GROUP = "things.1.0";
  static final CrdtSettings SETTINGS =
      new CrdtSettings(
          8 << 10,
          new Limits(60 << 10, 1 << 20),
          10_000,
          16,
          Duration.ofMillis(300),
          Duration.ofMillis(20),
          500);

  private final Path folder;
  private final int members;
  private final TreeMap<String, Long> incarnations = new TreeMap<>();
  private final TreeMap<String, Integer> ports = new TreeMap<>();
  private final TreeMap<String, Integer> replaced = new TreeMap<>();
  private final List<Peer> running = new CopyOnWriteArrayList<>();
  private final Map<String, NarrowPort> narrowPorts = new ConcurrentHashMap<>();
  private final WireCodec codec = new WireCodec();

  /** Says which messages of the stores do not reach a node. */
  volatile BiPredicate<String, CrdtMessage> isLost = (node, message) -> false;

  /** The next node starts with these. */
  volatile CrdtSettings settings;

  final List<Engine.Notice> notices = new CopyOnWriteArrayList<>();
  volatile Optional<Catalog> catalog = Optional.empty();

  /**
   * @param members that the keyspace has, whether they are there or not
   */
  Peers(Path folder, int members, CrdtSettings settings) {
    this.folder = folder;
    this.members = members;
    this.settings = settings;
  }

  Peers(Path folder, int members) {
    this(folder, members, SETTINGS);
  }

  /** The disk that a node had is lost: the next start is on an empty one. */
  void replaceDisk(String name) {
    replaced.merge(name, 1, Integer::sum);
    incarnations.remove(name);
  }

  /** Starts a node, on the disk and at the port that it had before if it was there. */
  Peer start(String name) throws IOException {
    return start(name, false);
  }

  /** Starts a node that all others reach over this link. */
  Peer startBehind(String name, NarrowPort link) throws IOException {
    ports.put(name, link.port());
    narrowPorts.put(name, link);
    return start(name);
  }

  /** Starts a node that the cluster removes before its store begins. */
  Peer startRemoved(String name) throws IOException {
    return start(name, true);
  }

  private Peer start(String name, boolean removed) throws IOException {
    long incarnation = incarnations.merge(name, 1L, Long::sum);
    Peer peer =
        new Peer(
            name, incarnation, ports.computeIfAbsent(name, first -> FreePorts.next()), removed);
    running.add(peer);
    return peer;
  }

  /** Makes them one cluster, and waits until each knows all. */
  void form(Peer... peers) {
    for (Peer peer : peers) peer.join(peers[0]);
    for (Peer peer : peers) peer.awaitMembers(peers.length);
  }

  @Override
  public void close() {
    for (Peer peer : List.copyOf(running)) peer.kill();
  }

  private void send(String node, WireMessage message) {
    if (message instanceof CrdtMessage ofGroup && isLost.test(node, ofGroup)) return;
    byte[] bytes = codec.encode(message);
    NarrowPort link = narrowPorts.get(node);
    if (link == null) deliver(node, bytes);
    else link.carry(bytes.length, () -> deliver(node, bytes));
  }

  private void deliver(String node, byte[] bytes) {
    for (Peer peer : running)
      if (peer.name.equals(node)) peer.system.tell(new CrdtStore.Received(codec.decode(bytes)));
  }

  static Shown number(long number) {
    return new Shown.Number(BigInteger.valueOf(number));
  }

  /** Asks for more of a counter, at this node alone. */
  static CompletionStage<ClientReply> increment(Peer at, String key, long by) {
    return at.ask(
        GROUP,
        new Operation.Merge(key, "g_counter", new Update.Increment(by), new Breadth.Local()),
        PATIENCE);
  }

  /** One node. */
  final class Peer {
    final String name;
    final ActorSystem<Engine.Command> system;
    private SortedMap<String, Keyspace.Group> kept = new TreeMap<>();
    final CompletableFuture<Throwable> failure = new CompletableFuture<>();
    final SendBudget sendBudget =
        new SendBudget(CountedHeap.smallest().account(Share.LINKS).limitTo(19 << 20));
    final ReadBudget answers =
        new ReadBudget(CountedHeap.smallest().account(Share.READS).limitTo(15 << 20));
    final Voter self;
    private volatile DiskAssignments said = DiskAssignments.NONE;
    private final CrdtDisk disk;

    Peer(String name, long incarnation, int port, boolean removed) throws IOException {
      this.name = name;
      String number = replaced.containsKey(name) ? "-" + replaced.get(name) : "";
      this.self = new Voter(name, "disk-" + name + number);
      this.disk = CrdtDisk.open(folder.resolve(name + number), self, incarnation);
      int bound = narrowPorts.containsKey(name) ? narrowPorts.get(name).target() : port;
      this.system = ActorSystem.create(guardian(removed), "folkmoot", config(port, bound));
      keep(GROUP);
    }

    private Behavior<Engine.Command> guardian(boolean removed) {
      CrdtSettings settings = Peers.this.settings;
      return Behaviors.setup(context -> {
        if (removed)
          org.apache.pekko.cluster.Cluster.get(Adapter.toClassic(context.getSystem())).shutdown();
        CrdtStore.Dependencies dependencies =
            new CrdtStore.Dependencies(
                self,
                disk,
                disks -> said = disks,
                BucketRules.of(settings.bucketBytes()),
                UpdateContext.Replicas.NONE,
                context.spawnAnonymous(
                    Behaviors.<Engine.Notice>receiveMessage(notice -> {
                      notices.add(notice);
                      return Behaviors.same();
                    })),
                Peers.this::send,
                () -> catalog,
                () -> false,
                new Random(),
                Clock.system(),
                Meters.NONE,
                sendBudget,
                answers,
                CountedHeap.smallest());
        ActorRef<Engine.Command> store =
            context.spawn(CrdtStore.create(dependencies, settings), "crdt");
        context.watch(store);
        return Behaviors.receive(Engine.Command.class)
            .onAnyMessage(message -> {
              store.tell(message);
              return Behaviors.same();
            })
            .onSignal(
                ChildFailed.class,
                failed -> {
                  failure.complete(failed.cause());
                  return Behaviors.ignore();
                })
            .build();
      });
    }

    void keep(String... groups) {
      kept = new TreeMap<>();
      SortedSet<Voter> all = new TreeSet<>();
      for (int member = 0; member < members; member++) all.add(new Voter("m" + member, "disk"));
      for (String group : groups) kept.put(group, new Keyspace.Group(group, all));
      system.tell(new Engine.SetGroups(kept, new TreeMap<>(), DiskAssignments.NONE));
    }

    void keep(Keyspace.Group group) {
      kept = new TreeMap<>(Map.of(group.id(), group));
      decide(DiskAssignments.NONE);
    }

    /** The catalog says so. */
    void decide(DiskAssignments disks) {
      system.tell(new Engine.SetGroups(kept, new TreeMap<>(), disks));
    }

    /** What was said last to other nodes. */
    DiskAssignments said() {
      return said;
    }

    CrdtDisk disk() {
      return disk;
    }

    void join(Peer other) {
      Cluster cluster = Cluster.get(system);
      cluster.manager().tell(Join.create(Cluster.get(other.system).selfMember().address()));
    }

    void down(Peer other) {
      Cluster.get(system)
          .manager()
          .tell(new Down(Cluster.get(other.system).selfMember().address()));
    }

    /** So many are Up in its eyes, and the replicator knows it. */
    void awaitMembers(int count) {
      Poll.until(name + " sees " + count, () -> up() == count);
      Poll.until(
          name + "'s replicator knows " + count,
          () -> !(read("nothing", new Breadth.Nodes(count)) instanceof ClientReply.Unavailable));
    }

    int up() {
      int up = 0;
      for (Member member : Cluster.get(system).state().getMembers()) {
        if (member.status().equals(MemberStatus.up())) up++;
      }
      return up;
    }

    String address() {
      var address = Cluster.get(system).selfMember().address();
      return address.getHost().orElseThrow() + ":" + address.getPort().orElseThrow();
    }

    /** What these say does not get in any more. */
    void deafTo(Peer... others) {
      SortedSet<String> addresses = new TreeSet<>();
      for (Peer other : others) addresses.add(other.address());
      BlockedPeers.of(system).to(addresses);
    }

    CompletionStage<ClientReply> ask(String group, Operation operation, Duration timeLeft) {
      return AskPattern.ask(
          system,
          replyTo ->
              new Engine.Execute(new ClientRequest(name, 1, group, operation, timeLeft, replyTo)),
          PATIENCE,
          system.scheduler());
    }

    ClientReply get(Operation operation, Duration timeLeft) {
      return Peers.wait(ask(GROUP, operation, timeLeft));
    }

    ClientReply update(String key, String type, Update update) {
      return update(key, type, update, new Breadth.Local());
    }

    ClientReply update(String key, String type, Update update, Breadth breadth) {
      return get(new Operation.Merge(key, type, update, breadth), timeLeft(breadth));
    }

    ClientReply read(String key, Breadth breadth) {
      return get(new Operation.ReadMerged(key, breadth), timeLeft(breadth));
    }

    /** What it shows of a key by itself; null if nothing. */
    Shown shown(String key) {
      ClientReply reply = read(key, new Breadth.Local());
      if (reply instanceof ClientReply.Merged merged) return merged.value();
      if (reply instanceof ClientReply.Absent) return null;
      throw new AssertionError(name + " says " + reply);
    }

    void awaitShown(String key, Shown expected) {
      Poll.until(name + " shows " + key + " as " + expected, () -> expected.equals(shown(key)));
    }

    void awaitNumber(String key, long expected) {
      awaitShown(key, new Shown.Number(BigInteger.valueOf(expected)));
    }

    /** As SIGKILL does: nobody is told. */
    void kill() {
      running.remove(this);
      system.terminate();
      ActorTestKit.shutdown(system);
      disk.close();
    }

    SortedSet<String> entries() {
      return disk.names(name -> true);
    }
  }

  /**
   * Distributed Data turns to further nodes only after a fifth of the time, so a request that needs
   * other nodes must not get the whole patience.
   */
  static Duration timeLeft(Breadth breadth) {
    return breadth instanceof Breadth.Local ? PATIENCE : Duration.ofSeconds(5);
  }

  static <T> T wait(CompletionStage<T> stage) {
    try {
      return stage.toCompletableFuture().get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException late) {
      throw new AssertionError(late);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new AssertionError(interrupted);
    }
  }

  /** With coordinated shutdown, terminating would be leaving. */
  private static Config config(int port, int boundPort) {
    return ConfigFactory.parseString(
            """
            pekko.remote.artery.canonical { hostname = "127.0.0.1", port = %d }
            pekko.remote.artery.bind.port = %d
            pekko.cluster.gossip-interval = 200 ms
            pekko.cluster.failure-detector.acceptable-heartbeat-pause = 1500 ms
            pekko.cluster.failure-detector.heartbeat-interval = 200 ms
            pekko.cluster.failure-detector.expected-response-after = 200 ms
            pekko.cluster.retry-unsuccessful-join-after = 300 ms
            pekko.coordinated-shutdown.run-by-actor-system-terminate = off
            pekko.coordinated-shutdown.terminate-actor-system = off
            """
                .formatted(port, boundPort))
        .withFallback(ConfigFactory.parseResources("folkmoot/node/faults.conf"))
        .withFallback(ConfigFactory.parseResources("folkmoot/node/node.conf"))
        .withFallback(ConfigFactory.load())
        .resolve();
  }
}
