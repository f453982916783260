package folkmoot.node.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.time.Clock;
import folkmoot.protocol.membership.NodeHeartbeat;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Who was heard when, and by whom this node was. */
class PulsesTest {
  private static final long FIRST = 7L << 32;
  private static final Voter B = new Voter("b", "disk-b");

  private final AtomicLong now = new AtomicLong(1000);
  private final HeartbeatTable heartbeatTable = new HeartbeatTable(clock(), 7, () -> false);

  private Clock clock() {
    return new Clock() {
      @Override
      public long nanos() {
        return now.get();
      }

      @Override
      public long wallMillis() {
        return 0;
      }
    };
  }

  private long beatAt(long nanos) {
    now.set(nanos);
    return heartbeatTable.beat();
  }

  @Test
  void of_whom_nothing_came_nothing_is_known() {
    assertThat(heartbeatTable.heardNanos(B)).isEmpty();
    assertThat(heartbeatTable.answeredNanos(B)).isEmpty();
    assertThat(heartbeatTable.numberOf(B)).isZero();
  }

  @Test
  void an_echo_says_when_that_beat_was_not_when_it_came() {
    long first = beatAt(1100);
    beatAt(1200);
    now.set(1250);
    heartbeatTable.heard(B, new NodeHeartbeat(5, first));
    assertThat(heartbeatTable.heardNanos(B)).hasValue(1250);
    assertThat(heartbeatTable.answeredNanos(B)).hasValue(1100);
    assertThat(heartbeatTable.numberOf(B)).isEqualTo(5);
  }

  @Test
  void one_that_was_overtaken_says_nothing_new() {
    long first = beatAt(1100);
    long second = beatAt(1200);
    heartbeatTable.heard(B, new NodeHeartbeat(5, second));
    now.set(1300);
    heartbeatTable.heard(B, new NodeHeartbeat(4, first));
    heartbeatTable.heard(B, new NodeHeartbeat(5, second));
    assertThat(heartbeatTable.heardNanos(B)).hasValue(1200);
    assertThat(heartbeatTable.answeredNanos(B)).hasValue(1200);
  }

  /** Nor of a beat that was never: numbers are not used again by a later start. */
  @Test
  void an_echo_of_a_former_life_is_none() {
    beatAt(1100);
    heartbeatTable.heard(B, new NodeHeartbeat(5, FIRST));
    heartbeatTable.heard(B, new NodeHeartbeat(6, FIRST - 3));
    heartbeatTable.heard(B, new NodeHeartbeat(7, FIRST + 2));
    assertThat(heartbeatTable.answeredNanos(B)).isEmpty();
    assertThat(heartbeatTable.heardNanos(B)).hasValue(1100);
  }

  @Test
  void an_echo_that_is_too_old_to_be_remembered_is_none() {
    long first = beatAt(1100);
    for (int beat = 0; beat < 1024; beat++) beatAt(1200 + beat);
    heartbeatTable.heard(B, new NodeHeartbeat(5, first));
    assertThat(heartbeatTable.answeredNanos(B)).isEmpty();
    heartbeatTable.heard(B, new NodeHeartbeat(6, first + 1));
    assertThat(heartbeatTable.answeredNanos(B)).hasValue(1200);
  }

  @Test
  void who_hears_this_one_no_more_but_is_heard_is_known_to_have_heard_it_once() {
    long first = beatAt(1100);
    heartbeatTable.heard(B, new NodeHeartbeat(5, first));
    beatAt(1300);
    heartbeatTable.heard(B, new NodeHeartbeat(6, first));
    assertThat(heartbeatTable.heardNanos(B)).hasValue(1300);
    assertThat(heartbeatTable.answeredNanos(B)).hasValue(1100);
  }

  @Test
  void a_node_on_another_disk_is_another() {
    long first = beatAt(1100);
    heartbeatTable.heard(B, new NodeHeartbeat(5, first));
    Voter another = new Voter("b", "disk-c");
    assertThat(heartbeatTable.answeredNanos(another)).isEmpty();
    heartbeatTable.forget(B);
    assertThat(heartbeatTable.answeredNanos(B)).isEmpty();
  }

  @Test
  void a_silence_counts_until_this_node_has_run_for_a_while() {
    heartbeatTable.setUsualGap(Duration.ofNanos(200));
    beatAt(1000);
    heartbeatTable.heard(B, new NodeHeartbeat(1, 0));
    now.set(1200);
    assertThat(heartbeatTable.heldHereNanos()).isZero();
    now.set(9000);
    assertThat(heartbeatTable.heldHereNanos()).isEqualTo(8000);
    for (int beat = 0; beat <= Silences.BACKLOG_BEATS; beat++) {
      beatAt(9000 + beat);
      heartbeatTable.heard(B, new NodeHeartbeat(2 + beat, 0));
      assertThat(heartbeatTable.heldHereNanos()).isEqualTo(8000 + beat);
      assertThat(heartbeatTable.heldNanos("b")).isEqualTo(8000 + beat);
    }
    beatAt(9100);
    assertThat(heartbeatTable.heldHereNanos()).isZero();
    assertThat(heartbeatTable.heldNanos("b")).isZero();
  }

  @Test
  void a_slow_start_is_no_pause() {
    heartbeatTable.setUsualGap(Duration.ofNanos(200));
    now.set(9000);
    assertThat(heartbeatTable.heldHereNanos()).isZero();
    beatAt(9000);
    assertThat(heartbeatTable.heldHereNanos()).isZero();
  }

  @Test
  void the_time_before_a_new_start_of_a_node_is_no_silence() {
    heartbeatTable.setUsualGap(Duration.ofNanos(200));
    heartbeatTable.heard(B, new NodeHeartbeat(1, 0));
    now.set(9000);
    heartbeatTable.heard(B, new NodeHeartbeat(FIRST + 1, 0));
    assertThat(heartbeatTable.heldNanos("b")).isZero();
  }
}
