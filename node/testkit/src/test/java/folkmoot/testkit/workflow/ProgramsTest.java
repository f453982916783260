package folkmoot.testkit.workflow;

import folkmoot.protocol.entity.EntityRules;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The properties {@code folkmoot.first-seed} and {@code folkmoot.seeds} choose other seeds. */
@Tag("slow")
@Tag("long")
class ProgramsTest {
  static LongStream seeds() {
    long first = Long.getLong("folkmoot.first-seed", 1);
    return LongStream.range(first, first + Long.getLong("folkmoot.seeds", 10));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @ValueSource(longs = {1056, 1408, 1654}) // Waves of crashes had made harmless runs stuck.
  void eachStepHasOneEffectInItsOrder(long seed) {
    Programs.judge(seed, EntityRules.STANDARD);
  }
}
