package folkmoot.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.Comparison.Relation;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.saga.Saga;
import folkmoot.protocol.saga.SagaCodec;
import folkmoot.protocol.saga.SagaRules;
import folkmoot.protocol.saga.SagaStep;
import folkmoot.protocol.saga.SagaStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Starts orders that reserve, pay and ship, and cancels and resolves some. Each must end with all
 * its effects once, or with all undone in reverse order. Every second order ships without a
 * compensation, by a call or by a transaction, so it must be complete if it has shipped.
 */
final class SagaJudge implements Workload {
  private static final List<String> COMPLETE = List.of("+reserve", "+pay", "+ship");
  private static final String STOCK = "stock";

  /** Something that has happened to an order, placed in the log of the keyspace with the stock. */
  private record Effect(double index, String what) {}

  private final ServicesWorld world;
  private final SagaRules rules;
  private final boolean passesResults;
  private final SortedMap<String, List<Effect>> effects = new TreeMap<>();
  private final SortedSet<String> created = new TreeSet<>();
  private final SortedSet<String> cancelled = new TreeSet<>();

  /**
   * @param passesResults adds a step that needs the answer to the payment
   */
  SagaJudge(ServicesWorld world, SagaRules rules, boolean passesResults) {
    this.passesResults = passesResults;
    this.world = world;
    this.rules = rules;
  }

  @Override
  public void start() {
    order();
    resolveStuck();
  }

  /** Notes an effect at the participant. */
  void called(String order, String what) {
    effects.get(order).add(new Effect(world.committedIndex(Keyspace.DEFAULT) + 0.5, what));
  }

  private static boolean shipsForGood(String id) {
    return Integer.parseInt(id) % 2 == 1;
  }

  private static boolean shipsByCall(String id) {
    return Integer.parseInt(id) % 4 == 1;
  }

  private void order() {
    if (world.isHealed()) return;
    String id = Integer.toString(effects.size());
    effects.put(id, new ArrayList<>());
    long now = world.wallMillis();
    Saga saga =
        Saga.begin(
            new Saga.Header(
                id,
                shipsByCall(id) ? "parcel" : "order",
                Digest.of(),
                COMPLETE.size() + (passesResults ? 1 : 0),
                now,
                now + (world.chance().nextInt(4) == 0 ? world.chance().nextInt(500) : 60_000)));
    List<SagaStep> steps = passesResults ? withReceipt(id, steps(id)) : steps(id);
    world.write(
        Keyspace.SERVICES,
        rules.store().create(saga, steps),
        ran -> ran.ifPresent(done -> onCreated(saga, steps)));
    world.within(600, this::order);
  }

  private List<SagaStep> steps(String id) {
    Duration timeout = Duration.ofMillis(20 + world.chance().nextInt(500));
    List<Comparison> canShip =
        world.chance().nextInt(5) == 0
            ? List.of(Comparison.of("courier", Relation.EXISTS))
            : List.of();
    byte[] body = id.getBytes(UTF_8);
    String parcels =
        canShip.isEmpty() ? SimulatedParticipant.PARCELS : SimulatedParticipant.NOWHERE;
    SagaStep.Call post = new SagaStep.Call("payments", "POST", parcels, body);
    return List.of(
        new SagaStep(
            "reserve",
            txn(List.of(), "reserve/" + id, 1, new Step.Increment(STOCK, -1)),
            Optional.of(txn(List.of(), "reserve/" + id, -1, new Step.Increment(STOCK, 1))),
            timeout,
            0),
        new SagaStep(
            "pay",
            new SagaStep.Call("payments", "POST", "/charges", body),
            Optional.of(new SagaStep.Call("payments", "POST", SimulatedParticipant.REFUNDS, body)),
            timeout,
            world.chance().nextInt(3)),
        new SagaStep(
            "ship",
            shipsByCall(id) ? post : txn(canShip, "ship/" + id, 1),
            shipsForGood(id) ? Optional.empty() : Optional.of(txn(List.of(), "ship/" + id, -1)),
            timeout,
            0));
  }

  private static List<SagaStep> withReceipt(String id, List<SagaStep> steps) {
    SagaStep pay = steps.get(1);
    SagaStep.Call confirm =
        new SagaStep.Call(
            "payments",
            "POST",
            SimulatedParticipant.RECEIPTS + id + "/{receipt}",
            new byte[0],
            new TreeMap<>(Map.of("receipt", "/pay/id")));
    return List.of(
        steps.get(0),
        new SagaStep(
            pay.name(),
            pay.action(),
            pay.compensation(),
            pay.timeout(),
            pay.retries(),
            true,
            Optional.empty()),
        new SagaStep("confirm", confirm, Optional.empty(), pay.timeout(), 5),
        steps.get(2));
  }

  private SagaStep.Txn txn(List<Comparison> compare, String key, int by, Step... more) {
    List<Step> steps = new ArrayList<>(List.of(new Step.Increment(key, by)));
    steps.addAll(List.of(more));
    return new SagaStep.Txn(
        world.group(Keyspace.DEFAULT), new Transaction(compare, steps, List.of(), 0));
  }

