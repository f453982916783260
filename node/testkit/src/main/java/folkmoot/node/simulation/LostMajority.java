package folkmoot.node.simulation;

import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.node.simulation.machine.ViolationLog;
import folkmoot.node.store.AppliedPoint;
import folkmoot.node.store.StateStore;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.raft.Configuration;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.saga.Saga;
import folkmoot.protocol.saga.SagaCodec;
import folkmoot.protocol.saga.SagaStore;
import folkmoot.protocol.split.Seal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Ends the faults with the loss of a majority of the disks, and recovers as the manual says. That
 * loses acknowledged writes, so all other judges end with the loss.
 *
 * <p>On some seeds a damaged disk is among the survivors, whether its node knows of that or not. On
 * others the survivor has missed a split, and the {@link RescueJudge} checks its children.
 */
final class LostMajority implements Workload {
  private static final Duration TIMEOUT = Duration.ofSeconds(4);
  private static final List<String> ESSENTIAL =
      List.of(Keyspace.SYSTEM, Keyspace.DEFAULT, Keyspace.SERVICES);
  private static final ScanRange SAGAS =
      new ScanRange(SagaStore.UNFINISHED, Optional.empty(), Integer.MAX_VALUE, Integer.MAX_VALUE);

  private final GroupsSimulation run;
  private final RaftCluster cluster;
  private final Random chance;

  /** The last entry of each group that any surviving copy had applied. */
  private final Map<String, AppliedPoint> applied = new TreeMap<>();

  /** Is the same, but ends at a seal: children continue their parent's log from there. */
  private final Map<String, AppliedPoint> inherited = new TreeMap<>();

  /** These groups cannot be dropped, and damage had left them no sound copy before the loss. */
  private final SortedSet<String> withoutSoundCopy = new TreeSet<>();

  private final boolean sparesDamaged;
  private final boolean missesSplit;
  private SimulatedMachine survivor;
  private boolean isBeyondRecovery;

  LostMajority(GroupsSimulation run) {
    this.run = run;
    this.cluster = run.cluster;
    this.chance = run.lots.of("lost majority", 0);
    this.sparesDamaged = run.plan.harmsDisks() && run.lots.of("damaged survivor", 0).nextInt(3) > 0;
    this.missesSplit = run.lots.of("missed split", 0).nextBoolean();
    cluster.rescue = Optional.of(new RescueJudge(cluster));
  }

  @Override
  public void start() {
    Optional<SimulatedMachine> late = awaitLoss();
    List<SimulatedMachine> machines = new ArrayList<>(cluster.members());
    Collections.shuffle(machines, chance);
    late.filter(machines::remove).ifPresent(machines::addFirst);
    run.goUntil(() -> !survivors(machines).isEmpty(), Duration.ofMillis(50), 1200);
    List<SimulatedMachine> survivors =
        survivors(machines).isEmpty() ? survivorsOfDamage(machines) : survivors(machines);
    if (!run.log.none()) return;
    run.clients.forEach(ClientLoop::stop);
    run.log.keepOnly(
        List.of("recovery", "failure", "no storm", "nonce", "field", "version", "archive"));
    survivor = survivors.get(0);
    if (sparesDamaged)
      damageOneOf(machines.stream().filter(each -> !survivors.contains(each)).toList());
    cluster.loseMajority();
    Configuration members = Configuration.of(cluster.memberDisks());
    for (SimulatedMachine machine : machines) {
      boolean isNeeded = members.isVoter(machine.voter) && !members.isQuorum(cluster::isGone);
      boolean isTaken = machine.disk().isDamaged() ? !sparesDamaged : isNeeded;
      if (survivors.contains(machine) || !isTaken) continue;
      cluster.machines().crash(machine);
      machine.staysDown();
      if (chance.nextInt(3) == 0) cluster.machines().wipe(machine);
    }
    inFlight().forEach(open -> run.faults.count("lost_with_" + ViolationLog.kind(open)));
  }

