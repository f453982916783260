package folkmoot.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.client.transport.Response;
import folkmoot.entity.EntityEvent;
import folkmoot.entity.EntityType;
import folkmoot.gateway.client.EntityFeed;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.VersionPin;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.entity.EventKeys;
import folkmoot.protocol.entity.OfferedCode;
import folkmoot.protocol.entity.Turn;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Lets {@code folkmoot.testkit.EntityCluster} act as an operator and a consumer. It is no published
 * API.
 */
public final class ScriptedControls {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final ScriptedEntities cluster;
  private final EntityNodes nodes;
  private final SortedMap<String, SimulatedConsumer> consumers = new TreeMap<>();
  private Optional<SimulatedBackup> backup = Optional.empty();
  private Map<String, VersionPin> pinsOfBackup = Map.of();
  private Runnable rewindJudge = () -> {};
  boolean hasPaused;

  ScriptedControls(ScriptedEntities cluster) {
    this.cluster = cluster;
    this.nodes = cluster.nodes;
  }

  private <T> void repeat(Consumer<Consumer<Optional<T>>> attempt, Consumer<T> then) {
    attempt.accept(
        told -> told.ifPresentOrElse(then, () -> cluster.after(50, () -> repeat(attempt, then))));
  }

  /** Repeats an attempt, and lets time pass until it has a result. Having none is a violation. */
  <T> Optional<T> await(String what, Consumer<Consumer<Optional<T>>> attempt) {
    List<T> results = new ArrayList<>();
    repeat(attempt, results::add);
    awaitUntil(what, () -> !results.isEmpty());
    return results.stream().findFirst();
  }

  private void awaitUntil(String what, BooleanSupplier condition) {
    cluster.runUntil(condition, PATIENCE);
    if (nodes.world.findings().none())
      nodes
          .world
          .findings()
          .check(condition.getAsBoolean(), "liveness: %s takes over a minute", what);
  }

  public void suspend(boolean isPaused) {
    hasPaused |= isPaused;
    this.<Boolean>await("a pause or its end", told -> nodes.operator.suspend(isPaused, told));
  }

  public void pin(String type, Optional<Integer> version, Set<Integer> except) {
    int partitions = nodes.keyspace().orElseGet(nodes::created).groups().size();
    Collection<OfferedCode> offered =
        nodes.offeredCode().getOrDefault(type, new TreeMap<>()).values();
    if (except.stream().anyMatch(partition -> partition < 0 || partition >= partitions))
      throw new IllegalArgumentException(
          "the partitions are 0 to " + (partitions - 1) + ", not " + except);
    if (version.isPresent() && offered.stream().noneMatch(code -> code.serves(version.get())))
      throw new IllegalArgumentException(
          "no node can serve version " + version.get() + " of " + type);
    setPin(type, version, except);
  }

  private void setPin(String type, Optional<Integer> version, Set<Integer> except) {
    Optional<CatalogReply> reply =
        await("a pin", told -> nodes.operator.pin(type, version, except, told));
    if (reply.orElse(null) instanceof CatalogReply.Refused refused)
      throw new IllegalArgumentException("a pin " + refused.reason());
    // The other nodes learn of it with the next heartbeat.
    cluster.runUntil(() -> false, Duration.ofMillis(500));
  }

  /** Returns when the catalog has accepted the split. */
  public void split(int partitions) {
    awaitSplit();
    Optional<CatalogReply> reply =
        await(
            "a split",
            told ->
                nodes.operator.askCatalog(
                    to ->
                        new CatalogRequest.Split(
                            EntityNodes.KEYSPACE, partitions, CrossWorld.TIMEOUT, to),
                    told));
    if (reply.orElse(null) instanceof CatalogReply.Refused refused)
      throw new IllegalArgumentException("a split " + refused.reason());
  }

  void awaitSplit() {
    awaitUntil(
        "a split",
        () ->
            nodes.cluster.latestCatalog().find(EntityNodes.KEYSPACE).stream()
                .allMatch(keyspace -> keyspace.splits().running().isEmpty()));
  }

