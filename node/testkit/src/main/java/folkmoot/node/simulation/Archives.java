package folkmoot.node.simulation;

import folkmoot.gateway.client.StoreClient;
import folkmoot.gateway.services.ServiceClient;
import folkmoot.node.archive.Archive;
import folkmoot.node.archive.ArchiveFiles;
import folkmoot.node.archive.ArchivePoint;
import folkmoot.node.archive.ArchiveReader;
import folkmoot.node.archive.ArchiveSettings;
import folkmoot.node.archive.PointName;
import folkmoot.node.journal.JournalSettings;
import folkmoot.node.simulation.SimulatedTarget.Health;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.node.time.Clock;
import folkmoot.protocol.archive.ArchiveRule;
import folkmoot.protocol.backup.ArchiveStatus;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.stream.StreamEvent;
import folkmoot.protocol.stream.StreamRule;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** Runs the log archive on a target that fails, and has random points judged. */
final class Archives implements Workload {
  static final String FEED = "feed";
  static final String LEDGER = "ledger";
  static final String OFFSET = "offset";

  private static final Duration STEP = Duration.ofMillis(100);
  private static final Duration GREATEST_AGE = Duration.ofSeconds(30);
  private static final Duration GREATEST_AGE_BESIDE_A_SLOW_DISK = Duration.ofSeconds(45);

  /** A journal whose limit holds the writes of less time loses them between two rounds. */
  private static final Duration SHORTEST_JOURNAL = Duration.ofSeconds(2);

  private static final Duration SLOWEST_COMMIT = Duration.ofSeconds(2);

  /** Says what was committed when an archiver read the catalog, as a round does first and last. */
  private record Moment(
      Clock clock,
      long wallMillis,
      long nanos,
      Duration soundTime,
      Map<String, Integer> committed) {
    /** Returns the time of the node at that moment, less what it has been set back since. */
    long correctedMillis() {
      return Math.min(
          wallMillis, clock.wallMillis() - Math.ceilDiv(clock.nanos() - nanos, 1_000_000));
    }
  }

  private final GroupsSimulation run;
  private final ServicesWorld world;
  private final SimulatedTarget target;
  private final ArchiveSettings settings;
  private final Map<PointName, Long> storedMillis = new HashMap<>();
  private boolean hasLostFile;
  private boolean hasLostPoint;
  private boolean sparesTarget;
  private boolean hasShortJournal;

  /** Counts the time without any fault, of the cluster or of the target. */
  private Duration soundTime = Duration.ZERO;

  /** Is the sound time at which the newest complete point was read. */
  private Duration newestPoint = Duration.ZERO;

  private int completePoints;

  /** The nodes must not have started. */
  Archives(GroupsSimulation run) {
    this.run = run;
    world = run.worldOf("archive");
    target = new SimulatedTarget(run.world);
    settings =
        new ArchiveSettings(
            Duration.ofMillis(any(List.of(150, 400, 1000))),
            Duration.ofSeconds(any(List.of(1, 5, 600))),
            any(List.of(1, 512 << 10, 1 << 30)),
            Duration.ofMillis(any(List.of(4, 30, 300))),
            any(List.of(256, 4096, 4 << 20)));
    target.onDeleted = name -> pointOf(name).ifPresent(this::onDeleted);
    run.cluster.onEnvironment = this::equip;
  }

  /**
   * After its real rests, an archiver takes few cuts under faults. So most seeds shorten them at
   * first. A slow disk could not bear so many cuts and a move for ever.
   */
  static ArchiveRule ruleOf(SimulationDriver run, ArchiveRule planned) {
    if (!planned.equals(ArchiveRule.STANDARD) || run.lots.isEvery(11)) return planned;
    return new ArchiveRule() {
      @Override
      public Duration restAfter(Duration pause) {
        return run.nowNanos() - run.beganNanos < 20_000_000_000L ? pause : planned.restAfter(pause);
      }
    };
  }

