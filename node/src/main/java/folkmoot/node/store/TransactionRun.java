package folkmoot.node.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.node.store.StateStore.Versioned;
import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.data.DataRules;
import folkmoot.protocol.data.IncrementRule;
import folkmoot.protocol.data.StepResult;
import folkmoot.protocol.data.TimeWindow;
import folkmoot.protocol.data.Told;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.once.Outcome;
import folkmoot.protocol.once.Stamps;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.stream.StreamEvent;
import folkmoot.protocol.stream.StreamKeys;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** One transaction on its way through the records: whether it may run is known before it begins. */
final class TransactionRun {
  private final DataRules rules;
  private final StateBatch records;
  private final long index;

  TransactionRun(DataRules rules, StateBatch records, long index) {
    this.rules = rules;
    this.records = records;
    this.index = index;
  }

  Outcome run(Transaction transaction) {
    long now = records.logTime();
    TimeWindow window = transaction.window().orElse(null);
    if (window != null && (!window.contains(now) || records.stampLimit().refuses(window)))
      return Stamps.refused(now < window.fromMillis(), index, now);
    Optional<Outcome> skipped = skipIfMarked(transaction);
    if (skipped.isPresent()) return skipped.get();
    Optional<Boolean> succeeded = judge(transaction.compare());
    if (succeeded.isEmpty()) return Outcome.refused(Outcome.Kind.NOT_COMPARABLE, index);
    List<Step> steps = transaction.steps(succeeded.get());
    Optional<Outcome.Kind> refusal = rehearse(steps, transaction.mostResultBytes());
    if (refusal.isPresent()) return Outcome.refused(refusal.get(), index);
    int changes = 0;
    List<StepResult> results = new ArrayList<>(steps.size());
    for (Step step : steps) {
      StepResult result = take(step);
      results.add(result);
      if (step instanceof Step.Put
          || step instanceof Step.PutFor
          || step instanceof Step.Increment
          || (step instanceof Step.Delete && result.found())) changes++;
    }
    Outcome.Kind kind = succeeded.get() ? Outcome.Kind.SUCCEEDED : Outcome.Kind.OTHERWISE;
    return Outcome.telling(kind, index, changes, Told.steps(results));
  }

  /** Makes the changes of steps that were rehearsed before. */
  void write(List<Step> steps) {
    for (Step step : steps) if (!(step instanceof Step.Get)) take(step);
  }

  /** All of them are made, so that what cannot be compared is told whatever the others come to. */
  Optional<Boolean> judge(List<Comparison> comparisons) {
    boolean all = true;
    for (Comparison each : comparisons) {
      boolean byValue = each.value().isPresent();
      Optional<byte[]> value =
          byValue ? records.user(each.key()).map(Versioned::value) : Optional.empty();
      Optional<Boolean> holds = rules.compare().holds(each, records.version(each.key()), value);
      if (holds.isEmpty()) return Optional.empty();
      all &= holds.get();
    }
    return Optional.of(all);
  }

  /** Ends a transaction whose marker has an unexpected value, and returns its outcome. */
  Optional<Outcome> skipIfMarked(Transaction transaction) {
    if (transaction.then().isEmpty() || !(transaction.then().get(0) instanceof Step.Marker marker))
      return Optional.empty();
    long present = records.marker(marker.key());
    if (present == marker.expected()) return Optional.empty();
    if (present == 0) records.mark(marker.key(), marker.ifAbsent(), marker.ttlMillis());
    return Optional.of(
        Outcome.telling(
            Outcome.Kind.OTHERWISE,
            index,
            0,
            Told.steps(List.of(StepResult.of(present != 0, present)))));
  }

