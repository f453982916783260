package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.NodeRules;
import folkmoot.node.archive.ArchiveTarget;
import folkmoot.node.simulation.SimulatedTarget.Health;
import folkmoot.protocol.archive.ArchiveRule;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.hold.CutRule;
import folkmoot.protocol.hold.HoldCommand;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.LogPosition;
import folkmoot.protocol.raft.SeenRule;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The log archive keeps its promises, and each rule has a mutant.
 *
 * <p>Two mutants break two rules. The terms of the logs show each recovery that {@code continues}
 * shows. And {@code isReplayable} matters only in the moment before an adoption is compacted.
 */
@Tag("slow")
@Tag("long")
class ArchiveStoriesTest {
  enum Story {
    DECISION(archive -> ArchiveRoundStories.transferBeforeReadOf(archive, 0)),
    END_OF_HOLD(archive -> ArchiveRoundStories.transferBeforeReadOf(archive, 1)),
    TRIM(archive -> ArchiveRoundStories.messageBeforeReadOf(archive, 0)),
    COPY(archive -> ArchiveRoundStories.messageBeforeReadOf(archive, 1)),
    EARLY_SAGA(archive -> ArchiveRoundStories.sagaBeforeReadOf(archive, Keyspace.SERVICES)),
    LATE_SAGA(archive -> ArchiveRoundStories.sagaBeforeReadOf(archive, SplitStoryCluster.NAME)),
    FOREIGN_CUT(ArchiveRoundStories::foreignCut),
    RESTART(4, ArchiveRoundStories::restart),
    PROJECTION(ArchiveRoundStories::projection),
    NEW_KEYSPACE_DURING_A_READ(ArchiveRoundStories::newKeyspaceDuringARead),
    PROJECTION_INTO_A_NEW_KEYSPACE(ArchiveRoundStories::projectionIntoANewKeyspace),
    SLOW_CUT(ArchiveRoundStories::slowCut),
    DROP_WHILE_COPYING(4, archive -> ArchiveRoundStories.crashBeforeCopying(archive, true)),
    CRASH_WHILE_COPYING(4, archive -> ArchiveRoundStories.crashBeforeCopying(archive, false)),
    LONG_OUTAGE(ArchiveFaultStories::longOutage),
    LONG_OUTAGE_WITHOUT_A_NODE(ArchiveFaultStories::longOutageWithoutANode),
    SHORT_OUTAGE(ArchiveFaultStories::shortOutage),
    REFUSED_LOG_FILE(ArchiveFaultStories::refusedLogFile),
    COPY_WITHOUT_ENTRIES(ArchiveFaultStories::copyWithoutEntries),
    LOAD_IN_OUTAGE(ArchiveFaultStories::loadInOutage),
    RECOVERY(ArchiveFaultStories::recovery),
    WRONG_CLOCKS(ArchiveFaultStories::wrongClocks),
    LOST_FILE(ArchiveFaultStories::lostFile),
    ENDLESS_IMAGE(ArchiveFaultStories::endlessImage),
    RETENTION(ArchiveFaultStories::retention),
    INTERRUPTED_DELETION(ArchiveFaultStories::interruptedDeletion),
    BUSY_THREADS(ArchiveFaultStories::busyThreads),
    DEATH_AFTER_POINT(ArchiveFaultStories::deathAfterPoint),
    SPLITS_WITHOUT_IMAGES(ArchiveGapStories::splitsWithoutImages),
    LATE_PARENT(4, ArchiveGapStories::lateParent),
    SPLIT_IN_A_LONG_OUTAGE(ArchiveGapStories::splitInALongOutage),
    NEW_KEYSPACE(ArchiveGapStories::newKeyspace),
    LONG_ROUND_TRIPS(4, archive -> ArchiveGapStories.longRoundTrips(archive, 1)),
    LONG_ROUND_TRIPS_TO_MANY(4, archive -> ArchiveGapStories.longRoundTrips(archive, 48)),
    DEATH_AFTER_AN_IMAGE(ArchiveGapStories::deathAfterAnImage),
    TAKEOVER_OF_A_LONG_ARCHIVE(ArchiveGapStories::takeoverOfALongArchive),
    STOP_BEFORE_A_POINT(ArchiveGapStories::stopBeforeAPoint),
    TRIAL(archive -> ArchiveForkStories.trial(archive, false)),
    TRIAL_IN_THE_SAME_TERM(archive -> ArchiveForkStories.trial(archive, true)),
    TRIAL_WITH_A_PAST(archive -> ArchiveForkStories.trialWithAPast(archive, false)),
    TRIAL_WITH_A_PAST_IN_THE_SAME_TERM(archive -> ArchiveForkStories.trialWithAPast(archive, true)),
    TRIAL_OF_AN_IDLE_CLUSTER(ArchiveForkStories::trialOfAnIdleCluster),
    TRIAL_AFTER_A_LOSS(archive -> ArchiveForkStories.trialAfterALoss(archive, false)),
    TRIAL_THAT_DIES_FIRST(archive -> ArchiveForkStories.trialAfterALoss(archive, true)),
    TRIAL_WITHOUT_POINTS(ArchiveForkStories::trialWithoutPoints),
    LATE_POINT(ArchiveForkStories::latePoint),
    FULL_DISKS(ArchiveForkStories::fullDisks),
    FORK_ENDED_TOO_SOON(ArchiveForkStories::endedTooSoon),
    LOST_CLAIM(ArchiveForkStories::lostClaim),
    DEPOSED_ARCHIVER(ArchiveForkStories::deposedArchiver),
    RECOVERY_OF_A_PARTITION(5, ArchiveFaultStories::recovery);