  private <T> T any(List<T> choices) {
    return choices.get(world.chance().nextInt(choices.size()));
  }

  @SuppressWarnings("ReferenceEquality") // Others make equal reads.
  private void equip(SimulatedEnvironment node) {
    Moment[] firstAndLast = new Moment[2];
    node.passesGateway =
        submit -> {
          boolean isFirst = submit.operation() == Archive.READ_CATALOG;
          if (isFirst || submit.operation() == Archive.READ_CATALOG_AGAIN) {
            Map<String, Integer> committed = new HashMap<>();
            run.invariants.all().forEach((id, of) -> committed.put(id, of.committed().size()));
            Clock clock = run.cluster.running(node.machine).actors.clock;
            firstAndLast[isFirst ? 0 : 1] =
                new Moment(clock, clock.wallMillis(), clock.nanos(), soundTime, committed);
          }
          return true;
        };
    node.archive =
        Optional.of(
            new Archive.Setup(
                settings, target, call -> execute(call, firstAndLast[0], firstAndLast[1]), ""));
  }

  private void execute(Runnable call, Moment begin, Moment end) {
    target.execute(() -> {
      target.onStored =
          file -> {
            run.log.check(
                !file.endsWith("-fork") || mayFork(),
                "archive: %s marks a fork of one cluster",
                file);
            pointOf(file)
                .ifPresent(name -> world.after(Duration.ZERO, () -> onStored(name, begin, end)));
          };
      call.run();
    });
  }

  private static Optional<PointName> pointOf(String path) {
    return PointName.parse(path.substring(path.indexOf('/') + 1));
  }

  @Override
  public void start() {
    run.log.note("the archive has %s", settings);
    project();
    disturb();
    if (settings.maxLogBytes() <= run.conditions.journal().retainedBytes())
      followJournals(Map.of());
  }

  private void followJournals(Map<SimulatedMachine, List<String>> before) {
    if (world.isHealed()) return;
    Map<SimulatedMachine, List<String>> now = new HashMap<>();
    run.cluster.members().forEach(each -> now.put(each, each.disk().files().segmentNames()));
    hasShortJournal =
        before.entrySet().stream()
            .anyMatch(was ->
                !was.getValue().isEmpty()
                    && Collections.disjoint(
                        was.getValue(), now.getOrDefault(was.getKey(), was.getValue())));
    world.after(SHORTEST_JOURNAL, () -> followJournals(now));
  }

  /** Stores an offset after each event. Few of these writes cross partitions, so cuts are rare. */
  private void project() {
    if (world.isHealed()) return;
    world.within(200, this::project);
    List<Step> steps = new ArrayList<>(List.of(new Step.Increment(OFFSET, 1)));
    if (world.chance().nextInt(5) == 0) steps.add(new Step.Increment("n" + world.nowMillis(), 1));
    List<byte[]> event = List.of(StreamEvent.proposed("event", Counters.encode(1)));
    write(
        FEED,
        StreamRule.STANDARD.append("stream", Optional.empty(), event),
        () -> write(LEDGER, new Transaction(List.of(), steps, List.of(), 0), () -> {}));
  }

  private void write(String name, Transaction write, Runnable then) {
    StoreClient store = world.anyNode().map(node -> node.actors.client).orElse(null);
    if (store == null) return;
    var options = new TreeMap<>(Map.of("content", name.equals(FEED) ? "streams" : "keys"));
    var wanted =
        new KeyspaceSettings(
            "raft",
            KeyspaceSettings.USUAL,
            name.equals(FEED) ? 1 : 2,
            new TreeSet<>(),
            Optional.empty(),
            options);
    Keyspace keyspace = store.keyspaces().find(name).orElse(null);
    if (keyspace == null)
      world.tellCatalog(
          new CatalogRequest.Create(name, wanted, CrossWorld.TIMEOUT, world.system().nobody()));
    else
      store.execute(
          keyspace,
          ServiceClient.write(write),
          CrossWorld.OPTIONS,
          told ->
              told.clientReply()
                  .filter(ClientReply.Ran.class::isInstance)
                  .ifPresent(ran -> then.run()));
  }

