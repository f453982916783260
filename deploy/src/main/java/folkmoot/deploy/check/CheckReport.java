package folkmoot.deploy.check;

import folkmoot.protocol.checker.Action;
import folkmoot.protocol.checker.Budget;
import folkmoot.protocol.checker.Checker;
import folkmoot.protocol.checker.Fault;
import folkmoot.protocol.checker.History;
import folkmoot.protocol.checker.Operation;
import folkmoot.protocol.checker.Target;
import folkmoot.protocol.checker.Verdict;
import folkmoot.protocol.checker.check.BoundedStaleness;
import folkmoot.protocol.checker.check.Convergence;
import folkmoot.protocol.checker.check.Linearizability;
import folkmoot.protocol.checker.check.Model;
import folkmoot.protocol.checker.check.SequentialConsistency;
import folkmoot.protocol.checker.check.SessionGuarantee;
import folkmoot.protocol.checker.check.SomethingWritten;
import folkmoot.protocol.checker.text.Timeline;
import folkmoot.protocol.quorum.check.MajorityReads;
import folkmoot.protocol.quorum.check.NothingLost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * What the checkers found in a history, each promise by itself, on the reads whose level promises
 * it.
 *
 * @param overlapped how many operations were under way while a fault was on
 */
public record CheckReport(History history, List<Verdict> verdicts, int overlapped) {
  public CheckReport {
    verdicts = List.copyOf(verdicts);
  }

  /** These levels below {@code strong} promise something to a session. */
  private static final List<String> SESSION =
      List.of("sequential", "causal", "session", "monotonic_reads", "read_your_writes");

  /** Levels of keyspaces whose writes have no order. */
  private static final List<String> VERSIONED =
      List.of("one", "two", "three", "quorum", "all", "local_quorum", "each_quorum");

  /**
   * Judges.
   *
   * @param patience for each promise
   * @param maxStaleness what reads at {@code bounded_staleness} had asked for
   */
  static CheckReport of(History history, Duration patience, Duration maxStaleness) {
    Optional<LastWords> lastWords = LastWords.of(history);
    List<Checker> checkers = new ArrayList<>();
    if (VERSIONED.stream().anyMatch(level -> isAsked(history, level))) {
      checkers.add(new MajorityReads());
      lastWords.ifPresent(last -> {
        checkers.add(new NothingLost(last.from()));
        checkers.add(convergence(last, Convergence::ofAnswers));
      });
      return of(history, checkers.stream().map(each -> verdict(each, history, patience)).toList());
    }
    // A check ends with reads at the strictest level that the keyspace offers.
    boolean isStrong =
        lastWords.isEmpty()
            || history.operations().stream()
                .anyMatch(each ->
                    !each.action().mayWrite()
                        && each.served().level().orElse("strong").equals("strong"));
    if (isStrong) checkers.add(Linearizability.of(Model.store()));
    if (isAsked(history, "bounded_staleness"))
      checkers.add(BoundedStaleness.byTime(maxStaleness, Model.store()));
    if (isStrong || SESSION.stream().anyMatch(level -> isAsked(history, level)))
      checkers.addAll(List.of(SessionGuarantee.values()));
    checkers.add(SomethingWritten.checker());
    lastWords.ifPresent(last -> checkers.add(convergence(last, Convergence::of)));
    List<Verdict> verdicts = new ArrayList<>();
    for (Checker checker : checkers) verdicts.add(verdict(checker, history, patience));
    History kept = neverDeleted(history);
    if (isAsked(history, "sequential"))
      verdicts.add(
          1, verdict(EachPartition.of(SequentialConsistency.of(Model.store())), kept, patience));
    if (isAsked(history, "causal")) verdicts.add(1, verdict(new CausalReads(), kept, patience));
    return of(history, verdicts);
  }

  private static CheckReport of(History history, List<Verdict> verdicts) {
    int overlapped = (int) history.operations().stream().filter(o -> overlaps(o, history)).count();
    return new CheckReport(history, verdicts, overlapped);
  }

  /** Each partition has members of its own. */
  private static Checker convergence(
      LastWords all, BiFunction<SortedSet<String>, Long, Checker> ofNodes) {
    return new EachPartition(
        "convergence", part -> ofNodes.apply(LastWords.of(part).orElse(all).nodes(), all.from()));
  }

  private static Verdict verdict(Checker checker, History history, Duration patience) {
    return checker.check(history, Budget.ofNanos(System::nanoTime, patience.toNanos()));
  }

