package folkmoot.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import folkmoot.deploy.cluster.Home;
import folkmoot.deploy.cluster.Installation;
import folkmoot.deploy.simulate.Asked;
import folkmoot.deploy.simulate.SeedRun;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Terminal;
import folkmoot.node.simulation.WorkloadKind;
import folkmoot.protocol.pbft.CommittedRule;
import folkmoot.protocol.pbft.PbftRules;
import folkmoot.protocol.raft.CommitRule;
import folkmoot.protocol.raft.RaftRules;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** What {@code moot simulate} says, and how it ends. */
@Tag("slow")
@Tag("computing")
@Tag("long")
class SimulateCommandTest {
  @TempDir Path home;

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  @Test
  void aSoundRunIsSummedUp() {
    Shell shell = new Shell(home);
    assertThat(shell.run("simulate", "--seeds", "1..4", "--seconds", "20", "--json")).isZero();
    JsonNode json = shell.json();
    assertThat(json.get("seeds").asInt()).isEqualTo(4);
    assertThat(json.get("virtualSeconds").asDouble()).isEqualTo(80);
    assertThat(json.get("events").asLong()).isGreaterThan(10_000);
    assertThat(json.get("acknowledged").asLong()).isPositive();
    assertThat(json.get("lost").asLong()).isZero();
    assertThat(json.get("violations").asInt()).isZero();
    assertThat(json.get("undecided").asInt()).isZero();
    assertThat(json.get("faults").get("crash").asInt()).isPositive();
    assertThat(json.get("faults").get("partition").asInt()).isPositive();
    assertThat(json.get("traceHash").asText()).matches("[0-9a-f]{16}");
    assertThat(shell.err()).contains("100 % done");
  }

  @Test
  void aRunForATimeBeginsAtTheSeedOfTheCommit() throws IOException {
    Files.writeString(
        Files.createDirectory(home.resolve("lib")).resolve("commit"), "f00000010123abcd\n");
    assertThat(runForOneSeed("--short")).isZero();
    JsonNode raft = lastLine().at("/strategies/0");
    assertThat(raft.get("firstSeed").asLong()).isEqualTo(0xf0000001L);
    assertThat(raft.get("lastSeed").asLong()).isEqualTo(0xf0000001L);
    assertThat(raft.get("acknowledged").asLong()).isPositive();

    assertThat(runForOneSeed("--short", "--first-seed", "17")).isZero();
    assertThat(lastLine().at("/strategies/0/firstSeed").asLong()).isEqualTo(17);
  }

  /** The clock moves by an hour whenever it is read, so only the first seed runs. */
  private int runForOneSeed(String... options) {
    AtomicLong nanos = new AtomicLong();
    LongSupplier clock = () -> nanos.addAndGet(Duration.ofHours(1).toNanos());
    List<String> words = new ArrayList<>(List.of("--for", "30m", "--json"));
    words.addAll(List.of(options));
    return execute(
        (asked, terminal) ->
            new SeedRun(asked, RaftRules.paper(), PbftRules.paper()).run(terminal, clock),
        words.toArray(String[]::new));
  }

  @Test
  void theSameSeedsHaveTheSameTrace() {
    Shell shell = new Shell(home);
    String[] line = {"simulate", "--seeds", "3..5", "--seconds", "20", "--json", "--threads", "2"};
    shell.run(line);
    JsonNode first = shell.json();
    line[line.length - 1] = "1";
    shell.run(line);
    assertThat(shell.json()).isEqualTo(first);
  }

  @Test
  void aTraceTellsOfRolesMessagesAndFaults() {
    Shell shell = new Shell(home);
    assertThat(shell.run("simulate", "--seeds", "3", "--short", "--trace")).isZero();
    assertThat(shell.out())
        .contains("is now leader in term", "node-1 -> node-2: ", "fault f1: ", "crashes")
        .contains("asks node-", "is told");
  }

  @Test
  void aPbftGroupStaysSoundWhileMembersLie() {
    Shell shell = new Shell(home);
    assertThat(shell.run("simulate", "--strategy", "pbft", "--seeds", "1..3", "--json")).isZero();
    JsonNode json = shell.json();
    assertThat(json.get("seeds").asInt()).isEqualTo(3);
    // A seed with the real catalog first takes a few seconds to create its keyspace.
    assertThat(json.get("virtualSeconds").asDouble()).isBetween(180.0, 200.0);
    assertThat(json.get("acknowledged").asLong()).isPositive();
    assertThat(json.get("violations").asInt()).isZero();
  }