    @SuppressWarnings("ImmutableEnumChecker") // It only caches the runs by the sound rules.
    final MutationTarget<NodeRules> target;

    Story(ArchivedCluster.Story script) {
      this(3, script);
    }

    Story(int nodes, ArchivedCluster.Story script) {
      target =
          new MutationTarget<>(
              NodeRules.STANDARD,
              (seed, rules) -> ArchivedCluster.violations(script, nodes, seed, rules));
    }

    MutantHunt hunt(String mistake, Object broken) {
      return target.hunt("archive: " + mistake, broken);
    }
  }

  @ParameterizedTest
  @EnumSource
  void theArchiveKeepsItsPromises(Story story) {
    assertThat(story.target.soundRun(1)).isEmpty();
  }

  private static CutRule without(Class<? extends HoldCommand> kind) {
    return new CutRule() {
      @Override
      public boolean crosses(HoldCommand command) {
        return !kind.isInstance(command) && CutRule.super.crosses(command);
      }
    };
  }

  /** The archiver hears of no failed write, as if it did not wait for its files. */
  private static void withoutWaiting(ArchivedCluster archive) throws IOException {
    archive.detour =
        target ->
            (ArchiveTarget)
                Proxy.newProxyInstance(
                    ArchiveTarget.class.getClassLoader(),
                    new Class<?>[] {ArchiveTarget.class},
                    (proxy, method, arguments) ->
                        archive.target.health == Health.FULL
                                && method.getName().equals("put")
                                && arguments[0].toString().contains("/log/")
                            ? null
                            : method.invoke(target, arguments));
    ArchiveFaultStories.refusedLogFile(archive);
  }

