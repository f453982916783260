package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.simulation.GroupsSimulation.Plan;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.entity.Due;
import folkmoot.protocol.entity.RelayRule;
import java.util.EnumSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A restored bank shows a mistake that does no harm to the original. */
@Tag("slow")
class BackupsTest {
  static Stream<MutantHunt> hunts() {
    Plan sound =
        Plan.combined(EnumSet.of(WorkloadKind.ENTITIES, WorkloadKind.BACKUPS), Selection.ALL);
    RelayRule broken =
        new RelayRule() {
          @Override
          public byte[] watermark(Due last) {
            return new ByteWriter().text(last.key()).number(last.version()).toBytes();
          }
        };
    return Stream.of(
        new MutationTarget<>(sound, (seed, plan) -> GroupsSimulation.run(seed, plan).violations())
            .hunt("restore: a watermark names its message by the version", broken));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("hunts")
  void theSimulationFindsIt(MutantHunt hunt) {
    assertThat(hunt.run().violation()).startsWith("restore: ");
  }
}
