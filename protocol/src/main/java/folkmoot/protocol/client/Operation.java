package folkmoot.protocol.client;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import folkmoot.protocol.Internal;
import folkmoot.protocol.data.Precondition;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.hold.HoldCommand;
import folkmoot.protocol.load.LoadStep;
import folkmoot.protocol.merge.Breadth;
import folkmoot.protocol.merge.Update;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a client asks of a keyspace. Keys are at most 512 bytes of UTF-8, values are JSON texts in
 * UTF-8; both were validated at the gateway. Arrays must not be changed by whoever holds them.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
@JsonSubTypes({
  @JsonSubTypes.Type(value = Operation.Read.class, name = "read"),
  @JsonSubTypes.Type(value = Operation.ReadMany.class, name = "read-many"),
  @JsonSubTypes.Type(value = Operation.Bundle.class, name = "bundle"),
  @JsonSubTypes.Type(value = Operation.Scan.class, name = "scan"),
  @JsonSubTypes.Type(value = Operation.Put.class, name = "put"),
  @JsonSubTypes.Type(value = Operation.PutFor.class, name = "put-for"),
  @JsonSubTypes.Type(value = Operation.Delete.class, name = "delete"),
  @JsonSubTypes.Type(value = Operation.PutAll.class, name = "put-all"),
  @JsonSubTypes.Type(value = Operation.Conditional.class, name = "conditional"),
  @JsonSubTypes.Type(value = Operation.Increment.class, name = "increment"),
  @JsonSubTypes.Type(value = Operation.Transact.class, name = "transact"),
  @JsonSubTypes.Type(value = Operation.Checkpoint.class, name = "checkpoint"),
  @JsonSubTypes.Type(value = Operation.Holding.class, name = "holding"),
  @JsonSubTypes.Type(value = Operation.Load.class, name = "load"),
  @JsonSubTypes.Type(value = Operation.Loading.class, name = "loading"),
  @JsonSubTypes.Type(value = Operation.Rebase.class, name = "rebase"),
  @JsonSubTypes.Type(value = Operation.SkipPositions.class, name = "skipPositions"),
  @JsonSubTypes.Type(value = Operation.OpenSession.class, name = "open-session"),
  @JsonSubTypes.Type(value = Operation.Merge.class, name = "merge"),
  @JsonSubTypes.Type(value = Operation.DeleteMerged.class, name = "delete-merged"),
  @JsonSubTypes.Type(value = Operation.ReadMerged.class, name = "read-merged"),
  @JsonSubTypes.Type(value = Operation.ScanMerged.class, name = "scan-merged"),
  @JsonSubTypes.Type(value = Operation.Inspect.class, name = "inspect"),
  @JsonSubTypes.Type(value = Operation.EngineCall.class, name = "engine-call"),
  @JsonSubTypes.Type(value = Operation.Ask.class, name = "ask"),
  @JsonSubTypes.Type(value = Operation.Describe.class, name = "describe")
})
@Internal
public sealed interface Operation {
  /** True of what may have changed something once it was sent, whatever becomes of its answer. */
  @JsonIgnore
  default boolean changes() {
    return this instanceof Write
        || this instanceof Merge
        || this instanceof DeleteMerged
        || this instanceof Ask;
  }

  /** Tells whether it ends a hold or a freeze. Others wait for it, so it has reserved places. */
  default boolean releasesKeys() {
    return this instanceof Holding holding && holding.command().releases();
  }

  /** An operation that changes nothing, and is served by one replica. */
  sealed interface Query extends Operation {
    ReadLevel level();

    /** The index that must be applied before the answer, 0 for none. */
    long notBefore();

    /** The same with another index to wait for. */
    Query notBefore(long index);

    /** At {@link ReadLevel#BOUNDED_STALENESS}, and only there: how stale it may be. */
    Optional<Bound> bound();
  }

  /**
   * Reads one key.
   *
   * @param notBefore for {@link ReadLevel#READ_YOUR_WRITES} the index that must be applied before
   *     the answer, else 0
   */
  record Read(String key, ReadLevel level, long notBefore, Optional<Bound> bound) implements Query {
    public Read {
      requireFitting(level, bound);
    }

    /** One without a bound. */
    public Read(String key, ReadLevel level, long notBefore) {
      this(key, level, notBefore, Optional.empty());
    }

    /** The same with another index to wait for. */
    public Read notBefore(long index) {
      return new Read(key, level, index, bound);
    }
  }

  /**
   * Reads keys of a Raft group, all from one state. The page has an item for each key in their
   * order, with the version 0 if it is absent. It needs format level 14.
   *
   * @param mostBytes the page ends before the value with which it would have more
   * @param weakerLevel empty for a linearizable read
   */
  record ReadMany(
      List<String> keys,
      int mostBytes,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<ReadLevel> weakerLevel)
      implements Query {
    public ReadMany {
      keys = List.copyOf(keys);
    }

    public ReadMany(List<String> keys, int mostBytes) {
      this(keys, mostBytes, Optional.empty());
    }

    @Override
    public ReadLevel level() {
      return weakerLevel.orElse(ReadLevel.STRONG);
    }

    @Override
    public long notBefore() {
      return 0;
    }

    /** A linearizable read sees every index that a client can know. */
    @Override
    public ReadMany notBefore(long index) {
      return this;
    }

    @Override
    public Optional<Bound> bound() {
      return Optional.empty();
    }
  }

