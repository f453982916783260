package folkmoot.node.raft;

import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.Poll;
import folkmoot.node.journal.DiskFile;
import folkmoot.node.journal.FileDisk;
import folkmoot.node.journal.ForwardingDisk;
import folkmoot.node.journal.Journal;
import folkmoot.node.journal.JournalSettings;
import folkmoot.node.statemachine.StateMachine;
import folkmoot.node.statemachine.StateMachineSettings;
import folkmoot.node.store.SortedMapStateStore;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.raft.Configuration;
import folkmoot.protocol.raft.RaftMessage;
import folkmoot.protocol.raft.RaftRules;
import folkmoot.protocol.raft.Voter;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three replicas with real journals, in real time and real threads, on disks whose sync hangs. */
@Tag("slow")
@Tag("long")
class HangingDiskTest {

  private static final Duration SOON = Duration.ofMillis(500);
  private static final Duration NEVER = Duration.ofHours(1);

  @TempDir Path folder;
  private final ActorTestKit kit = ActorTestKit.create();
  private final List<Node> nodes = new ArrayList<>();

  /** One node, and what it said last of its role. */
  private static final class Node {
    private final Voter voter;
    private final HangingDisk disk;
    private ActorRef<RaftReplica.Command> replica;
    private volatile ReplicaView view;
    private final AtomicInteger answers = new AtomicInteger();

    Node(Voter voter, HangingDisk disk) {
      this.voter = voter;
      this.disk = disk;
    }

    boolean leads() {
      return view != null && view.role() == Role.LEADER;
    }
  }

  /** A disk in a folder; {@link #hang} makes every sync wait for {@link #goOn}. */
  private static final class HangingDisk extends ForwardingDisk {
    private final FileDisk folder;
    private volatile CountDownLatch gate = new CountDownLatch(0);

    HangingDisk(FileDisk folder) {
      super(folder);
      this.folder = folder;
    }

    void hang() {
      gate = new CountDownLatch(1);
    }

    void goOn() {
      gate.countDown();
    }

    private void waitAtGate() throws IOException {
      try {
        gate.await();
      } catch (InterruptedException interrupted) {
        throw new IOException(interrupted);
      }
    }

    @Override
    public void syncFolder() throws IOException {
      waitAtGate();
      super.syncFolder();
    }

    @Override
    protected DiskFile opened(String name, DiskFile file) {
      return new ForwardingFile(file) {
        @Override
        public void allocate(long size) throws IOException {
          waitAtGate();
          super.allocate(size);
        }

        @Override
        public void sync() throws IOException {
          waitAtGate();
          super.sync();
        }
      };
    }
  }

  /** Starts all nodes: the first with one timeout for elections, the others with another. */
  private void start(Duration first, Duration others, Duration slowDisk) throws IOException {
    for (int number = 1; number <= 3; number++) {
      nodes.add(
          new Node(
              new Voter("node-" + number, "disk-" + number),
              new HangingDisk(FileDisk.open(folder.resolve("node-" + number)))));
    }
    for (Node node : nodes) start(node, node == nodes.get(0) ? first : others, slowDisk);
  }

  @AfterEach
  void stop() throws IOException {
    nodes.forEach(node -> node.disk.goOn());
    kit.shutdownTestKit();
    for (Node node : nodes) node.disk.folder.close();
  }

  private void start(Node node, Duration election, Duration slowDisk) {
    RaftSettings.Timing timing =
        new RaftSettings.Timing(
            Duration.ofMillis(50),
            election,
            election.multipliedBy(2),
            NEVER.multipliedBy(2),
            slowDisk,
            Duration.ofMillis(2));
    SortedSet<Voter> voters = new TreeSet<>();
    nodes.forEach(each -> voters.add(each.voter));
    RaftReplica.Dependencies dependencies =
        Standalone.dependencies(
            kit.spawn(links()),
            kit.spawn(
                Journal.create(node.disk, new JournalSettings(1 << 20, 1 << 16), Meters.NONE),
                "journal-of-" + node.voter.nodeId(),
                DispatcherSelector.blocking()),
            (parent, reportTo) ->
                parent.spawn(
                    StateMachine.create(
                        () -> SortedMapStateStore.open(new SortedMapStateStore.Medium()),
                        StateMachineSettings.DEFAULT,
                        reportTo),
                    "state-machine"),
            new Random(node.voter.hashCode()),
            kit.spawn(noticing(node)),
            Props.empty());
    node.replica =
        kit.spawn(
            RaftReplica.create(
                new RaftSettings(
                    "default",
                    node.voter,
                    1,
                    Configuration.of(voters),
                    timing,
                    new RaftSettings.Limits(
                        1 << 16, 64, 1 << 20, 1 << 20, 1000, 1 << 20, 1 << 20, 1000),
                    RaftSettings.Memory.DEFAULT,
                    RaftSettings.Snapshots.DEFAULT),
                RaftRules.paper(),
                dependencies),
            node.voter.nodeId());
  }

