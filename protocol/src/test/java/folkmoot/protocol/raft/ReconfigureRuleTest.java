package folkmoot.protocol.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class ReconfigureRuleTest {
  private static final Voter SILENT = new Voter("a", "disk");
  private static final Voter LEADER = new Voter("b", "disk");
  private static final Voter FOLLOWER = new Voter("c", "disk");
  private static final Voter OLD_DISK = new Voter("d", "old");
  private static final Voter NEW_DISK = new Voter("d", "new");

  private static SortedSet<Voter> voters(Voter... voters) {
    return new TreeSet<>(List.of(voters));
  }

  /** In seed 22444, the fourth voter and one of the first three failed. */
  @Test
  void threeVotersBecomeFiveInOneStep() {
    Voter fifth = new Voter("e", "disk");
    SortedSet<Voter> present = voters(SILENT, LEADER, FOLLOWER);
    SortedSet<Voter> wanted = voters(SILENT, LEADER, FOLLOWER, NEW_DISK, fifth);
    Function<Predicate<Voter>, Optional<ConfigurationEntry>> next =
        isReady ->
            new ReconfigureRule() {}.next(
                new ReconfigureRule.Facts(
                    LEADER,
                    new ConfigurationEntry(0, Configuration.of(present)),
                    1,
                    wanted,
                    isReady,
                    any -> true,
                    _ -> true));

    assertThat(next.apply(fifth::equals)).isEmpty();
    assertThat(next.apply(any -> true).orElseThrow().configuration().majorities())
        .containsExactly(present, wanted);
  }

  /** With both disks of a node as voters, the group could bear no further failure. */
  @Test
  void aNewDiskTakesThePlaceOfItsOldOneBeforeThatOfAnotherSilentVoter() {
    SortedSet<Voter> present = voters(SILENT, LEADER, FOLLOWER, OLD_DISK);
    ReconfigureRule.Facts facts =
        new ReconfigureRule.Facts(
            LEADER,
            new ConfigurationEntry(0, Configuration.of(present)),
            1,
            voters(LEADER, FOLLOWER, NEW_DISK),
            NEW_DISK::equals,
            List.of(LEADER, FOLLOWER, NEW_DISK)::contains,
            _ -> true);
    assertThat(new ReconfigureRule() {}.next(facts).orElseThrow().configuration().majorities())
        .containsExactly(present, voters(SILENT, LEADER, FOLLOWER, NEW_DISK));
  }

  /** In seed 9100012, the leader left a new voter alone with one that had no vote. */
  @Test
  void aLeaderStaysUntilTheOthersCanElectOneOfThem() {
    SortedSet<Voter> two = voters(LEADER, FOLLOWER);
    SortedSet<Voter> three = voters(LEADER, FOLLOWER, NEW_DISK);
    SortedSet<Voter> wanted = voters(FOLLOWER, NEW_DISK);

    assertThat(step(two, wanted, FOLLOWER::equals)).contains(three);
    assertThat(step(three, wanted, FOLLOWER::equals)).isEmpty();
    assertThat(step(three, wanted, _ -> false)).contains(wanted);
    assertThat(step(two, voters(FOLLOWER), FOLLOWER::equals)).isEmpty();
  }

  /** The leader and the new voter would be no majority of four. */
  @Test
  void aLeaderAddsNoVoterAfterWhichNobodyCouldBeElected() {
    SortedSet<Voter> present = voters(SILENT, LEADER, FOLLOWER);

    assertThat(step(present, voters(SILENT, FOLLOWER, NEW_DISK), FOLLOWER::equals)).isEmpty();
  }

  private static Optional<SortedSet<Voter>> step(
      SortedSet<Voter> present, SortedSet<Voter> wanted, Predicate<Voter> isRecovering) {
    ReconfigureRule.Facts facts =
        new ReconfigureRule.Facts(
            LEADER,
            new ConfigurationEntry(0, Configuration.of(present)),
            1,
            wanted,
            _ -> true,
            voter -> !voter.equals(SILENT),
            isRecovering.negate());
    return new ReconfigureRule() {}.next(facts)
        .map(entry -> entry.configuration().majorities().getLast());
  }
}
