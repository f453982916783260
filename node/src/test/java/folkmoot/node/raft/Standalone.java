package folkmoot.node.raft;

import folkmoot.gateway.CountedHeap;
import folkmoot.node.health.NodeHealth;
import folkmoot.node.journal.Journal;
import folkmoot.node.store.CatchUpPlaces;
import folkmoot.node.store.DiskBudget;
import folkmoot.node.time.Clock;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.heap.Heap;
import folkmoot.protocol.hold.HoldRules;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.raft.FailoverRule;
import folkmoot.protocol.raft.FitnessRules;
import folkmoot.protocol.raft.MembershipRules;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.split.Seal;
import folkmoot.protocol.split.SplitRules;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Props;

/** A replica that a test runs without a node around it gets its dependencies from here. */
final class Standalone {
  /** Nothing is known of other nodes. */
  static final RaftReplica.NodeFacts FACTS =
      new RaftReplica.NodeFacts() {
        @Override
        public long networkErrors() {
          return 0;
        }

        @Override
        public SortedSet<Voter> votersHeard() {
          return new TreeSet<>();
        }
      };

  /** No leader is planned, and nothing waits for the replica. */
  static final StartSupport START = start(Optional.empty(), () -> {});

  private Standalone() {}

  static StartSupport start(Optional<String> plannedLeader, Runnable upToDate) {
    var split =
        new SplitSupport(SplitRules.STANDARD.stages(), Seal.NONE, Optional::empty, new TreeMap<>());
    return new StartSupport(plannedLeader, upToDate, split);
  }

  /** There is no catalog, so nobody asks the replica to change the members of its group. */
  static MembershipSupport membership() {
    return new MembershipSupport(
        MembershipRules.PAPER,
        new SnapshotThrottle(Long.MAX_VALUE, () -> 0),
        false,
        DiskBudget.unlimited());
  }

  /** The replica runs on real time, and backs off by itself. */
  static RaftReplica.Dependencies dependencies(
      ActorRef<Transport.Command> transport,
      ActorRef<Journal.Command> journal,
      RaftReplica.StateMachineFactory stateMachine,
      RandomGenerator random,
      ActorRef<RaftReplica.Notice> node,
      Props diskThread) {
    Heap heap = CountedHeap.smallest();
    return new RaftReplica.Dependencies(
        transport,
        journal,
        stateMachine,
        Clock.system(),
        random,
        FACTS,
        node,
        diskThread,
        ReplicaObserver.NONE,
        Meters.NONE,
        Optional.empty(),
        FailoverRule.inTurn(),
        membership(),
        WriteLoad.standard(),
        Optional.empty(),
        new NodeFitness(FitnessRules.STANDARD, new NodeHealth(), Meters.NONE),
        START,
        HoldRules.STANDARD,
        new CatchUpPlaces(heap),
        heap);
  }
}