  /** Runs until the moment of the loss, and returns the node that has missed a split, if any. */
  private Optional<SimulatedMachine> awaitLoss() {
    Duration faulty = run.plan.faulty().minusMillis(chance.nextInt(3000));
    if (missesSplit && run.plan.has(WorkloadKind.SPLITS)) return missSplit(faulty);
    run.go(faulty);
    String step = chance.nextInt(3) == 0 ? "split_switching" : "split_swapped";
    if (run.plan.has(WorkloadKind.BACKUPS) && chance.nextBoolean()) await("restored_under_load");
    if (run.plan.has(WorkloadKind.REPAIRS) && chance.nextBoolean()) await("node_repaired");
    if (run.plan.has(WorkloadKind.SPLITS)) await(step);
    return Optional.empty();
  }

  /** Crashes a replica at the switch of a split, and waits until it has heard of the children. */
  private Optional<SimulatedMachine> missSplit(Duration faulty) {
    Supplier<Optional<Keyspace>> switching =
        () ->
            cluster.latestCatalog().keyspaces().values().stream()
                .filter(keyspace -> keyspace.splits().isSwitching())
                .findFirst();
    run.goUntil(() -> switching.get().isPresent(), Duration.ofMillis(1), (int) faulty.toMillis());
    run.faults.calmDown();
    run.goUntil(() -> switching.get().isPresent(), Duration.ofMillis(1), 10_000);
    Keyspace keyspace = switching.get().orElse(null);
    if (keyspace == null) return Optional.empty();
    List<Voter> copies = List.copyOf(keyspace.groups().getFirst().members());
    SimulatedMachine late = cluster.member(copies.get(chance.nextInt(copies.size())));
    if (!late.isAlive()) return Optional.empty();
    cluster.machines().crash(late, 3000);
    run.goUntil(
        () ->
            cluster
                .node(late)
                .flatMap(node -> node.actors.keyspaces.find(keyspace.name()))
                .filter(known -> known.number() > keyspace.number())
                .isPresent(),
        Duration.ofMillis(1),
        8000);
    // The children may get entries of their own, and some of them their states.
    run.go(Duration.ofMillis(chance.nextInt(200)));
    return Optional.of(late);
  }

  /** Damage is soon repaired, so few losses would meet any. A restart finds some of it. */
  private void damageOneOf(List<SimulatedMachine> machines) {
    for (SimulatedMachine machine : machines) {
      if (cluster.isAnyDamaged() || !cluster.memberDisks().contains(machine.voter)) continue;
      boolean isHit =
          chance.nextBoolean()
              ? cluster.rot(machine, chance)
              : cluster.rotState(machine, choices -> choices - 1);
      if (isHit && machine.isAlive() && chance.nextBoolean())
        cluster.machines().crash(machine, 100);
    }
    if (cluster.isAnyDamaged()) run.faults.count("damaged_survivor");
  }

  /** Under all faults, few seeds come so far before the loss. */
  private void await(String event) {
    run.faults.calmDown();
    run.goUntil(() -> cluster.machines().counts().containsKey(event), Duration.ofMillis(20), 500);
  }

  /** The manual promises nothing without a sound copy of what cannot be dropped. */
  private List<SimulatedMachine> survivors(List<SimulatedMachine> machines) {
    Function<List<String>, Optional<SimulatedMachine>> first =
        kept -> machines.stream().filter(machine -> keeps(machine, kept)).findFirst();
    Optional<SimulatedMachine> one = first.apply(List.of(Keyspace.DEFAULT, Keyspace.SERVICES));
    if (one.isPresent() || run.plan.harmsDisks()) return one.stream().toList();
    // Keyspaces with few copies may have no node in common. Two of five nodes are a minority, too.
    return first
        .apply(List.of(Keyspace.DEFAULT))
        .flatMap(a -> first.apply(List.of(Keyspace.SERVICES)).map(b -> List.of(a, b)))
        .filter(both -> cluster.memberDisks().size() >= 5)
        .orElse(List.of());
  }

