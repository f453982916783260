package folkmoot.protocol.quorum.check;

import folkmoot.protocol.checker.Action;
import folkmoot.protocol.checker.Budget;
import folkmoot.protocol.checker.Checker;
import folkmoot.protocol.checker.History;
import folkmoot.protocol.checker.Operation;
import folkmoot.protocol.checker.Outcome;
import folkmoot.protocol.checker.Verdict;
import folkmoot.protocol.quorum.ConflictPolicy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Goes through the history of one key of a quorum keyspace in the order of time. Each value was
 * written once. A write replaces what its client has read of the key since its last write, and
 * nothing if it has read nothing. A read shows a list of values where siblings are kept.
 */
final class Replay {
  /** More than half of the copies have answered, whatever their number. */
  private static final List<String> MAJORITIES =
      List.of("quorum", "majority", "each_quorum", "all");

  private record Event(long nanos, boolean isEnd, Operation operation) {}

  private final String key;
  private final List<Operation> operations;
  private final KnownWrites writes;
  private final List<Operation> byNumber = new ArrayList<>();
  private final Map<String, Integer> numbers = new HashMap<>();
  private final Map<Operation, Integer> ofOperation = new HashMap<>();
  private final Map<String, BitSet> read = new HashMap<>();
  private Optional<Verdict> violation = Optional.empty();

  private Replay(String key, History history, ConflictPolicy policy) {
    this.key = key;
    this.operations = history.operations();
    this.writes = new KnownWrites(policy);
  }

  /** Judges each key of a history by itself. */
  static Verdict each(History history, Budget budget, Checker checker, Judge judge) {
    ConflictPolicy policy =
        history.operations().stream().anyMatch(Replay::showsList)
            ? ConflictPolicy.SIBLINGS
            : ConflictPolicy.LWW;
    int judged = 0;
    for (var ofKey : history.byTarget().entrySet()) {
      if (!budget.spend())
        return new Verdict.Unknown(checker.promise(), "out of time: " + budget.limit());
      Replay replay = new Replay(ofKey.getKey().toString(), ofKey.getValue(), policy);
      judged += replay.run(checker.promise(), judge);
      if (replay.violation.isPresent()) return replay.violation.get();
    }
    return new Verdict.Pass(checker.promise(), judged);
  }

  /** Finds what is wrong with an answered read. */
  interface Judge {
    /** Whether it judges this read. */
    boolean judges(Operation read);

    /** Judges the values that the read shows. */
    Collection<KnownWrites.Violation> judge(
        KnownWrites writes, String key, List<Integer> values, Operation read);
  }

  static boolean isMajority(Operation operation) {
    return operation.served().level().filter(MAJORITIES::contains).isPresent();
  }

  private int run(String promise, Judge judge) {
    List<Event> events = new ArrayList<>();
    for (Operation each : operations) {
      events.add(new Event(each.invoked(), false, each));
      if (each.returned() < Operation.NEVER) events.add(new Event(each.returned(), true, each));
    }
    events.sort(Comparator.comparingLong(Event::nanos).thenComparing(Event::isEnd));
    int judged = 0;
    for (Event event : events) {
      Operation operation = event.operation();
      if (!event.isEnd()) begin(operation);
      else if (operation.action().mayWrite()) end(operation);
      else if (operation.isOk()) judged += read(operation, promise, judge);
      if (violation.isPresent()) return judged;
    }
    return judged;
  }

  private void begin(Operation operation) {
    if (!operation.action().mayWrite()) return;
    BitSet replaces = Optional.ofNullable(read.remove(operation.client())).orElse(new BitSet());
    boolean deletes = operation.action() instanceof Action.Delete;
    int number = writes.begin(key, deletes, replaces, operation.invoked());
    if (operation.action() instanceof Action.Write write) numbers.put(write.value(), number);
    ofOperation.put(operation, number);
    byNumber.add(operation);
  }

  private void end(Operation operation) {
    int number = ofOperation.get(operation);
    if (operation.isFailed()) writes.refused(number);
    if (operation.isOk())
      writes.done(
          number, isMajority(operation), operation.served().version(), operation.returned());
  }

  /**
   * @return how many reads were judged
   */
  private int read(Operation operation, String promise, Judge judge) {
    List<Integer> values = new ArrayList<>();
    for (String value : values(operation)) {
      Integer number = numbers.get(value);
      if (number == null) {
        fail(promise, key + " shows " + value + ", which nobody has written", operation, List.of());
        return 1;
      }
      values.add(number);
    }
    if (values.isEmpty()) read.remove(operation.client());
    else read.put(operation.client(), writes.known(values));
    if (!judge.judges(operation)) return 0;
    for (KnownWrites.Violation wrong : judge.judge(writes, key, values, operation)) {
      List<Operation> involved = new ArrayList<>(values.stream().map(byNumber::get).toList());
      involved.add(byNumber.get(wrong.write()));
      fail(promise, words(values, wrong, operation), operation, involved);
      return 1;
    }
    return 1;
  }

  private String words(List<Integer> values, KnownWrites.Violation wrong, Operation read) {
    Operation write = byNumber.get(wrong.write());
    return String.format(
        Locale.ROOT,
        values.contains(wrong.write())
            ? "key %s: #%d shows the value of #%d, which was replaced"
            : "key %s: #%d does not show the write #%d, which nobody has replaced",
        key,
        read.index(),
        write.index());
  }

  /** Shows all that the clients of these operations did to the key. */
  private void fail(String promise, String words, Operation shown, List<Operation> involved) {
    SortedSet<String> clients = new TreeSet<>(List.of(shown.client()));
    involved.forEach(operation -> clients.add(operation.client()));
    List<Operation> part =
        operations.stream()
            .filter(each -> clients.contains(each.client()) && each.invoked() <= shown.returned())
            .toList();
    violation = Optional.of(new Verdict.Violation(promise, words, new History(part, List.of())));
  }

  private static Optional<String> value(Operation operation) {
    return operation.outcome() instanceof Outcome.Saw saw ? saw.value() : Optional.empty();
  }

  private static boolean showsList(Operation operation) {
    return value(operation).filter(text -> text.startsWith("[")).isPresent();
  }

  private static List<String> values(Operation read) {
    Optional<String> text = value(read);
    if (text.isEmpty()) return List.of();
    return showsList(read)
        ? Arrays.asList(text.get().substring(1, text.get().length() - 1).split(","))
        : List.of(text.get());
  }
}
