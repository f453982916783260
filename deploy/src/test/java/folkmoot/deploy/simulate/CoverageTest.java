package folkmoot.deploy.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.node.simulation.Simulation;
import folkmoot.node.simulation.WorkloadKind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class CoverageTest {
  private static Summary summary(int seeds, String missingProbe) {
    SortedMap<String, Integer> counts = new TreeMap<>();
    for (WorkloadKind kind : WorkloadKind.values())
      kind.probes().forEach(probe -> counts.put(probe, 1));
    counts.put(missingProbe, 0);
    Summary summary =
        Summary.of(List.of())
            .with(Optional.of(new Coverage(Optional.empty(), WorkloadKind::drawnBy)));
    for (long seed = 1; seed <= seeds; seed++)
      summary.add(
          new Simulation.Report(
              seed,
              "",
              1,
              Duration.ZERO,
              1,
              1,
              0,
              0,
              1,
              counts,
              new TreeMap<>(),
              seed,
              List.of(),
              List.of(),
              List.of(),
              List.of(),
              List.of(),
              new TreeSet<>()));
    return summary;
  }

  @Test
  void aPairMeetsOnlyInTheSeedsThatDrawBoth() {
    Summary summary = summary(1000, "none");
    assertThat(summary.hasPassed()).isTrue();
    assertThat(summary.json(List.of()).at("/met/entities+repairs").asInt()).isBetween(70, 150);
  }

  @Test
  void aProbeCountsOnlyInTheSeedsOfItsWorkload() {
    assertThat(summary(1000, "none").json(List.of()).at("/reached/step_hit").asInt())
        .isBetween(280, 390);
  }

  @Test
  void aSeedWithARecoveryCountsOnlyForThePairsOfTheRecovery() {
    Set<WorkloadKind> pair = Set.of(WorkloadKind.KEYS, WorkloadKind.LOCKS);
    long judged =
        LongStream.rangeClosed(1, 1000)
            .mapToObj(WorkloadKind::drawnBy)
            .filter(drawn -> drawn.containsAll(pair) && !drawn.contains(WorkloadKind.RECOVERY))
            .count();
    JsonNode met = summary(1000, "none").json(List.of()).get("met");
    assertThat(met.get("keys+locks").asLong()).isEqualTo(judged);
    assertThat(met.get("keys+recovery").asLong()).isPositive();
  }

  @Test
  void aWorkloadWithoutProgressFailsALongRun() {
    Summary summary = summary(1000, "append");
    assertThat(summary.hasPassed()).isFalse();
    assertThat(summary.json(List.of()).get("tooRare").toString())
        .contains("keys+streams", "append")
        .doesNotContain("keys+locks");
    assertThat(summary(999, "append").hasPassed()).isTrue();
  }
}
