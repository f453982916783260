package folkmoot.gateway.client;

import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.data.ScanRange.Item;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.EventKeys;
import folkmoot.protocol.entity.StoredEvent;
import folkmoot.protocol.stream.StreamKeys;
import java.util.ArrayList;
import java.util.List;

/** Decides what a consumer of events reads and stores. The simulation breaks each decision. */
public interface FeedRule {
  FeedRule STANDARD = new FeedRule() {};

  /** The children of a split count their positions apart. */
  default boolean isOfGroup(EntityFeed.Token token, String group) {
    return token.group().equals(group);
  }

  /**
   * Returns what must be as it was at the read. A restore in place may leave the key of the
   * consumer unwritten, and a recovery may give a position to another event.
   */
  default List<Comparison> requiresSameFeed(EntityFeed.Token token) {
    List<Comparison> all = new ArrayList<>();
    all.add(EntityFeed.unchanged(token.key(), token.keyVersion()));
    all.add(EntityFeed.unchanged(EntityKeys.PAUSED, token.restoreVersion()));
    if (token.advances())
      all.add(EntityFeed.unchanged(StreamKeys.position(token.position()), token.positionVersion()));
    return all;
  }

  /**
   * The key of the feed stops a deletion of events that has not seen the new consumer. It also
   * counts the creations, except that nodes of 1.1.0 and earlier set it to 0.
   */
  default List<Step> creation(String type, String consumerKey) {
    return List.of(
        new Step.Put(consumerKey, Counters.encode(0)), new Step.Increment(EventKeys.feed(type), 1));
  }

  /**
   * Tells whether a read skips an event. {@code erasedThrough} is a version, or 0 for no erasure.
   */
  default boolean isErased(EntityFeed.Event event, long erasedThrough) {
    return event.version() <= erasedThrough && event.content().kind() != StoredEvent.Kind.ERASED;
  }

  /** A partition that is half restored has gaps. Both items are of {@link EntityKeys#PAUSED}. */
  default boolean isWhole(Item before, Item after) {
    return !EntityKeys.isPaused(after.value()) && before.version() == after.version();
  }
}
