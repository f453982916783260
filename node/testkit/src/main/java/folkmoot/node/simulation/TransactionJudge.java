package folkmoot.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.node.store.SortedMapStateStore;
import folkmoot.node.store.StateStore;
import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.checker.check.CounterOrder;
import folkmoot.protocol.checker.check.CounterOrder.Access;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.engine.raft.RaftStrategy;
import folkmoot.protocol.hold.HoldCommand;
import folkmoot.protocol.hold.HoldRef;
import folkmoot.protocol.hold.HoldRules;
import folkmoot.protocol.hold.HoldState;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.store.HistoryPage;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.token.Point;
import folkmoot.protocol.watch.ChangeEvent;
import folkmoot.protocol.watch.Position;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Runs transactions and cuts on three partitions of a keyspace, and judges them. Beside the {@link
 * CounterUser}s, one user renews leases that are about to expire, and one has puts answered early.
 * Nodes are hit right after each kind of command, and old holds are sent once more.
 *
 * <p>{@code --strategy transactions} runs the counter workload of {@code moot check} on three
 * partitions. It adds bundles, scans, reads with a session token, leases that are renewed just as
 * they expire, and puts with {@code w=1}. A node may fail right after any step of the protocol, and
 * old requests for a <em>hold</em> (the lock of a transaction on its keys) arrive again.
 *
 * <p>Watches must see each change once, with its version. At the end every client must have its
 * answer, and no partition may be frozen or keep a hold or a commit decision.
 *
 * <p>Three of eight seeds begin with one of these scenarios without faults:
 *
 * <ul>
 *   <li>All disks are nearly full. Every hold must still end.
 *   <li>Reads that nobody answers take all places of {@code max-in-flight} at every node. Every
 *       hold must still end.
 *   <li>Eight clients run transactions on one key. A plain write of that key must still succeed.
 * </ul>
 */
final class TransactionJudge implements Workload {
  static final String KEYSPACE = "crossed";
  private static final int PARTITIONS = 3;

  private static final int USERS = 4;
  private static final byte[] ONE = {'1'};

  private record EarlyAnswer(String group, Point at) {}

  private final ServicesWorld world;
  private final HoldRules rules;
  private final Consumer<Voter> hit;
  private final Optional<LateCalls> late;
  private final SimulationDriver driver;
  private final List<Integer> growth;
  private final CounterOrder order = new CounterOrder();
  private final Set<CounterUser.Written> versions = new LinkedHashSet<>();
  private final List<CounterUser> users = new ArrayList<>();
  private final List<String> counters = new ArrayList<>();
  private final List<EarlyAnswer> answeredEarly = new ArrayList<>();
  private final Map<String, Integer> entriesSeen = new TreeMap<>();
  private final Map<String, Integer> commandsSeen = new TreeMap<>();
  private CrossWorld cross;
  private int leases;
  private boolean wasAway;
  private boolean aimsFaults = true;

  /**
   * @param hit may crash a node or cut it off
   * @param growth the numbers of partitions, from the first to the last
   */
  TransactionJudge(
      SimulationDriver driver,
      ServicesWorld world,
      HoldRules rules,
      Consumer<Voter> hit,
      List<Integer> growth) {
    this.driver = driver;
    this.growth = growth;
    this.late = driver.late;
    this.rules = rules;
    this.world = world;
    this.hit = hit;
  }

  /** The faults begin when the users have, since few transactions get through them. */
  @Override
  public void start() {
    create();
    driver.goUntil(() -> cross != null, Duration.ofMillis(100), 50);
    driver.go(Duration.ofSeconds(1));
  }

