package folkmoot.node.simulation;

import folkmoot.entity.json.EntityJson;
import folkmoot.gateway.client.EntityQuery;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.outgoing.AnswerRule;
import folkmoot.gateway.services.ServiceClient;
import folkmoot.node.entity.EntityCode;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.node.simulation.machine.ViolationLog;
import folkmoot.protocol.Rules;
import folkmoot.protocol.call.CallResult;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.entity.Asked;
import folkmoot.protocol.entity.Attachment;
import folkmoot.protocol.entity.CleanupRule;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.IndexKeys;
import folkmoot.protocol.entity.Message;
import folkmoot.protocol.entity.Parked;
import folkmoot.protocol.entity.Receipt;
import folkmoot.protocol.entity.Repairs;
import folkmoot.protocol.entity.StoredEntity;
import folkmoot.protocol.entity.Turn;
import folkmoot.protocol.hold.HoldRules;
import folkmoot.protocol.stream.StreamKeys;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Runs a bank of entities.
 *
 * <p>On Raft, two of the five clients send bundles, of which some arrive twice, and some handlers
 * have to wait for a worker thread. Messages and timers share commits from two turns on. Some seeds
 * add:
 *
 * <ul>
 *   <li>a node without the code of the entities,
 *   <li>a rolling upgrade that adds or replaces an index, and perhaps a rollback,
 *   <li>a sorted index, whose ranges are read in small pages, also in the restored bank,
 *   <li>a low {@code entities.max-backlog},
 *   <li>outboxes that reuse their message numbers, as after the restore of an older backup,
 *   <li>cuts, as a backup takes them.
 * </ul>
 *
 * <p>The checker replays what each entity has committed. Each command, timer and message must be
 * handled once, and the money must add up. Each call, activity and ask must have exactly one
 * answer, which fits what its attempts have done. Meanwhile an operator ends and hurries calls,
 * retries parked activities and timers, and sets states by their versions. One account is closed,
 * and nobody deletes the deposits that it parks: the {@link ParkingJudge} checks whom they stop.
 * One more client calls {@code find} all the time. It must get every account that had the value
 * during the whole call, and no state with another value.
 */
final class BankWorkload implements Workload {
  /**
   * Says how the bank runs.
   *
   * @param growth the numbers of its partitions, from the first to the last
   * @param faulty how long faults happen
   */
  record Setting(
      EntitySimulation.Plan plan, boolean isPbft, List<Integer> growth, Duration faulty) {}

  private static final class ShortQuarantine implements CleanupRule {
    @Override
    public Duration quarantine() {
      return Duration.ofMillis(500);
    }
  }

  private static final int LOW_BACKLOG = 30;

  private final SimulationDriver driver;
  private final ViolationLog log;
  private final Duration faulty;
  private final boolean takesCuts;
  private final HoldRules holdRules;
  private final Random chance;
  final EntityNodes nodes;
  final EntityCalls calls;
  private final EntityRepairs repairs;
  private final ParkingJudge parking;

  /** Is false if the nodes began with a pin, under which they store no mark and no count. */
  boolean hasNewestFormat;

  private final boolean isPbft;
  private final int accounts;
  private final int partitions;
  private final int firstVersion;
  private final boolean upgrades;
  private final boolean goesBack;
  private final boolean sorts;
  private final EntityQueries queries;
  private final IndexJudge indexJudge;
  private final boolean lacksCode;
  private final int maxBacklog;
  private final String conditions;

  /** The versions that were installed after the start, by their nodes. */
  private final SortedMap<String, Integer> installed = new TreeMap<>();

  /** What clients have paid in for certain, and what they may have paid in besides. */
  private long deposited;

  private long doubtful;

  private Faults faults;