  /** The last fault of the target lasts until the cluster has come to rest without it. */
  private void disturb() {
    if (world.isHealed()) return;
    world.within(run.lots.sometimes("long outages", 10_000, 1500), this::disturb);
    if (!sparesTarget) drawHealth();
  }

  private void drawHealth() {
    boolean isSound = target.contents.isEmpty() || world.chance().nextInt(3) == 0;
    target.health = isSound ? Health.SOUND : any(List.of(Health.values()));
    world.count("target_" + target.health.name().toLowerCase(Locale.ROOT));
    if (isSound || run.lots.sometimes("lost files", false, true)) return;
    hasLostFile = true;
    String lost = any(List.copyOf(target.contents.keySet()));
    hasLostPoint |= pointOf(lost).isPresent();
    target.contents.remove(lost);
  }

  /** A survivor may lack the last points, and a lost point may be the link between two terms. */
  private boolean mayFork() {
    return run.cluster.hasLostMajority() || hasLostPoint;
  }

  /** Judges the age of the newest point until all is healed. The load and a slow disk go on. */
  void followAge(BackgroundWork work) {
    if (world.isHealed()) return;
    world.after(STEP, () -> followAge(work));
    if (!hasPromise(work) || run.cluster.machines().hasFaultSince(run.nowNanos() - STEP.toNanos()))
      newestPoint = soundTime;
    else if (target.health == Health.SOUND) soundTime = soundTime.plus(STEP);
    Duration age = soundTime.minus(newestPoint);
    Duration limit =
        run.plan.has(WorkloadKind.SLOW_DISK) ? GREATEST_AGE_BESIDE_A_SLOW_DISK : GREATEST_AGE;
    if (age.compareTo(limit) > 0)
      run.log.check(false, "archive: the newest point is %s s old: %s", age.toSeconds(), status());
  }

  /**
   * Returns false in the cases that docs/backup-reference.md excepts. A journal may be too short
   * for one round. And a cut needs a majority that can commit twice in 4 s.
   */
  private boolean hasPromise(BackgroundWork work) {
    return !hasShortJournal
        && work.haveAllMajorities((group, copy) ->
            Optional.ofNullable(run.invariants.all().get(group))
                .filter(of -> of.diskWaitOf(copy).compareTo(SLOWEST_COMMIT) > 0)
                .isEmpty());
  }

  /**
   * Lets the load go on until a sound target has two further points. The judge limits that time.
   */
  void awaitPoints(BackgroundWork work) {
    sparesTarget = true;
    target.health = Health.SOUND;
    int wanted = completePoints + 2;
    work.await(() -> completePoints >= wanted || !hasPromise(work));
    if (completePoints >= wanted) world.count("point_under_load");
    drawHealth();
  }

  private Optional<ArchiveStatus> status() {
    return world.anyNode().flatMap(node -> node.actors.archive()).map(Archive::status);
  }

  private boolean hasExpired(PointName point) {
    long limit = world.nowMillis() - settings.keep().toMillis();
    return storedMillis.keySet().stream()
        .filter(later -> later.isComplete() && later.id().compareTo(point.id()) > 0)
        .anyMatch(later -> storedMillis.get(later) < limit);
  }

  private void onDeleted(PointName point) {
    world.count("point_expired");
    run.log.check(hasExpired(point), "archive: %s is deleted too early", point.file());
  }

