package folkmoot.protocol.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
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
            List.of(LEADER, FOLLOWER, NEW_DISK)::contains);
    assertThat(new ReconfigureRule() {}.next(facts).orElseThrow().configuration().majorities())
        .containsExactly(present, voters(SILENT, LEADER, FOLLOWER, NEW_DISK));
  }
}
