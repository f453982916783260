package folkmoot.protocol.saga;

import folkmoot.protocol.data.Transaction;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * One step of a saga. Its action and its compensation are both calls, or both transactions on one
 * keyspace: the receiver must see both to order them.
 *
 * @param retries how often a failed action is repeated
 * @param keepsResult true if the answer to its action is stored
 * @param result that answer as JSON, once the action has succeeded
 */
public record SagaStep(
    String name,
    Task action,
    Optional<Task> compensation,
    Duration timeout,
    int retries,
    boolean keepsResult,
    Optional<String> result) {
  public SagaStep {
    if (compensation.isPresent() && !groupOf(action).equals(groupOf(compensation.get())))
      throw new IllegalArgumentException(
          "the compensation of " + name + " has another receiver than its action");
  }

  /** Creates one that keeps no result. */
  public SagaStep(
      String name, Task action, Optional<Task> compensation, Duration timeout, int retries) {
    this(name, action, compensation, timeout, retries, false, Optional.empty());
  }

  public SagaStep withResult(String json) {
    return new SagaStep(
        name, action, compensation, timeout, retries, keepsResult, Optional.of(json));
  }

  /** Returns the keys of both transactions, or none if the step has calls. */
  public SortedSet<String> keys() {
    SortedSet<String> keys = new TreeSet<>();
    if (action instanceof Txn txn) keys.addAll(txn.transaction().keys());
    if (compensation.orElse(null) instanceof Txn txn) keys.addAll(txn.transaction().keys());
    return keys;
  }

  private static Optional<String> groupOf(Task task) {
    return task instanceof Txn txn ? Optional.of(txn.group()) : Optional.empty();
  }

  /** An action or a compensation. */
  public sealed interface Task {}

  /**
   * A transaction on a keyspace of this cluster, without {@code else} and without reads.
   *
   * @param group tells its keyspace from others of that name; the keys decide where it runs
   */
  public record Txn(String group, Transaction transaction) implements Task {
    /** Earlier releases have stored this behind the group of a step across partitions. */
    private static final String AND_OTHERS = "+";

    /** Returns the id of a group that had a key of the step when that was stored. */
    public String plainGroup() {
      return group.endsWith(AND_OTHERS) ? group.substring(0, group.length() - 1) : group;
    }
  }

  /**
   * A request to a participant.
   *
   * @param body JSON, or no bytes
   * @param inputs JSON Pointers into the results, by the names that they have in the path and the
   *     body
   */
  public record Call(
      String participant, String method, String path, byte[] body, SortedMap<String, String> inputs)
      implements Task {
    public Call(String participant, String method, String path, byte[] body) {
      this(participant, method, path, body, Collections.emptySortedMap());
    }
  }
}