  BankWorkload(
      SimulationDriver driver,
      Setting setting,
      Random chance,
      Function<EntityNodes.Parts, EntityNodes> nodesWith) {
    this.driver = driver;
    this.chance = chance;
    log = driver.log;
    faulty = setting.faulty();
    isPbft = setting.isPbft();
    EntitySimulation.Plan plan = setting.plan();
    partitions = Collections.max(setting.growth());
    accounts = 2 + chance.nextInt(5);
    firstVersion = 1 + chance.nextInt(2);
    upgrades = chance.nextInt(2) == 0;
    goesBack = upgrades && chance.nextInt(3) == 0;
    lacksCode = chance.nextInt(3) == 0;
    sorts = lastVersion() > 1 && driver.lots.of("sorted index", 0).nextInt(3) > 0;
    SortedMap<String, BiFunction<String, String, CallResult>> participants =
        new TreeMap<>(Map.of(SimulatedBank.PARTICIPANT, (path, body) -> audit()));
    EntityNodes.Parts parts =
        new EntityNodes.Parts(
            isPbft ? "pbft" : "raft",
            setting.growth().get(0),
            List.of(new EntityCode<>(SimulatedBank.type(firstVersion, sorts))),
            participants,
            chance.nextInt(4) == 0 ? LOW_BACKLOG : 100_000,
            // The bank is small, and its walks and shared commits must still meet faults.
            Rules.replace(plan.rules().scaledDown(), new ShortQuarantine()),
            chance.nextInt(4) == 0);
    maxBacklog = parts.maxBacklog();
    nodes = nodesWith.apply(parts);
    nodes.delaySomeJobs();
    nodes.installActivities(List.of(SimulatedBank.printer(driver.lots.of("printer", 0))));
    repairs = new EntityRepairs(nodes, plan.rules().call());
    parking = new ParkingJudge(nodes, maxBacklog);
    holdRules = plan.nodes().holds();
    nodes.use(plan.nodes());
    takesCuts = plan.takesCuts() && partitions > 1;
    if (lacksCode) nodes.install(nodes.cluster.members().get(0), List.of());
    calls = new EntityCalls(nodes);
    queries = new EntityQueries(nodes, 3, Duration.ZERO);
    indexJudge = new IndexJudge(nodes);
    conditions =
        String.format(
            Locale.ROOT,
            "%s, partitions=%d, accounts=%d, firstVersion=%d, upgrades=%b, goesBack=%b, sorts=%b, lacksCode=%b, maxBacklog=%d",
            parts.strategy(),
            partitions,
            accounts,
            firstVersion,
            upgrades,
            goesBack,
            sorts,
            lacksCode,
            parts.maxBacklog());
  }

  @Override
  public String toString() {
    return conditions;
  }

  /**
   * Being unavailable is a fault, and ends with the others. While it lasts, the circuit breaker
   * lets only one call a minute through, so no time would be enough for all calls to end.
   */
  private CallResult audit() {
    int status = new int[] {200, 400, 500, faults.isOver() ? 500 : 503}[chance.nextInt(4)];
    return AnswerRule.result(status, "{}");
  }

  @Override
  public void start() {
    faults = driver.setup().faults();
    hasNewestFormat = nodes.cluster.maxFormat.isEmpty();
    nodes.createKeyspace();
    if (!log.none()) return;
    driver.late.ifPresent(late -> {
      nodes.delaySomeCommits(late);
      calls.stampWith(late.newClient(), late::holdsBack);
    });
    for (int client = 1; client <= 5; client++)
      driver.start(new Customer("customer-" + client, !isPbft && client > 3));
    driver.start(new Finder());
    if (takesCuts) startCuts();
    // A state that is set must be that of its host's version.
    if (!upgrades) driver.start(new Corrector());
    faults.later(300, this::repair);

    int millis = (int) faulty.toMillis();
    for (SimulatedMachine machine : upgrades ? withCode() : List.<SimulatedMachine>of()) {
      faults.later(
          chance.nextInt(goesBack ? millis / 3 : millis * 2 / 3),
          () -> install(machine, lastVersion()));
      if (goesBack)
        faults.later(millis * 2 / 3 + chance.nextInt(1000), () -> install(machine, firstVersion));
    }
    if (partitions > 1) faults.later(1000, this::rewindOutbox);
  }

  private void startCuts() {
    CrossWorld cross =
        new CrossWorld(
            driver.world,
            nodes.cluster,
            driver.lots.of("cuts", 0),
            nodes.keyspace().orElseThrow(),
            partitions,
            holdRules);
    new CutUser(
            cross,
            new SlowCuts(cross),
            (invoked, returned, records) -> nodes.judge.judgeCut(records))
        .next();
  }

  private List<SimulatedMachine> withCode() {
    return nodes.cluster.members().stream().skip(lacksCode ? 1 : 0).toList();
  }

  private int lastVersion() {
    return upgrades ? firstVersion + 1 : firstVersion;
  }

  private void install(SimulatedMachine machine, int version) {
    if (installed.getOrDefault(machine.voter.nodeId(), firstVersion) == version) return;
    installed.put(machine.voter.nodeId(), version);
    faults.count(version > firstVersion ? "upgrade" : "downgrade");
    nodes.install(machine, List.of(new EntityCode<>(SimulatedBank.type(version, sorts))));
    nodes.cluster.machines().stop(machine);
  }

