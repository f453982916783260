package folkmoot.gateway.client;

import folkmoot.gateway.Answer;
import folkmoot.gateway.KeyspaceCache;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.ScanRange.Item;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.entity.EntityKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Reads and writes one partition linearizably, step after step. Each step goes on in the thread of
 * the gateway, or ends all with {@code onFailure}. All steps share the timeout.
 */
record PartitionCalls(
    StoreClient store, String group, RequestOptions options, Consumer<Answer> onFailure) {
  PartitionCalls {
    options = options.forSeveralSteps();
  }

  /** Does the same in all partitions of a keyspace at once, and begins again after a split. */
  record All(
      StoreClient store, Keyspace keyspace, RequestOptions options, Consumer<Answer> onFailure) {
    All {
      options = options.forSeveralSteps();
    }

    /** Passes the results on in the order of the partitions. */
    <T> void read(BiConsumer<PartitionCalls, Consumer<T>> work, Consumer<List<T>> then) {
      enter(work, false, then);
    }

    /**
     * The work tells whether it has changed a partition. If it then fails in another, the outcome
     * is unknown.
     */
    void write(BiConsumer<PartitionCalls, Consumer<Boolean>> work, Consumer<List<Boolean>> then) {
      enter(work, true, then);
    }

    private <T> void enter(
        BiConsumer<PartitionCalls, Consumer<T>> work, boolean writes, Consumer<List<T>> then) {
      if (store.fanOut().tryEnter(keyspace.groups().size())) run(work, writes, then);
      else onFailure.accept(FanOutBudget.TOO_MANY);
    }

    private <T> void run(
        BiConsumer<PartitionCalls, Consumer<T>> work, boolean writes, Consumer<List<T>> then) {
      List<Keyspace.Group> groups = keyspace.groups();
      SortedMap<Integer, T> results = new TreeMap<>();
      List<Answer> failures = new ArrayList<>();
      Runnable onEnd =
          () -> {
            store.fanOut().leave();
            if (results.size() + failures.size() < groups.size()) return;
            Catalog now = store.inheritance().catalog();
            if (now.heirOf(groups.get(0).id()).isPresent()) {
              Keyspace split = now.find(keyspace.name()).orElseThrow();
              store.fanOut().enterAgain(split.groups().size());
              new All(store, split, options, onFailure).run(work, writes, then);
            } else if (failures.isEmpty()) then.accept(List.copyOf(results.values()));
            else
              onFailure.accept(
                  writes && results.containsValue(true) ? new Answer.Timeout() : failures.get(0));
          };
      Consumer<Answer> fail = failures::add;
      for (Keyspace.Group group : groups) {
        Consumer<T> keep = result -> results.put(EntityKeys.partitionOf(group.id()), result);
        work.accept(
            new PartitionCalls(store, group.id(), options, fail.andThen(any -> onEnd.run())),
            keep.andThen(any -> onEnd.run()));
      }
    }
  }

  /** A key that is absent has the version 0, and no bytes. */
  void read(String key, Consumer<Item> then) {
    Consumer<Answer> onAnswer =
        answer -> {
          ClientReply reply = answer.clientReply().orElse(null);
          if (reply instanceof ClientReply.Found found)
            then.accept(new Item(key, found.version(), found.value()));
          else if (reply instanceof ClientReply.Absent) then.accept(new Item(key, 0, new byte[0]));
          else onFailure.accept(answer);
        };
    store.submit(group, new Operation.Read(key, ReadLevel.STRONG, 0), options, onAnswer);
  }

  /** Reads small keys in their order, and in one step if the partition can. */
  void read(List<String> keys, Consumer<List<Item>> then) {
    if (hasBundles())
      submit(
          new Operation.ReadMany(keys, BundleSplit.MAX_READ_BYTES),
          ClientReply.Page.class,
          page -> readRest(keys, page.items(), then));
    else readRest(keys, List.of(), then);
  }

  private void readRest(List<String> keys, List<Item> found, Consumer<List<Item>> then) {
    if (found.size() == keys.size()) then.accept(found);
    else
      read(
          keys.get(found.size()),
          next -> readRest(keys, Stream.concat(found.stream(), Stream.of(next)).toList(), then));
  }

  private boolean hasBundles() {
    KeyspaceCache known = store.keyspaces();
    return known
        .strategy(group)
        .flatMap(known.types()::find)
        .filter(EngineType::hasBundles)
        .isPresent();
  }

  void scan(ScanRange range, Consumer<ClientReply.Page> then) {
    submit(new Operation.Scan(range, ReadLevel.STRONG), ClientReply.Page.class, then);
  }

  /** Tells {@code then} whether the conditions were met. */
  void write(List<Comparison> conditions, List<Step> steps, Consumer<Boolean> then) {
    Transaction transaction = new Transaction(conditions, steps, List.of(), 0);
    Operation write = new Operation.Transact(transaction, new WriteConcern.Majority());
    submit(write, ClientReply.Ran.class, ran -> then.accept(ran.succeeded()));
  }

  void refuse(String code, String reason) {
    onFailure.accept(new Answer.Replied(new ClientReply.Refused(0, code, reason)));
  }

  void unavailable(String reason) {
    ClientReply.Served here = new ClientReply.Served(store.self(), Role.LEARNER, Optional.empty());
    onFailure.accept(new Answer.CannotServe(reason, here));
  }

  private <T> void submit(Operation operation, Class<T> kind, Consumer<T> then) {
    Consumer<Answer> onAnswer =
        answer -> {
          ClientReply reply = answer.clientReply().orElse(null);
          if (kind.isInstance(reply)) then.accept(kind.cast(reply));
          else onFailure.accept(answer);
        };
    store.submit(group, operation, options, onAnswer);
  }
}