  /** Creates the keyspace, and then starts the users. */
  private void create() {
    Catalog catalog = world.catalogs().latest();
    if (catalog.find(KEYSPACE).isPresent()) {
      start(catalog.find(KEYSPACE).get(), Collections.max(growth));
      return;
    }
    KeyspaceSettings settings =
        new KeyspaceSettings(
            RaftStrategy.RAFT.strategy(), KeyspaceSettings.USUAL, growth.get(0), new TreeSet<>());
    world.tellCatalog(
        new CatalogRequest.Create(KEYSPACE, settings, CrossWorld.TIMEOUT, world.system().nobody()));
    world.within(100, this::create);
  }

  /** Returns what plays a scene after the start. Until then no node is hit after a command. */
  Workload calmly(CalmScenes.Scene scene, long reserveBytes) {
    aimsFaults = false;
    return () -> {
      if (cross != null) new CalmScenes(world, cross, reserveBytes, driver::go).play(scene);
      aimsFaults = true;
    };
  }

  private void start(Keyspace keyspace, int partitions) {
    cross =
        new CrossWorld(
            world.around(), world.cluster(), world.chance(), keyspace, partitions, rules);
    for (int counter = 0; counter < 2 * PARTITIONS; counter++)
      counters.add(cross.keyIn(counter % PARTITIONS, "c" + counter + "-"));
    for (int user = 0; user < USERS; user++)
      users.add(new CounterUser(world, cross, counters, order, versions, "user " + user, late));
    users.forEach(CounterUser::next);
    new CutUser(cross, UnaryOperator.identity(), this::onCut).next();
    lease();
    putEarly();
    followLogs();
  }

  private void onCut(long invoked, long returned, List<BackupRecord> records) {
    Map<String, Long> sums = new TreeMap<>();
    counters.forEach(counter -> sums.put(counter, 0L));
    records.forEach(record ->
        sums.computeIfPresent(record.key(), (key, none) -> CounterUser.sum(record.value())));
    order.answered(
        "cut at " + invoked / 1_000_000 + " ms",
        invoked,
        returned,
        sums.entrySet().stream()
            .map(each -> new Access(each.getKey(), false, each.getValue()))
            .toList());
  }

  /** A lease that a transaction has found and extended must be there afterwards. */
  private void lease() {
    if (world.isHealed()) return;
    String lease = cross.keyIn(world.chance().nextInt(2), "lease" + ++leases + "-");
    Transaction renewal =
        new Transaction(
            List.of(Comparison.of(lease, Comparison.Relation.EXISTS)),
            List.of(new Step.Extend(lease, Duration.ofDays(30).toMillis()), new Step.Get(note())),
            List.of(),
            1 << 10);
    cross.execute(
        new Operation.PutFor(lease, ONE, 5 + world.chance().nextInt(60), CrossWorld.MAJORITY),
        CrossWorld.OPTIONS,
        put ->
            cross.execute(
                new Operation.Transact(renewal, CrossWorld.MAJORITY),
                CrossWorld.OPTIONS,
                renewed -> {
                  if (renewed.clientReply().orElse(null) instanceof ClientReply.Ran ran
                      && ran.succeeded()) requireAlive(lease);
                  world.within(150, this::lease);
                }));
  }

  private void requireAlive(String lease) {
    world.count("lease_renewed");
    cross.execute(
        new Operation.Read(lease, ReadLevel.STRONG, 0),
        CrossWorld.OPTIONS,
        read ->
            world
                .log()
                .check(
                    !(read.clientReply().orElse(null) instanceof ClientReply.Absent),
                    "transactions: the renewed %s is gone",
                    lease));
  }

  private String note() {
    return cross.keyIn(PARTITIONS - 1, "note");
  }

  /** The short timeout keeps the put from waiting at the leader. */
  private void putEarly() {
    if (world.isHealed()) return;
    cross.execute(
        new Operation.Put(
            note(),
            ("\"" + GroupsWorld.FOR + cross.keyspace().groupOf(note()).id() + "\"").getBytes(UTF_8),
            new WriteConcern.Copies(1)),
        RequestOptions.of(Duration.ofMillis(250)),
        answer -> {
          if (answer instanceof Answer.Replied replied)
            for (String group : replied.seen().provisional())
              answeredEarly.add(new EarlyAnswer(group, replied.reply().seen()));
          world.within(100, this::putEarly);
        });
  }