  /**
   * Damage beside a lost disk may leave no node with all that cannot be dropped. Then a sound copy
   * of each such group survives, or else its damaged ones, which the recovery must name.
   */
  private List<SimulatedMachine> survivorsOfDamage(List<SimulatedMachine> machines) {
    run.faults.count("no_sound_node");
    Set<SimulatedMachine> survivors = new LinkedHashSet<>();
    for (String group : groups()) {
      if (!ESSENTIAL.contains(Keyspace.nameOf(group))) continue;
      List<SimulatedMachine> keepers =
          machines.stream()
              .filter(machine -> cluster.memberDisks().contains(machine.voter))
              .filter(machine -> store(machine, group).isPresent() || isDamaged(machine, group))
              .toList();
      Optional<SimulatedMachine> sound =
          keepers.stream()
              .filter(machine -> !isDamaged(machine, group))
              .filter(machine -> store(machine, group).orElseThrow().appliedIndex() > 0)
              .findFirst();
      List<SimulatedMachine> kept =
          sound
              .map(List::of)
              .orElse(keepers.stream().filter(machine -> isDamaged(machine, group)).toList());
      if (sound.isEmpty()) withoutSoundCopy.add(group);
      if (run.log.none()) run.log.check(!kept.isEmpty(), "liveness: no member runs %s", group);
      survivors.addAll(kept);
    }
    if (run.log.none()) run.log.check(cluster.isAnyDamaged(), "liveness: no sound member runs");
    return List.copyOf(survivors);
  }

  private boolean isDamaged(SimulatedMachine machine, String group) {
    return !machine.isLost()
        && cluster
            .latestCatalog()
            .anyGroup(group)
            .filter(known -> known.isAt(machine.voter.nodeId()))
            .filter(known -> machine.disk().isDamaged(known.storageOn(machine.voter)))
            .isPresent();
  }

  private boolean keeps(SimulatedMachine machine, List<String> kept) {
    return !machine.disk().isDamaged()
        && cluster.memberDisks().contains(machine.voter)
        && cluster.latestCatalog().find(Keyspace.DEFAULT).isPresent()
        && groups().stream()
            .filter(group -> kept.contains(Keyspace.nameOf(group)))
            .allMatch(
                group -> store(machine, group).filter(copy -> copy.appliedIndex() > 0).isPresent());
  }

  @Override
  public void settle() {
    run.go(Duration.ofMillis(1 + chance.nextInt(3000)));
    repeat(30, this::recover);
    // Hidden damage may be found only now, in a copy that has taken over. A restart finds it.
    if (cluster.isAnyDamaged() && !isBeyondRecovery) {
      for (SimulatedMachine machine : cluster.members())
        if (machine.disk().isDamaged() && machine.isAlive()) cluster.machines().crash(machine, 100);
      run.go(Duration.ofSeconds(3));
      repeat(30, this::recover);
    }
    if (!isBeyondRecovery) repeat(SimulationDriver.SETTLE_SECONDS, this::addNodes);
  }

  private List<String> recover() {
    for (String group : groups())
      for (StateStore copy : copies(group))
        if (copy.appliedIndex() > applied.getOrDefault(group, AppliedPoint.START).index())
          noteApplied(group, copy);
    SortedSet<String> lost = new TreeSet<>();
    for (SimulatedMachine machine : cluster.members())
      if (machine.isLost()) lost.add(machine.voter.nodeId());
    CatalogReply reply = ask(to -> new CatalogRequest.Recover(lost, false, TIMEOUT, to));
    while (reply instanceof CatalogReply.NodeRefused refused
        && lost.removeIf(nodeId -> refused.message().equals(nodeId + " is no member")))
      reply = ask(to -> new CatalogRequest.Recover(lost, false, TIMEOUT, to));
    if (followsAdvice(reply)) return List.of("it gets " + reply);
    isBeyondRecovery = withoutSoundCopy.stream().anyMatch(refusal(reply));
    if (isBeyondRecovery) {
      run.faults.count("recovery_refused");
      return List.of();
    }
    if (!(reply instanceof CatalogReply.Recovered recovered)) return List.of("it gets " + reply);
    run.faults.count("majority_recovered");
    for (CatalogReply.Survivor each : recovered.groups()) {
      if (each.replica().isPresent()) continue;
      run.log.check(
          each.damage().isPresent() || !applied.containsKey(each.group()),
          "recovery: it overlooks a copy: %s",
          each);
      run.faults.count("group_without_survivor");
      String name = Keyspace.nameOf(each.group());
      ask(to -> new CatalogRequest.Drop(name, TIMEOUT, to));
      if (cluster.latestCatalog().find(name).isPresent()) return List.of(name + " is not dropped");
    }
    return cluster.memberDisks().stream().filter(cluster::isGone).map(Voter::toString).toList();
  }

