package folkmoot.deploy.simulate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.ConfigFactory;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import folkmoot.node.plugin.Plugin;
import folkmoot.node.simulation.SeedRunner;
import folkmoot.node.simulation.Simulation;
import folkmoot.pow.ProofOfWork;
import folkmoot.protocol.pbft.PbftRules;
import folkmoot.protocol.raft.RaftRules;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Strategies share the time of a run. Their seeds only move the clock of the test. */
class CampaignTest {
  private static final Optional<Duration> MINUTE = Optional.of(Duration.ofMinutes(1));
  private static final SeedRange NEW_SEEDS = SeedRange.from("1000");

  private final AtomicLong nanos = new AtomicLong(-12_345);
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  @Test
  void slowAndQuickStrategiesGetTheSameTime() {
    Campaign campaign = campaign(MINUTE, false, sound("quick", 1), sound("slow", 10));
    assertThat(campaign.run(1)).isEqualTo(ExitCode.OK);
    assertThat(out.toString(UTF_8).lines())
        .containsExactly(
            "strategy  range       seeds  seconds  undecided  violations",
            "quick     1000..1029     30       30          0           0",
            "slow      1000..1002      3       30          0           0",
            "33 seeds in 60 s, no violation");
  }

  @Test
  void eachStrategyRunsASeedAlthoughTheTimeIsOver() throws IOException {
    campaign(MINUTE, true, sound("slow", 100), sound("late", 1)).run(1);
    assertThat(json().get("strategies").findValuesAsText("seeds")).containsExactly("1", "1");
  }

  @Test
  void aViolationIsToldWithTheCommandThatRepeatsIt() {
    Campaign campaign = campaign(MINUTE, false, failing("pbft", 10, seed -> seed == 1002));
    assertThat(campaign.run(1)).isEqualTo(ExitCode.VIOLATION);
    assertThat(out.toString(UTF_8).lines())
        .startsWith(
            "seed 1002: lost: a write",
            "  to see it again: deploy/moot simulate --seeds 1002 --strategy pbft --trace")
        .endsWith("6 seeds in 60 s, 1 with a violation");
  }

  @Test
  void aStrategyWithTenViolationsLeavesItsTimeToTheOthers() throws IOException {
    campaign(MINUTE, true, failing("broken", 1, seed -> true), sound("sound", 1)).run(1);
    JsonNode json = json();
    assertThat(json.get("seeds").asInt()).isEqualTo(60);
    assertThat(json.get("violations").asInt()).isEqualTo(10);
    assertThat(json.at("/strategies/0/failures/9/again").asText())
        .isEqualTo("deploy/moot simulate --seeds 1009 --strategy broken --trace");
    assertThat(json.at("/strategies/1/lastSeed").asLong()).isEqualTo(1049);
    assertThat(json.at("/strategies/1/realSeconds").asDouble()).isEqualTo(50);
  }

  @Test
  void seedsThatOvertakeEachOtherHaveTheTraceHashOfTheirRange() throws IOException {
    CompletableFuture<Void> thirdBegun = new CompletableFuture<>();
    SeedRunner.Run firstIsSlow =
        (seed, trace) -> {
          if (seed == 1) thirdBegun.join();
          if (seed == 3) thirdBegun.complete(null);
          return report(seed, false);
        };
    campaign(Optional.empty(), true, strategy("raft", firstIsSlow, new SeedRange(1, 3))).run(2);
    Summary inOrder =
        Summary.of(LongStream.rangeClosed(1, 3).mapToObj(seed -> report(seed, false)).toList());
    assertThat(json().at("/strategies/0/traceHash"))
        .isEqualTo(inOrder.json(List.of()).get("traceHash"));
  }

