package folkmoot.gateway.routes.services;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.services.EventPage;
import folkmoot.gateway.services.StreamSubscription;
import folkmoot.protocol.metrics.Counter;
import folkmoot.protocol.stream.StreamEvent;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** A subscription that does not follow began when the last position was 3. */
class EventSelectionTest {
  private record Sent(AtomicLong events) implements Counter {
    @Override
    public void add(long more) {
      events.addAndGet(more);
    }

    @Override
    public long total() {
      return events.get();
    }
  }

  private final EventSelection selection =
      new EventSelection(
          new EventSelection.Wish(
              Optional.empty(), new TreeSet<>(), StreamFilter.NONE, false, RefusedGaps.TRIMS),
          0,
          new Sent(new AtomicLong()));

  EventSelectionTest() {
    selection.begin(0, 3, 0);
  }

  private static StreamEvent at(long position) {
    return new StreamEvent("a", 1, position, 0, "added", new byte[] {'1'}, "", new byte[0]);
  }

  private String written(EventPage page, boolean isCaughtUp) {
    return selection
        .written(new StreamSubscription.Batch(page, isCaughtUp, List.of()))
        .utf8String();
  }

  @Test
  void withoutAGapItEndsAtOnce() {
    written(new EventPage(List.of(at(1), at(2), at(3)), List.of(), 3), false);
    assertThat(selection.reasonToEnd()).contains("complete");
  }

  /** A trim has taken the events 2 and 5, and only the later one has left a mark. */
  @Test
  void afterAGapItLooksForAMarkBehindItsLastEvent() {
    written(new EventPage(List.of(at(1), at(3)), List.of(), 3), false);
    assertThat(written(new EventPage(List.of(at(4)), List.of(), 4), false)).doesNotContain("id: 4");
    assertThat(selection.reasonToEnd()).isEmpty();
    assertThat(written(new EventPage(List.of(), List.of(at(5)), 5), true))
        .contains("event: compacted", "\"oldest\":6");
  }

  @Test
  void afterAGapWithoutAMarkItEndsWhenItHasCaughtUp() {
    written(new EventPage(List.of(at(1), at(3)), List.of(), 3), false);
    written(new EventPage(List.of(at(4)), List.of(), 4), true);
    assertThat(selection.reasonToEnd()).contains("complete");
  }
}
