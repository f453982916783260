package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.entity.Effect;
import folkmoot.entity.EntityType;
import folkmoot.node.NodeRules;
import folkmoot.node.entity.EntityCode;
import folkmoot.protocol.catalog.KeyspaceContent;
import folkmoot.protocol.raft.RaftMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class PollsTest {
  record Touch() {}

  private static final EntityType<Touch, String, String> TYPE =
      EntityType.of(
          "idle",
          Touch.class,
          String.class,
          String.class,
          "",
          (context, state, touch) -> Effect.reply(""));

  /**
   * Returns what the groups of the keyspace send while the action runs, but would not send at rest.
   */
  private static List<RaftMessage> wakesDuring(SplitStoryCluster cluster, Runnable action) {
    List<RaftMessage> wakes = new ArrayList<>();
    cluster.onSend =
        send -> {
          if (send.message() instanceof RaftMessage raft
              && raft.group().startsWith(SplitStoryCluster.NAME)
              && !(raft instanceof RaftMessage.AppendEntriesReply)
              && !(raft instanceof RaftMessage.AppendEntries append && append.rests()))
            wakes.add(raft);
        };
    action.run();
    return wakes;
  }

  @Test
  void thePollsOfEntitiesWakeNoGroup() {
    try (SplitStoryCluster cluster = new SplitStoryCluster(1, 4, NodeRules.STANDARD)) {
      cluster.install(List.of(new EntityCode<>(TYPE)));
      cluster.start(12, KeyspaceContent.ENTITIES);
      cluster.pass(8000);
      assertThat(wakesDuring(cluster, () -> cluster.pass(12_000))).isEmpty();
    }
  }

  @Test
  void aRoundOfTheArchiverWakesNoGroup() {
    ArchivedCluster.Story story =
        archive -> {
          archive.every = Duration.ofSeconds(3);
          archive.minute = Duration.ofMinutes(1);
          archive.cluster.start(12);
          archive.cluster.pass(15_000);
          assertThat(wakesDuring(archive.cluster, archive::awaitPoint)).isEmpty();
        };
    assertThat(ArchivedCluster.violations(story, 4, 1, NodeRules.STANDARD)).isEmpty();
  }
}
