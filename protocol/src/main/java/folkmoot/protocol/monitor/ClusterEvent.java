package folkmoot.protocol.monitor;

/**
 * Tells of a change that a node has noticed.
 *
 * @param id grows with each event of this node on its disk, also over restarts
 * @param timeMs by the wall clock of the node; only for display
 */
public record ClusterEvent(long id, long timeMs, Kind kind, String text) {
  /** Names the subject of an event. */
  public enum Kind {
    ELECTION,
    NODE,
    FAULT,
    ALERT,
    KEYSPACE,
    MOVE
  }

  /** Returns the beginning of the text that an alert fires. The text of the alert follows. */
  public static String fires(AlertType alert) {
    return "The alert " + alert.label() + " fires. ";
  }
}
