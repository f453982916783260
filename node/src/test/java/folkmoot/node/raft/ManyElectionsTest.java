package folkmoot.node.raft;

import static folkmoot.node.raft.ReplicaRig.GROUP;
import static folkmoot.node.raft.ReplicaRig.SECOND;
import static folkmoot.node.raft.ReplicaRig.SETTINGS;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.time.Clock;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.raft.BackOffRule;
import folkmoot.protocol.raft.RaftMessage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** A replica stands for election at a node where many others do. */
class ManyElectionsTest {
  private static final Duration TIMEOUT = SETTINGS.timing().electionMax();

  private final Timeouts timeouts =
      new Timeouts(BackOffRule.DOUBLING, SETTINGS.timing(), Clock.system(), Meters.NONE);

  @Test
  void anIdleGroupWaitsUntilAnotherElectionHasEnded() {
    timeouts.countElection(Timeouts.ELECTIONS_OF_IDLE_GROUPS);
    try (ReplicaRig rig = follower()) {
      assertThat(asksWithinTwoTimeouts(rig)).isFalse();
      timeouts.countElection(-1);
      assertThat(asksWithinTwoTimeouts(rig)).isTrue();
    }
  }

  @Test
  void aGroupThatAClientWaitsForPassesTheIdleOnesUpToItsOwnLimit() {
    timeouts.countElection(Timeouts.ELECTIONS);
    try (ReplicaRig rig = follower()) {
      rig.ask(1, new Operation.Read("key", ReadLevel.STRONG, 0));
      assertThat(asksWithinTwoTimeouts(rig)).isFalse();
      timeouts.countElection(-1);
      assertThat(asksWithinTwoTimeouts(rig)).isTrue();
    }
  }

  @Test
  void aGroupWithoutAMajorityMakesRoomAndTriesAgainLater() {
    try (ReplicaRig rig = follower()) {
      rig.standsForElection();
      timeouts.countElection(Timeouts.ELECTIONS_OF_IDLE_GROUPS);
      asksWithinTwoTimeouts(rig);
      assertThat(asksWithinTwoTimeouts(rig)).isFalse();
      timeouts.countElection(-1);
      assertThat(timeouts.admitsElection(false)).isTrue();
      assertThat(asksWithinTwoTimeouts(rig)).isTrue();
    }
  }

  @Test
  void anElectionEndsWhenALeaderIsHeard() {
    timeouts.countElection(Timeouts.ELECTIONS_OF_IDLE_GROUPS - 1);
    try (ReplicaRig rig = follower()) {
      for (int step = 0; step < 40 && timeouts.admitsElection(false); step++)
        rig.pass(Duration.ofMillis(10));
      assertThat(timeouts.admitsElection(false)).isFalse();
      rig.hear(new RaftMessage.AppendEntries(GROUP, 0, SECOND, 0, 0, List.of(), 0, 1));
      assertThat(timeouts.admitsElection(false)).isTrue();
    }
  }

  /** After a restart of all nodes, many groups learn of a term that has failed before. */
  @Test
  void aTermThatWasOnlyHeardOfDoesNotLengthenTheTimeouts() {
    assertThat(factorAfterTermsWithoutLeader(true)).isGreaterThan(1);
    assertThat(factorAfterTermsWithoutLeader(false)).isEqualTo(1);
  }

  private static int factorAfterTermsWithoutLeader(boolean seesTheirElections) {
    Timeouts shared =
        new Timeouts(BackOffRule.DOUBLING, SETTINGS.timing(), Clock.system(), Meters.NONE);
    for (int group = 0; group < 4; group++) {
      TermTracker tracker = new TermTracker(shared, Clock.system(), 1);
      if (seesTheirElections) tracker.electionBegins(false);
      tracker.observe(new ReplicaView(Role.FOLLOWER, 2, Optional.empty(), 0, 0));
      tracker.electionBegins(false);
    }
    return shared.factor();
  }

  private ReplicaRig follower() {
    return new ReplicaRig(SETTINGS, WriteLoad.standard(), Standalone.START, Optional.of(timeouts))
        .opened();
  }

  private static boolean asksWithinTwoTimeouts(ReplicaRig rig) {
    rig.pass(TIMEOUT.multipliedBy(2));
    Transport.Command end = new Transport.Unregister(new TreeSet<>());
    rig.transport.ref().tell(end);
    boolean asks = false;
    for (var next = rig.transport.receiveMessage();
        !next.equals(end);
        next = rig.transport.receiveMessage())
      asks |=
          next instanceof Transport.Send send
              && send.message() instanceof RaftMessage.RequestPreVote;
    return asks;
  }
}