  @Test
  void aStopGivesUpTheSeedUnderWayAndKeepsALaterViolation() throws IOException {
    CompletableFuture<Campaign> running = new CompletableFuture<>();
    CompletableFuture<Void> testEnded = new CompletableFuture<>();
    SeedRunner.Run firstHangs =
        (seed, trace) -> {
          if (seed == 1000) testEnded.join();
          if (seed == 1002) running.join().stop();
          return report(seed, seed == 1001);
        };
    running.complete(campaign(MINUTE, true, strategy("raft", firstHangs, NEW_SEEDS)));
    try {
      assertThat(running.join().run(2)).isEqualTo(ExitCode.VIOLATION);
    } finally {
      testEnded.complete(null);
    }
    assertThat(json().get("seeds").asInt()).isEqualTo(1);
    assertThat(json().at("/strategies/0/failures/0/seed").asLong()).isEqualTo(1001);
  }

  @Test
  void aSimulationThatThrowsEndsTheRunWithTheSummaryAndItsSeed() {
    SeedRunner.Run throwing =
        (seed, trace) -> {
          throw new IllegalStateException("broken");
        };
    Campaign campaign =
        campaign(MINUTE, false, sound("raft", 1), strategy("pbft", throwing, NEW_SEEDS));
    assertThatThrownBy(() -> campaign.run(1))
        .isInstanceOf(Failure.class)
        .hasMessageContaining("IllegalStateException: broken")
        .hasMessageEndingWith("deploy/moot simulate --seeds 1000 --strategy pbft --trace");
    assertThat(out.toString(UTF_8)).contains("1 seeds in 1 s");
  }

  @Test
  void allMeansTheBuiltInStrategiesAndThoseOfPlugIns() {
    Asked asked =
        new Asked(
            "all", null, null, null, null, false, null, false, false, null, null, null, null, "1m",
            null, "");
    SeedRun all = new SeedRun(asked, RaftRules.paper(), PbftRules.paper());
    Plugin plugin = Plugin.of("test", new ProofOfWork(), ConfigFactory.load());

    assertThat(String.join(" ", all.strategies(List.of(plugin))))
        .isEqualTo(
            "raft combined pbft quorum merge services locks membership repair split alter bundles ranges transactions"
                + " entities proof_of_work");
    assertThat(all.runs(all.strategies(List.of()), NEW_SEEDS))
        .extracting(StrategyRun::options)
        .startsWith(List.of(), List.of("--strategy", "combined"))
        .doesNotHaveDuplicates();
  }

  private Campaign campaign(Optional<Duration> time, boolean json, StrategyRun... strategies) {
    PrintStream mute = new PrintStream(OutputStream.nullOutputStream(), true, UTF_8);
    Terminal terminal = new Terminal(new PrintStream(out, true, UTF_8), mute, false, json);
    return new Campaign(List.of(strategies), time, terminal, nanos::get);
  }

  private StrategyRun sound(String name, int secondsPerSeed) {
    return failing(name, secondsPerSeed, seed -> false);
  }

  private StrategyRun failing(String name, int secondsPerSeed, LongPredicate fails) {
    SeedRunner.Run simulation =
        (seed, trace) -> {
          nanos.addAndGet(Duration.ofSeconds(secondsPerSeed).toNanos());
          return report(seed, fails.test(seed));
        };
    return strategy(name, simulation, NEW_SEEDS);
  }

  private static StrategyRun strategy(String name, SeedRunner.Run simulation, SeedRange range) {
    return new StrategyRun(name, List.of("--strategy", name), simulation, range);
  }

  private static Simulation.Report report(long seed, boolean fails) {
    List<String> violations = fails ? List.of("lost: a write") : List.of();
    return new Simulation.Report(
        seed,
        "",
        1,
        Duration.ofMinutes(1),
        1,
        1,
        0,
        0,
        1,
        new TreeMap<>(),
        new TreeMap<>(),
        seed,
        List.of(),
        violations,
        List.of(),
        List.of(),
        List.of(),
        new TreeSet<>());
  }

  private JsonNode json() throws IOException {
    return new ObjectMapper().readTree(out.toString(UTF_8));
  }
}
