package folkmoot.node.simulation;

import folkmoot.protocol.raft.CompactionRule;
import folkmoot.protocol.raft.InstallRule;
import folkmoot.protocol.raft.LogPosition;
import folkmoot.protocol.raft.LogTerms;
import folkmoot.protocol.raft.RevealRule.Revealed;
import folkmoot.protocol.raft.SourceRule;

/** Compaction and installation (Raft §7, thesis §5.1). */
final class SnapshotMutants extends MutantFamily {
  @Override
  void plant() {
    compaction();
    installation();
  }

  private void compaction() {
    add(
        "Raft §7",
        "the log is let go of before the state on the disk has it",
        (CompactionRule) (flushed, spare, held) -> Math.min(spare, held));
    add(
        "Raft §7",
        "the log begins one entry after what is flushed",
        (CompactionRule) (flushed, spare, held) -> Math.min(flushed + 1, Math.min(spare, held)));
    add("thesis §5.1", "nobody lets go of anything", (CompactionRule) (flushed, spare, held) -> 0);
    add(
        RaftScripts.SLOW_SNAPSHOT,
        "thesis §5.1",
        "the log goes while the snapshot that it continues is on its way",
        (CompactionRule) (flushed, spare, held) -> Math.min(flushed, spare));
  }

  private void installation() {
    add(
        RaftScripts.NEEDLESS_SNAPSHOT,
        "Raft §7",
        "an older snapshot is installed",
        (InstallRule) (committed, end) -> true);
    add(
        "Raft §7",
        "nobody fetches a snapshot",
        new BrokenInstall() {
          @Override
          public boolean wanted(long committed, long leastIndex) {
            return false;
          }
        });
    add(
        "Raft §7",
        "a log begins after a snapshot in the replica's own term",
        new BrokenInstall() {
          @Override
          public LogPosition base(LogPosition snapshot, long ownTerm) {
            return new LogPosition(ownTerm, snapshot.index());
          }
        });
    add(
        RaftScripts.LONGER_LOG,
        "Raft §7",
        "what comes after the index of a snapshot stays, whatever entry is there",
        new BrokenInstall() {
          @Override
          public LogTerms replaced(LogTerms log, LogPosition snapshot) {
            LogTerms kept = LogTerms.after(snapshot);
            for (long index = snapshot.index() + 1; index <= log.lastIndex(); index++) {
              kept = kept.append(Math.max(kept.end().term(), log.termAt(index)));
            }
            return kept;
          }
        });
    add(
        "Raft §7",
        "a snapshot is acknowledged before the log begins after it on the disk",
        new BrokenInstall() {
          @Override
          public long durableMeanwhile(long durable, LogPosition snapshot) {
            return Math.max(durable, snapshot.index());
          }
        });
    add(
        "Raft §7",
        "the state is replaced before the log begins after the snapshot on the disk",
        RevealMutants.early(Revealed.STATE));
    add(
        "Raft §7",
        "who lags is to fetch a snapshot from itself",
        (SourceRule) (leader, lagging, voters, durable, answers, leastIndex, failures) -> lagging);
  }

  /** The paper's rule, to break one part of. */
  private static class BrokenInstall implements InstallRule {
    @Override
    public boolean installs(long committed, LogPosition snapshot) {
      return PAPER.install().installs(committed, snapshot);
    }
  }
}