  @Test
  void aTraceOfAPbftGroupTellsOfViewsMessagesAndFaults() {
    Shell shell = new Shell(home);
    assertThat(
            shell.run(
                "simulate", "--strategy", "pbft", "--seeds", "3", "--seconds", "50", "--trace"))
        .isZero();
    assertThat(shell.out())
        .contains("seed 3: [nodes=", "goes to view", "node-1 -> node-2: ", "fault f1: ")
        .contains("user-1#1 asks the ", "user-1#1 is told");
  }

  @Test
  void aBrokenRuleOfPbftIsFoundAndCanBeSeenAgain() throws IOException {
    assertThat(broken("--strategy", "pbft", "--seeds", "1..4", "--json")).isEqualTo(7);
    JsonNode failure = lastLine().get("failures").get(0);
    assertThat(failure.get("again").asText())
        .isEqualTo(
            "deploy/moot simulate --seeds "
                + failure.get("seed").asLong()
                + " --strategy pbft --trace");
  }

  @Test
  void whereNothingIsToHappenNothingDoes() {
    Shell shell = new Shell(home);
    assertThat(
            shell.run(
                "simulate",
                "--seeds",
                "2",
                "--short",
                "--faults",
                "",
                "--operations",
                "",
                "--json"))
        .isZero();
    assertThat(shell.json().get("faults").has("crash")).isFalse();
    assertThat(shell.json().get("acknowledged").asInt()).isEqualTo(5);
  }

  @Test
  void aBrokenRuleEndsWithSevenAndTheCommandThatShowsItAgain() throws IOException {
    assertThat(broken("--seeds", "1..6", "--short", "--shrink", "--json")).isEqualTo(7);
    JsonNode json = lastLine();
    assertThat(json.get("violations").asInt()).isPositive();
    JsonNode failure = json.get("failures").get(0);
    long seed = failure.get("seed").asLong();
    assertThat(failure.get("kind").asText()).isNotEmpty();
    assertThat(failure.get("again").asText())
        .isEqualTo("deploy/moot simulate --seeds " + seed + " --short --trace");
  }

  /** The words that are printed are those of a command line that shows the same thing. */
  @Test
  void shrinkingACombinedSeedLeavesOutWorkloads() throws IOException {
    assertThat(
            broken(
                "--strategy",
                "combined",
                "--seeds",
                "1",
                "--workloads",
                "keys,streams",
                "--shrink"))
        .isEqualTo(7);
    String again =
        out.toString(StandardCharsets.UTF_8)
            .lines()
            .filter(line -> line.contains("to see it again") && line.contains("--faults"))
            .findFirst()
            .orElseThrow();
    assertThat(again).endsWith("--strategy combined --workloads streams --faults '' --trace");
    assertThat(broken((again.replaceAll(".*simulate |'", "") + " --json").split(" ", -1)))
        .isEqualTo(7);
    assertThat(lastLine().get("reached").has("append")).isTrue();
  }

  @Test
  void aFavoredWorkloadIsPartOfTheSeedAndOfItsCommand() throws IOException {
    long seed =
        LongStream.iterate(3, each -> each + 3)
            .filter(each -> WorkloadKind.drawnBy(each).size() <= 4)
            .filter(each -> !WorkloadKind.drawnBy(each).contains(WorkloadKind.SLOW_DISK))
            .findFirst()
            .orElseThrow();
    String options = "--seeds " + seed + " --strategy combined --favor slow_disk";
    assertThat(broken((options + " --json").split(" ", -1))).isEqualTo(7);
    assertThat(lastLine().at("/failures/0/again").asText()).endsWith(options + " --trace");
    assertThat(broken((options + " --trace").split(" ", -1))).isEqualTo(7);
    assertThat(out.toString(StandardCharsets.UTF_8)).contains("SLOW_DISK");
  }

