package folkmoot.node.simulation;

import folkmoot.client.Clients;
import folkmoot.entity.EntityEvent;
import folkmoot.entity.EntityType;
import folkmoot.gateway.Answer;
import folkmoot.gateway.client.EntityFeed;
import folkmoot.gateway.client.EntitySuspension;
import folkmoot.gateway.client.FeedRule;
import folkmoot.gateway.client.StoreClient;
import folkmoot.gateway.routes.entities.StateAnswer;
import folkmoot.node.NodeActors;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.VersionPin;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.entity.OfferedCode;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;

/** Does what the routes for pauses, pins and feeds do, at any node. Each call is one attempt. */
final class EntityOperator {
  private static final Duration TIMEOUT = CrossWorld.TIMEOUT;

  /** Is one call at a node. It tells its result or its failure. */
  interface Request<T> {
    void send(StoreClient store, Keyspace keyspace, Consumer<T> result, Consumer<Answer> failure);
  }

  private final EntityNodes nodes;
  private final Random chance;

  EntityOperator(EntityNodes nodes) {
    this.nodes = nodes;
    this.chance = nodes.world.lots().of("entity operator", 0);
  }

  private SimulatedMachine any() {
    return nodes.cluster.members().get(chance.nextInt(nodes.cluster.members().size()));
  }

  /** Tells the result once, or none. */
  <T> void ask(Request<T> request, Consumer<Optional<T>> then) {
    AtomicBoolean isTold = new AtomicBoolean();
    Consumer<Optional<T>> once =
        told -> {
          if (!isTold.getAndSet(true)) nodes.world.after(1, () -> then.accept(told));
        };
    Optional<NodeActors> node = nodes.cluster.node(any()).map(running -> running.actors);
    Optional<Keyspace> keyspace = node.flatMap(actors -> actors.keyspaces.find(nodes.judged));
    nodes.world.after(keyspace.isPresent() ? 5000 : 50, () -> once.accept(Optional.empty()));
    if (keyspace.isPresent())
      request.send(
          node.get().client,
          keyspace.get(),
          told -> once.accept(Optional.of(told)),
          failure -> once.accept(Optional.empty()));
  }

  <T> void feed(String type, BiConsumer<EntityFeed, Consumer<T>> call, Consumer<Optional<T>> then) {
    ask(
        (store, keyspace, result, failure) ->
            call.accept(
                new EntityFeed(
                    FeedRule.STANDARD, store, keyspace, type, CrossWorld.OPTIONS, failure),
                result),
        then);
  }

  void suspend(boolean isPaused, Consumer<Optional<Boolean>> then) {
    ask(
        (store, keyspace, result, failure) ->
            new EntitySuspension(store, keyspace, CrossWorld.OPTIONS, failure)
                .set(isPaused, () -> result.accept(true)),
        then);
  }

  /** Without a version it removes the pin. */
  void pin(
      String type,
      Optional<Integer> version,
      Set<Integer> except,
      Consumer<Optional<CatalogReply>> then) {
    int partitions = nodes.keyspace().orElseGet(nodes::created).groups().size();
    Optional<VersionPin> pin =
        version.map(number -> new VersionPin(number, new TreeSet<>(except), partitions));
    askCatalog(to -> new CatalogRequest.Pin(EntityNodes.KEYSPACE, type, pin, TIMEOUT, to), then);
  }

  void askCatalog(
      Function<ActorRef<CatalogReply>, CatalogRequest> request,
      Consumer<Optional<CatalogReply>> then) {
    nodes.cluster.askCatalog(
        any(),
        request,
        TIMEOUT,
        reply ->
            then.accept(
                reply.filter(told ->
                    !(told instanceof CatalogReply.Unknown
                        || told instanceof CatalogReply.Unavailable))));
  }

  List<EntityEvent> events(EntityType<?, ?, ?> type, EntityFeed.Page page) {
    Collection<OfferedCode> offered =
        nodes.offeredCode().getOrDefault(type.name(), new TreeMap<>()).values();
    return Clients.events(
        type, ScriptedEntities.response(200, StateAnswer.of(page, offered).toBytes()));
  }
}
