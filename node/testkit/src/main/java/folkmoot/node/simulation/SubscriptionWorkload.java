package folkmoot.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.entity.ActivityWorker;
import folkmoot.entity.json.EntityJson;
import folkmoot.node.entity.EntityCode;
import folkmoot.node.simulation.Subscriptions.Act;
import folkmoot.node.simulation.Subscriptions.Order;
import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.protocol.catalog.VersionPin;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.entity.Attachment;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityRefusals;
import folkmoot.protocol.entity.Repairs;
import folkmoot.protocol.entity.Turn;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Runs the {@link Subscriptions} in the keyspace of the bank. A node draws its version at each
 * start, so every crash may be an upgrade or a rollback. An operator pauses, pins, repairs and
 * erases, and two consumers read the events.
 */
final class SubscriptionWorkload implements Workload {
  private static final int IDS = 4;
  private static final List<Act> USUAL =
      List.of(Act.SUBSCRIBE, Act.ADD_ITEM, Act.REWARD, Act.CHARGE_ANEW, Act.NOTE, Act.PESTER);
  private static final Duration STEP = Duration.ofMillis(500);

  private final SimulationDriver driver;
  private final BankWorkload bank;
  private final EntityNodes nodes;
  private final EntityCalls calls;
  private final Machines machines;
  private final Random chance;
  private final Subscriptions types;
  private final SubscriptionJudge judge;
  private final EntityOperator operator;
  private final List<Supplier<List<String>>> consumers = new ArrayList<>();
  private final Set<SimulatedMachine> older = new LinkedHashSet<>();
  private final Subscriber subscriber;
  private boolean wantsPause;

  /** The nodes must not have started. */
  SubscriptionWorkload(SimulationDriver driver, BankWorkload bank) {
    this.driver = driver;
    this.bank = bank;
    nodes = bank.nodes;
    calls = bank.calls;
    machines = nodes.cluster.machines();
    chance = driver.lots.of("subscriptions", 0);
    types =
        new Subscriptions(
            Duration.ofDays(chance.nextBoolean() ? 0 : 36_500), chance.nextInt(4) > 0);
    judge = new SubscriptionJudge(nodes);
    operator = nodes.operator;
    subscriber = new Subscriber();
    nodes.extension = this::extend;
  }

  private EntityNodes.Extension extend(SimulatedMachine machine) {
    boolean isOlder = !machines.isHealed() && machine.lot("version").nextInt(5) < 3;
    if (isOlder) older.add(machine);
    else older.remove(machine);
    ActivityWorker<Long, Long> worker =
        Subscriptions.CHARGE.with((attempt, item) -> {
          judge.attempted(attempt, isOlder && types.newer.compatibleWith() > 1 ? 1 : 2);
          if (chance.nextInt(4) == 0) throw new IOException("the provider is busy");
          return item;
        });
    return new EntityNodes.Extension(
        List.of(isOlder ? new EntityCode<>(types.older) : new EntityCode<>(types.newer)),
        List.of(worker.attemptTimeout(Duration.ofSeconds(1)).backoff(STEP.dividedBy(5), STEP)));
  }

  @Override
  public void start() {
    driver.start(subscriber);
    Faults faults = driver.setup().faults();
    consumers.add(judge.consume(types.older, "ledger"));
    faults.later(chance.nextInt(8000), () -> consumers.add(judge.consume(types.older, "report")));
    if (chance.nextBoolean()) faults.later(chance.nextInt(7000), this::pause);
    faults.later(chance.nextInt(2000), this::pin);
    undo();
  }

  /** Pauses once, since a late request to resume would end a second pause. */
  private void pause() {
    wantsPause = !machines.isHealed();
    if (wantsPause)
      operator.suspend(
          true,
          done -> {
            if (done.isPresent()) onPaused();
            else nodes.world.after(200, this::pause);
          });
  }

  private void onPaused() {
    judge.paused();
    if (!machines.isHealed()) subscriber.order(Act.CHARGE_ANEW);
    nodes.world.after(
        500 + chance.nextInt(2000),
        () -> {
          judge.resumes();
          wantsPause = false;
        });
  }

  private void pin() {
    driver.setup().faults().later(500 + chance.nextInt(3000), this::pin);
    Optional<Integer> version =
        Optional.of(chance.nextInt(4) == 0 ? 2 : 1).filter(any -> chance.nextInt(4) > 0);
    operator.pin(
        Subscriptions.NAME,
        version,
        version.isPresent() && chance.nextInt(3) == 0 ? Set.of(0) : Set.of(),
        reply -> {});
  }

