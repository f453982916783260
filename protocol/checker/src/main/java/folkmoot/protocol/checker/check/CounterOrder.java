package folkmoot.protocol.checker.check;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Judges whether operations on several counters are strictly serializable. Each increment adds 1,
 * so the sums give the order of the operations on each counter. These orders and real time must
 * form no cycle (Adya 1999, §3.2), and no sum may be missing or given twice.
 *
 * <p>All counters begin at 0. Time and memory grow as n log n.
 */
public final class CounterOrder {
  /**
   * Describes what an operation has done to one counter.
   *
   * @param sum what it has read, or what its increment has come to
   */
  public record Access(String counter, boolean increments, long sum) {}

  private record Answered(String name, long invoked, long returned, List<Access> accesses) {}

  private record Use(int operation, Access access) {}

  /** An increment comes before the reads of its sum. */
  private static final Comparator<Use> BY_SUM =
      Comparator.<Use>comparingLong(use -> use.access().sum())
          .thenComparing(use -> !use.access().increments());

  private final List<Answered> answered = new ArrayList<>();
  private final Map<String, Integer> unknownIncrements = new TreeMap<>();

  /** Notes an operation that uses each counter once at most. Any thread may call it. */
  public synchronized void answered(
      String name, long invoked, long returned, List<Access> accesses) {
    answered.add(new Answered(name, invoked, returned, List.copyOf(accesses)));
  }

  /** Notes an increment that may have been applied, once. */
  public synchronized void unknown(String counter) {
    unknownIncrements.merge(counter, 1, Integer::sum);
  }

  /** Returns a sentence for each violation. */
  public synchronized List<String> judge() {
    SortedMap<String, List<Use>> byCounter = new TreeMap<>();
    for (int operation = 0; operation < answered.size(); operation++)
      for (Access access : answered.get(operation).accesses())
        byCounter
            .computeIfAbsent(access.counter(), first -> new ArrayList<>())
            .add(new Use(operation, access));
    // The predecessors of each node. The first nodes are the operations, and the others are
    // moments.
    List<List<Integer>> before = new ArrayList<>();
    answered.forEach(each -> before.add(new ArrayList<>()));
    List<String> wrong = new ArrayList<>();
    byCounter.forEach((counter, uses) -> {
      uses.sort(BY_SUM);
      wrongSums(counter, uses).ifPresent(wrong::add);
      order(uses, before);
    });
    orderByTime(before);
    cycle(before).ifPresent(wrong::add);
    return wrong;
  }

  private Optional<String> wrongSums(String counter, List<Use> uses) {
    long increments = 0;
    long last = 0;
    for (Use use : uses) {
      long sum = use.access().sum();
      if (sum < 0 || (use.access().increments() && sum <= last))
        return Optional.of(
            counter + " has come to " + sum + " twice, or went back, at " + name(use.operation()));
      if (use.access().increments()) increments++;
      last = sum;
      if (sum > increments + unknownIncrements.getOrDefault(counter, 0))
        return Optional.of(
            counter
                + " is "
                + sum
                + " at "
                + name(use.operation())
                + ", after only "
                + increments
                + " increments");
    }
    return Optional.empty();
  }

  /** A moment stands between each two ranks, so that many reads need no edges to each other. */
  private static void order(List<Use> uses, List<List<Integer>> before) {
    List<Integer> rank = new ArrayList<>();
    int moment = -1;
    for (int at = 0; at < uses.size(); at++) {
      if (at > 0 && BY_SUM.compare(uses.get(at - 1), uses.get(at)) != 0) {
        moment = before.size();
        before.add(rank);
        rank = new ArrayList<>();
      }
      rank.add(uses.get(at).operation());
      if (moment >= 0) before.get(uses.get(at).operation()).add(moment);
    }
  }

  private void orderByTime(List<List<Integer>> before) {
    NavigableMap<Long, Integer> moments = new TreeMap<>();
    for (int operation :
        IntStream.range(0, answered.size())
            .boxed()
            .sorted(Comparator.comparingLong(each -> answered.get(each).returned()))
            .toList()) {
      before.add(moments.isEmpty() ? List.of(operation) : List.of(operation, before.size() - 1));
      moments.put(answered.get(operation).returned(), before.size() - 1);
    }
    for (int operation = 0; operation < answered.size(); operation++) {
      Map.Entry<Long, Integer> earlier = moments.lowerEntry(answered.get(operation).invoked());
      if (earlier != null) before.get(operation).add(earlier.getValue());
    }
  }

  /** Searches depth first, without recursion, since a path may have all operations. */
  private Optional<String> cycle(List<List<Integer>> before) {
    int[] nextEdge = new int[before.size()];
    BitSet onPath = new BitSet();
    Deque<Integer> path = new ArrayDeque<>();
    for (int start = 0; start < answered.size(); start++) {
      path.push(start);
      while (!path.isEmpty()) {
        int node = path.peek();
        boolean isDone = nextEdge[node] == before.get(node).size();
        onPath.set(node, !isDone);
        if (isDone) {
          path.pop();
          continue;
        }
        int earlier = before.get(node).get(nextEdge[node]++);
        if (onPath.get(earlier)) return Optional.of(describe(path, earlier));
        path.push(earlier);
      }
    }
    return Optional.empty();
  }

  private String describe(Deque<Integer> path, int last) {
    return Stream.concat(path.stream().takeWhile(node -> node != last), Stream.of(last))
        .filter(node -> node < answered.size())
        .limit(8)
        .map(this::name)
        .collect(
            Collectors.joining("; then ", "these operations each come before themselves: ", ""));
  }

  private String name(int operation) {
    Answered done = answered.get(operation);
    return done.accesses().stream()
        .map(access ->
            access.counter() + (access.increments() ? " becomes " : " is ") + access.sum())
        .collect(Collectors.joining(", ", done.name() + " (", ")"));
  }
}
