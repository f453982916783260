package folkmoot.protocol.monitor;

import folkmoot.protocol.Internal;
import folkmoot.protocol.client.DiskRoom;

/** An engine sends these to the monitor of its node when the monitor asks. */
@Internal
public sealed interface EngineReport
    permits ReplicaReport,
        ConflictReport,
        EngineReport.DiskSpace,
        EngineReport.Commits,
        EngineReport.CrdtUsage,
        EngineReport.Moving {

  /**
   * Tells how far the move of a group is.
   *
   * @param phase a word of the engine, in snake case
   * @param lag how many entries or writes the new copy lacks
   */
  record Moving(String group, String phase, long lag) implements EngineReport {}

  /** Tells the times from proposal to commit at one replica since its last report. */
  record Commits(Latencies latencies) implements EngineReport {}

  /** Tells how much of their memory budget the CRDT values take. */
  record CrdtUsage(int percent) implements EngineReport {}

  /** Tells how much room the disk of the node has. */
  record DiskSpace(DiskRoom room) implements EngineReport {}
}
