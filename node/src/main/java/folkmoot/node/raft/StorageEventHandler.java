package folkmoot.node.raft;

import folkmoot.node.journal.Journal;
import folkmoot.node.statemachine.StateMachine;
import folkmoot.node.statemachine.StateMachineRef;
import folkmoot.protocol.backup.DamagedCopy;
import folkmoot.protocol.split.SplitStage;
import folkmoot.protocol.watch.HistoryBounds;

/** What the disk and the state machine report to a replica, and what it does with that. */
final class StorageEventHandler {
  private final Replica replica;
  private final Applier applier;
  private final Compaction compaction;
  private final StateMachineRef stateMachine;
  private long nextExpiryMillis = Long.MAX_VALUE;
  private HistoryBounds historyKept = HistoryBounds.DEFAULT;

  StorageEventHandler(
      Replica replica, Applier applier, Compaction compaction, StateMachineRef stateMachine) {
    this.replica = replica;
    this.applier = applier;
    this.compaction = compaction;
    this.stateMachine = stateMachine;
  }

  /** At this log time some key expires, as far as the state machine has told. */
  long nextExpiryMillis() {
    return nextExpiryMillis;
  }

  void onJournal(Journal.Event event) {
    switch (event) {
      case Journal.Persisted persisted -> {
        replica.lag().onPersisted();
        replica.log().persisted(persisted.sequence());
        replica.role().onDurable();
        replica.replicatedLog().apply();
      }
      case Journal.Entries entries -> {
        replica.log().entriesRead(entries);
        replica.replicatedLog().apply();
      }
      case Journal.MadeWhole _ -> replica.recovery().madeWhole();
      case Journal.RoomLeft left -> {
        replica.health().hasRoom(left.room());
        // A listed leader may sleep, and hands over at a sweep.
        if (replica.listing().isOn()) replica.sweepTimer().onSweep();
      }
      case Journal.Pins pins -> cutThrough(pins.throughIndex());
      case Journal.ArchiveLimitReached limit -> {
        boolean wasKept = limit.throughIndex() > compaction.archived();
        compaction.ignoresArchive(limit.throughIndex());
        if (wasKept) cutThrough(limit.throughIndex());
      }
      case Journal.Opened _ -> {}
    }
  }

  private void cutThrough(long index) {
    if (index <= compaction.archived()) stateMachine.flushNow();
    compaction.pins(index);
    compaction.compact();
  }

  void onStateMachine(StateMachine.Event event) {
    switch (event) {
      case StateMachine.Applied applied -> applied(applied);
      case StateMachine.KeyRead read -> {
        replica.observer().read(replica.self(), read.appliedIndex());
        replica.reads().answered(read);
      }
      case StateMachine.RangeScanned scanned -> {
        replica.observer().read(replica.self(), scanned.appliedIndex());
        replica.reads().answered(scanned);
      }
      case StateMachine.ReadDamaged damaged ->
          replica.reads().unserved(damaged.token(), DamagedCopy.OF_A_READ);
      case StateMachine.ReadSealed sealed ->
          replica.reads().unserved(sealed.token(), SplitStage.REFUSAL);
      case StateMachine.SplitKnown known -> replica.split().onProgress(known.progress());
      case StateMachine.ChildrenFilled _ -> replica.split().onFilled();
      case StateMachine.Watched _ -> replica.role().onWatched();
      case StateMachine.AnswersSent _ ->
          stateMachine.actor().tell(new StateMachine.AnswersPassedOn());
      case StateMachine.ExpiryKnown known -> nextExpiryMillis = known.atMillis();
      case StateMachine.HistoryKept kept -> historyKept = kept.bounds();
      case StateMachine.HoldsKnown known -> {
        replica.holds().become(known.state(), replica.staleness());
        replica.meters().holds.set(known.state().holds().size());
        replica.reads().onHolds();
        replica.role().onHolds();
      }
      case StateMachine.Summary summary -> replica.stats().summarized(summary);
      case StateMachine.Flushed flushed -> {
        compaction.flushed(flushed.flushedIndex());
        replica.catalogCatchUp().flushed(flushed.flushedIndex());
        compaction.compact();
      }
      case StateMachine.Installed installed -> installed(installed);
      case StateMachine.LoadAnswered answered -> replica.loads().answered(answered.answer());
      case StateMachine.LoadMissing missing -> {
        applier.suspend();
        replica.rebuild().lacksLoad(missing.index());
      }
      case StateMachine.CutNeeded cut -> {
        compaction.ignoresArchive(cut.throughIndex());
        cutThrough(cut.throughIndex());
      }
      case StateMachine.FormationApplied formed ->
          replica.notice(new RaftReplica.FormationApplied(formed.formation()));
      case StateMachine.Announced announced -> replica.catalogCatchUp().announce(announced.value());
      case StateMachine.Opened _,
          StateMachine.ChangesRead _,
          StateMachine.SnapshotOpened _,
          StateMachine.Staged _,
          StateMachine.Completed _,
          StateMachine.Closed _ -> {}
    }
  }

  /** How much the state remembers of changes. */
  HistoryBounds historyKept() {
    return historyKept;
  }

  private void applied(StateMachine.Applied applied) {
    replica.stats().applied(applier.appliedIndex(), applied.throughIndex());
    applier.applied(applied.throughIndex());
    replica.staleness().applied(applied.throughIndex());
    replica.setAppliedMillis(applied.logMillis());
    replica.observer().applied(replica.self(), applied.results());
    replica.pending().versionBaseIs(applied.versionBase());
    applied.results().forEach(replica.pending()::applied);
    replica.role().onApplied(applied);
    replica.log().release(applied.throughIndex(), replica.role().replicatedIndex());
    replica.replicatedLog().apply();
    replica.rebuild().look();
    replica.catalogCatchUp().look();
    replica.initialCatchUp().look();
    replica.startCatchUp().look();
  }

  private void installed(StateMachine.Installed installed) {
    replica.observer().installed(replica.self(), installed.end());
    replica.snapshots().installed();
    replica.setAppliedMillis(installed.logMillis());
    compaction.flushed(installed.end().index());
    applier.resume(installed.lineage());
    replica.configurations().installed(installed.end().index(), installed.configuration());
    replica.rebuild().installed();
    replica.split().releaseParent();
    replica.replicatedLog().configurationChanged();
    replica.catalogCatchUp().flushed(installed.end().index());
    replica.catalogCatchUp().look();
    replica.initialCatchUp().look();
    replica.startCatchUp().look();
    installed
        .formation()
        .ifPresent(formation -> replica.notice(new RaftReplica.FormationApplied(formation)));
    replica.replicatedLog().apply();
  }
}
