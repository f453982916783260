package folkmoot.node.simulation;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.client.StoreClient;
import folkmoot.node.simulation.machine.Machines;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.Partitioning;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.hold.HoldRules;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Lets the users of a keyspace with several partitions ask any node that has the format that they
 * need.
 *
 * @param keyspace as it was before any split
 * @param partitions how many it has after all splits
 */
record CrossWorld(
    Machines.World around,
    SimulatedCluster cluster,
    Random chance,
    Keyspace keyspace,
    int partitions,
    HoldRules rules) {
  static final Duration TIMEOUT = Duration.ofSeconds(2);
  static final RequestOptions OPTIONS = RequestOptions.of(TIMEOUT);
  static final WriteConcern MAJORITY = new WriteConcern.Majority();

  /** Returns the keyspace as a node knows it. */
  Keyspace keyspaceAt(StoreClient store) {
    return store.keyspaces().find(keyspace.name()).orElseThrow();
  }

  /** Returns the partition of a key after all splits. Keys that share it are never separated. */
  int partitionOf(String key) {
    return Partitioning.KEY.partitionOf(key, partitions);
  }

  long nowNanos() {
    return around.time().nowNanos();
  }

  /** Runs an action after a random time up to this one. */
  void within(int millis, Runnable action) {
    around.time().laterForNobody(Duration.ofMillis(1 + chance.nextInt(millis)).toNanos(), action);
  }

  /** Makes a call at any node, and goes on once. Nothing comes if the node has died. */
  <T> void ask(
      Duration patience, BiConsumer<StoreClient, Consumer<T>> call, Consumer<Optional<T>> then) {
    Optional<StoreClient> store =
        cluster
            .node(cluster.members().get(chance.nextInt(cluster.members().size())))
            .map(node -> node.actors.client)
            .filter(client -> client.keyspaces().find(keyspace.name()).isPresent());
    if (store.isEmpty()) {
      within(50, () -> ask(patience, call, then));
      return;
    }
    AtomicBoolean isTold = new AtomicBoolean();
    Consumer<Optional<T>> once =
        told -> {
          if (!isTold.getAndSet(true)) then.accept(told);
        };
    call.accept(store.get(), told -> once.accept(Optional.of(told)));
    around
        .time()
        .laterForNobody(patience.plusMillis(500).toNanos(), () -> once.accept(Optional.empty()));
  }

  /** A client states the age of a repetition when it sends it, so its search for a node counts. */
  RequestOptions aged(RequestOptions options, long sinceNanos) {
    long millis = (nowNanos() - sinceNanos) / 1_000_000;
    return options.withKey(
        options.key().map(key -> key.aged(key.ageMillis().map(age -> age + millis))));
  }

  void execute(Operation operation, RequestOptions options, Consumer<Answer> then) {
    long began = nowNanos();
    this.<Answer>ask(
        options.timeout(),
        (store, answer) ->
            store.execute(keyspaceAt(store), operation, aged(options, began), answer),
        answer -> then.accept(answer.orElseGet(Answer.Timeout::new)));
  }

  static boolean mayBeApplied(Answer answer) {
    return answer instanceof Answer.Timeout
        || answer.clientReply().filter(reply -> !reply.nothingApplied()).isPresent();
  }

  /** Returns the first key with a prefix that is in a partition. */
  String keyIn(int partition, String prefix) {
    return IntStream.iterate(0, number -> number + 1)
        .mapToObj(number -> prefix + number)
        .filter(key -> partitionOf(key) == partition)
        .findFirst()
        .orElseThrow();
  }
}
