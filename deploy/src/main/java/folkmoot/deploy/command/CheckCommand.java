package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.check.Bank;
import folkmoot.deploy.check.CheckReport;
import folkmoot.deploy.check.CheckRun;
import folkmoot.deploy.check.CheckedKeyspace;
import folkmoot.deploy.check.JudgedClients;
import folkmoot.deploy.check.Offer;
import folkmoot.deploy.check.Transactions;
import folkmoot.deploy.check.Workload;
import folkmoot.deploy.cluster.Cluster;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Interruption;
import folkmoot.deploy.terminal.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "check",
    description =
        "Drives clients against the running cluster, breaks it, and judges what they saw.",
    footer = {
      "",
      "Each level of a read is judged by what it promises, two keys that are written at once must "
          + "be seen at once by a transaction and by a scan of one partition, and all copies must "
          + "say the same at the end. Exit code 7: a promise was "
          + "broken; 6: one could not be judged in time.",
      "",
      "One trouble at a time, put right before the next; the leader is struck most. A check goes on "
          + "until each kind of trouble has been."
    })
final class CheckCommand extends MootCommand {
  /**
   * After Ctrl-C, the process waits this long plus the patience for all promises. A slow machine
   * may use the sum for any step. If that is not enough, the process ends without a verdict.
   */
  private static final Duration WINDING_UP = Duration.ofMinutes(2);

  private static final int MOST_PROMISES = 10;

  private static final String KEYS = "keys";

  private static final List<String> LEVELS =
      List.of(
          "strong",
          "sequential",
          "causal",
          "bounded_staleness",
          "session",
          "monotonic_reads",
          "read_your_writes",
          "consistent_prefix",
          "eventual");

  @Option(
      names = "--keyspace",
      paramLabel = "NAME",
      description =
          "Keyspace of the keys (default). One of entities gets the workload of the example bank, with an account for each key.")
  String keyspace = CheckedKeyspace.DEFAULT;

  @Option(
      names = "--workload",
      paramLabel = "NAME",
      description =
          "keys; transactions on keys of any partitions; streams; locks; or counters, in a CRDT keyspace (keys).")
  String workloadName = KEYS;

  @Option(names = "--seconds", paramLabel = "S", description = "How long clients ask (30).")
  int seconds = 30;

  @Option(names = "--clients", paramLabel = "N", description = "How many ask at once (10).")
  int clients = 10;

  @Option(names = "--keys", paramLabel = "N", description = "How many keys they share (10).")
  int keys = 10;

  @Option(
      names = "--pause",
      paramLabel = "MS",
      description = "Longest rest of a client between two operations (20).")
  int pauseMillis = 20;

  @Option(
      names = "--timeout",
      paramLabel = "MS",
      description = "How long a node may take for one operation (1000).")
  int timeoutMillis = 1000;

  @Option(
      names = "--levels",
      split = ",",
      paramLabel = "LEVEL",
      description =
          "Of reads: strong, sequential, causal, bounded_staleness, session, monotonic_reads,"
              + " read_your_writes, consistent_prefix, eventual (all that the keyspace offers). In a"
              + " quorum keyspace also of writes: one, two, three, quorum, all (one, quorum).")
  List<String> levels = List.of();

  @Option(
      names = "--max-staleness",
      paramLabel = "MS",
      description = "The bound of reads at bounded_staleness (500).")
  int maxStalenessMillis = 500;

  @Option(
      names = "--nemesis",
      split = ",",
      paramLabel = "TROUBLE",
      description = "kill, pause, partition, throttle, cut (that of a backup), in turn (none).")
  List<String> nemesis = List.of();

  @Option(
      names = "--fault-interval",
      paramLabel = "MS",
      description = "Rest before each trouble (2000).")
  int calmMillis = 2000;

  @Option(
      names = "--fault-duration",
      paramLabel = "MS",
      description = "How long each is on (3000).")
  int troubleMillis = 3000;

  @Option(names = "--seed", paramLabel = "N", description = "Draws operations and victims.")
  Long seed;

