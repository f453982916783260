package folkmoot.node.transport;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.CountedHeap;
import folkmoot.protocol.heap.Share;
import folkmoot.protocol.metrics.Meters;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** The sending side of links, on a clock that the test moves. */
class FlowControlTest {
  private static final int LIMIT = 16 << 20;
  private static final int LARGE = 128 << 10;
  private static final long MILLISECOND = 1_000_000;

  private final SendBudget budget =
      new SendBudget(CountedHeap.smallest().account(Share.LINKS).limitTo(LIMIT));
  private final Link link = new Link("slow:1");
  private long nanos;

  private final class Link {
    final List<byte[]> sent = new ArrayList<>();
    final List<Long> positions = new ArrayList<>();
    final FlowControl flow;

    Link(String peer) {
      flow =
          new FlowControl(
              peer,
              new Transport.Resources(budget, () -> nanos, Optional.empty()),
              sent::add,
              positions::add,
              new TransportMeters(Meters.NONE, peer));
    }

    boolean offer(String channel, byte[] bytes) {
      if (!flow.hasRoom(channel, bytes.length)) return false;
      flow.add(new SendQueue.Message(channel, bytes, Optional.empty(), false));
      return true;
    }

    /** Returns how many large messages it has taken. */
    int fill(String channel) {
      int taken = 0;
      while (offer(channel, new byte[LARGE])) assertThat(++taken).isLessThan(1000);
      return taken;
    }

    /** Fills the window, and lets a second pass without a confirmation. */
    void stall() {
      for (int bytes = 0; bytes < SendWindow.LEAST_BYTES; bytes += LARGE)
        offer("first", new byte[LARGE]);
      nanos += 1000 * MILLISECOND;
    }

    void confirmAll() {
      flow.onConfirmation(positions.get(positions.size() - 1));
    }
  }

  @Test
  void slowPeersStayWithinTheBudgetAndLeaveRoomForAnother() {
    for (int peer = 0; peer < 3; peer++) {
      Link slow = new Link("slow:" + peer);
      slow.stall();
      for (int group = 0; group < 48; group++) slow.fill("group-" + group);
      assertThat(slow.sent).hasSizeLessThanOrEqualTo((int) (SendWindow.LEAST_BYTES / LARGE));
    }
    assertThat(budget.used()).isLessThan(LIMIT);
    assertThat(new Link("fast:1").fill("group")).isGreaterThanOrEqualTo(4);
  }

  @Test
  void onlyALinkThatConfirmsPromptlyMayExceedItsShare() {
    link.stall();
    assertThat(link.fill("group") * LARGE).isLessThan(LIMIT / 3);
    link.flow.reset();

    assertThat(new Link("fast:1").fill("group") * LARGE).isBetween(2 * LIMIT / 3, 3 * LIMIT / 4);
  }

  @Test
  void theAnswersToWritesFindRoomBehindLargeMessagesUpToTheirOwnLimit() {
    link.stall();
    link.fill("forward");
    new Link("other:1").fill("forward");
    int answers = 0;
    while (link.offer("forward", new byte[100])) answers++;
    assertThat(answers).isBetween(2000, LIMIT / 32 / 100);
  }

  @Test
  void aLinkSendsAlthoughOneMessageHasUsedUpTheBudget() {
    assertThat(link.offer("group", new byte[LIMIT + 1])).isTrue();
    Link other = new Link("fast:1");
    for (int round = 0; round < 10; round++) {
      assertThat(other.fill("group")).isPositive();
      other.confirmAll();
    }
  }

  @Test
  void aRepeatedPositionOpensTheWindowAfterTheLastFramesWereLost() {
    link.fill("group");
    int before = link.sent.size();
    link.positions.clear();

    link.flow.repeat();
    link.confirmAll();

    assertThat(link.sent).hasSizeGreaterThanOrEqualTo(2 * before);
  }

  @Test
  void aConfirmationOfAnEarlierLinkOpensNothing() {
    link.fill("group");
    int before = link.sent.size();
    link.flow.onConfirmation(1L << 40);
    assertThat(link.sent).hasSize(before);
  }

