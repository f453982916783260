package folkmoot.protocol.stream;

import folkmoot.protocol.watch.ChangeEvent;
import folkmoot.protocol.watch.Position;
import java.util.List;
import java.util.Optional;

/**
 * Says how a subscription goes from old events to new ones. Events always come from a scan, and a
 * watch only says when to scan again. So there is no gap between the two.
 */
public interface SubscriptionRule {
  SubscriptionRule STANDARD = new SubscriptionRule() {};

  /** Returns after which change to watch when a scan has found nothing; empty means from now. */
  default Optional<Position> watchAfter(long scanIndex) {
    return Optional.of(Position.behind(scanIndex));
  }

  /** Returns the number after which to scan when the watch has shown these changes. */
  default long scanAfter(long delivered, List<ChangeEvent> changes) {
    return delivered;
  }

  /** Tells whether a {@link SkippedRange} may explain the positions that a page lacks. */
  default boolean readsRanges(long lastOfPage, long missing) {
    return missing > 0 && lastOfPage > SkippedRange.MIN_LENGTH;
  }
}