  /** Reads keys in the order of their bytes, all from one state. */
  record Scan(ScanRange range, ReadLevel level, long notBefore, Optional<Bound> bound)
      implements Query {
    public Scan {
      requireFitting(level, bound);
    }

    /** One that waits for nothing, and without a bound. */
    public Scan(ScanRange range, ReadLevel level) {
      this(range, level, 0, Optional.empty());
    }

    /** The same with another index to wait for. */
    public Scan notBefore(long index) {
      return new Scan(range, level, index, bound);
    }
  }

  private static void requireFitting(ReadLevel level, Optional<Bound> bound) {
    if (bound.isPresent() != (level == ReadLevel.BOUNDED_STALENESS))
      throw new IllegalArgumentException(
          String.format(Locale.ROOT, "a read at %s with %s", level, bound));
  }

  /** An operation that goes through the log. */
  sealed interface Write extends Operation {
    WriteConcern concern();

    /** The same with another concern. */
    Write awaiting(WriteConcern other);
  }

  /** A write of one key, which may be done under a condition. */
  sealed interface Single extends Write {
    String key();

    @Override
    Single awaiting(WriteConcern other);
  }

  /** Sets one key. */
  record Put(String key, byte[] value, WriteConcern concern) implements Single {
    @Override
    public Put awaiting(WriteConcern other) {
      return new Put(key, value, other);
    }
  }

  /** Sets one key for so long, in the time of the log. */
  record PutFor(String key, byte[] value, long ttlMillis, WriteConcern concern) implements Single {
    @Override
    public PutFor awaiting(WriteConcern other) {
      return new PutFor(key, value, ttlMillis, other);
    }
  }

  /** Removes one key; the answer says whether there was one. */
  record Delete(String key, WriteConcern concern) implements Single {
    @Override
    public Delete awaiting(WriteConcern other) {
      return new Delete(key, other);
    }
  }

  /** Sets several keys, all or none, in one entry. */
  record PutAll(SortedMap<String, byte[]> updates, WriteConcern concern) implements Write {
    public PutAll {
      updates = Collections.unmodifiableSortedMap(new TreeMap<>(updates));
    }

    @Override
    public PutAll awaiting(WriteConcern other) {
      return new PutAll(updates, other);
    }
  }

  /** Sets several keys of a Raft group, and ends its watches. It needs format level 12. */
  record Load(SortedMap<String, byte[]> updates, WriteConcern concern) implements Write {
    public Load {
      updates = Collections.unmodifiableSortedMap(new TreeMap<>(updates));
    }

    @Override
    public Load awaiting(WriteConcern other) {
      return new Load(updates, other);
    }
  }

  /** Takes a step of a load beside the log of a Raft group. It needs format level 18. */
  record Loading(LoadStep step, WriteConcern concern) implements Write {
    @Override
    public Loading awaiting(WriteConcern other) {
      return new Loading(step, other);
    }
  }

  /** A write that is done only if its key is so when it is applied. */
  record Conditional(Precondition condition, Single write) implements Write {
    @Override
    public WriteConcern concern() {
      return write.concern();
    }

    @Override
    public Conditional awaiting(WriteConcern other) {
      return new Conditional(condition, write.awaiting(other));
    }
  }

  /** Adds to one key; the answer says what came of it. */
  record Increment(String key, long by, WriteConcern concern) implements Write {
    @Override
    public Increment awaiting(WriteConcern other) {
      return new Increment(key, by, other);
    }
  }

  /**
   * Several steps, all or none. One that only reads goes through the log as well: what it answers
   * is decided at one place of the one order, by the one rule, and told again to who asks again.
   */
  record Transact(Transaction transaction, WriteConcern concern) implements Write {
    @Override
    public Transact awaiting(WriteConcern other) {
      return new Transact(transaction, other);
    }
  }

  /**
   * Does independent writes in one entry of a Raft group. {@link BundleReplies} reads the reply to
   * each from the answer. It needs format level 14.
   */
  record Bundle(List<Write> writes, WriteConcern concern) implements Write {
    public Bundle {
      writes = List.copyOf(writes);
    }

    @Override
    public Bundle awaiting(WriteConcern other) {
      return new Bundle(writes, other);
    }
  }

  /**
   * Takes a step of a transaction or a cut across partitions. It needs format level 17.
   *
   * @param ageMillis says for how long the transaction of a waiting hold has been under way, which
   *     gives its place in the queue. Its coordinator asks again if the hold is refused. The age is
   *     not in the log.
   */
  record Holding(
      HoldCommand command,
      WriteConcern concern,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Long> ageMillis)
      implements Write {
    public Holding(HoldCommand command, WriteConcern concern) {
      this(command, concern, Optional.empty());
    }

    @Override
    public Holding awaiting(WriteConcern other) {
      return new Holding(command, other, ageMillis);
    }
  }