  /** Uses the index of each version, and at the end that of the last one. */
  private final class Finder extends ClientLoop {
    Finder() {
      super(nodes.cluster, "finder", 100);
    }

    /** Under faults it does not wait for its answers, since it would miss the short walks. */
    @Override
    void act() {
      if (isFinishing) {
        query(this::end);
      } else {
        query(hasSucceeded -> {});
        end(false);
      }
    }

    private void query(Consumer<Boolean> then) {
      if (lastVersion() == 1) {
        queries.read(
            SimulatedBank.NAME,
            Map.of(),
            result -> then.accept(result instanceof EntityQuery.Page));
        return;
      }
      if (sorts && random.nextBoolean()) {
        readRange(random, then);
        return;
      }
      int version = isFinishing || random.nextBoolean() ? lastVersion() : 2;
      String value = Integer.toString(random.nextInt(version));
      Consumer<List<EntityQuery.Entity>> judged =
          indexJudge.begin(SimulatedBank.indexOf(version), value);
      Map<String, String> parameters = new TreeMap<>(Map.of("value", value));
      parameters.put("index", SimulatedBank.indexOf(version));
      queries.read(
          SimulatedBank.NAME,
          parameters,
          result -> {
            if (result instanceof EntityQuery.Page page) {
              faults.count("found");
              judged.accept(page.entities());
            }
            then.accept(result instanceof EntityQuery.Page);
          });
    }
  }

  /** Reads all pages of some range of the sorted index, and tells whether that has succeeded. */
  private void readRange(Random random, Consumer<Boolean> then) {
    Map<String, String> range = new TreeMap<>(Map.of("index", SimulatedBank.BY_BALANCE));
    if (random.nextInt(4) == 0) range.put("prefix", Integer.toString(1 + random.nextInt(3)));
    if (random.nextInt(3) == 0) range.put("from", Integer.toString(10 + random.nextInt(20)));
    if (random.nextInt(3) == 0) range.put("to", Integer.toString(3 + random.nextInt(7)));
    if (random.nextBoolean()) range.put("reverse", "true");
    Consumer<List<EntityQuery.Entity>> judged = indexJudge.begin(range);
    queries.read(
        SimulatedBank.NAME,
        range,
        result -> {
          if (result instanceof EntityQuery.Page page) {
            faults.count("range_found");
            judged.accept(page.entities());
          }
          then.accept(result instanceof EntityQuery.Page);
        });
  }

  /** Lets an empty outbox use its last numbers again, as the restore of an older backup does. */
  private void rewindOutbox() {
    faults.later(500 + chance.nextInt(2000), this::rewindOutbox);
    String outbox = EntityKeys.outbox(chance.nextInt(partitions));
    nodes
        .stored(StreamKeys.version(outbox))
        .forEach((group, counters) ->
            counters.forEach(counter -> {
              long last = Counters.decode(counter.value());
              Transaction rewind =
                  new Transaction(
                      List.of(
                          Comparison.ofVersion(
                              counter.key(), Comparison.Relation.EQ, counter.version()),
                          Comparison.of(
                              StreamKeys.event(outbox, last), Comparison.Relation.ABSENT)),
                      List.of(
                          new Step.Put(
                              counter.key(),
                              Counters.encode(Math.max(0, last - 1 - chance.nextInt(3))))),
                      List.of(),
                      0);
              faults.count("outbox_rewound");
              nodes
                  .cluster
                  .node(chance.nextInt(nodes.cluster.members().size()))
                  .ifPresent(node ->
                      node.actors.client.submit(
                          group,
                          ServiceClient.write(rewind),
                          RequestOptions.of(Duration.ofSeconds(1)),
                          answer -> {}));
            }));
  }

  private void repair() {
    faults.later(50 + chance.nextInt(400), this::repair);
    repairs.repairOne();
  }

  /** Reads an account, and then sets it to one more, or deletes it if it is empty. */
  private final class Corrector extends ClientLoop {
    Corrector() {
      super(nodes.cluster, "corrector", 600);
    }

    @Override
    void act() {
      EntityId entity =
          new EntityId(SimulatedBank.NAME, Integer.toString(random.nextInt(accounts)));
      calls.read(
          entity,
          ReadLevel.STRONG,
          result -> {
            ClientReply reply = result.last().clientReply().orElse(null);
            if (reply instanceof ClientReply.Found found)
              correct(entity, found.version(), StoredEntity.decode(found.value()));
            else if (reply instanceof ClientReply.Absent) correct(entity, 0, StoredEntity.NONE);
            else end(false);
          });
    }

