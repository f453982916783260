package folkmoot.workflow.run;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.workflow.WorkflowType;
import java.io.IOException;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Stored runs and the keys that other systems have seen depend on these results. */
class StoredFormTest {
  record Order(String name, int count, Set<String> tags) {}

  private static final WorkflowType<Void, Void> TYPE =
      WorkflowType.of("any", Void.class, Void.class, (_, _) -> null);

  @Test
  void theHashOfAnInputAndTheKeyOfAStepNeverChange() {
    RunValues values = new RunValues(TYPE.runs());
    long hash =
        values.hash(
            values.write(new Order("å", 0, Set.of("b", "a")), Order.class, ""), Order.class);

    assertThat(hash).isEqualTo(Hash.of("{\"name\":\"å\",\"tags\":[\"a\", \"b\"]}").high());
    Branch run = new Branch("origin", 0);
    Branch round = run.roundOf(run.advance(Entry.Kind.LOOP, "months", 4, 1));
    Branch branch = round.fork(round.advance(Entry.Kind.PARALLEL, "of 2", 0, 1), 1);
    assertThat(branch.advance(Entry.Kind.RUN, "charge", 5, 1).key("origin"))
        .hasToString("b369e9b8120fd9423a2c7beb6a34a532");
  }

  @Test
  void theFirstBytesTellWhetherARunIsRunning() {
    Draft draft = new Draft(Run.NONE, 1, 1);
    draft.start("origin", Json.NULL, null);
    assertThat(Run.isRunning(RunValues.plain(draft.run()).bytes())).isTrue();
    draft.stick(new Run.Problem("reason", "", "", 1));
    assertThat(Run.isRunning(RunValues.plain(draft.run()).bytes())).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1.0E10",
        "0.10",
        "123456789012345678901234567890",
        "\"é😀\\n\"",
        "{\"a\":[1,{\"b\":null}]}",
        "[]"
      })
  void aValueKeepsItsText(String json) throws IOException {
    assertThat(Json.of(" " + json).text()).isEqualTo(json);
  }

  @ParameterizedTest
  @CsvSource({
    "2, 2, true",
    "2, 1, false",
    "2, 10, true",
    "2, 2.1/1, true",
    "2.0/2, 2.0/3, true",
    "2.0/2, 2.0/1, false",
    "2.0/2, 2.1/3, false",
    "2.0/2, 2, false",
    "2.0/2, 3, true",
    "2#5/1, 2#5/1.0/1, true"
  })
  void aRewindDropsOnlyWhatFollowsFromItsEntry(String first, String path, boolean isDropped) {
    assertThat(Paths.isFrom(first, path)).isEqualTo(isDropped);
  }
}
