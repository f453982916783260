package folkmoot.protocol.saga;

import folkmoot.protocol.data.Transaction;
import java.time.Duration;
import java.util.Optional;

/**
 * One step of a saga. Its action and its compensation are both calls, or both transactions on one
 * group: the receiver must see both to order them.
 *
 * @param retries how often a failed action is repeated
 */
public record SagaStep(
    String name, Task action, Optional<Task> compensation, Duration timeout, int retries) {
  public SagaStep {
    if (compensation.isPresent() && !groupOf(action).equals(groupOf(compensation.get())))
      throw new IllegalArgumentException(
          "the compensation of " + name + " has another receiver than its action");
  }

  private static Optional<String> groupOf(Task task) {
    return task instanceof Txn txn ? Optional.of(txn.group()) : Optional.empty();
  }

  /** An action or a compensation. */
  public sealed interface Task {}

  /** A transaction on a keyspace of this cluster, without {@code else} and without reads. */
  public record Txn(String group, Transaction transaction) implements Task {}

  /** A request to a participant; {@code body} is JSON, or has no bytes. */
  public record Call(String participant, String method, String path, byte[] body) implements Task {}
}