  /** Tells whether a reply names a damaged copy of a group, and says what the operator must do. */
  private Predicate<String> refusal(CatalogReply reply) {
    List<String> advice = adviceIn(reply);
    return group ->
        cluster.members().stream()
            .filter(machine -> isDamaged(machine, group))
            .map(machine -> group + ", on " + machine.voter.nodeId() + ", is damaged")
            .anyMatch(named ->
                advice.stream()
                    .anyMatch(text -> text.contains(named) && text.contains("into a new cluster")));
  }

  private static List<String> adviceIn(CatalogReply reply) {
    List<String> advice = new ArrayList<>(List.of(reply.toString()));
    if (reply instanceof CatalogReply.Recovered recovered)
      for (CatalogReply.Survivor each : recovered.groups())
        each.damage().ifPresent(damage -> advice.add(damage.advice(each.group())));
    return advice;
  }

  /** Gives up the disk that a reply names as damaged, if an older copy can then go on. */
  private boolean followsAdvice(CatalogReply reply) {
    List<String> advice = adviceIn(reply);
    for (SimulatedMachine machine : cluster.members()) {
      String nodeId = machine.voter.nodeId();
      if (advice.stream().noneMatch(text -> text.contains(nodeId + ", is damaged"))) continue;
      run.faults.count("damaged_copy_named");
      run.log.check(machine.disk().isDamaged(), "recovery: %s is not damaged: %s", machine, reply);
      if (advice.stream().noneMatch(text -> text.contains("with " + nodeId + " as lost"))) continue;
      cluster.machines().crash(machine);
      machine.staysDown();
      applied.clear();
      inherited.clear();
      return true;
    }
    return false;
  }

  private void noteApplied(String group, StateStore copy) {
    long index = copy.appliedIndex();
    AppliedPoint last = new AppliedPoint(index, AcknowledgedCopy.termAt(copy.termStarts(), index));
    Seal seal = copy.split().seal();
    applied.put(group, last);
    inherited.put(group, seal.index() == 0 ? last : new AppliedPoint(seal.index(), seal.term()));
  }

  private List<String> addNodes() {
    List<String> open = new ArrayList<>();
    for (SimulatedMachine machine : cluster.members()) {
      if (cluster.memberDisks().contains(machine.voter)) continue;
      boolean isShutOut = cluster.latestCatalog().disks().objectionTo(machine.voter).isPresent();
      if (machine.isLost() || (isShutOut && !cluster.isNew(machine.voter)))
        cluster.machines().wipe(machine);
      open.add(
          machine
              + " gets "
              + ask(to -> new CatalogRequest.AddNode(machine.voter.nodeId(), TIMEOUT, to)));
    }
    return open;
  }

  @Override
  public void judge() {
    if (isBeyondRecovery) return;
    // An open circuit breaker lets only one call a minute through.
    repeat(300, this::inFlight);
    repeat(SimulationDriver.SETTLE_SECONDS, this::writeToAll);
    for (String group : groups()) {
      // Timers and expiring keys go on writing, so the copies are equal only now and then.
      run.goUntil(() -> copiesAgree(group), Duration.ofMillis(20), 3000);
      if (run.log.none()) run.log.check(copiesAgree(group), "recovery: copies of %s differ", group);
    }
    applied.forEach((group, last) -> {
      Optional<String> heir = cluster.latestCatalog().heirOf(group);
      AppliedPoint point = heir.isPresent() ? inherited.get(group) : last;
      for (StateStore copy : copies(heir.orElse(group)))
        if (run.log.none()) run.log.check(has(copy, point), "recovery: %s lacks %s", group, point);
    });
  }

  /** Logs with the same term at an index are equal up to it (Raft §5.3). */
  private static boolean has(StateStore copy, AppliedPoint point) {
    return AcknowledgedCopy.termAt(copy.termStarts(), point.index()) == point.term()
        && copy.appliedIndex() >= point.index();
  }

