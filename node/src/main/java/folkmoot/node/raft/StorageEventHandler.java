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
    if (event instanceof Journal.Persisted persisted) {
      replica.lag().onPersisted();
      replica.log().persisted(persisted.sequence());
      replica.role().onDurable();
      replica.replicatedLog().apply();
    } else if (event instanceof Journal.Entries entries) {
      replica.log().entriesRead(entries);
      replica.replicatedLog().apply();
    } else if (event instanceof Journal.MadeWhole) {
      replica.recovery().madeWhole();
    } else if (event instanceof Journal.RoomLeft left) {
      replica.health().hasRoom(left.room());
      // A listed leader may sleep, and hands over at a sweep.
      if (replica.listing().isOn()) replica.sweepTimer().onSweep();
    } else if (event instanceof Journal.Pins pins) {
      cutThrough(pins.throughIndex());
    } else if (event instanceof Journal.ArchiveLimitReached limit) {
      boolean wasKept = limit.throughIndex() > compaction.archived();
      compaction.ignoresArchive(limit.throughIndex());
      if (wasKept) cutThrough(limit.throughIndex());
    }
  }

  private void cutThrough(long index) {
    if (index <= compaction.archived()) stateMachine.flushNow();
    compaction.pins(index);
    compaction.compact();
  }

  void onStateMachine(StateMachine.Event event) {
    if (event instanceof StateMachine.Applied applied) {
      applied(applied);
    } else if (event instanceof StateMachine.KeyRead read) {
      replica.observer().read(replica.self(), read.appliedIndex());
      replica.reads().answered(read);
    } else if (event instanceof StateMachine.RangeScanned scanned) {
      replica.observer().read(replica.self(), scanned.appliedIndex());
      replica.reads().answered(scanned);
    } else if (event instanceof StateMachine.ReadDamaged damaged) {
      replica.reads().unserved(damaged.token(), DamagedCopy.OF_A_READ);
    } else if (event instanceof StateMachine.ReadSealed sealed) {
      replica.reads().unserved(sealed.token(), SplitStage.REFUSAL);
    } else if (event instanceof StateMachine.SplitKnown known) {
      replica.split().onProgress(known.progress());
    } else if (event instanceof StateMachine.ChildrenFilled) {
      replica.split().onFilled();
    } else if (event instanceof StateMachine.Watched) {
      replica.role().onWatched();
    } else if (event instanceof StateMachine.AnswersSent) {
      stateMachine.actor().tell(new StateMachine.AnswersPassedOn());
    } else if (event instanceof StateMachine.ExpiryKnown known) {
      nextExpiryMillis = known.atMillis();
    } else if (event instanceof StateMachine.HistoryKept kept) {
      historyKept = kept.bounds();
    } else if (event instanceof StateMachine.HoldsKnown known) {
      replica.holds().become(known.state(), replica.staleness());
      replica.meters().holds.set(known.state().holds().size());
      replica.reads().onHolds();
      replica.role().onHolds();
    } else if (event instanceof StateMachine.Summary summary) {
      replica.stats().summarized(summary);
    } else if (event instanceof StateMachine.Flushed flushed) {
      compaction.flushed(flushed.flushedIndex());
      replica.catalogCatchUp().flushed(flushed.flushedIndex());
      compaction.compact();
    } else if (event instanceof StateMachine.Installed installed) {
      installed(installed);
    } else if (event instanceof StateMachine.LoadAnswered answered) {
      replica.loads().answered(answered.answer());
    } else if (event instanceof StateMachine.LoadMissing missing) {
      applier.suspend();
      replica.rebuild().lacksLoad(missing.index());
    } else if (event instanceof StateMachine.CutNeeded cut) {
      compaction.ignoresArchive(cut.throughIndex());
      cutThrough(cut.throughIndex());
    } else if (event instanceof StateMachine.FormationApplied formed) {
      replica.notice(new RaftReplica.FormationApplied(formed.formation()));
    } else if (event instanceof StateMachine.Announced announced) {
      replica.catalogCatchUp().announce(announced.value());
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
    replica.logClock().applied(applied.logMillis());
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
    replica.logClock().applied(installed.logMillis());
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