  /** Everything arrives at once. */
  private Behavior<Transport.Command> links() {
    return Behaviors.receiveMessage(command -> {
      if (command instanceof Transport.Send send) {
        if (send.message() instanceof RaftMessage.AppendEntriesReply reply)
          nodes.stream()
              .filter(node -> node.voter.equals(reply.from()))
              .forEach(node -> node.answers.incrementAndGet());
        nodes.stream()
            .filter(node -> node.voter.nodeId().equals(send.toNode()) && node.replica != null)
            .forEach(
                node -> node.replica.tell(new RaftReplica.Incoming((RaftMessage) send.message())));
      }
      return Behaviors.same();
    });
  }

  private static Behavior<RaftReplica.Notice> noticing(Node node) {
    return Behaviors.receiveMessage(notice -> {
      if (notice instanceof RaftReplica.RoleChanged changed) {
        node.view = changed.view();
      }
      return Behaviors.same();
    });
  }

  private Node awaitLeader(Predicate<Node> which) {
    TestProbe<Object> waiting = kit.createTestProbe();
    return waiting.awaitAssert(() -> {
      List<Node> leaders = nodes.stream().filter(Node::leads).filter(which).toList();
      assertThat(leaders).hasSize(1);
      return leaders.get(0);
    });
  }

  /** A disk that is only slow may cost the leadership, too. */
  private Node awaitLeaderThatWrites(Predicate<Node> which) {
    return kit.createTestProbe()
        .awaitAssert(() -> {
          Node leader = awaitLeader(which);
          assertThat(put(leader, "0")).isInstanceOf(ClientReply.Written.class);
          return leader;
        });
  }

  private ClientReply put(Node node, String value) {
    TestProbe<ClientReply> client = kit.createTestProbe();
    Operation put = new Operation.Put("key", value.getBytes(), new WriteConcern.Majority());
    node.replica.tell(
        new RaftReplica.Client(
            new ClientRequest("test", 1, "default", put, PATIENCE, client.ref())));
    return client.receiveMessage();
  }

  @Test
  void aFollowersDiskHoldsUpNeitherHeartbeatsNorWrites() throws IOException {
    start(SOON, NEVER, NEVER.multipliedBy(2));
    Node leader = awaitLeader(node -> true);
    Node follower = nodes.stream().filter(node -> node != leader).findFirst().orElseThrow();
    assertThat(put(leader, "0")).isInstanceOf(ClientReply.Written.class);
    long term = leader.view.term();
    follower.disk.hang();
    for (int i = 1; i <= 20; i++) {
      assertThat(put(leader, String.valueOf(i))).isInstanceOf(ClientReply.Written.class);
      int answers = follower.answers.get();
      Poll.until("an answer to a heartbeat", () -> follower.answers.get() > answers);
    }
    assertThat(leader.leads()).isTrue();
    assertThat(nodes).allMatch(node -> node.view.term() == term);
  }

  @Test
  void aLeaderWhoseSyncHangsIsReplacedAndFollowsWhenItIsDone() throws IOException {
    start(SOON, SOON, SOON.multipliedBy(2));
    Node leader = awaitLeaderThatWrites(node -> true);
    leader.disk.hang();
    TestProbe<ClientReply> client = kit.createTestProbe();
    Operation put = new Operation.Put("key", "1".getBytes(), new WriteConcern.Majority());
    leader.replica.tell(
        new RaftReplica.Client(
            new ClientRequest("test", 2, "default", put, PATIENCE, client.ref())));
    awaitLeaderThatWrites(node -> node != leader);
    assertThat(leader.leads()).isFalse();

    leader.disk.goOn();
    Poll.until(
        "it follows",
        () -> leader.view.leaderId().filter(id -> !id.equals(leader.voter.nodeId())).isPresent());
  }
}