  @Test
  void whatIsLeftAfterShrinkingCanBeRepeated() throws IOException {
    assertThat(broken("--seeds", "1..6", "--short", "--shrink")).isEqualTo(7);
    String said = out.toString(StandardCharsets.UTF_8);
    assertThat(said).contains("shrunk in", "faults:", "operations:");
    String again =
        said.lines()
            .filter(line -> line.contains("to see it again") && line.contains("--operations"))
            .findFirst()
            .orElseThrow();
    List<String> words = new ArrayList<>(List.of(again.replaceAll(".*simulate ", "").split(" ")));
    words.replaceAll(word -> word.equals("''") ? "" : word);
    words.add("--json");
    assertThat(broken(words.toArray(String[]::new))).isEqualTo(7);
    assertThat(lastLine().get("violations").asInt()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({
    "--seeds x, --seeds",
    "--workloads keys, only with --strategy combined",
    "--strategy combined --workloads key, is none of pinned_format",
    "--favor splits, --favor: only with --strategy combined",
    "--strategy combined --favor splits --workloads keys, not with --workloads",
    "--strategy combined --favor split, is none of pinned_format",
    "--strategy combined --favor subscriptions, needs entities",
    "--strategy combined --nodes 3, --nodes: not with --strategy combined",
    "--seeds 5..1, --seeds",
    "--nodes 4, '3, 5 or 7'",
    "--seconds 5, from 20 to 3600",
    "--rate 0, from 1 to 2000",
    "--rate much, from 1 to 2000",
    "--threads 0, from 1 to 256",
    "--trace, one seed",
    "--faults f1, one seed",
    "--seeds 1 --faults q, --faults",
    "--seeds 1 --operations q, --operations",
    "--short --seconds 30, one or the other",
    "--strategy crdt, ranges, transactions or entities",
    "--strategy pbft --nodes 5, 4 or 7",
    "--strategy quorum --nodes 4, 3 or 5",
    "--strategy quorum --seconds 59, from 60 to 3600",
    "--strategy pbft --seconds 49, from 50 to 3600",
    "--strategy pbft --short, --short",
    "--strategy pbft --shrink, --shrink",
    "--strategy pbft --rate 50, --rate",
    "--strategy pbft --seeds 1 --operations 1.1, --operations",
    "--strategy pbft --trace, one seed",
    "--for 30, '90s, 30m or 8h'",
    "--for 0s, '90s, 30m or 8h'",
    "--for 99999999999h, '90s, 30m or 8h'",
    "--for 1m, add --first-seed",
    "--for 1m --first-seed x, --first-seed x",
    "--for 1m --seeds 1..5, --seeds: not with --for",
    "--for 1m --trace, --trace: not with --for",
    "--for 1m --shrink, --shrink: not with --for",
    "--for 1m --faults f1, --faults: not with --for",
    "--for 1m --operations 1.1, --operations: not with --for",
    "--for 1m --first-seed 1 --strategy crdt, transactions or entities",
    "--first-seed 5, only with --for",
    "--strategy all --nodes 3, --nodes: not with --strategy all",
    "--strategy all --seconds 60, --seconds: not with --strategy all",
    "--strategy all --short, --short: not with --strategy all"
  })
  void whatCannotBeMeantIsRefusedInOneLine(String line, String named) {
    Shell shell = new Shell(home);
    assertThat(shell.run(("simulate " + line).split(" "))).isEqualTo(2);
    assertThat(shell.err().lines()).hasSize(1);
    assertThat(shell.err()).startsWith("moot: ").contains(named);
  }

  @ParameterizedTest
  @CsvSource({"--faults, f9999", "--operations, 99.1"})
  void whatASeedHasNotIsNotPassedOver(String option, String id) {
    Shell shell = new Shell(home);
    assertThat(shell.run("simulate", "--seeds", "1", "--short", option, id, "--json")).isEqualTo(2);
    assertThat(shell.err()).contains("seed 1 has no " + id);
    assertThat(shell.json().get("exitCode").asInt()).isEqualTo(2);
  }

  private int broken(String... words) {
    return execute(
        (asked, terminal) -> new SeedRun(asked, brokenRules(), brokenPbftRules()).run(terminal),
        words);
  }

  private int execute(BiFunction<Asked, Terminal, ExitCode> run, String... words) {
    out.reset();
    err.reset();
    Dependencies dependencies =
        new Dependencies(
            new Home(home),
            new Installation(home),
            new ByteArrayInputStream(new byte[0]),
            new PrintStream(out, true, StandardCharsets.UTF_8),
            new PrintStream(err, true, StandardCharsets.UTF_8),
            false,
            Map.of());
    return new CommandLine(new SimulateCommand(dependencies, run)).execute(words);
  }

  private JsonNode lastLine() throws IOException {
    List<String> lines = out.toString(StandardCharsets.UTF_8).lines().toList();
    return new ObjectMapper().readTree(lines.get(lines.size() - 1));
  }

  /** Everything that the leader has is committed. */
  private static RaftRules brokenRules() {
    CommitRule broken =
        (configuration, durable, log, term, committed) -> Math.max(committed, log.lastIndex());
    return RaftRules.paper().with(broken);
  }

  /** A member executes what it alone holds to be committed. */
  private static PbftRules brokenPbftRules() {
    return PbftRules.paper().with((CommittedRule) (members, signers) -> true);
  }
}