  @Test
  void aBusyChannelNeitherShutsOutNorDelaysAnother() {
    link.stall();
    for (int group = 0; group < 48; group++) link.fill("group-" + group);
    byte[] first = new byte[2000];
    byte[] second = new byte[10];
    assertThat(link.offer("catalog", first) && link.offer("catalog", second)).isTrue();
    assertThat(link.flow.isBusy("catalog")).isTrue();
    link.sent.clear();

    link.confirmAll();

    assertThat(link.sent).startsWith(first, second);
    assertThat(link.flow.isBusy("catalog")).isFalse();
  }

  @Test
  void aHeartbeatReplacesOnlyTheHeartbeatDirectlyBeforeIt() {
    link.fill("other");
    for (int length = 1; length <= 5; length++)
      link.flow.add(
          new SendQueue.Message("group", new byte[length], Optional.empty(), length != 3));
    link.sent.clear();

    link.confirmAll();

    assertThat(link.sent.stream().map(bytes -> bytes.length)).startsWith(2, 3, 5, LARGE);
  }

  @Test
  void aLargeMessageIsOnItsWayUntilItIsConfirmed() {
    link.flow.add(new SendQueue.Message("group", new byte[LARGE], Optional.of(7), false));
    assertThat(link.flow.isOnItsWay("group", 7)).isTrue();
    assertThat(link.flow.isOnItsWay("other", 7)).isFalse();

    link.flow.repeat();
    link.confirmAll();

    assertThat(link.flow.isOnItsWay("group", 7)).isFalse();
    assertThat(link.flow.awaitsConfirmation()).isFalse();
    assertThat(budget.used()).isZero();
  }

  @Test
  void messagesWaitForAPeerThatIsHeardButNotForASilentOne() {
    link.fill("group");
    for (int repeat = 0; repeat < 10 * FlowControl.SILENT_REPEATS; repeat++) {
      link.flow.heard();
      link.flow.repeat();
    }
    assertThat(budget.isFull("slow:1")).isTrue();

    for (int repeat = 0; repeat < FlowControl.SILENT_REPEATS; repeat++) link.flow.repeat();

    assertThat(budget.isFull("slow:1")).isFalse();
    assertThat(budget.used()).isEqualTo(SendWindow.LEAST_BYTES);
  }

  @Test
  void aNewStartOfThePeerGetsNothingOldAndAWholeWindow() {
    link.fill("group");
    int window = link.sent.size();

    link.flow.reset();

    assertThat(link.sent).hasSize(window);
    assertThat(budget.used()).isZero();
    link.fill("group");
    assertThat(link.sent).hasSize(2 * window);
  }

  @Test
  void theWindowGrowsOnALongLinkThatIsFast() {
    int least = 0;
    for (int roundTrip = 0; roundTrip < 4; roundTrip++) {
      link.fill("group");
      if (roundTrip == 0) least = link.sent.size();
      link.sent.clear();
      nanos += 80 * MILLISECOND;
      List<Long> arrived = List.copyOf(link.positions);
      link.positions.clear();
      arrived.forEach(link.flow::onConfirmation);
    }
    link.fill("group");
    assertThat(link.sent).hasSizeGreaterThan(3 * least);
  }

  @Test
  void aMessageThatHasWaitedBeyondItsDeadlineIsDropped() {
    link.stall();
    for (int length = 1; length <= 2; length++) {
      OptionalLong deadline = OptionalLong.of(nanos + 100 * MILLISECOND * length);
      link.flow.add(
          new SendQueue.Message(
              "requests", new byte[length], Optional.of(length), false, deadline));
    }
    link.sent.clear();
    nanos += 150 * MILLISECOND;
    link.confirmAll();
    assertThat(link.sent).extracting(bytes -> bytes.length).containsExactly(2);
    assertThat(link.flow.isOnItsWay("requests", 1)).isFalse();
  }
}
