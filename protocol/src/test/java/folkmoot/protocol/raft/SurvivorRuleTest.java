package folkmoot.protocol.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SurvivorRuleTest {
  private static final List<Voter> ALL =
      Stream.of("a", "b", "c", "d", "e").map(node -> new Voter(node, "disk")).toList();
  private static final Configuration FIVE = Configuration.of(new TreeSet<>(ALL));
  private static final Predicate<Voter> THREE_LOST = ALL.subList(2, 5)::contains;

  private static LogStatus copy(int node, long commitIndex, long... terms) {
    LogTerms log = LogTerms.EMPTY;
    for (long term : terms) log = log.append(term);
    return new LogStatus(ALL.get(node), 7 + node, log, commitIndex, FIVE, false, true, true);
  }

  private static LogStatus copy(int node, int entries, Configuration voters, boolean hearsLeader) {
    return new LogStatus(
        ALL.get(node), 1, LogTerms.EMPTY.append(1, entries), 1, voters, hearsLeader, true, true);
  }

  private static SurvivorRule.Decision decide(LogStatus... copies) {
    return SurvivorRule.decide(List.of(copies), THREE_LOST);
  }

  @Test
  void theMostUpToDateLogGoesOnInATermAboveAll() {
    LogStatus later = copy(0, 1, 1, 3);
    assertThat(decide(later, copy(1, 1, 1, 2, 2)))
        .isEqualTo(new SurvivorRule.TakeOver(later, 8 + SurvivorRule.LEAP));
    assertThat(LogStatus.decode(later.encode())).isEqualTo(later);
  }

  /** Raft Figure 8: a leader of term 4 has committed the entry of term 2. */
  @Test
  void aLogThatLacksAnAppliedEntryIsNotChosen() {
    LogStatus applied = copy(1, 2, 1, 2);
    assertThat(decide(copy(0, 1, 1, 3), applied))
        .isEqualTo(new SurvivorRule.TakeOver(applied, 8 + SurvivorRule.LEAP));
  }

  @Test
  void aLeaderShowsALostEntryByATermThatCannotBeInOneLogWithIt() {
    LogPosition committed = new LogPosition(5, 10);
    long leap = 5 + SurvivorRule.LEAP;
    assertThat(SurvivorRule.hasLost(committed, heartbeat(leap, 10, leap))).isTrue();
    assertThat(SurvivorRule.hasLost(committed, heartbeat(leap, 8, leap))).isTrue();
    assertThat(SurvivorRule.hasLost(committed, heartbeat(leap, 12, 4))).isTrue();
    assertThat(SurvivorRule.hasLost(committed, heartbeat(leap, 10, 5))).isFalse();
    assertThat(SurvivorRule.hasLost(committed, heartbeat(leap, 8, 4))).isFalse();
    assertThat(SurvivorRule.hasLost(committed, heartbeat(leap, 11, leap))).isFalse();
  }

  private static RaftMessage.AppendEntries heartbeat(long term, long index, long termAtIndex) {
    return new RaftMessage.AppendEntries(
        "system", term, ALL.get(0), index, termAtIndex, List.of(), 0, 0, false);
  }

  @Test
  void aGroupWithAMajorityIsLeftAlone() {
    assertThat(SurvivorRule.decide(List.of(copy(0, 1, 1)), ALL.subList(3, 5)::contains))
        .isInstanceOf(SurvivorRule.HasMajority.class);
  }

  /** A move from a and c to a alone has reached the learner b. The leader c is lost. */
  @Test
  void aMajorityThatOnlyALearnerKnowsElectsNobody() {
    Configuration alone = Configuration.of(new TreeSet<>(List.of(ALL.get(0))));
    Configuration joint =
        new Configuration(List.of(new TreeSet<>(List.of(ALL.get(0), ALL.get(2))), alone.voters()));
    LogStatus learner = copy(1, 3, alone, false);
    assertThat(decide(copy(0, 1, joint, false), learner))
        .isEqualTo(new SurvivorRule.TakeOver(learner, 1 + SurvivorRule.LEAP));
    assertThat(decide(copy(0, 2, alone, false), learner))
        .isInstanceOf(SurvivorRule.HasMajority.class);
    assertThat(decide(copy(0, 1, joint, true), learner))
        .isInstanceOf(SurvivorRule.HasMajority.class);
    assertThat(decide(learner)).isEqualTo(new SurvivorRule.Refuse("its copy on a does not answer"));
  }

  /** Only a could win by its configuration, but b has a longer log and refuses its vote. */
  @Test
  void aCandidateNeedsVotersWhoseLogsAreNotAhead() {
    Configuration two = Configuration.of(new TreeSet<>(ALL.subList(0, 2)));
    List<LogStatus> copies =
        List.of(
            copy(0, 1, two, false),
            copy(
                1,
                2,
                new Configuration(List.of(two.voters(), new TreeSet<>(ALL.subList(3, 5)))),
                false),
            copy(2, 3, two, false));
    assertThat(SurvivorRule.decide(copies, ALL.subList(3, 5)::contains))
        .isInstanceOf(SurvivorRule.TakeOver.class);
  }

  @Test
  void aSilentVoterALeaderAndDamageEachPreventIt() {
    LogTerms longer = LogTerms.EMPTY.append(1, 2);
    assertThat(decide(copy(0, 1, 1)))
        .isEqualTo(new SurvivorRule.Refuse("its copy on b does not answer"));
    assertThat(
            decide(copy(0, 1, 1), new LogStatus(ALL.get(1), 1, longer, 2, FIVE, true, true, true)))
        .isEqualTo(
            new SurvivorRule.Refuse(
                "it has a leader; if that node has just been lost, try again in a few seconds"));
    assertThat(
            decide(
                copy(0, 1, 1), new LogStatus(ALL.get(1), 1, longer, 2, FIVE, false, false, true)))
        .isInstanceOf(SurvivorRule.NothingLeft.class);
  }

  @Test
  void anEmptyDiskIsNoSurvivor() {
    assertThat(
            decide(
                new LogStatus(
                    new Voter("c", "empty"), 0, LogTerms.EMPTY, 0, FIVE, false, true, true)))
        .isEqualTo(new SurvivorRule.NothingLeft());
  }

  @Test
  void aVoterWithADamagedLogIsInNoMajority() {
    LogStatus damaged = new LogStatus(ALL.get(2), 1, LogTerms.EMPTY, 0, FIVE, false, false, false);
    assertThat(
            SurvivorRule.decide(
                List.of(copy(0, 1, 1), copy(1, 1, 1), damaged), ALL.subList(3, 5)::contains))
        .isInstanceOf(SurvivorRule.TakeOver.class);
  }
}
