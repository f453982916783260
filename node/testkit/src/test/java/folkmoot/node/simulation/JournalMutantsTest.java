package folkmoot.node.simulation;

import folkmoot.node.journal.JournalRule;
import folkmoot.protocol.raft.LogEntry;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The simulation must find a journal that does not insist on what it should, as with MutantsTest.
 */
@Tag("slow")
@Tag("long")
class JournalMutantsTest {
  private static final JournalRule STRICT = JournalRule.strict();

  static Stream<MutantHunt> hunts() {
    return Stream.of(
        RaftTargets.DAMAGED_REPLAYS.hunt(
            "journal: a damaged entry is handed out", broken(true, true)),
        RaftTargets.ANY.hunt(
            "journal: a damaged journal is cut before that is known", broken(false, false)));
  }

  private static JournalRule broken(boolean allMayLeave, boolean marks) {
    return new JournalRule() {
      @Override
      public boolean mayLeave(LogEntry entry) {
        return allMayLeave || STRICT.mayLeave(entry);
      }

      @Override
      public boolean marksBeforeCutting() {
        return marks && STRICT.marksBeforeCutting();
      }

      @Override
      public long firstNeeded(List<Long> needed, long writing) {
        return STRICT.firstNeeded(needed, writing);
      }
    };
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("hunts")
  void theSimulationFindsIt(MutantHunt hunt) {
    hunt.run();
  }
}
