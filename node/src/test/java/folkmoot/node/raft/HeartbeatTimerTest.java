package folkmoot.node.raft;

import static folkmoot.node.raft.ReplicaRig.GROUP;
import static folkmoot.node.raft.ReplicaRig.SECOND;
import static folkmoot.node.raft.ReplicaRig.SELF;
import static folkmoot.node.raft.ReplicaRig.SETTINGS;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.journal.Journal;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.raft.Configuration;
import folkmoot.protocol.raft.RaftMessage;
import folkmoot.protocol.raft.RaftMessage.AppendEntries;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The only voter leads, and a learner gets its heartbeats. The usual interval is 50 ms. */
class HeartbeatTimerTest {
  private static final Transport.Command MARKER =
      new Transport.Send("marker", new RaftMessage.TimeoutNow(GROUP, 0, SECOND, Optional.empty()));

  private final ReplicaRig rig =
      new ReplicaRig(
          new RaftSettings(
              GROUP,
              SELF,
              1,
              Configuration.of(new TreeSet<>(List.of(SELF))),
              SETTINGS.timing(),
              SETTINGS.limits(),
              SETTINGS.memory(),
              SETTINGS.snapshots()),
          WriteLoad.standard(),
          Standalone.start(Optional.of(SELF.nodeId()), () -> {}));

  @BeforeEach
  void lead() {
    rig.opened().tell(new RaftReplica.SetLearners(new TreeSet<>(List.of(SECOND))));
    rig.pass(Duration.ofMillis(20));
    rig.persist(rig.journal.expectMessageClass(Journal.Write.class));
    rig.persist(rig.journal.expectMessageClass(Journal.Write.class));
  }

  @AfterEach
  void stop() {
    rig.close();
  }

  @Test
  void anIdleLeaderRestsAfterASecondAndThenSendsOneHeartbeatASecond() {
    assertThat(sentWithin(900)).hasSizeGreaterThan(15).noneMatch(AppendEntries::rests);
    assertThat(sentWithin(300)).last().matches(AppendEntries::rests);
    assertThat(sentWithin(2000)).hasSize(2).allMatch(AppendEntries::rests);
  }

  @Test
  void aLeaderThatWakesUpTellsItsFollowersAtOnce() {
    assertThat(sentWithin(1200)).last().matches(AppendEntries::rests);
    rig.hear(new RaftMessage.RequestPreVote(GROUP, 2, SECOND, 0, 0));
    assertThat(sentWithin(0)).hasSize(1).noneMatch(AppendEntries::rests);
    assertThat(sentWithin(200)).hasSize(4).noneMatch(AppendEntries::rests);
  }

  /** Lets time pass, and returns the heartbeats that were sent since the last call. */
  private List<AppendEntries> sentWithin(int millis) {
    rig.pass(Duration.ofMillis(millis));
    List<AppendEntries> sent = new ArrayList<>();
    for (Transport.Command command : rig.drain(rig.transport, MARKER))
      if (command instanceof Transport.Send send
          && send.message() instanceof AppendEntries append
          && append.entries().isEmpty()) sent.add(append);
    return sent;
  }
}