  /** Returns why the steps cannot run. There is no rollback, so this tries them on an overlay. */
  Optional<Outcome.Kind> rehearse(List<Step> steps, int mostResultBytes) {
    Map<String, Optional<byte[]>> overlay = new HashMap<>();
    Function<String, Optional<byte[]>> value =
        key -> overlay.containsKey(key) ? overlay.get(key) : value(key);
    long bytes = 0;
    for (Step step : steps) {
      if (step instanceof Step.Get && bytes <= mostResultBytes)
        bytes += value.apply(step.key()).map(read -> read.length).orElse(0);
      switch (step) {
        case Step.Put put -> overlay.put(put.key(), Optional.of(put.value()));
        case Step.PutFor put -> overlay.put(put.key(), Optional.of(put.value()));
        case Step.Delete _ -> overlay.put(step.key(), Optional.empty());
        case Step.Increment add -> {
          IncrementRule.Sum sum = rules.increment().add(value.apply(add.key()), add.by());
          if (!(sum instanceof IncrementRule.Sum.Is is))
            return Optional.of(
                sum == IncrementRule.Sum.None.NOT_AN_INTEGER
                    ? Outcome.Kind.NOT_AN_INTEGER
                    : Outcome.Kind.OUT_OF_RANGE);
          overlay.put(add.key(), Optional.of(Counters.encode(is.value())));
        }
        case Step.Get _, Step.Extend _, Step.Append _, Step.Marker _ -> {}
      }
    }
    return bytes > mostResultBytes ? Optional.of(Outcome.Kind.RESULTS_TOO_LARGE) : Optional.empty();
  }

  private Optional<byte[]> value(String key) {
    return records.user(key).map(Versioned::value);
  }

  private StepResult append(Step.Append append) {
    String versionKey = StreamKeys.version(append.key());
    long before = value(versionKey).map(Counters::decode).orElse(0L);
    long version = before;
    long position = new StreamPositions(records).beginAppend(index);
    if (StreamKeys.isOfChanges(append.key())) deleteEvent(StreamKeys.event(append.key(), before));
    for (byte[] event : append.events()) {
      String key = StreamKeys.event(append.key(), ++version);
      records.putOfEvent(key, StreamEvent.stored(++position, records.logTime(), event), index);
      records.putOfEvent(StreamKeys.position(position), key.getBytes(UTF_8), index);
    }
    records.putOfCounter(versionKey, Counters.encode(version), index);
    records.putOfCounter(StreamKeys.LAST_POSITION, Counters.encode(position), index);
    return new StepResult(before > 0, version(index), Counters.encode(version));
  }

  private void deleteEvent(String key) {
    Optional<byte[]> stored = value(key);
    if (stored.isEmpty()) return;
    records.delete(StreamKeys.position(StreamEvent.positionOf(stored.get())));
    records.delete(key);
  }

  private StepResult take(Step step) {
    return switch (step) {
      case Step.Put put -> {
        boolean found = records.version(put.key()) != 0;
        records.put(put.key(), put.value(), index);
        yield StepResult.of(found, version(index));
      }
      case Step.PutFor put -> {
        boolean found = records.version(put.key()) != 0;
        records.putFor(put.key(), put.value(), index, put.ttlMillis());
        yield StepResult.of(found, version(index));
      }
      case Step.Extend extend -> {
        long version = records.extend(extend.key(), extend.ttlMillis());
        yield StepResult.of(version != 0, version);
      }
      case Step.Increment add -> {
        boolean found = records.version(add.key()) != 0;
        records.add(new StoreCommand.Increment(add.key(), add.by()), index);
        yield new StepResult(found, version(index), value(add.key()).orElseThrow());
      }
      case Step.Marker marker -> {
        records.mark(marker.key(), marker.next(), marker.ttlMillis());
        yield StepResult.of(true, marker.next());
      }
      case Step.Append append -> append(append);
      case Step.Delete delete -> StepResult.of(records.delete(delete.key()), 0);
      case Step.Get _ ->
          records
              .user(step.key())
              .map(found -> new StepResult(true, version(found.version()), found.value()))
              .orElseGet(() -> StepResult.of(false, 0));
    };
  }

  private long version(long writtenAt) {
    return records.versionBase() + writtenAt;
  }
}
