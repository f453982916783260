package folkmoot.node.simulation;

import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.store.StoreCommand;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Reads and writes keys, while one more client creates and drops their keyspaces. Two values of a
 * key must never get the same version, even if its keyspace is created again.
 */
record KeysWorkload(GroupsSimulation run, GroupsWorld groups) implements Workload {
  @Override
  public void start() {
    for (int client = 1; run.plan.has(WorkloadKind.KEYS) && client <= run.plan.clients(); client++)
      run.start(new KeyspaceClient(run.cluster, client, groups, false));
    if (run.plan.has(WorkloadKind.KEYS, WorkloadKind.ALTER))
      run.start(new CatalogClient(run.cluster, groups, run.plan));
    if (!run.plan.has(WorkloadKind.MANY_GROUPS)) return;
    createMany(run.worldOf("many groups"));
    for (int client = 1; client <= 2; client++)
      run.start(new KeyspaceClient(run.cluster, run.plan.clients() + client, groups, true));
    // Otherwise the faults would begin before any group sleeps.
    run.go(Duration.ofSeconds(2));
  }

  /** Gives each member 18 more replicas. */
  private void createMany(ServicesWorld world) {
    if (world.catalogs().latest().find(KeyspaceClient.MANY).isPresent()) return;
    int partitions = 6 * Math.max(3, run.cluster.memberDisks().size());
    KeyspaceSettings settings =
        new KeyspaceSettings("raft", KeyspaceSettings.USUAL, partitions, new TreeSet<>());
    world.tellCatalog(
        new CatalogRequest.Create(
            KeyspaceClient.MANY, settings, Duration.ofSeconds(1), world.system().nobody()));
    world.within(300, () -> createMany(world));
  }

  /** The first election of a keyspace that is still to be created is none without a cause. */
  @Override
  public List<String> unfinished() {
    return run.unserved().stream()
        .filter(CatalogClient.class::isInstance)
        .map(Object::toString)
        .toList();
  }

  @Override
  public void judge() {
    groups.histories().forEach(this::judgeGroup);
    run.judgeVerdict(groups.causal().judge());
  }

  private void judgeGroup(String group, History history) {
    Optional<RaftInvariants> found = run.invariants.find(group);
    if (found.isEmpty()) {
      run.log.check(history.acknowledged() == 0, "stranger: nobody ever kept %s", group);
      return;
    }
    RaftInvariants raft = found.get();
    history
        .judge(raft.committed(), raft::outcome)
        .forEach(wrong -> run.log.violated("%s, in %s", wrong, group));

    for (LogEntry entry : raft.committed()) judgeOrigin(group, entry);
    run.judgeHistory(history.ended(), run.settled.content(group, history), ", in " + group);
  }

  /** Counts the acknowledged writes that are not in the committed logs. */
  long lost() {
    long lost = 0;
    for (Map.Entry<String, History> group : groups.histories().entrySet()) {
      Optional<KeyTimeline> timeline =
          run.invariants
              .find(group.getKey())
              .map(of -> new KeyTimeline(of.committed(), of::outcome));
      for (History.Acknowledged write : group.getValue().acknowledgedWrites())
        if (timeline
            .filter(all ->
                History.isThere(
                    all, write.index(), write.client(), write.requestId(), write.operation()))
            .isEmpty()) lost++;
    }
    return lost;
  }

  /** A value says for which group it is: none gets into another, nor into the next of its name. */
  private void judgeOrigin(String group, LogEntry entry) {
    if (!(History.change(entry).orElse(null) instanceof StoreCommand.Put put)) return;
    String value = new String(put.value(), StandardCharsets.UTF_8);
    run.log.check(
        value.endsWith(GroupsWorld.FOR + group + "\""),
        "stranger: %s has in its log what was for another group: %s",
        group,
        value);
  }
}
