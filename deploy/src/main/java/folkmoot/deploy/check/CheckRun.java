package folkmoot.deploy.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.deploy.client.ClusterSnapshot;
import folkmoot.deploy.cluster.Cluster;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.cluster.Home;
import folkmoot.deploy.cluster.Installation;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.FileProblem;
import folkmoot.deploy.terminal.Terminal;
import folkmoot.gateway.json.UnicodeText;
import folkmoot.protocol.checker.History;
import folkmoot.protocol.checker.Operation;
import folkmoot.protocol.checker.Outcome;
import folkmoot.protocol.checker.text.Edn;
import folkmoot.protocol.checker.text.JsonLines;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Consumer;

/** A check from its beginning to its files: {@code check.html} and the history in two formats. */
public final class CheckRun {
  public static final String PAGE = "check.html";

  /** What a nemesis can do. */
  public static final List<String> KINDS = List.of("kill", "pause", "partition", "throttle", "cut");

  private static final DateTimeFormatter STAMP =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT);

  private final Path folder;
  private final Duration patience;
  private final Duration maxStaleness;
  private final Terminal terminal;
  private volatile Runnable stop = () -> {};

  /**
   * What is to go wrong.
   *
   * @param kinds of {@link #KINDS}, in turn
   * @param calm rest before each
   * @param lasts how long each is on
   */
  public record Troubles(SortedSet<String> kinds, Duration calm, Duration lasts) {}

  /**
   * @param patience for judging each promise
   * @param maxStaleness the bound of reads at {@code bounded_staleness}
   */
  public CheckRun(Path folder, Duration patience, Duration maxStaleness, Terminal terminal) {
    this.folder = folder;
    this.patience = patience;
    this.maxStaleness = maxStaleness;
    this.terminal = terminal;
  }

  /** A new folder's name. */
  public static Path folder(Home home) {
    return home.folder().resolve("checks").resolve(STAMP.format(LocalDateTime.now()));
  }

  /**
   * Drives the cluster, keeps what was seen, and judges it.
   *
   * @throws Failure if the cluster cannot be driven, broken or put right
   */
  public CheckReport drive(
      Home home, Cluster cluster, Installation installation, Workload workload, Troubles troubles)
      throws IOException {
    Check check = prepare(home, cluster, installation, workload, troubles, Optional.empty());
    Files.createDirectories(folder);
    History history = check.run();
    requireValidWrites(history);
    return keep(history, cluster, workload, troubles);
  }

  /** Without a write every promise would hold, as with a level of more copies than there are. */
  static void requireValidWrites(History history) {
    List<String> refusals =
        history.operations().stream()
            .filter(each -> each.action().mayWrite())
            .map(each -> each.outcome() instanceof Outcome.Failed failed ? failed.reason() : "")
            .toList();
    if (!refusals.isEmpty() && refusals.stream().allMatch(reason -> reason.startsWith("400 ")))
      throw Failure.usage(
          "every write was refused, so there is nothing to judge: " + refusals.get(0));
  }

  /** Drives the cluster with clients that judge by themselves. Returns the number of faults. */
  public int drive(
      Home home,
      Cluster cluster,
      Installation installation,
      Workload workload,
      Troubles troubles,
      JudgedClients clients) {
    return prepare(home, cluster, installation, workload, troubles, Optional.of(clients))
        .run(clients)
        .faults()
        .size();
  }

  private Check prepare(
      Home home,
      Cluster cluster,
      Installation installation,
      Workload workload,
      Troubles troubles,
      Optional<JudgedClients> clients) {
    requireAll(cluster, troubles.kinds());
    Nemesis.Rhythm rhythm = new Nemesis.Rhythm(troubles.calm(), troubles.lasts());
    Check check =
        new Check(
            cluster,
            workload,
            troubles(home, cluster, installation, troubles, new Cuts(workload, clients)),
            rhythm,
            terminal);
    stop = check::stop;
    return check;
  }

  /** Brings a drive to an early end, with its last words and its verdicts. */
  public void stop() {
    stop.run();
  }

  private CheckReport keep(History history, Cluster cluster, Workload workload, Troubles troubles)
      throws IOException {
    keep("history.jsonl", lines -> JsonLines.write(history, lines));
    keep("history.edn", lines -> Edn.write(history, lines));
    String setting =
        String.format(
            Locale.ROOT,
            "keyspace %s, %d nodes, %d clients, %d keys, %d s, levels %s, nemesis %s, seed %d",
            workload.keyspace(),
            cluster.nodes().size(),
            workload.clients(),
            workload.keys(),
            workload.time().toSeconds(),
            String.join(", ", workload.levels()),
            troubles.kinds().isEmpty() ? "none" : String.join(", ", troubles.kinds()),
            workload.seed());
    return judge(history, setting);
  }

  private static void requireAll(Cluster cluster, SortedSet<String> kinds) {
    List<ClusterNode> silent = new ArrayList<>(cluster.nodes());
    silent.removeAll(ClusterSnapshot.running(cluster));
    if (!silent.isEmpty()) {
      throw Failure.unavailable(silent.get(0).id() + " does not run: `moot up` starts it");
    }
    for (String kind : List.of("partition", "throttle"))
      if (kinds.contains(kind)) FaultApi.require(cluster.nodes(), kind);
  }

  private List<FaultType> troubles(
      Home home, Cluster cluster, Installation installation, Troubles troubles, Cuts cuts) {
    List<FaultType> all = new ArrayList<>();
    for (String kind : troubles.kinds()) {
      all.add(
          switch (kind) {
            case "kill" -> new Kills(home, cluster, installation, terminal);
            case "pause" -> new Pauses();
            case "partition" -> new Partitions(troubles.lasts().plusSeconds(30));
            case "throttle" -> new Throttles(troubles.lasts().plusSeconds(30));
            case "cut" -> cuts;
            default -> throw new IllegalArgumentException("no trouble: " + kind);
          });
    }
    return all;
  }

  /**
   * Judges what was recorded before, here or elsewhere.
   *
   * @throws Failure if the file cannot be read as a history
   */
  public CheckReport judge(Path file) throws IOException {
    FileProblem.requireReadable(file);
    String name = file.getFileName().toString();
    if (!name.endsWith(".jsonl") && !name.endsWith(".edn")) {
      throw Failure.usage(file + ": the name of a history ends in .jsonl or .edn");
    }
    try {
      Iterator<String> lines = UnicodeText.of(Files.readAllBytes(file)).lines().iterator();
      History history = name.endsWith(".edn") ? Edn.read(lines) : JsonLines.read(lines);
      if (history.operations().stream().noneMatch(Operation::isOk)) {
        throw Failure.usage(file + ": nothing in it was answered, so there is nothing to judge");
      }
      Files.createDirectories(folder);
      return judge(history, "the history " + file);
    } catch (IllegalArgumentException | CharConversionException malformed) {
      throw Failure.usage(file + ": " + malformed.getMessage());
    }
  }

  private void keep(String name, Consumer<Consumer<String>> writer) throws IOException {
    try (PrintWriter file = new PrintWriter(folder.resolve(name).toFile(), UTF_8)) {
      writer.accept(line -> file.append(line).append('\n'));
      if (file.checkError()) throw new IOException(folder.resolve(name) + " cannot be written");
    }
  }

  private CheckReport judge(History history, String setting) throws IOException {
    terminal.progress("judging " + history.size() + " operations", "");
    CheckReport checkReport = CheckReport.of(history, patience, maxStaleness);
    terminal.clear();
    Files.writeString(folder.resolve(PAGE), Page.of(history, checkReport, setting));
    return checkReport;
  }
}