    private void correct(EntityId entity, long version, StoredEntity stored) {
      long balance = stored.hasState() ? SimulatedBank.field(stored.state(), "balance") : 0;
      long more = balance == 0 && random.nextBoolean() ? 0 : 1;
      byte[] state =
          EntityJson.MAPPER
              .valueToTree(new SimulatedBank.Account(balance + more, firstVersion - 1))
              .toString()
              .getBytes(StandardCharsets.UTF_8);
      calls.ask(
          entity,
          more == 0 ? Repairs.DELETE : Repairs.set(firstVersion),
          new Repairs.Change(List.of(version), false, state).encode(),
          Optional.empty(),
          result -> {
            ClientReply reply = result.last().clientReply().orElse(null);
            int status = reply instanceof ClientReply.EntityAnswer answer ? answer.status() : 0;
            if (status == Receipt.REPLIED) deposited += more;
            if (status == 0 && result.isUncertain()) doubtful += more;
            if (status != 0) faults.count(status == Receipt.REPLIED ? "state_set" : "set_outdated");
            end(status != 0);
          });
    }
  }

  private final class Customer extends ClientLoop {
    private final boolean sendsBundles;
    private int open;
    private boolean areAllAnswered;

    Customer(String name, boolean sendsBundles) {
      super(nodes.cluster, name, sendsBundles ? 400 : 150);
      this.sendsBundles = sendsBundles;
    }

    @Override
    void act() {
      open = sendsBundles ? 2 + random.nextInt(4) : 1;
      areAllAnswered = true;
      List<EntityCalls.Bundled> some = IntStream.range(0, open).mapToObj(this::draw).toList();
      if (sendsBundles) calls.askTogether(some, faults::count);
      else askAlone(some.getFirst());
    }

    private EntityCalls.Bundled draw(int position) {
      // Nobody comes back to a new account, so no later turn mends its entry of an index.
      boolean isNew = random.nextInt(10) == 0;
      String other =
          random.nextInt(10) == 0
              ? SimulatedBank.CLOSED
              : Integer.toString(random.nextInt(accounts));
      SimulatedBank.Command command =
          isNew
              ? new SimulatedBank.Deposit(1 + random.nextInt(10))
              : SimulatedBank.draw(random, other);
      String id =
          isNew ? name + "-" + number + "-" + position : Integer.toString(random.nextInt(accounts));
      return booked(id, command, this::onResult);
    }

    /** The {@link ParkingJudge} checks each refusal that counts as an answer here. */
    private void onResult(EntityCalls.Result result) {
      if (isAnswered(result) && !isFinishing) faults.count("command_answered");
      areAllAnswered &= isAnswered(result) || result.isOverfull();
      if (--open == 0) end(areAllAnswered);
    }
  }

  private static boolean isAnswered(EntityCalls.Result result) {
    return result.last().clientReply().orElse(null) instanceof ClientReply.EntityAnswer;
  }

  /** Returns a command whose result the judges get before {@code then}. */
  private EntityCalls.Bundled booked(
      String id, SimulatedBank.Command command, Consumer<EntityCalls.Result> then) {
    EntityId entity = new EntityId(SimulatedBank.NAME, id);
    return new EntityCalls.Bundled(
        entity,
        command.getClass().getSimpleName(),
        EntityJson.MAPPER.valueToTree(command).toString().getBytes(StandardCharsets.UTF_8),
        result -> {
          long amount = command instanceof SimulatedBank.Deposit deposit ? deposit.amount() : 0;
          if (isAnswered(result)) deposited += amount;
          else if (result.isUncertain()) doubtful += amount;
          if (result.isOverfull()) parking.refused(entity, SimulatedBank.targetOf(command));
          then.accept(result);
        });
  }

  private void askAlone(EntityCalls.Bundled call) {
    calls.ask(call.entity(), call.command(), call.body(), Optional.empty(), call.then());
  }

  @Override
  public void settle() {
    if (upgrades) withCode().forEach(machine -> install(machine, lastVersion()));
    driver.goUntil(() -> driver.unserved().isEmpty(), Duration.ofMillis(500), 120);
  }

  /** Transfers money to the closed account until that is refused, at about the limit. */
  private void fillClosedAccount() {
    for (int round = 0; round < 20 && log.none(); round++) {
      askAndWait(new SimulatedBank.Deposit(10));
      if (askAndWait(new SimulatedBank.Transfer(SimulatedBank.CLOSED, 10))) return;
      driver.go(Duration.ofSeconds(1));
    }
    if (log.none()) log.violated("parking: the closed account parks deposits without a limit");
  }

