package folkmoot.client;

import com.fasterxml.jackson.core.type.TypeReference;
import java.util.List;
import java.util.Optional;

/** Holds what a transaction has done. It numbers the steps that were done from 0. */
public final class TxnResult {
  private final Fields answer;
  private final List<Fields> steps;
  private final Values values;

  TxnResult(Fields answer, Values values) {
    this.answer = answer;
    this.steps =
        answer.objects("results").stream()
            .map(step -> Fields.of(step.all().values().iterator().next()))
            .toList();
    this.values = values;
  }

  /** Returns true if all conditions have held. */
  public boolean succeeded() {
    return answer.flag("succeeded");
  }

  /** Returns the version that the key of a step has after it, or 0 if the key does not exist. */
  public long version(int step) {
    return steps.get(step).has("version") ? steps.get(step).number("version") : 0;
  }

  /** Returns how many steps it has done. */
  public int steps() {
    return steps.size();
  }

  /** Returns false if the key of a get, a delete or an extend did not exist. */
  public boolean found(int step) {
    return !steps.get(step).has("found") || steps.get(step).flag("found");
  }

  /** Returns what a get has found, or the sum of an increment. */
  public <T> Optional<Versioned<T>> get(int step, Class<T> type) {
    return get(step, ValueType.of(type));
  }

  public <T> Optional<Versioned<T>> get(int step, TypeReference<T> type) {
    return get(step, ValueType.of(type));
  }

  private <T> Optional<Versioned<T>> get(int step, ValueType<T> type) {
    return Optional.of(steps.get(step))
        .filter(result -> result.has("value"))
        .map(result -> values.versioned(result, type));
  }
}