  static Stream<MutantHunt> hunts() {
    return Stream.of(
        Story.DECISION.hunt("a decision is no crossing", without(HoldCommand.Decide.class)),
        Story.END_OF_HOLD.hunt(
            "the end of a hold is no crossing", without(HoldCommand.EndHold.class)),
        Story.FOREIGN_CUT.hunt("a thaw is no crossing", without(HoldCommand.Thaw.class)),
        Story.TRIM.hunt(
            "a trim is no crossing",
            new CutRule() {
              @Override
              public boolean relayCrosses(boolean isTrim) {
                return !isTrim;
              }
            }),
        Story.COPY.hunt(
            "the copy of a relay is no crossing",
            new CutRule() {
              @Override
              public boolean relayCrosses(boolean isTrim) {
                return isTrim;
              }
            }),
        Story.RESTART.hunt(
            "a start forgets the crossings",
            new CutRule() {
              @Override
              public long crossingAfterStart(long appliedIndex) {
                return 0;
              }
            }),
        Story.PROJECTION.hunt(
            "streams are read together with keys",
            new ArchiveRule() {
              @Override
              public int stageOf(Keyspace keyspace) {
                return Math.min(1, STANDARD.stageOf(keyspace));
              }
            }),
        Story.PROJECTION_INTO_A_NEW_KEYSPACE.hunt(
            "streams are not read again after a new keyspace",
            new ArchiveRule() {
              @Override
              public boolean readsAgain(int stage, int stageOfNew) {
                return false;
              }
            }),
        Story.EARLY_SAGA.hunt(
            "the services are read together with keys",
            new ArchiveRule() {
              @Override
              public int stageOf(Keyspace keyspace) {
                return Math.max(1, STANDARD.stageOf(keyspace));
              }
            }),
        Story.LATE_SAGA.hunt(
            "the sagas of a round are left out",
            new ArchiveRule() {
              @Override
              public boolean addsLateSagas() {
                return false;
              }
            }),
        Story.SLOW_CUT.hunt(
            "no rest follows a cut",
            new ArchiveRule() {
              @Override
              public Duration restAfter(Duration pause) {
                return Duration.ZERO;
              }
            }),
        Story.LONG_OUTAGE.hunt(
            "bookmarks hold beyond the limit of the journal",
            new ArchiveRule() {
              @Override
              public long mayCompactThrough(long bookmark, long forcedIndex) {
                return bookmark;
              }
            }),
        Story.SHORT_OUTAGE.hunt(
            "logs are not kept",
            new ArchiveRule() {
              @Override
              public long mayCompactThrough(long bookmark, long forcedIndex) {
                return Long.MAX_VALUE;
              }
            }),
        Story.SHORT_OUTAGE.hunt(
            "nodes follow a former archiver",
            new ArchiveRule() {
              @Override
              public boolean takesBookmarks(long term, long highestTerm) {
                return true;
              }
            }),
        Story.COPY_WITHOUT_ENTRIES.hunt(
            "only one copy is asked for entries",
            new ArchiveRule() {
              @Override
              public boolean asksOtherCopies() {
                return false;
              }
            }),
        Story.LOAD_IN_OUTAGE.hunt(
            "a bookmark keeps an adoption in the log",
            new ArchiveRule() {
              @Override
              public long mayCompactThrough(long bookmark, long forcedIndex) {
                return bookmark;
              }
            }),
        Story.LOAD_IN_OUTAGE.hunt(
            "an adoption stays in the log, and is copied",
            new ArchiveRule() {
              @Override
              public long mayCompactThrough(long bookmark, long forcedIndex) {
                return bookmark;
              }

              @Override
              public boolean isReplayable(LogEntry entry) {
                return true;
              }
            }),
        Story.RECOVERY_OF_A_PARTITION.hunt(
            "a recovered log continues the old one",
            new ArchiveRule() {
              @Override
              public boolean hasDiverged(SeenRule.Verdict verdict) {
                return false;
              }
            }),
        Story.RECOVERY.hunt(
            "neither the logs nor the term show a recovery",
            new ArchiveRule() {
              @Override
              public boolean hasDiverged(SeenRule.Verdict verdict) {
                return false;
              }

              @Override
              public boolean continues(boolean isRecorded) {
                return true;
              }
            }),
        Story.WRONG_CLOCKS.hunt(
            "points expire by the clock of a node alone",
            new ArchiveRule() {
              @Override
              public boolean hasExpired(Duration ageByNodes, Duration ageByTarget, Duration keep) {
                return ageByNodes.compareTo(keep) > 0;
              }
            }),
        Story.WRONG_CLOCKS.hunt(
            "the search for a time ends at the first later one",
            new ArchiveRule() {
              @Override
              public int countUpTo(long[] times, long limit) {
                return (int) Arrays.stream(times).takeWhile(time -> time <= limit).count();
              }
            }),
        Story.LOST_FILE.hunt(
            "a missing file is not replaced",
            new ArchiveRule() {
              @Override
              public boolean isBroken(boolean lacksFile) {
                return false;
              }
            }),
        Story.ENDLESS_IMAGE.hunt(
            "no image is ever overdue",
            new ArchiveRule() {
              @Override
              public Duration imageIsOverdueAfter(Duration day) {
                return Duration.ofDays(1000);
              }
            }),
        Story.RETENTION.hunt(
            "the oldest needed file is deleted",
            new ArchiveRule() {
              @Override
              public boolean mayDelete(LogPosition file, LogPosition oldestNeeded) {
                return file.compareTo(oldestNeeded) <= 0;
              }
            }),
        Story.SPLITS_WITHOUT_IMAGES.hunt(
            "no node keeps the log of a parent",
            new ArchiveRule() {
              @Override
              public boolean keepsParentLog(long bookmark, long sealIndex) {
                return false;
              }
            }),
        Story.LATE_PARENT.hunt(
            "a point does without the last entries of a parent",
            new ArchiveRule() {
              @Override
              public boolean hasParent(boolean isCopiedUpToSeal) {
                return true;
              }
            }),
        Story.DEPOSED_ARCHIVER.hunt(
            "a later claim alone proves a fork",
            new ArchiveRule() {
              @Override
              public boolean provesFork(boolean stillLeads) {
                return true;
              }
            }),
        Story.TRIAL.hunt(
            "two clusters share a term",
            new ArchiveRule() {
              @Override
              public boolean yieldsTerm(boolean hasRival) {
                return false;
              }
            }),
        Story.TRIAL.hunt(
            "retention ignores a fork",
            new ArchiveRule() {
              @Override
              public boolean deletesFiles(boolean mayBeForked) {
                return true;
              }
            }),
        Story.TRIAL_AFTER_A_LOSS.hunt(
            "only a marker shows a fork",
            new ArchiveRule() {
              @Override
              public boolean isForked(boolean isMarked, boolean leavesOutPoints) {
                return isMarked;
              }
            }),
        Story.TRIAL_OF_AN_IDLE_CLUSTER.hunt(
            "a new archiver deletes at once",
            new ArchiveRule() {
              @Override
              public Duration firstDeletionAfter(Duration minute) {
                return Duration.ZERO;
              }
            }),
        new MutantHunt(
            "archive: a round goes on without its log file",
            seed -> true,
            seed ->
                ArchivedCluster.violations(
                    ArchiveStoriesTest::withoutWaiting, 3, seed, NodeRules.STANDARD),
            Story.REFUSED_LOG_FILE.target::soundRun));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("hunts")
  void theSimulationFindsIt(MutantHunt hunt) {
    hunt.run();
  }
}