  /**
   * Goes on for ever, since a late request, a recovery or a restore can bring a pause or a pin
   * back.
   */
  private void undo() {
    nodes.world.after(300, this::undo);
    if (!wantsPause && nodes.isSuspended()) operator.suspend(false, done -> {});
    VersionPin pin = nodes.keyspace().map(now -> now.pins().get(Subscriptions.NAME)).orElse(null);
    if (pin == null) return;
    machines.count(pin.except().isEmpty() ? "version_pinned" : "canary");
    if (machines.isHealed())
      operator.pin(Subscriptions.NAME, Optional.empty(), Set.of(), reply -> {});
  }

  /** Under faults it waits for no answer, since a command may wait for newer code. */
  private final class Subscriber extends ClientLoop {
    private int open;
    private int orders;

    Subscriber() {
      super(nodes.cluster, "subscriber", 250);
    }

    @Override
    void act() {
      end(open == 0);
      if (isFinishing || open == 4) return;
      // An id is out of use for seconds after its erasure, so that is rare.
      int lot = random.nextInt(40);

      if (lot == 1) ask(Repairs.ERASE, change(""));
      else if (lot == 2) ask(Repairs.set(1), change("{\"notes\":0,\"items\":[{\"number\":7}]}"));
      else order(lot == 0 ? Act.ERASE : USUAL.get(lot % USUAL.size()));
    }

    void order(Act act) {
      Order order =
          new Order(act, random.nextInt(IDS), random.nextBoolean() ? 0 : nodes.wallMillis());
      ask("Order", EntityJson.MAPPER.valueToTree(order).toString().getBytes(UTF_8));
    }

    private byte[] change(String state) {
      return new Repairs.Change(List.of(0L), true, state.getBytes(UTF_8)).encode();
    }

    private void ask(String command, byte[] body) {
      open++;
      calls.ask(
          new EntityId(Subscriptions.NAME, Integer.toString(random.nextInt(IDS))),
          command,
          body,
          Optional.of("order-" + ++orders).filter(_ -> command.equals("Order") && orders % 2 == 0),
          result -> {
            open--;
            if (!isFinishing
                && result.last().clientReply().orElse(null) instanceof ClientReply.EntityAnswer)
              machines.count("order_answered");
          });
    }
  }

  /**
   * Messages may wait for newer code. A restart could also hide a node that is stuck, so it comes
   * only if it must.
   */
  @Override
  public void settle() {
    boolean hasNewer =
        nodes.cluster.members().stream()
            .skip(1)
            .anyMatch(machine -> !older.contains(machine) && machine.isAlive());
    if (nodes.cluster.hasLostMajority()) List.copyOf(older).forEach(machines::stop);
    else if (!hasNewer)
      older.stream().filter(SimulatedMachine::isAlive).findFirst().ifPresent(machines::stop);
  }

  @Override
  public void judge() {
    if (nodes.hostOf(new EntityId(Subscriptions.NAME, "0")).filter(older::contains).isPresent())
      List.copyOf(older).forEach(machines::stop);
    nodes.drain(driver::go);
    for (Supplier<List<String>> gaps : consumers) {
      driver.goUntil(() -> gaps.get().isEmpty(), STEP, 120);
      if (driver.log.none()) gaps.get().forEach(gap -> driver.log.violated("%s", gap));
    }
    judge.consumers.forEach(consumer -> consumer.isClosed = true);
    nodes.committed().forEach(each -> countProbes(each.turn()));
    if (bank.hasNewestFormat) judge.judgeCounts();
  }

  private void countProbes(Turn turn) {
    if (turn.before().isErased())
      machines.count(turn.after().isErased() ? "tombstone_hit" : "erasure_ended");
    for (Turn.Taken taken : turn.taken()) {
      if (taken.effects().error().contains("rejected: closed")) machines.count("rejection_parked");
      if (taken.input().message().attachment().orElse(null) instanceof Attachment.Outcome answer) {
        if (answer.reason().contains("has cancelled")) machines.count("activity_cancelled");
        if (answer.reason().equals(EntityRefusals.ERASED)) machines.count("ask_erased");
      }
    }
  }
}
