package folkmoot.node.pbft;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.pbft.PbftMessage.Status;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class StartLagTest {

  private static final long TEN_SECONDS = Duration.ofSeconds(10).toNanos();

  private final AtomicBoolean upToDate = new AtomicBoolean();
  private final StartLag lag = new StartLag(2, 0, () -> upToDate.set(true));
  private final PeerStatuses peers = new PeerStatuses();

  private void hear(String member, long executed) {
    peers.heard(member, new Status(0, true, false, 0, executed, 0, List.of()));
  }

  @Test
  void aMemberMustExecuteWhatACorrectOneHadWhenItFirstHeardThem() {
    hear("liar", 1_000_000);
    hear("correct", 7);
    lag.look(peers, 6, 0);
    hear("correct", 50);
    lag.look(peers, 6, TEN_SECONDS);
    assertThat(upToDate).isFalse();
    lag.look(peers, 7, TEN_SECONDS);
    assertThat(upToDate).isTrue();
  }

  @Test
  void aGroupOfWhichTooFewAnswerIsSkippedAfterTenSeconds() {
    hear("alone", 7);
    lag.look(peers, 0, TEN_SECONDS - 1);
    assertThat(upToDate).isFalse();
    lag.look(peers, 0, TEN_SECONDS);
    assertThat(upToDate).isTrue();
  }
}
