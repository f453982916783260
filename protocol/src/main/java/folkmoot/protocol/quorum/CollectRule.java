package folkmoot.protocol.quorum;

import folkmoot.protocol.quorum.KeyState.Latest;
import folkmoot.protocol.quorum.KeyState.Siblings;

/** Decides when a replica forgets that a key was deleted. */
@FunctionalInterface
public interface CollectRule {
  /**
   * @param deleted the state of a deleted key
   */
  boolean mayGo(KeyState deleted, Reports reports);

  /** When every member has all writes that the deletion has replaced, and none can come late. */
  static CollectRule whenAllHaveIt() {
    return (deleted, reports) -> {
      if (!reports.isComplete()) return false;
      if (deleted instanceof Latest latest) return latest.timeMicros() < reports.reachedByAll();
      VersionVector past =
          deleted instanceof KeyState.Fields fields ? fields.reach() : ((Siblings) deleted).past();
      return past.counts().entrySet().stream()
          .allMatch(each -> reports.haveAll(each.getKey(), each.getValue()));
    };
  }
}
