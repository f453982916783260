package folkmoot.protocol.monitor;

import com.fasterxml.jackson.annotation.JsonIgnore;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.DiskRoom;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.wire.WireMessage;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;

/**
 * Holds what a node knows at first hand. A node sends it to all others.
 *
 * @param sequence grows with each report of this node on its disk, also over restarts
 * @param nextInMs the next report follows within this time
 * @param watched whether somebody looks at this node; then all nodes report every second
 * @param acknowledged for each group with traffic, the highest index that a client was told
 */
public record NodeReport(
    long sequence,
    long nextInMs,
    boolean watched,
    Host host,
    Links links,
    Groups groups,
    Traffic traffic,
    List<ConflictReport> conflicts,
    Checks checks,
    SortedMap<String, Long> acknowledged)
    implements WireMessage {
  public static final String CHANNEL = "monitor";

  /** A report that leaves its node describes at most so many groups. */
  public static final int MAX_GROUPS = 64;

  static final int MAX_SERIES = 32;
  static final int MAX_CONFLICTS = 8;

  /**
   * Describes the process and its disk.
   *
   * @param fsync the syncs of the log since the last report
   * @param consensus the times from proposal to commit in all its groups since the last report
   * @param stuckSagas 0 unless this node coordinates the sagas
   * @param crdtPercent of their memory budget that the CRDT values take
   * @param repairs those that this node leads
   * @param waitingForRoom the groups whose copies do not fit on the disk
   * @param archive empty if the node has no target
   * @param receivedBytes by the copies of moving groups since they were opened; empty as {@code
   *     health} is
   * @param incidents of the last ten minutes; empty as {@code health} is
   */
  public record Host(
      long uptimeMs,
      Optional<DiskRoom> disk,
      Latencies fsync,
      Latencies consensus,
      Optional<Integer> stuckSagas,
      Optional<Integer> crdtPercent,
      Optional<Entities> entities,
      Optional<List<RepairReport>> repairs,
      Optional<Protection> protection,
      Optional<SortedSet<String>> waitingForRoom,
      Optional<Archive> archive,
      Optional<Health> health,
      Optional<SortedMap<String, Long>> receivedBytes,
      Optional<List<Incident>> incidents) {

    boolean isFull() {
      return disk.orElse(DiskRoom.AMPLE) != DiskRoom.AMPLE;
    }

    boolean waitsForRoom(String group) {
      return waitingForRoom.filter(groups -> groups.contains(group)).isPresent();
    }
  }

  /**
   * Says what keeps strangers from the node.
   *
   * @param tokens whether it asks its clients for tokens
   * @param insecure whether it listens on a network without tokens or without TLS
   */
  public record Protection(boolean tokens, boolean insecure) {}

  /**
   * Says what is wrong with the node or its disk.
   *
   * @param slowBecause says why the node is slow, as a clause
   * @param hangingCall names the call to the disk that does not return
   * @param stalledGroups some of those whose states apply nothing, although entries are committed
   * @param clockSkew says how its clock differs from those of other nodes
   */
  public record Health(
      Optional<String> slowBecause,
      Optional<String> hangingCall,
      List<String> stalledGroups,
      Optional<String> clockSkew) {
    public static final Health WELL =
        new Health(Optional.empty(), Optional.empty(), List.of(), Optional.empty());
    private static final int MAX_STALLED = 8;

    public Health {
      stalledGroups = stalledGroups.stream().limit(MAX_STALLED).toList();
    }
  }

  /** Describes the log archive. If it is late, the problem is the cause. */
  public record Archive(Optional<Long> latestMs, Optional<String> problem, boolean late) {}

  /**
   * Tells of something that has happened, and that no caller has seen as an error.
   *
   * @param alert the label of its type, since a later release may have further types
   */
  public record Incident(String alert, String keyspace, String text) implements KeyspaceData {}

  /** Says to which keyspace a text of the report belongs. */
  public record Finding(String keyspace, String text) implements KeyspaceData {}

  /**
   * Describes what is wrong with entities.
   *
   * @param parked commands in the partitions that this node looks after
   * @param stuckTypes those that it no longer offers
   * @param waitingTypes those whose messages, timers or unsent calls have waited for long here
   * @param unindexed says for which entities the function of an index has failed
   * @param stuckActivities those with threads that do not end
   * @param findings the keyspaces of {@code waitingTypes} and {@code unindexed}; empty below level
   *     19
   * @param paused the keyspaces whose timers, messages and calls an operator has stopped
   * @param laggingConsumers those that do not advance, or keep old events from being deleted
   * @param stuckRuns some stuck runs of workflows
   * @param failingActivities those of which one call has been failing for five minutes
   */
  public record Entities(
      int parked,
      List<String> stuckTypes,
      Optional<List<String>> waitingTypes,
      Optional<List<String>> unindexed,
      Optional<List<String>> stuckActivities,
      Optional<List<Finding>> findings,
      Optional<List<Finding>> paused,
      Optional<List<Finding>> laggingConsumers,
      Optional<List<Finding>> stuckRuns,
      Optional<List<Finding>> failingActivities) {
    public Entities {
      stuckTypes = List.copyOf(stuckTypes);
    }
  }

  /**
   * Describes the links to other nodes.
   *
   * @param hears the nodes whose heartbeats arrive
   * @param reaches those of them that also answer the heartbeats of this node
   * @param slow those of them for which messages wait, because the link is full
   */
  public record Links(
      SortedSet<String> hears,
      SortedSet<String> reaches,
      List<InjectedFault> faults,
      Optional<SortedSet<String>> slow) {

    public Links {
      hears = Collections.unmodifiableSortedSet(new TreeSet<>(hears));
      reaches = Collections.unmodifiableSortedSet(new TreeSet<>(reaches));
      faults = List.copyOf(faults);
      slow = slow.map(nodes -> Collections.unmodifiableSortedSet(new TreeSet<>(nodes)));
    }
  }

  /** Describes a fault that is in force at the node. */
  public record InjectedFault(String id, String text, long remainingMs) {}

  /**
   * Describes the replicas of the node.
   *
   * @param replicas by group id
   * @param omitted the number of further replicas
   * @param omittedServe whether there are further replicas and all of them serve
   * @param leads how many of all its replicas lead
   * @param moving the progress of its moving groups
   */
  public record Groups(
      SortedMap<String, ReplicaReport> replicas,
      int omitted,
      boolean omittedServe,
      Optional<Integer> leads,
      Optional<List<EngineReport.Moving>> moving) {
    private static final Comparator<ReplicaReport> TROUBLE_FIRST =
        Comparator.comparing(ReplicaReport::serves)
            .thenComparingLong(replica -> -replica.worstLagMillis() / 100)
            // The first partitions of all keyspaces come before further partitions of one.
            .thenComparing(replica ->
                !replica.group().endsWith(".0") && !replica.group().equals(Keyspace.SYSTEM));

    public Groups {
      replicas = Collections.unmodifiableSortedMap(new TreeMap<>(replicas));
    }

    /** Describes all replicas that have answered, and the number of the others. */
    public static Groups of(
        SortedMap<String, ReplicaReport> replicas,
        int silent,
        Collection<EngineReport.Moving> moving) {
      return new Groups(
          replicas,
          silent,
          false,
          Optional.of(leaders(replicas)),
          Optional.of(moving.stream().limit(MAX_GROUPS).toList()));
    }

    /** Returns how many replicas lead. An older node tells that only of those that it describes. */
    public int leaderCount() {
      return leads.orElseGet(() -> leaders(replicas));
    }

    boolean isMoving(String group) {
      return moving.orElse(List.of()).stream().anyMatch(each -> each.group().equals(group));
    }

    private static int leaders(SortedMap<String, ReplicaReport> replicas) {
      return (int) replicas.values().stream().filter(each -> each.role() == Role.LEADER).count();
    }

    Groups bounded() {
      if (replicas.size() <= MAX_GROUPS) return this;
      List<ReplicaReport> sorted = replicas.values().stream().sorted(TROUBLE_FIRST).toList();
      SortedMap<String, ReplicaReport> kept = new TreeMap<>();
      sorted.subList(0, MAX_GROUPS).forEach(replica -> kept.put(replica.group(), replica));
      return new Groups(
          kept,
          omitted + sorted.size() - MAX_GROUPS,
          omitted == 0 && sorted.get(MAX_GROUPS).serves(),
          leads,
          moving);
    }
  }

  public NodeReport {
    conflicts = List.copyOf(conflicts);
    acknowledged = Collections.unmodifiableSortedMap(new TreeMap<>(acknowledged));
  }

  /**
   * Returns the part that leaves the node: the groups in trouble and the busiest keyspaces first.
   */
  public NodeReport bounded() {
    Traffic busiest =
        new Traffic(
            traffic.intervalMs(),
            largest(traffic.operations(), Traffic.Series::count, MAX_SERIES),
            traffic.hotKeys(),
            traffic.largestValueBytes());
    return new NodeReport(
        sequence,
        nextInMs,
        watched,
        host,
        links,
        groups.bounded(),
        busiest,
        largest(conflicts, ConflictReport::conflicts, MAX_CONFLICTS),
        checks,
        acknowledged);
  }

  public NodeReport withNextInMs(long millis) {
    return new NodeReport(
        sequence, millis, watched, host, links, groups, traffic, conflicts, checks, acknowledged);
  }

  /**
   * Returns false if the disk or a replica may be in trouble and this report does not describe it.
   */
  boolean coversAllTrouble() {
    return host.disk().isPresent() && (groups.omitted() == 0 || groups.omittedServe());
  }

  private static <T> List<T> largest(List<T> all, ToLongFunction<T> size, int limit) {
    if (all.size() <= limit) return all;
    return all.stream().sorted(Comparator.comparingLong(size).reversed()).limit(limit).toList();
  }

  @Override
  @JsonIgnore
  public String channel() {
    return CHANNEL;
  }
}
