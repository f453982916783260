package folkmoot.node.entity;

import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.entity.Call;
import folkmoot.protocol.entity.Due;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.EntityLimits;
import folkmoot.protocol.entity.Message;
import folkmoot.protocol.entity.Stored;
import folkmoot.protocol.stream.StreamKeys;
import java.util.Optional;

/** Describes one of the three places in which stored commands wait for the entities of a type. */
enum DueQueue {
  TIMERS(1),
  INBOX(1),
  /** A call stays first while it is retried, so other nodes step in only if the host is silent. */
  CALLS(60);

  /** Another node steps in if the first command stays for so many polls. */
  final int patience;

  DueQueue(int patience) {
    this.patience = patience;
  }

  /** Returns the name by which it is woken. */
  String nameFor(String type) {
    return switch (this) {
      case TIMERS -> EntityKeys.timers(type);
      case INBOX -> EntityKeys.inbox(type);
      case CALLS -> EntityKeys.calls(type);
    };
  }

  /**
   * Returns the range of the commands after a key, and of timers those that are due before a time.
   */
  ScanRange range(String type, Optional<String> after, int limit, long beforeMillis) {
    ScanRange range =
        new ScanRange(
            this == TIMERS ? nameFor(type) : StreamKeys.events(nameFor(type)),
            after,
            limit,
            2 * EntityLimits.MESSAGE_BYTES);
    return this != TIMERS
        ? range
        : range.within(
            new ScanRange.Bounds(
                "",
                Optional.of(EntityKeys.timersFrom(type, beforeMillis)),
                false,
                ScanRange.Content.VALUES));
  }

  /** Returns nothing for an item that cannot be read. A call has the command for its failure. */
  Optional<Due> decode(String type, ScanRange.Item item) {
    return Stored.read(() ->
            switch (this) {
              case TIMERS -> Due.ofTimer(item);
              case INBOX -> Due.ofEvent(item, Message::decode);
              case CALLS -> Due.ofEvent(item, data -> Call.decode(data).onFailure());
            })
        .filter(due -> this == TIMERS || StreamKeys.isEvent(due.key(), nameFor(type)))
        .filter(due ->
            due.message().to().type().equals(type)
                && due.message().version() != Message.FROM_CLIENT
                && EntityLimits.isName(due.message().to().id())
                && due.message().body().length <= EntityLimits.MESSAGE_BYTES);
  }
}
