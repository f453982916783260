package folkmoot.protocol.client;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.raft.Configuration;
import folkmoot.protocol.raft.LogStatus;
import folkmoot.protocol.raft.LogTerms;
import folkmoot.protocol.raft.Voter;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class DamagedSurvivorTest {

  private static LogStatus copy(String nodeId, int entries, boolean isSound, boolean votes) {
    Voter replica = new Voter(nodeId, "disk");
    LogTerms log = entries == 0 ? LogTerms.EMPTY : LogTerms.EMPTY.append(1, entries);
    Configuration voters = Configuration.of(new TreeSet<>(List.of(replica)));
    return new LogStatus(replica, 1, log, entries, voters, false, isSound, votes);
  }

  @Test
  void itNamesTheMostCompleteOfTheDamagedAndOfTheSoundCopies() {
    List<LogStatus> copies =
        List.of(
            copy("a", 7, false, true),
            copy("b", 9, false, false),
            copy("c", 3, true, true),
            copy("d", 5, true, true));
    assertThat(DamagedSurvivor.among(copies)).contains(new DamagedSurvivor("b", Optional.of("d")));
  }

  @Test
  void anEmptyCopyIsDamagedOnlyIfItHasLostItsLog() {
    assertThat(DamagedSurvivor.among(List.of(copy("a", 0, false, true)))).isEmpty();
    assertThat(DamagedSurvivor.among(List.of(copy("a", 0, false, false), copy("b", 0, true, true))))
        .contains(new DamagedSurvivor("a", Optional.empty()));
  }

  @Test
  void theAdviceOffersOnlyWhatCanBeDone() {
    assertThat(new DamagedSurvivor("a", Optional.of("b")).advice("orders.3.0"))
        .contains("older copy on b", "with a as lost", "drop the keyspace");
    assertThat(new DamagedSurvivor("a", Optional.empty()).advice("default.1.0"))
        .contains("new cluster")
        .doesNotContain("as lost", "drop");
  }
}
