package folkmoot.node.store;

import folkmoot.node.store.StateStore.Versioned;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.data.DataRules;
import folkmoot.protocol.data.IncrementRule;
import folkmoot.protocol.data.StepResult;
import folkmoot.protocol.data.Told;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.hold.HoldId;
import folkmoot.protocol.hold.Rehearsal;
import folkmoot.protocol.once.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds what the steps of a share would come to, and changes nothing. */
final class ShareRehearsal {
  private final DataRules rules;
  private final StateBatch records;
  private final HoldId hold;

  /** Holds the values that earlier steps have written. A deleted key has an empty one. */
  private final Map<String, Optional<byte[]>> written = new HashMap<>();

  ShareRehearsal(DataRules rules, StateBatch records, HoldId hold) {
    this.rules = rules;
    this.records = records;
    this.hold = hold;
  }

  Rehearsal of(Transaction share) {
    TransactionRun run = new TransactionRun(rules, records, hold.index());
    Optional<Boolean> comparisonsHold = run.judge(share.compare());
    List<Step> then = comparisonsHold.orElse(false) ? share.then() : List.of();
    return new Rehearsal(
        hold,
        comparisonsHold,
        branch(run, then, share.mostResultBytes()),
        branch(run, share.otherwise(), share.mostResultBytes()));
  }

  private Outcome branch(TransactionRun run, List<Step> steps, int mostResultBytes) {
    Optional<Outcome.Kind> refusal = run.rehearse(steps, mostResultBytes);
    if (refusal.isPresent()) return Outcome.refused(refusal.get(), 0);
    written.clear();
    List<StepResult> results = new ArrayList<>(steps.size());
    for (Step step : steps) results.add(result(step));
    return Outcome.telling(Outcome.Kind.SUCCEEDED, 0, 0, Told.steps(results));
  }

  private StepResult result(Step step) {
    if (step instanceof Step.Marker marker) return StepResult.of(true, marker.next());
    String key = step.key();
    long before = version(key);
    if (step instanceof Step.Get)
      return before == 0
          ? StepResult.of(false, 0)
          : new StepResult(true, before, value(key).orElseThrow());
    if (step instanceof Step.Extend) return StepResult.of(before != 0, before);
    written.put(key, valueAfter(step));
    return step instanceof Step.Increment
        ? new StepResult(before != 0, version(key), value(key).orElseThrow())
        : StepResult.of(before != 0, version(key));
  }

  /** Appends do not cross partitions. */
  private Optional<byte[]> valueAfter(Step step) {
    return switch (step) {
      case Step.Delete _ -> Optional.empty();
      case Step.PutFor put -> Optional.of(put.value());
      case Step.Increment add -> {
        IncrementRule.Sum sum = rules.increment().add(value(add.key()), add.by());
        yield Optional.of(Counters.encode(((IncrementRule.Sum.Is) sum).value()));
      }
      case Step.Put put -> Optional.of(put.value());
      case Step.Get _, Step.Extend _, Step.Append _, Step.Marker _ ->
          throw new IllegalArgumentException("a step that sets no value: " + step);
    };
  }

  private long version(String key) {
    if (!written.containsKey(key)) return records.version(key);
    return written.get(key).isPresent() ? records.versionBase() + hold.index() : 0;
  }

  private Optional<byte[]> value(String key) {
    return written.containsKey(key) ? written.get(key) : records.user(key).map(Versioned::value);
  }
}