  @Option(
      names = "--patience",
      paramLabel = "SECONDS",
      description = "How long to judge each promise (60).")
  int patienceSeconds = 60;

  @Option(
      names = "--out",
      paramLabel = "FOLDER",
      description =
          "For check.html, history.jsonl and history.edn (a new one in MOOT_HOME/checks).")
  Path out;

  @Option(
      names = "--history",
      paramLabel = "FILE",
      description = "Judges this history, .jsonl or .edn, and asks no cluster.")
  Path judge;

  CheckCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) throws IOException {
    requireBetween("--patience", patienceSeconds, 1, 86_400);
    requireBetween("--max-staleness", maxStalenessMillis, 0, 86_400_000);
    if (judge != null && !nemesis.isEmpty()) {
      throw Failure.usage("--history asks no cluster: --nemesis does not go with it");
    }
    Path folder = out == null ? CheckRun.folder(surroundings.home()) : out;
    CheckRun run =
        new CheckRun(
            folder,
            Duration.ofSeconds(patienceSeconds),
            Duration.ofMillis(maxStalenessMillis),
            terminal);
    if (judge != null) return tell(run.judge(judge), folder, terminal);
    requireValidWorkload();
    CheckRun.Troubles troubles =
        new CheckRun.Troubles(
            kinds(), Duration.ofMillis(calmMillis), Duration.ofMillis(troubleMillis));
    Cluster cluster = surroundings.home().existing();
    CheckedKeyspace checked = new CheckedKeyspace(cluster, keyspace);
    checked.requireSuitableFor(workloadName);
    Workload workload = workload(checked);
    Interruption interruption =
        new Interruption(run::stop, WINDING_UP.plusSeconds((long) MOST_PROMISES * patienceSeconds));
    try {
      boolean isNamed = !workloadName.equals(KEYS);
      if (isNamed || checked.hasEntities()) {
        if (out != null || !levels.isEmpty())
          throw Failure.usage(
              (out != null ? "--out" : "--levels")
                  + (isNamed
                      ? ": only with the workload keys"
                      : ": not with a keyspace of entities"));
        JudgedClients judged =
            isNamed
                ? JudgedClients.of(workloadName, cluster.nodes(), workload)
                : new Bank(cluster.nodes(), workload);
        int faults =
            run.drive(
                surroundings.home(),
                cluster,
                surroundings.installation(),
                workload,
                troubles,
                judged);
        return tell(judged, isNamed ? "requests" : "commands", faults, terminal);
      }
      CheckReport checkReport =
          run.drive(surroundings.home(), cluster, surroundings.installation(), workload, troubles);
      return tell(checkReport, folder, terminal);
    } finally {
      interruption.end();
    }
  }

  private void requireValidWorkload() {
    requireBetween("--seconds", seconds, 1, 86_400);
    requireBetween("--clients", clients, 1, 200);
    requireOneOf(
        "--workload",
        workloadName,
        Stream.concat(Stream.of(KEYS), JudgedClients.NAMES.stream()).toList());
    requireBetween(
        "--keys", keys, 1, workloadName.equals("transactions") ? Transactions.MAX_KEYS : 10_000);
    requireBetween("--pause", pauseMillis, 0, 60_000);
    requireBetween("--timeout", timeoutMillis, 10, 30_000);
    requireBetween("--fault-interval", calmMillis, 0, 600_000);
    requireBetween("--fault-duration", troubleMillis, 100, 600_000);
    if (!keyspace.equals(CheckedKeyspace.DEFAULT)) return;
    for (String level : levels) requireOneOf("--levels", level, LEVELS);
  }

  /** Those that were asked for, or all that the keyspace offers. */
  private List<String> levels(List<String> offered, Workload.Writes writes) {
    if (levels.isEmpty() && writes != Workload.Writes.ORDERED) return List.of("one", "quorum");

    for (String level : levels) requireOneOf("--levels", level, offered);
    return levels.isEmpty() ? offered : levels;
  }

  private Workload workload(CheckedKeyspace checked) {
    Workload.Writes writes = checked.writes();
    Offer offer =
        keyspace.equals(CheckedKeyspace.DEFAULT) ? new Offer(LEVELS, List.of()) : checked.offer();
    boolean readsKeys = workloadName.equals(KEYS);
    List<String> chosen = readsKeys ? levels(offer.levels(), writes) : List.of();
    long drawn = seed == null ? new SecureRandom().nextInt(Integer.MAX_VALUE) : seed;
    return new Workload(
        keyspace,
        writes,
        offer,
        checked.concern(),
        clients,
        keys,
        Duration.ofSeconds(seconds),
        Duration.ofMillis(pauseMillis),
        Duration.ofMillis(timeoutMillis),
        chosen,
        Duration.ofMillis(maxStalenessMillis),
        "check-" + Long.toString(System.currentTimeMillis(), Character.MAX_RADIX) + "-",
        drawn);
  }

  private SortedSet<String> kinds() {
    for (String kind : nemesis) requireOneOf("--nemesis", kind, CheckRun.KINDS);
    return new TreeSet<>(nemesis);
  }

  private static ExitCode tell(CheckReport checkReport, Path folder, Terminal terminal) {
    terminal.say(checkReport.sentence());
    checkReport.lines().forEach(terminal::say);
    terminal.say("see " + folder.resolve(CheckRun.PAGE));
    ObjectNode json = object();
    json.put("operations", checkReport.history().size());
    json.put("faults", checkReport.history().faults().size());
    json.put("overlapped", checkReport.overlapped());
    json.put("violations", checkReport.violations());
    json.put("unknown", checkReport.unknown());
    json.put("unknownOutcomes", checkReport.unknownOutcomes());
    ObjectNode kinds = json.putObject("faultsByKind");
    checkReport.faultsByKind().forEach(kinds::put);
    ObjectNode levels = json.putObject("levels");
    checkReport
        .readsByLevel()
        .forEach((level, reads) ->
            levels.putObject(level).put("asked", reads.asked()).put("answered", reads.answered()));
    ArrayNode verdicts = json.putArray("verdicts");
    checkReport
        .verdicts()
        .forEach(verdict ->
            verdicts
                .addObject()
                .put("promise", verdict.promise())
                .put("verdict", CheckReport.word(verdict))
                .put("text", CheckReport.text(verdict)));
    json.put("folder", folder.toString());
    ExitCode code = code(checkReport);
    if (code != ExitCode.OK) json.put("exitCode", code.number());
    terminal.result(json);
    return code;
  }

  private static ExitCode tell(JudgedClients clients, String unit, int faults, Terminal terminal) {
    long violations = clients.findings().stream().filter(finding -> !finding.held()).count();
    terminal.say(
        clients.operations()
            + " "
            + unit
            + ", "
            + faults
            + " faults, "
            + violations
            + " violations");
    ObjectNode json =
        object()
            .put("operations", clients.operations())
            .put("faults", faults)
            .put("violations", violations);
    ArrayNode verdicts = json.putArray("verdicts");
    for (JudgedClients.Finding finding : clients.findings()) {
      terminal.say(finding.promise() + ": " + finding.text());
      verdicts
          .addObject()
          .put("promise", finding.promise())
          .put("verdict", finding.held() ? "pass" : "violation")
          .put("text", finding.text());
    }
    if (violations > 0) json.put("exitCode", ExitCode.VIOLATION.number());
    terminal.result(json);
    return violations > 0 ? ExitCode.VIOLATION : ExitCode.OK;
  }

  private static ExitCode code(CheckReport checkReport) {
    if (checkReport.violations() > 0) return ExitCode.VIOLATION;
    return checkReport.unknown() > 0 ? ExitCode.UNKNOWN_OUTCOME : ExitCode.OK;
  }

  private static void requireOneOf(String option, String value, List<String> allowed) {
    if (!allowed.contains(value)) {
      throw Failure.usage(option + " '" + value + "': allowed are " + String.join(", ", allowed));
    }
  }
}
