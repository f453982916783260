package folkmoot.node.simulation;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.client.StoreClient;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.hold.HoldId;
import folkmoot.protocol.hold.HoldState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Judges progress before the faults begin. Under faults nobody can say how long a key may stay
 * held.
 *
 * @param reserveBytes what the journals keep free
 * @param go lets virtual time pass
 */
record CalmScenes(ServicesWorld world, CrossWorld cross, long reserveBytes, Consumer<Duration> go) {
  private static final int CROWD = 8;
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  enum Scene {
    LOW_DISKS,
    CROWDED_KEY,
    FULL_GATEWAYS
  }

  /** Each scene is played by one of eight seeds. */
  static Optional<Scene> draw(Random chance) {
    List<Scene> scenes = List.of(Scene.values());
    int drawn = chance.nextInt(8);
    return drawn < scenes.size() ? Optional.of(scenes.get(drawn)) : Optional.empty();
  }

  void play(Scene scene) {
    world.count(scene.name().toLowerCase(Locale.ROOT));
    switch (scene) {
      case LOW_DISKS -> fillDisks();
      case CROWDED_KEY -> crowdKey();
      case FULL_GATEWAYS -> fillGateways();
    }
  }

  /** Holds must end while all disks refuse new data. */
  private void fillDisks() {
    showFreeSpace(reserveBytes - 1);
    requireHoldsToEnd("full disks");
    showFreeSpace(Long.MAX_VALUE);
  }

  /** Holds must end while reads that nobody answers take all places of {@code max-in-flight}. */
  private void fillGateways() {
    AtomicBoolean goesOn = new AtomicBoolean(true);
    for (var machine : world.cluster().members())
      for (int place = 0; place < SimulatedEnvironment.MAX_IN_FLIGHT; place++)
        world.cluster().node(machine).ifPresent(node -> occupy(node.actors.client, goesOn));
    requireHoldsToEnd("full gateways");
    goesOn.set(false);
    go.accept(Duration.ofSeconds(1));
  }

  /** Takes a place again as soon as it is free. */
  private void occupy(StoreClient store, AtomicBoolean goesOn) {
    if (!goesOn.get()) return;
    store.submitAt(
        cross.keyspace().groups().get(0).id(),
        "absent-node",
        new Operation.Read("any", ReadLevel.EVENTUAL, 0),
        Duration.ofSeconds(4),
        answer -> {
          if (answer instanceof Answer.Timeout) occupy(store, goesOn);
          else cross.within(100, () -> occupy(store, goesOn));
        });
  }

  private void requireHoldsToEnd(String obstacle) {
    go.accept(Duration.ofSeconds(2));
    Set<HoldId> staying = holds();
    go.accept(PATIENCE);
    staying.retainAll(holds());
    world.log().check(staying.isEmpty(), "liveness: the %s keep the holds %s", obstacle, staying);
  }

  private void showFreeSpace(long bytes) {
    world.cluster().members().forEach(machine -> machine.disk().showAtMost(bytes));
  }

  private Set<HoldId> holds() {
    return cross.keyspace().groups().stream()
        .flatMap(group -> world.invariants().find(group.id()).stream())
        .flatMap(raft -> raft.snapshots().model().holds().holds().stream())
        .map(HoldState.OpenHold::id)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /** A plain write must get its turn while transactions follow each other on its key. */
  private void crowdKey() {
    String key = cross.keyIn(0, "busy");
    Transaction both =
        new Transaction(
            List.of(),
            List.of(new Step.Increment(key, 1), new Step.Increment(cross.keyIn(1, "busy"), 1)),
            List.of(),
            0);
    long endNanos = cross.nowNanos() + PATIENCE.plusSeconds(1).toNanos();
    List<Answer> answers = new ArrayList<>();
    for (int user = 0; user < CROWD; user++)
      repeat(
          new Operation.Transact(both, CrossWorld.MAJORITY),
          () -> answers.isEmpty() && cross.nowNanos() < endNanos);
    go.accept(Duration.ofMillis(500));
    cross.execute(
        new Operation.Increment(key, 1, CrossWorld.MAJORITY),
        RequestOptions.of(PATIENCE),
        answers::add);
    while (answers.isEmpty() && world.log().none()) go.accept(Duration.ofMillis(100));
    for (Answer answer : answers)
      world
          .log()
          .check(
              answer.clientReply().orElse(null) instanceof ClientReply.Counted,
              "liveness: transactions starve a write, which is told %s",
              answer);
  }

  private void repeat(Operation operation, BooleanSupplier goesOn) {
    if (goesOn.getAsBoolean())
      cross.execute(
          operation, CrossWorld.OPTIONS, any -> cross.within(1, () -> repeat(operation, goesOn)));
  }
}