  /** Opens a session, whose number is the version that is answered (thesis §6.3). */
  record OpenSession(WriteConcern concern) implements Write {
    @Override
    public OpenSession awaiting(WriteConcern other) {
      return new OpenSession(other);
    }
  }

  /** Gives all keys of a group new versions, see {@link folkmoot.protocol.data.VersionRule}. */
  record Rebase(long base, WriteConcern concern) implements Write {
    @Override
    public Rebase awaiting(WriteConcern other) {
      return new Rebase(base, other);
    }
  }

  /** Makes the next event of a group get a position above this one. */
  @Internal
  record SkipPositions(long above, WriteConcern concern) implements Write {
    @Override
    public SkipPositions awaiting(WriteConcern other) {
      return new SkipPositions(above, other);
    }
  }

  /** Makes each copy of a Raft group open a snapshot under this id, at the same index. */
  record Checkpoint(long id, WriteConcern concern) implements Write {
    @Override
    public Checkpoint awaiting(WriteConcern other) {
      return new Checkpoint(id, other);
    }
  }

  /**
   * Updates a value that merges, at the node that is asked: each keeps every such keyspace, so that
   * none is ever asked for another. There is no second attempt: what counts, counts twice.
   *
   * @param type as clients name it
   * @param breadth how many nodes must have it before the answer
   */
  record Merge(String key, String type, Update update, Breadth breadth) implements Operation {}

  /**
   * Deletes a key of a CRDT keyspace, at the node that is asked. It needs format level 9.
   *
   * @param breadth how many nodes must have the deletion before the answer
   */
  record DeleteMerged(String key, Breadth breadth) implements Operation {}

  /**
   * Reads a value that merges, at the node that is asked.
   *
   * @param breadth of how many nodes' values the answer is the merge
   */
  record ReadMerged(String key, Breadth breadth) implements Operation {}

  /**
   * Reads keys of values that merge as the node that is asked has them, in the order of strings.
   */
  record ScanMerged(ScanRange range) implements Operation {}

  /** Reads what the very node that is asked has of a key of values that merge. */
  record Inspect(String key) implements Operation {}

  /**
   * A request that only the engine of its keyspace can interpret. The gateway has checked that the
   * engine offers it and knows all parameters. It sends a call that changes something at most once.
   *
   * @param verb the {@code Feature} that is asked for, in lower case
   * @param parameters query parameters and headers, by their names in lower case
   * @param body as the client has sent it; empty for none
   */
  record EngineCall(
      String verb, String key, SortedMap<String, String> parameters, byte[] body, boolean mayChange)
      implements Operation {
    public EngineCall {
      parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
    }

    @Override
    public boolean changes() {
      return mayChange;
    }
  }

  /**
   * Gives a command to an entity. It goes to the host of the entity, not to an engine. It may be
   * repeated without a session, since its receipt is stored with its effect.
   *
   * @param id empty for a bundle, whose body has its commands (see {@code CommandBundle})
   * @param command the simple name of its record
   * @param body JSON in UTF-8
   * @param key is the same for all attempts
   * @param rememberMillis how long its receipt lives
   * @param firstSentMillis when the first attempt was made, at the earliest
   * @param traces the contexts of the commands, by their positions in a bundle, or else by 0
   * @param caller the code of the client, if that has named it
   */
  record Ask(
      String type,
      String id,
      String command,
      byte[] body,
      IdempotencyKey key,
      long rememberMillis,
      long firstSentMillis,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<SortedMap<Integer, String>> traces,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Caller> caller)
      implements Operation {
    /** Names the version of the type that a client has, and the lowest one that is compatible. */
    public record Caller(int version, int compatibleWith) {}

    public Ask(
        String type,
        String id,
        String command,
        byte[] body,
        IdempotencyKey key,
        long rememberMillis,
        long firstSentMillis) {
      this(
          type,
          id,
          command,
          body,
          key,
          rememberMillis,
          firstSentMillis,
          Optional.empty(),
          Optional.empty());
    }

    /** Gives the command at this position the context of a trace. */
    public Ask traced(int position, Optional<String> context) {
      if (context.isEmpty()) return this;
      SortedMap<Integer, String> all = new TreeMap<>(traces.orElseGet(TreeMap::new));
      all.put(position, context.get());
      return new Ask(
          type, id, command, body, key, rememberMillis, firstSentMillis, Optional.of(all), caller);
    }

    public Ask from(Optional<Caller> client) {
      return new Ask(type, id, command, body, key, rememberMillis, firstSentMillis, traces, client);
    }
  }

  /**
   * Asks the replica of this node about itself; never forwarded.
   *
   * @param keys how many of the first keys, in the order of their bytes, to name
   */
  record Describe(int keys) implements Operation {}
}