  private void followLogs() {
    if (world.isHealed()) return;
    world.after(Duration.ofMillis(2), this::followLogs);
    for (Keyspace.Group group : begunGroups()) {
      List<LogEntry> committed = invariants(group).committed();
      for (LogEntry entry :
          committed.subList(
              entriesSeen.getOrDefault(group.id(), (int) group.parentSeal().index()),
              committed.size()))
        if (aimsFaults
            && History.change(entry).orElse(null) instanceof StoreCommand.Holding holding)
          onCommitted(group, entry, holding.command());
      entriesSeen.put(group.id(), committed.size());
    }
  }

  /** Each kind is hit about as often as the others, however rare it is. */
  private void onCommitted(Keyspace.Group group, LogEntry entry, HoldCommand command) {
    if (command instanceof HoldCommand.Decide decide && decide.others().isEmpty()) return;
    String kind = command.getClass().getSimpleName();
    if (world.chance().nextInt(commandsSeen.merge(kind, 1, Integer::sum)) < 2) {
      world.count("aimed_at_" + kind.toLowerCase(Locale.ROOT));
      boolean isAtSender = world.chance().nextBoolean();
      List<Voter> targets =
          world.cluster().members().stream()
              .map(machine -> machine.voter)
              .filter(voter ->
                  isAtSender ? voter.nodeId().equals(entry.clientId()) : group.isAt(voter.nodeId()))
              .toList();
      if (!targets.isEmpty()) hit.accept(targets.get(world.chance().nextInt(targets.size())));
    }
    if (command instanceof HoldCommand.Decide decide) {
      requireOrderOfWaits(decide.others());
      if (world.chance().nextInt(12) == 0) takeAway(decide.others().get(0).group(), group);
    }
    if (command instanceof HoldCommand.Freeze && world.chance().nextInt(12) == 0)
      world.cluster().members().stream()
          .filter(machine -> machine.voter.nodeId().equals(entry.clientId()))
          .forEach(machine -> world.cluster().machines().pause(machine, 1200));
    if (command instanceof HoldCommand.Hold hold
        && hold.home().isPresent()
        && world.chance().nextInt(15) == 0) sendLateCopy(group, hold);
  }

  /** Once, takes the majority of a partition away for long, if the home can keep its own. */
  private void takeAway(String other, Keyspace.Group home) {
    Keyspace.Group away = world.catalogs().latest().group(other).orElseThrow();
    List<SimulatedMachine> victims =
        world.cluster().members().stream()
            .filter(machine -> away.isAt(machine.voter.nodeId()))
            .sorted(Comparator.comparing(machine -> home.isAt(machine.voter.nodeId())))
            .limit(2)
            .toList();
    if (wasAway || home.isAt(victims.get(0).voter.nodeId())) return;
    wasAway = true;
    world.count("partition_away");
    victims.forEach(machine -> world.cluster().machines().crash(machine, 6000));
  }

  /** No deadlock is possible if a hold that may wait is answered before a higher one is sent. */
  private void requireOrderOfWaits(List<HoldRef> others) {
    for (int at = 1; at < others.size(); at++) {
      HoldRef lower = others.get(at - 1);
      boolean hasWaited =
          History.change(entryOf(lower)).orElseThrow() instanceof StoreCommand.Holding holding
              && ((HoldCommand.Hold) holding.command()).waits();
      StoreCommand higher = History.command(entryOf(others.get(at))).orElseThrow();
      if (hasWaited
          && higher instanceof StoreCommand.Once once
          && once.change() instanceof StoreCommand.After after)
        world
            .log()
            .check(
                after.seen().of(lower.group()).index() >= lower.id().index(),
                "deadlock: %s has waited beside %s",
                lower,
                others.get(at));
    }
  }

