package folkmoot.node.entity;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.client.StoreClient;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.Polls;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.token.Point;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Reads and writes the partitions of entities. Answers come on the thread of the gateway. */
record EntityStore(StoreClient client) {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  /**
   * A key as it was read.
   *
   * @param version 0 if it is absent; it has no bytes then
   */
  @SuppressWarnings("ArrayRecordComponent") // Nobody calls equals.
  record Value(long version, byte[] bytes, Point at) {
    static final Value ABSENT = new Value(0, new byte[0], Point.NONE);
  }

  /** What was asked for, or why it is not there. */
  record Reply<T>(Optional<T> value, Answer answer) {
    /** Tells whether a write without a reply may be applied all the same. */
    boolean isUncertain() {
      return value.isEmpty()
          && (answer instanceof Answer.Timeout
              || answer.clientReply().filter(reply -> !reply.nothingApplied()).isPresent());
    }

    /** Returns the log time, if that was outside the window of the transaction. */
    Optional<Long> refusedAt() {
      return answer.clientReply().orElse(null) instanceof ClientReply.Conflict conflict
          ? conflict.logTime()
          : Optional.empty();
    }

    String trouble() {
      return answer instanceof Answer.CannotServe cannot
          ? cannot.reason()
          : "The partition of the entity does not answer";
    }
  }

  /** Tells whether this node keeps a copy, whose word it can trust. */
  boolean isMember(String group) {
    return client.keyspaces().group(group).filter(known -> known.isAt(client.self())).isPresent();
  }

  /** Reads from the copy of this node if it has one and that answers, and else linearizably. */
  void readNearby(String group, String key, Consumer<Reply<List<Value>>> then) {
    if (!isMember(group)) {
      read(group, List.of(key), then);
      return;
    }
    submit(
        group,
        new Operation.Read(key, ReadLevel.EVENTUAL, 0),
        false,
        answer -> {
          Optional<Value> found = value(answer);
          if (found.isPresent()) then.accept(new Reply<>(found.map(List::of), answer));
          else read(group, List.of(key), then);
        });
  }

  /** Reads each key linearizably, but not all at one instant. */
  void read(String group, List<String> keys, Consumer<Reply<List<Value>>> then) {
    read(group, keys, true, then);
  }

  /** Reads keys. Unless they must be fresh, this is a poll, as in {@link #scan}. */
  void read(String group, List<String> keys, boolean isFresh, Consumer<Reply<List<Value>>> then) {
    boolean isStrong = isFresh || !isMember(group);
    SortedMap<Integer, Answer> answers = new TreeMap<>();
    for (int next = 0; next < keys.size(); next++) {
      int index = next;
      client.submit(
          group,
          new Operation.Read(keys.get(index), isStrong ? ReadLevel.STRONG : ReadLevel.EVENTUAL, 0),
          RequestOptions.of(client.timeout(TIMEOUT), isStrong, isFresh ? "" : Polls.TRACE),
          answer -> {
            answers.put(index, answer);
            if (answers.size() == keys.size()) then.accept(joined(answers.values()));
          });
    }
  }

  /**
   * Reads keys of a Raft group from one state. Keys at the end have no value in the reply if there
   * was no room for them.
   */
  void readMany(
      String group,
      List<String> keys,
      int mostBytes,
      boolean isFresh,
      Consumer<Reply<List<Value>>> then) {
    submit(
        group,
        new Operation.ReadMany(
            keys, mostBytes, isFresh ? Optional.empty() : Optional.of(ReadLevel.EVENTUAL)),
        isFresh,
        answer ->
            then.accept(
                new Reply<>(
                    reply(answer, ClientReply.Page.class).map(EntityStore::values), answer)));
  }

  private static List<Value> values(ClientReply.Page page) {
    List<Value> values = new ArrayList<>(page.items().size());
    for (ScanRange.Item item : page.items())
      values.add(new Value(item.version(), item.value(), page.seen()));
    return values;
  }

  private static Reply<List<Value>> joined(Collection<Answer> answers) {
    List<Value> values = new ArrayList<>();
    for (Answer answer : answers) {
      Optional<Value> value = value(answer);
      if (value.isEmpty()) return new Reply<>(Optional.empty(), answer);
      values.add(value.get());
    }
    return new Reply<>(Optional.of(values), answers.iterator().next());
  }

  private static Optional<Value> value(Answer answer) {
    ClientReply reply = answer.clientReply().orElse(null);
    if (reply instanceof ClientReply.Found found)
      return Optional.of(new Value(found.version(), found.value(), found.seen()));
    return reply instanceof ClientReply.Absent
        ? Optional.of(new Value(0, new byte[0], reply.seen()))
        : Optional.empty();
  }

  /**
   * Scans a partition.
   *
   * @param isFresh false if the copy of this node will do, so that a group at rest stays so
   */
  void scan(
      String group, ScanRange range, boolean isFresh, Consumer<Optional<ClientReply.Page>> then) {
    boolean isStrong = isFresh || !isMember(group);
    client.submit(
        group,
        new Operation.Scan(range, isStrong ? ReadLevel.STRONG : ReadLevel.EVENTUAL),
        RequestOptions.of(client.timeout(TIMEOUT), isStrong, isFresh ? "" : Polls.TRACE),
        answer -> then.accept(reply(answer, ClientReply.Page.class)));
  }

  /** Returns a range that reads no values. */
  static ScanRange keys(String prefix, Optional<String> after, int limit) {
    return new ScanRange(prefix, after, limit, 1 << 17)
        .within(ScanRange.Bounds.NONE.with(ScanRange.Content.KEYS));
  }

  void write(String group, Transaction transaction, Consumer<Reply<ClientReply.Ran>> then) {
    submit(
        group,
        new Operation.Transact(transaction, new WriteConcern.Majority()),
        true,
        answer -> then.accept(new Reply<>(reply(answer, ClientReply.Ran.class), answer)));
  }

  private static <T> Optional<T> reply(Answer answer, Class<T> type) {
    return answer.clientReply().filter(type::isInstance).map(type::cast);
  }

  private void submit(
      String group, Operation operation, boolean mayForward, Consumer<Answer> then) {
    client.submit(
        group, operation, RequestOptions.of(client.timeout(TIMEOUT), mayForward, ""), then);
  }
}