  private void onCreated(Saga saga, List<SagaStep> steps) {
    created.add(saga.id());
    if (world.chance().nextInt(3) == 0) world.within(200, () -> cancel(saga.id()));
    // A former coordinator has read the first record, and was paused before it acted on it.
    Transaction late =
        rules.markers().marked(saga, ((SagaStep.Txn) steps.get(0).action()).transaction());
    if (world.chance().nextBoolean())
      world.within(3000, () -> world.write(Keyspace.DEFAULT, late, ignored -> {}));
  }

  private void cancel(String id) {
    world.ask(
        Keyspace.SERVICES,
        new Operation.Read(SagaStore.SAGAS + id, ReadLevel.STRONG, 0),
        ClientReply.Found.class,
        found ->
            found.ifPresent(record -> cancel(SagaCodec.saga(record.value()), record.version())));
  }

  private void cancel(Saga saga, long version) {
    if (saga.state() != Saga.State.RUNNING) return;
    // Such an order is cancelled during its last step.
    if (shipsForGood(saga.id()) && saga.step() + 1 < saga.header().steps()) {
      world.within(60, () -> cancel(saga.id()));
      return;
    }
    world.write(
        Keyspace.SERVICES,
        rules.store().update(rules.states().abort(saga, "cancelled"), version),
        ran -> ran.filter(ClientReply.Ran::succeeded).ifPresent(done -> cancelled.add(saga.id())));
  }

  private void resolveStuck() {
    for (ScanRange.Item item : world.content(Keyspace.SERVICES, SagaStore.UNFINISHED)) {
      Saga saga = SagaCodec.saga(item.value());
      if (saga.state() != Saga.State.STUCK) continue;
      world.count("saga_stuck");
      world.write(
          Keyspace.SERVICES,
          rules
              .store()
              .update(
                  rules.states().resolve(saga, false, "again", world.nowMillis()), item.version()),
          ignored -> {});
    }
    world.within(1500, this::resolveStuck);
  }

  @Override
  public List<String> unfinished() {
    return world.content(Keyspace.SERVICES, SagaStore.UNFINISHED).stream()
        .map(item -> SagaCodec.saga(item.value()).toString())
        .toList();
  }

  @Override
  public void judge() {
    for (ServicesWorld.Applied applied : world.applied(Keyspace.DEFAULT)) {
      List<Step> steps = applied.transaction().steps(applied.succeeded());
      if (steps.size() < 2 || !(steps.get(1) instanceof Step.Increment add)) continue;
      String[] stepAndOrder = add.key().split("/");
      effects
          .get(stepAndOrder[1])
          .add(new Effect(applied.index(), (add.by() > 0 ? "+" : "-") + stepAndOrder[0]));
    }
    List<Saga> sagas =
        world.content(Keyspace.SERVICES, SagaStore.SAGAS).stream()
            .map(item -> SagaCodec.saga(item.value()))
            .filter(saga -> effects.containsKey(saga.id()))
            .toList();
    world
        .log()
        .check(
            sagas.stream().map(Saga::id).toList().containsAll(created),
            "saga: one of %s is lost",
            created);
    sagas.forEach(this::judge);
    long completed = sagas.stream().filter(saga -> saga.state() == Saga.State.COMPLETED).count();
    world
        .log()
        .check(
            number(Keyspace.DEFAULT, STOCK) == -completed,
            "saga: the stock does not match %s orders",
            completed);
    world
        .log()
        .check(
            number(Keyspace.SERVICES, SagaStore.COUNT) == 0,
            "saga: finished ones are counted as unfinished");
  }

  private long number(String keyspace, String key) {
    return world.content(keyspace, key).stream()
        .mapToLong(item -> Long.parseLong(new String(item.value(), UTF_8)))
        .sum();
  }

  private void judge(Saga saga) {
    world.count("saga_" + saga.state().label());
    world
        .log()
        .check(!saga.toString().contains("the input receipt"), "saga: a result is lost: %s", saga);
    List<String> happened =
        effects.get(saga.id()).stream()
            .sorted(Comparator.comparingDouble(Effect::index))
            .map(Effect::what)
            .toList();
    List<String> expected = new ArrayList<>(COMPLETE);
    int undoable = COMPLETE.size() - (shipsForGood(saga.id()) ? 1 : 0);
    if (saga.state() == Saga.State.COMPLETED && shipsForGood(saga.id())) {
      if (cancelled.contains(saga.id())) world.count("cancelled_too_late");
    } else if (saga.state() != Saga.State.COMPLETED || cancelled.contains(saga.id())) {
      int done = Math.min(undoable, (happened.size() + 1) / 2);
      expected.subList(done, expected.size()).clear();
      for (int step = done - 1; step >= 0; step--)
        expected.add(COMPLETE.get(step).replace('+', '-'));
    }
    world
        .log()
        .check(
            happened.equals(expected),
            "saga: %s is %s after %s, and should be after %s",
            saga.id(),
            saga.state().label(),
            happened,
            expected);
  }
}