  private boolean copiesAgree(String group) {
    return copies(group).size()
            == cluster.latestCatalog().anyGroup(group).orElseThrow().members().size()
        && copies(group).stream()
                .map(copy -> List.of(copy.appliedIndex(), copy.contentHash()))
                .distinct()
                .count()
            == 1;
  }

  private List<String> writeToAll() {
    List<String> open = groups();
    open.remove(Keyspace.SYSTEM);
    Operation put = new Operation.Put("recovered", new byte[] {'1'}, CrossWorld.MAJORITY);
    for (String group : List.copyOf(open))
      cluster
          .node(survivor)
          .ifPresent(node ->
              node.actors.client.submit(
                  group,
                  put,
                  CrossWorld.OPTIONS,
                  answer -> {
                    if (answer.clientReply().orElse(null) instanceof ClientReply.Written)
                      open.remove(group);
                  }));
    run.goUntil(open::isEmpty, Duration.ofMillis(50), 40);
    return open.stream().map(group -> group + " takes no write").toList();
  }

  /** A stuck saga has ended: it waits for an operator. */
  private List<String> inFlight() {
    List<String> open = new ArrayList<>();
    cluster.entities.ifPresent(all -> all.unfinished().forEach(key -> open.add("message: " + key)));
    for (Keyspace keyspace : cluster.latestCatalog().keyspaces().values())
      if (keyspace.splits().running().isPresent()) open.add("split: " + keyspace.name());
    GroupsSettled.unfinished(cluster.latestCatalog()).forEach(move -> open.add("move: " + move));
    for (String group : groups())
      for (StateStore copy : copies(group)) {
        if (!copy.holds().isEmpty()) open.add("hold: " + group + " has " + copy.holds());
        if (copy.split().command().isRunning()) open.add("split: " + group);
        if (!Keyspace.nameOf(group).equals(Keyspace.SERVICES)) continue;
        for (ScanRange.Item item : copy.scan(SAGAS).items()) {
          Saga saga = SagaCodec.saga(item.value());
          if (saga.state() != Saga.State.STUCK) open.add("saga: " + saga);
        }
      }
    return open;
  }

  private List<String> groups() {
    List<String> groups = new ArrayList<>(List.of(Keyspace.SYSTEM));
    for (Keyspace keyspace : cluster.latestCatalog().keyspaces().values())
      keyspace.groups().forEach(group -> groups.add(group.id()));
    return groups;
  }

  private List<StateStore> copies(String group) {
    return cluster.members().stream().flatMap(machine -> store(machine, group).stream()).toList();
  }

  /** A copy that a move removes does not count, nor one on a disk that the catalog refuses. */
  private Optional<StateStore> store(SimulatedMachine machine, String group) {
    SimulatedNode node = cluster.node(machine).orElse(null);
    if (node == null || machine.isClosing()) return Optional.empty();
    if (group.equals(Keyspace.SYSTEM))
      return Optional.ofNullable(node.store(group))
          .filter(any -> cluster.latestCatalog().disks().objectionTo(machine.voter).isEmpty());
    Optional<Voter> copy =
        node.actors.keyspaces.group(group).map(it -> it.replicaOn(machine.voter));
    return cluster
        .latestCatalog()
        .group(group)
        .filter(now -> copy.isPresent() && now.members().contains(copy.get()))
        .flatMap(now -> node.openStore(group));
  }

  private CatalogReply ask(Function<ActorRef<CatalogReply>, CatalogRequest> request) {
    List<CatalogReply> told = new ArrayList<>();
    Duration patience = TIMEOUT.plusSeconds(1);
    cluster.askCatalog(survivor, request, patience, reply -> reply.ifPresent(told::add));
    run.goUntil(() -> !told.isEmpty(), patience.dividedBy(125), 125);
    return told.isEmpty() ? new CatalogReply.Unknown("no reply") : told.get(0);
  }

  /** Repeats a step, with pauses of a second, until it leaves nothing open. */
  private void repeat(int mostTimes, Supplier<List<String>> step) {
    for (int times = 1; run.log.none(); times++) {
      List<String> open = step.get();
      if (open.isEmpty()) return;
      run.log.check(times < mostTimes, "recovery: this does not end: %s", open);
      run.go(Duration.ofSeconds(1));
    }
  }
}