  private void onStored(PointName name, Moment begin, Moment end) {
    storedMillis.putIfAbsent(name, world.nowMillis());
    if (name.isComplete()) {
      completePoints++;
      newestPoint = Collections.max(List.of(newestPoint, begin.soundTime()));
    }
    boolean hasTime = name.timeMillis() >= end.correctedMillis() || run.late.isPresent();
    run.log.check(hasTime, "archive: %s is dated before its reads", name.file());
    read(() -> {
      ArchivePoint point = target.files.read(name);
      for (Keyspace.Group group : point.catalog().groups()) {
        String id = group.id();
        if (run.cluster.hasLostMajority() || !point.whole().contains(Keyspace.nameOf(id))) continue;
        long index = point.partitions().get(id).last().index();
        boolean isInRound =
            begin.committed().getOrDefault(id, 0) <= index && index <= end.committed().get(id);
        run.log.check(isInRound, "archive: %s has %s as of another time", name.file(), id);
      }
      boolean followsSplit =
          point.partitions().entrySet().stream()
              .anyMatch(each ->
                  each.getValue().buildsOnParent()
                      && point.whole().contains(Keyspace.nameOf(each.getKey())));
      if (followsSplit) world.count("point_after_split");
      else if (world.chance().nextInt(world.isHealed() ? 30 : 3) > 0) return;
      new PointJudge(run, point).judge(target.files);
      if (!world.isHealed() && !point.whole().isEmpty()) world.count("point_replayed");
      reader().check(done -> {});
    });
  }

  private interface Reading {
    void run() throws IOException;
  }

  /** Returns false if the archive is refused, which only a lost file excuses. */
  private boolean read(Reading reading) {
    try {
      reading.run();
      return true;
    } catch (IOException | RuntimeException failed) {
      world.count("point_refused");
      run.log.check(hasLostFile && failed instanceof ArchiveFiles.Damaged, "archive: %s", failed);
      return false;
    }
  }

  private ArchiveReader reader() throws IOException {
    boolean chooses = mayFork() && ArchiveReader.isForked(target.files);
    Optional<Long> newestHistory =
        target.contents.keySet().stream()
            .filter(file -> chooses && (file.contains("/points/") || file.contains("/latest/")))
            .map(file -> Long.valueOf(file.split("[/-]", -1)[2]))
            .max(Comparator.naturalOrder());
    return new ArchiveReader(
        target.files, run.plan.nodes().archive(), newestHistory, Runnable::run);
  }

  private void replay(PointName name) throws IOException {
    new PointJudge(run, target.files.read(name)).judge(target.files);
  }

  @Override
  public void judge() {
    run.await(this::largeJournals, SimulationDriver.SETTLE_SECONDS);
    target.health = Health.SOUND;
    read(() -> {
      if (!reader().points().isEmpty()) replay(any(reader().points()));
    });
    long healed = world.nowMillis() + 1000;

    for (int second = 0; run.log.none() && !hasPointAfter(healed); second++) {
      run.log.check(
          second < SimulationDriver.SETTLE_SECONDS, "archive: no new point comes: %s", status());
      run.go(Duration.ofSeconds(1));
    }
    read(() -> reader().check(done -> {}));
    if (run.plan.has(WorkloadKind.RECOVERY)) return;
    // The nodes learn from the next bookmarks which logs the archive no longer needs.
    run.go(Duration.ofSeconds(2));
    run.inspectJournals();
  }

  private boolean hasPointAfter(long millis) {
    return storedMillis.keySet().stream()
        .max(Comparator.comparing(PointName::id))
        .filter(last ->
            last.isComplete() && storedMillis.get(last) > millis && read(() -> replay(last)))
        .isPresent();
  }

  private List<String> largeJournals() {
    JournalSettings journal = run.conditions.journal();
    long most = Math.max(settings.maxLogBytes(), journal.retainedBytes()) / journal.segmentBytes();
    return run.cluster.members().stream()
        .filter(each -> each.isAlive() && each.disk().files().segments() > most)
        .map(machine -> "the journal of " + machine + " is over its limit")
        .toList();
  }
}
