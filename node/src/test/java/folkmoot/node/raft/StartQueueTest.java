package folkmoot.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.catalog.Keyspace;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StartQueueTest {

  private static final Duration PATIENCE = Duration.ofNanos(100);

  private final StartQueue queue = new StartQueue();

  /** The groups g10 to g25 start, and those from g26 on wait. */
  @BeforeEach
  void fill() {
    for (int group = 10; group <= 40; group++)
      queue.add(new Keyspace.Group("g" + group, new TreeSet<>(List.of(ReplicaRig.SELF))));
    for (int started = 0; started < StartQueue.AT_A_TIME; started++) queue.next().orElseThrow();
  }

  @Test
  void aGroupOfSlowNodesGetsFarLonger() {
    queue.observe("g10", false, 0);
    queue.expire(1000, PATIENCE, group -> true);
    assertThat(queue.next()).isEmpty();
    queue.expire(1001, PATIENCE, group -> true);
    assertThat(queue.next()).isPresent();
  }

  @Test
  void aGroupMakesRoomWhenItHasALeader() {
    queue.observe("g10", false, 0);
    assertThat(queue.next()).isEmpty();
    queue.observe("g10", true, 0);
    assertThat(queue.next().map(Keyspace.Group::id)).contains("g26");
    assertThat(queue.next()).isEmpty();
  }

  @Test
  void aGroupWithoutAMajorityMakesRoomInTimeButNotWhileItReadsItsDisk() {
    queue.observe("g10", false, 1000);
    queue.observe("g10", false, 1050);
    queue.expire(1100, PATIENCE, group -> false);
    assertThat(queue.next()).isEmpty();
    queue.expire(1101, PATIENCE, group -> false);
    assertThat(queue.next()).isPresent();
    assertThat(queue.next()).isEmpty();
  }
}