  /** Returns whether the command is refused because too much is parked. */
  private boolean askAndWait(SimulatedBank.Command command) {
    List<EntityCalls.Result> results = new ArrayList<>();
    askAlone(booked("payer", command, results::add));
    driver.goUntil(() -> !results.isEmpty(), Duration.ofMillis(50), 600);
    return results.stream().anyMatch(EntityCalls.Result::isOverfull);
  }

  @Override
  public void judge() {
    Set<String> indexes = new TreeSet<>(SimulatedBank.type(lastVersion()).indexes().keySet());
    if (sorts) indexes.add(IndexKeys.sorted(SimulatedBank.BY_BALANCE));
    driver.goUntil(() -> indexJudge.areBuilt(indexes), Duration.ofMillis(500), 120);
    if (maxBacklog == LOW_BACKLOG) fillClosedAccount();
    if (log.none()) nodes.drainAndJudge(driver::go);
    if (log.none()) parking.judge(hasNewestFormat);
    if (log.none()) indexJudge.judge(indexes);
    if (log.none()) judgeMoney("money", deposited, doubtful);
    if (log.none() && !nodes.restored.isEmpty()) judgeRestored(indexes);
  }

  /** A restored bank must come to rest with its indexes, and with what was paid in by its cut. */
  private void judgeRestored(Set<String> indexes) {
    long paid = 0;
    for (Turn.Taken taken : nodes.judge.takenIn(nodes.restored)) {
      if (!(taken.input() instanceof Asked) || taken.effects().status() != Receipt.REPLIED)
        continue;
      Message asked = taken.input().message();
      if (!asked.to().type().equals(SimulatedBank.NAME)) continue;
      if (asked.command().equals("Deposit")) paid += SimulatedBank.field(asked.body(), "amount");
      if (asked.command().startsWith(Repairs.SET)) paid++;
    }
    nodes.judged = Backups.COPY;
    driver.goUntil(() -> indexJudge.areBuilt(indexes), Duration.ofMillis(500), 120);
    nodes.drain(driver::go);
    if (nodes.judge.restoredTurns > 0) faults.count("restored_turn");
    if (sorts && log.none()) readRestoredRange();
    if (log.none()) indexJudge.judge(indexes);
    if (log.none()) judgeMoney("restore", paid, 0);
  }

  private void readRestoredRange() {
    List<Boolean> outcomes = new ArrayList<>();
    for (int attempt = 0; attempt < 10 && !outcomes.contains(true) && log.none(); attempt++) {
      outcomes.clear();
      readRange(chance, outcomes::add);
      driver.goUntil(() -> !outcomes.isEmpty(), Duration.ofMillis(100), 600);
    }
    log.check(
        outcomes.contains(true), "liveness: the sorted index of the restored bank cannot be read");
  }

  private void judgeMoney(String promise, long certain, long possible) {
    long money = 0;
    for (ScanRange.Item item : nodes.storedInAll(EntityKeys.records(SimulatedBank.NAME))) {
      StoredEntity stored = StoredEntity.decode(item.value());
      if (!stored.hasState()) continue;
      money += SimulatedBank.field(stored.state(), "balance");
      log.check(
          SimulatedBank.field(stored.state(), "migrations") == stored.version() - 1,
          "migration: %s was not migrated once",
          item.key());
    }
    for (Parked parked : nodes.parked()) {
      if (!parked.message().to().type().equals(SimulatedBank.NAME)) continue;
      log.check(!parked.error().contains("another activity"), "activity: %s", parked.error());
      if (parked.message().attached(Attachment.FailedActivity.class).isPresent())
        faults.count("activity_parked");
      else if (parked.error().contains("more hosts have ended")) faults.count("parked_as_suspect");
      else faults.count("parked");
      if (List.of("Deposit", "Lent").contains(parked.message().command()))
        money += SimulatedBank.field(parked.message().body(), "amount");
    }
    log.check(
        certain <= money && money <= certain + possible,
        "%s: the bank has %s, but %s were paid in, and %s more may have been",
        promise,
        money,
        certain,
        possible);
  }

  SimulationDriver.Totals totals() {
    List<EntityJudge.Told> told = nodes.judge.told();
    return new SimulationDriver.Totals(
        told.size(),
        told.stream().filter(each -> each.answer().isPresent()).count(),
        told.stream().filter(each -> each.answer().isEmpty() && each.mayBeApplied()).count(),
        driver.lostWrites(),
        0);
  }
}