  private static boolean isAsked(History history, String level) {
    return history.operations().stream()
        .anyMatch(each -> each.served().level().filter(level::equals).isPresent());
  }

  /**
   * The keys that nobody deletes, of which the promises that are about all keys at once are judged:
   * of a read that finds nothing again nobody can tell which delete it tells of. All keys, if
   * something is deleted of each.
   */
  private static History neverDeleted(History history) {
    SortedSet<Target> deleted = new TreeSet<>();
    for (Operation each : history.operations()) {
      if (each.action() instanceof Action.Delete) deleted.add(each.target());
    }
    History kept = history.only(each -> !deleted.contains(each.target()));
    return kept.operations().isEmpty() ? history : kept;
  }

  /**
   * What became of the reads of one level.
   *
   * @param answered told a value, or that there is none
   */
  public record Reads(int asked, int answered) {}

  /** By level, of the reads that name one. */
  public SortedMap<String, Reads> readsByLevel() {
    SortedMap<String, Reads> levels = new TreeMap<>();
    for (Operation each : history.operations()) {
      if (each.action().mayWrite() || each.served().level().isEmpty()) continue;
      Reads one = new Reads(1, each.isOk() ? 1 : 0);
      levels.merge(
          each.served().level().get(),
          one,
          (all, more) -> new Reads(all.asked() + 1, all.answered() + more.answered()));
    }
    return levels;
  }

  private static boolean overlaps(Operation operation, History history) {
    return history.faults().stream()
        .anyMatch(
            fault -> operation.invoked() <= fault.until() && operation.returned() >= fault.from());
  }

  /** How many promises were found broken. */
  public long violations() {
    return verdicts.stream().filter(Verdict::isViolation).count();
  }

  /** How many promises could not be judged: none of these is a pass. */
  public long unknown() {
    return verdicts.stream().filter(Verdict::isUnknown).count();
  }

  /** How many operations nobody knows the outcome of. */
  public long unknownOutcomes() {
    return history.operations().stream().filter(Operation::isUnknown).count();
  }

  /** How often each kind of fault was on. */
  public SortedMap<String, Integer> faultsByKind() {
    SortedMap<String, Integer> kinds = new TreeMap<>();
    for (Fault fault : history.faults()) kinds.merge(fault.kind(), 1, Integer::sum);
    return kinds;
  }

  /** In one word: {@code pass}, {@code violation} or {@code unknown}. */
  String word() {
    if (violations() > 0) return "violation";
    return unknown() > 0 ? "unknown" : "pass";
  }

  public static String word(Verdict verdict) {
    if (verdict.isPass()) return "pass";
    return verdict.isViolation() ? "violation" : "unknown";
  }

  /** In one sentence. */
  public String sentence() {
    long failed = history.operations().stream().filter(Operation::isFailed).count();
    return String.format(
        Locale.ROOT,
        "%d operations, %d failed, %d of unknown outcome; faults: %s; %d operations overlapped one",
        history.size(),
        failed,
        unknownOutcomes(),
        faultsInWords(),
        overlapped);
  }

  private String faultsInWords() {
    if (history.faults().isEmpty()) return "none";
    return faultsByKind().entrySet().stream()
        .map(kind -> kind.getValue() + " " + kind.getKey())
        .collect(Collectors.joining(", "));
  }

  /** Why, in a sentence. */
  public static String text(Verdict verdict) {
    return switch (verdict) {
      case Verdict.Pass pass -> pass.operations() + " operations judged";
      case Verdict.Violation violation -> violation.explanation();
      case Verdict.Unknown unknown -> unknown.reason();
    };
  }

  /** For a terminal: each promise, and the smallest part of the history that breaks one. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    readsByLevel()
        .forEach((level, reads) ->
            lines.add(
                String.format(
                    Locale.ROOT,
                    "reads     %s: %d asked, %d answered",
                    level,
                    reads.asked(),
                    reads.answered())));
    for (Verdict verdict : verdicts) {
      lines.add(
          String.format(
              Locale.ROOT, "%-9s %s: %s", word(verdict), verdict.promise(), text(verdict)));
      if (verdict instanceof Verdict.Violation violation) {
        drawn(violation).forEach(line -> lines.add("  " + line));
      }
    }
    return lines;
  }

  /** The smallest part that breaks the promise, drawn with letters. */
  static List<String> drawn(Verdict.Violation violation) {
    return Timeline.of(violation.smallest());
  }
}