  /** Adds the events of an entity that follow a number to a list, and then goes on. */
  public void events(
      EntityType<?, ?, ?> type, String id, long after, List<EntityEvent> found, Runnable then) {
    this.<EntityFeed.Page>repeat(
        told ->
            nodes.operator.feed(
                type.name(), (feed, page) -> feed.events(id, after, 1000, page), told),
        page -> {
          found.addAll(nodes.operator.events(type, page));
          if (page.more()) events(type, id, found.getLast().number(), found, then);
          else then.run();
        });
  }

  public List<EntityEvent> events(EntityType<?, ?, ?> type) {
    catchUp();
    List<EntityEvent> found = new ArrayList<>();
    nodes.storedInAll(EventKeys.events(type.name())).stream()
        .map(item -> EventKeys.ownerOf(item.key()).orElseThrow().id())
        .distinct()
        .sorted()
        .forEach(id ->
            this.<String>await(
                "a read of events",
                told -> events(type, id, 0, found, () -> told.accept(Optional.of(id)))));
    return found;
  }

  /** After a strong read, some copy of each partition has applied all that is committed. */
  private void catchUp() {
    this.<Response>await(
        "a read",
        told ->
            cluster.list(
                "",
                Map.of(),
                OptionalInt.empty(),
                page -> told.accept(Optional.of(page).filter(Response::isOk))));
  }

  public AutoCloseable consume(
      EntityType<?, ?, ?> type, String name, Consumer<List<EntityEvent>> handler) {
    if (!name.matches("[A-Za-z0-9_-]{1,64}"))
      throw new IllegalArgumentException(
          "the name of a consumer has 1 to 64 letters, digits, _ or -");
    String key = "the consumer " + name + " of " + type.name();
    if (consumers.containsKey(key) && !consumers.get(key).isClosed)
      throw new IllegalStateException(key + " runs already: close it first");
    SimulatedConsumer consumer = new SimulatedConsumer(nodes, type, name, 1000, handler);
    consumers.put(key, consumer);
    awaitUntil(key, () -> consumer.createdNanos < Long.MAX_VALUE);
    return () -> consumer.isClosed = true;
  }

  /** The round that is under way may have passed the latest events. */
  void awaitConsumers() {
    consumers.forEach((key, consumer) -> {
      long enough = consumer.rounds + 2;
      awaitUntil(key, () -> consumer.isClosed || consumer.rounds >= enough);
    });
  }

  public List<String> rejected() {
    return EntityJudge.commands(nodes.committed())
        .filter(Turn.Taken::isRejectedMessage)
        .map(taken ->
            taken.input().message().command()
                + " of "
                + taken.input().message().to()
                + ": "
                + new String(taken.effects().json(), UTF_8))
        .toList();
  }

  public void backup() {
    cluster.awaitCalls();
    awaitSplit();
    catchUp();
    backup = Optional.of(SimulatedBackup.of(cluster));
    pinsOfBackup = nodes.keyspace().map(Keyspace::pins).orElseGet(TreeMap::new);
    rewindJudge = nodes.judge.checkpoint(nodes.storedInAll(EntityJudge.WITNESSES));
  }

  public void restore(boolean isPaused) {
    SimulatedBackup records =
        backup.orElseThrow(
            () -> new IllegalStateException("there is no backup: call backup() first"));
    cluster.recover();
    cluster.watches.forEach(EntityWatch::reset);
    this.<CatalogReply>await(
        "a drop",
        told ->
            nodes.operator.askCatalog(
                to -> new CatalogRequest.Drop(EntityNodes.KEYSPACE, CrossWorld.TIMEOUT, to), told));
    awaitUntil(
        "a drop",
        () ->
            nodes.keyspace().isEmpty()
                && nodes.cluster.members().stream()
                    .allMatch(machine -> nodes.cluster.node(machine).isPresent()));
    if (!nodes.world.findings().none()) return;
    nodes.createKeyspace(records.partitions().size());
    rewindJudge.run();
    cluster.watches.forEach(EntityWatch::connect);
    awaitUntil("a watch", () -> cluster.watches.stream().allMatch(EntityWatch::hasBegun));
    if (isPaused) suspend(true);
    pinsOfBackup.forEach((type, pin) -> setPin(type, Optional.of(pin.version()), pin.except()));
    records.restoreInto(cluster);
    consumers.values().forEach(consumer -> consumer.createdNanos = Long.MAX_VALUE);
  }
}
