package folkmoot.node.raft;

import static folkmoot.node.Poll.PATIENCE;
import static folkmoot.node.raft.ReplicaRig.GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.journal.Journal;
import folkmoot.node.statemachine.StateMachine;
import folkmoot.node.statemachine.StateMachineSettings;
import folkmoot.node.store.BatchEnd;
import folkmoot.node.store.StateStore;
import folkmoot.node.store.StoreFailedException;
import folkmoot.protocol.hold.HoldState;
import folkmoot.protocol.raft.HardState;
import folkmoot.protocol.raft.LogPosition;
import folkmoot.protocol.raft.LogTerms;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.testkit.typed.javadsl.FishingOutcomes;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

/** A replica starts from what a crash or damage has left on its disk. */
class ReplicaLoaderTest {
  private static final LogPosition SNAPSHOT = new LogPosition(1, 5);

  @Test
  void aSnapshotWithHoldsIsInstalledOnce() {
    assertInstalledOnce(new StateMachine.HoldsKnown(HoldState.NONE));
  }

  @Test
  void aSnapshotOfTheCatalogIsInstalledOnce() {
    assertInstalledOnce(new StateMachine.Announced(new StateStore.Versioned(new byte[0], 5)));
  }

  /**
   * A crash has left a log that begins after a staged snapshot. The state machine reports something
   * of that snapshot before it says that it is installed.
   */
  private static void assertInstalledOnce(StateMachine.Event report) {
    try (ReplicaRig rig = new ReplicaRig()) {
      TestProbe<StateMachine.Command> stateMachine = rig.kit.createTestProbe();
      ActorRef<RaftReplica.Command> replica =
          rig.kit.spawn(rig.replicaWith((parent, reportTo) -> stateMachine.getRef()));
      HardState hardState = new HardState(1, Optional.empty());
      replica.tell(
          new RaftReplica.FromJournal(
              new Journal.Opened(
                  GROUP, hardState, LogTerms.after(SNAPSHOT), Optional.empty(), List.of())));
      for (StateMachine.Event event : List.of(emptyWithSnapshot(), report, installed()))
        replica.tell(new RaftReplica.FromStateMachine(event));
      rig.notices.fishForMessage(
          PATIENCE,
          notice ->
              notice instanceof RaftReplica.RoleChanged
                  ? FishingOutcomes.complete()
                  : FishingOutcomes.continueAndIgnore());

      StateMachine.Command last = new StateMachine.AnswersPassedOn();
      stateMachine.getRef().tell(last);
      List<StateMachine.Command> commands =
          stateMachine.fishForMessage(
              PATIENCE,
              command ->
                  command.equals(last)
                      ? FishingOutcomes.complete()
                      : FishingOutcomes.continueAndCollect());
      assertThat(commands).containsOnlyOnce(new StateMachine.Install());
    }
  }

  private static StateMachine.Event emptyWithSnapshot() {
    return new StateMachine.Opened(
        0,
        0,
        0,
        Optional.of(SNAPSHOT),
        Optional.empty(),
        false,
        LogTerms.EMPTY,
        0,
        BatchEnd.START,
        Optional.empty(),
        0);
  }

  private static StateMachine.Event installed() {
    LogTerms lineage = LogTerms.EMPTY.append(SNAPSHOT.term(), SNAPSHOT.index());
    return new StateMachine.Installed(
        SNAPSHOT, Optional.empty(), lineage, 0, BatchEnd.START, Optional.empty());
  }

  /** The node rebuilds the state only if it sees this cause. Otherwise it ends. */
  @Test
  void aReplicaWhoseStateCannotBeOpenedFailsWithTheDamageAsItsCause() {
    try (ReplicaRig rig = new ReplicaRig()) {
      Behavior<RaftReplica.Command> replica =
          rig.replicaWith((parent, reportTo) ->
              parent.spawnAnonymous(
                  StateMachine.create(
                      ReplicaLoaderTest::openDamaged, StateMachineSettings.DEFAULT, reportTo)));
      TestProbe<Throwable> failures = rig.kit.createTestProbe();
      rig.kit.spawn(parentOf(replica, failures.getRef()));

      assertThat(failures.receiveMessage(PATIENCE))
          .matches(StoreFailedException::isCausedByDamage, "is caused by damage");
    }
  }

  private static StateStore openDamaged() {
    throw StoreFailedException.forDamage("cannot open the state", new IOException("bad checksum"));
  }

  private static Behavior<Void> parentOf(Behavior<?> child, ActorRef<Throwable> failures) {
    return Behaviors.setup(context -> {
      context.watch(context.spawnAnonymous(child));
      return Behaviors.receive(Void.class)
          .onSignal(
              ChildFailed.class,
              failed -> {
                failures.tell(failed.cause());
                return Behaviors.stopped();
              })
          .build();
    });
  }
}
