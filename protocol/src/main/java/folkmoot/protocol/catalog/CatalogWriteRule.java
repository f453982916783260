package folkmoot.protocol.catalog;

import java.time.Duration;
import java.util.List;

/**
 * Decides in which order a node writes its changes of the catalog, and when it waits. Each write
 * contains the whole catalog, and of all writes that replace one version only the first counts. So
 * a node has one write under way. The compare-and-set alone keeps the catalog correct.
 */
public interface CatalogWriteRule {
  CatalogWriteRule STANDARD = new CatalogWriteRule() {};

  /** Changes of one kind wait in one queue. */
  enum Kind {
    /** A step of a split, a repair or a move. */
    STEP,
    /** A request of an operator. */
    OPERATOR,
    /** The creation of the services, which many requests of clients may need at once. */
    SERVICES,
    /** The last part of a recovery from a lost majority. */
    RECOVERY
  }

  /** A recovery does not wait, since the write under way may be one that only it can end. */
  default boolean waitsForTurn(Kind kind) {
    return kind != Kind.RECOVERY;
  }

  /**
   * Returns the order in which the queues are served. Steps go first, since a keyspace may be
   * sealed or lack a copy until they are written. An operator gets every second turn, and can thus
   * always drop a keyspace or cancel a split.
   *
   * @param last the kind of the previous write
   */
  default List<Kind> order(Kind last) {
    return switch (last) {
      case STEP -> List.of(Kind.RECOVERY, Kind.OPERATOR, Kind.SERVICES, Kind.STEP);
      case SERVICES -> List.of(Kind.RECOVERY, Kind.OPERATOR, Kind.STEP, Kind.SERVICES);
      case OPERATOR, RECOVERY -> List.of(Kind.RECOVERY, Kind.STEP, Kind.SERVICES, Kind.OPERATOR);
    };
  }

  /**
   * Returns how many changes may wait. Of those that create the services, only the first writes.
   */
  default int mostWaiting(Kind kind) {
    return kind == Kind.SERVICES ? 16_384 : 256;
  }

  /**
   * Tells whether a change that has waited may still be written. Just before its deadline, its
   * outcome would be unknown, and so would that of each change in a long queue behind it.
   */
  default boolean hasTimeToWrite(Duration timeLeft, Duration timeout) {
    return timeLeft.compareTo(Duration.ofMillis(500)) > 0
        || timeLeft.compareTo(timeout.dividedBy(4)) > 0;
  }

  /**
   * Returns for how long at most the next write waits after an unknown outcome, until an empty
   * write is answered. The former one may still be in the log. If each timeout added a catalog to
   * it, a slow disk would never catch up.
   */
  default Duration waitAfterUnknownOutcome() {
    return Duration.ofSeconds(30);
  }

  /**
   * Returns after what time a change also reads at the other voters. A node that applies entries
   * seconds after the others would else lose each race against them.
   */
  default Duration ownReadPatience(boolean hasLostRace) {
    return hasLostRace ? Duration.ZERO : Duration.ofMillis(250);
  }
}