  private LogEntry entryOf(HoldRef hold) {
    return world
        .invariants()
        .find(hold.group())
        .orElseThrow()
        .committed()
        .get((int) hold.id().index() - 1);
  }

  private void sendLateCopy(Keyspace.Group group, HoldCommand.Hold hold) {
    Operation copy =
        new Operation.Holding(
            new HoldCommand.Hold(
                hold.nonce() + 1, hold.share(), hold.home(), hold.coordinator(), 0, true),
            CrossWorld.MAJORITY);
    world.count("late_hold");
    cross.<Answer>ask(
        CrossWorld.TIMEOUT,
        (store, answer) -> store.submit(group.id(), copy, CrossWorld.OPTIONS, answer),
        any -> {});
  }

  private List<Keyspace.Group> begunGroups() {
    return world.catalogs().latest().find(KEYSPACE).orElseThrow().groups().stream()
        .filter(group -> world.invariants().find(group.id()).isPresent())
        .toList();
  }

  private RaftInvariants invariants(Keyspace.Group group) {
    return world.invariants().find(group.id()).orElseThrow();
  }

  /** Returns what must end once all is healed. */
  @Override
  public List<String> unfinished() {
    if (cross == null) return List.of("the keyspace is not created");
    List<String> open = new ArrayList<>();
    if (!users.stream().allMatch(CounterUser::isDone)) open.add("a user has no answer");
    for (Keyspace.Group group : begunGroups()) {
      HoldState left = invariants(group).snapshots().model().holds();
      if (!left.isEmpty()) open.add(group.id() + " has " + left);
    }
    return List.copyOf(open);
  }

  @Override
  public void judge() {
    order.judge().forEach(wrong -> world.log().violated("strict serializability: %s", wrong));
    for (EarlyAnswer early : answeredEarly) {
      RaftInvariants ofNote = world.invariants().find(early.group()).orElseThrow();
      Point at = early.at();
      world
          .log()
          .check(
              at.index() > ofNote.committed().size()
                  || ofNote.committed().get((int) at.index() - 1).term() != at.term()
                  || ofNote
                      .outcome(at.index())
                      .filter(outcome -> outcome.kind().mayBeTriedAgain())
                      .isEmpty(),
              "transactions: the put at %s was answered early, and then refused",
              at);
    }
    Set<CounterUser.Written> watched = new HashSet<>();
    Map<String, Long> sums = new TreeMap<>();
    for (Keyspace layout : world.catalogs().layouts(KEYSPACE).values())
      for (Keyspace.Group group : layout.groups()) watch(invariants(group), sums, watched);
    for (CounterUser.Written written : versions)
      world.log().check(watched.contains(written), "watch: no event has %s", written);
  }

  /**
   * Collects the events of the counters that a log gives. Each sum must come once, in its order.
   */
  private void watch(RaftInvariants group, Map<String, Long> sums, Set<CounterUser.Written> into) {
    List<LogEntry> log = group.committed();
    try (StateStore store = SortedMapStateStore.open(group.snapshots().model().beginning())) {
      for (LogEntry entry : log.subList((int) store.appliedIndex(), log.size())) {
        store.apply(List.of(StateStore.Change.of(entry)));
        for (StateStore.ChangePage page :
            store.changes(Position.behind(entry.index() - 1), 1 << 20).pages())
          for (ChangeEvent event : HistoryPage.decode(page.first(), page.changes())) {
            if (event.position().index() != entry.index() || !counters.contains(event.key()))
              continue;
            long sum = sums.merge(event.key(), 1L, Long::sum);
            world
                .log()
                .check(
                    CounterUser.sum(event.value()) == sum, "watch: %s should have %d", event, sum);
            into.add(new CounterUser.Written(event.key(), sum, event.version()));
          }
      }
    }
  }
}
