package folkmoot.protocol.hold;

import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.StepResult;
import folkmoot.protocol.data.Told;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.once.Outcome;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.ToIntFunction;

/**
 * Splits a transaction by partitions, and joins what the shares come to. Each comparison and step
 * has one key, so the shares need only the branch from each other.
 */
public final class Shares {
  private record Parts(List<Comparison> compare, List<Step> then, List<Step> otherwise) {}

  private final Transaction whole;
  private final ToIntFunction<String> partitionOf;
  private final OptionalInt partitionOfMarker;

  /**
   * Splits nothing yet.
   *
   * @param partitionOfMarker present if the transaction has a marker, whose name does not place it
   */
  public Shares(
      Transaction whole, ToIntFunction<String> partitionOf, OptionalInt partitionOfMarker) {
    this.whole = whole;
    this.partitionOf = partitionOf;
    this.partitionOfMarker = partitionOfMarker;
  }

  private int partitionOf(Step step) {
    return step instanceof Step.Marker
        ? partitionOfMarker.orElseThrow()
        : partitionOf.applyAsInt(step.key());
  }

  /** Returns the share of each partition that has one. */
  public NavigableMap<Integer, Transaction> split() {
    Map<Integer, Parts> parts = new TreeMap<>();
    IntFunction<Parts> of =
        partition ->
            parts.computeIfAbsent(
                partition,
                first -> new Parts(new ArrayList<>(), new ArrayList<>(), new ArrayList<>()));
    for (Comparison each : whole.compare())
      of.apply(partitionOf.applyAsInt(each.key())).compare().add(each);
    for (Step step : whole.then()) of.apply(partitionOf(step)).then().add(step);
    for (Step step : whole.otherwise()) of.apply(partitionOf(step)).otherwise().add(step);
    NavigableMap<Integer, Transaction> shares = new TreeMap<>();
    parts.forEach((partition, share) ->
        shares.put(
            partition,
            new Transaction(
                share.compare(), share.then(), share.otherwise(), whole.mostResultBytes())));
    return shares;
  }

  /** Returns the outcome of the whole transaction, with the version 0. */
  public Outcome join(SortedMap<Integer, Rehearsal> rehearsals) {
    boolean succeeded = true;
    for (Rehearsal each : rehearsals.values()) {
      if (each.comparisonsHold().isEmpty()) return Outcome.refused(Outcome.Kind.NOT_COMPARABLE, 0);
      succeeded &= each.comparisonsHold().get();
    }
    Map<Integer, Iterator<StepResult>> results = new TreeMap<>();
    for (Map.Entry<Integer, Rehearsal> each : rehearsals.entrySet()) {
      Outcome share = succeeded ? each.getValue().then() : each.getValue().otherwise();
      if (share.told().isEmpty()) return share;
      results.put(each.getKey(), share.told().get().steps().iterator());
    }
    List<StepResult> joined = new ArrayList<>();
    long readBytes = 0;
    for (Step step : whole.steps(succeeded)) {
      StepResult result = results.get(partitionOf(step)).next();
      if (step instanceof Step.Get) readBytes += result.value().length;
      joined.add(result);
    }
    if (readBytes > whole.mostResultBytes())
      return Outcome.refused(Outcome.Kind.RESULTS_TOO_LARGE, 0);
    return Outcome.telling(
        succeeded ? Outcome.Kind.SUCCEEDED : Outcome.Kind.OTHERWISE, 0, 0, Told.steps(joined));
  }
}
