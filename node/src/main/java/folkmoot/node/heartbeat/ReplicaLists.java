package folkmoot.node.heartbeat;

import folkmoot.protocol.membership.NodeHeartbeat;
import folkmoot.protocol.raft.RestRule;
import folkmoot.protocol.raft.Voter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;

/**
 * Keeps the lists of replicas that the heartbeats of two nodes exchange ({@link RestRule}). Each
 * heartbeat names the version of its list, so a lost one cannot keep a replica listed. Any thread
 * may call the public methods; the others belong to the {@link HeartbeatSender}.
 */
public final class ReplicaLists {
  /** A replica is listed under this id to the nodes with these disks. */
  public record Entry(long id, Set<Voter> receivers) {
    public static final Entry NONE = new Entry(0, Set.of());
  }

  /** A replica of this node. All methods are called by the {@link HeartbeatSender}. */
  public interface Member {
    /** Is called once for each heartbeat, and returns true if {@link #entry} has changed. */
    boolean refresh();

    Entry entry();

    boolean isClosed();

    /**
     * A list has changed, or a node is late.
     *
     * @param gapNanos since the previous heartbeat of this node
     */
    void check(long gapNanos);
  }

  private record Sent(long version, List<Long> ids) {}

  private record Received(
      long heardVersion, long storedVersion, Set<Long> ids, long known, boolean mayPause) {}

  /** The list before the present one, and when its last heartbeat came. */
  private record Former(Set<Long> ids, long heardNanos) {}

  private static final Sent NOTHING_SENT = new Sent(0, List.of());
  private static final Received NOTHING_RECEIVED = new Received(0, 0, Set.of(), 0, false);

  private final Queue<Member> added = new ConcurrentLinkedQueue<>();
  private final List<Member> members = new ArrayList<>();
  private final Map<Voter, Sent> sent = new HashMap<>();
  private final Map<Voter, Received> received = new ConcurrentHashMap<>();
  private final Map<Voter, Former> former = new ConcurrentHashMap<>();
  private boolean hasNews;

  public void add(Member member) {
    added.add(member);
  }

  /** Returns true if the latest heartbeat from the node with this disk counts for a replica. */
  public boolean isListed(Voter disk, long id, RestRule rule) {
    Received list = received.getOrDefault(disk, NOTHING_RECEIVED);
    return rule.isListCurrent(list.storedVersion(), list.heardVersion()) && list.ids().contains(id);
  }

  /** Returns true if the latest heartbeat from the node with this disk has warned of a pause. */
  public boolean mayPause(Voter disk) {
    return received.getOrDefault(disk, NOTHING_RECEIVED).mayPause();
  }

  /** Returns true if the latest heartbeat from the node with this disk names a list. */
  public boolean hasList(Voter disk) {
    return received.getOrDefault(disk, NOTHING_RECEIVED).heardVersion() != 0;
  }

  /**
   * Returns when the last heartbeat came whose list had this id, if that list has just been
   * replaced.
   */
  public OptionalLong listedUntil(Voter disk, long id) {
    Former list = former.get(disk);
    return list != null && list.ids().contains(id)
        ? OptionalLong.of(list.heardNanos())
        : OptionalLong.empty();
  }

  void forget(Voter disk) {
    hasNews |= received.remove(disk) != null;
    former.remove(disk);
  }

  /**
   * Prepares the lists for the heartbeat of this number, and lets sleeping replicas check their
   * peers.
   */
  void beat(long number, long gapNanos, boolean wasPaused, Predicate<Voter> isLate) {
    while (!added.isEmpty()) members.add(added.remove());
    boolean hasChanged = false;
    for (Member member : members) hasChanged |= member.refresh();
    if (members.removeIf(Member::isClosed) || hasChanged) rebuild(number);
    if (hasNews || wasPaused || sent.keySet().stream().anyMatch(isLate))
      members.forEach(member -> member.check(gapNanos));
    hasNews = false;
  }

  private void rebuild(long number) {
    Map<Voter, List<Long>> lists = new HashMap<>();
    for (Member member : members)
      for (Voter receiver : member.entry().receivers())
        lists.computeIfAbsent(receiver, first -> new ArrayList<>()).add(member.entry().id());
    sent.keySet().retainAll(lists.keySet());
    lists.forEach((receiver, ids) -> {
      if (!ids.equals(sent.getOrDefault(receiver, NOTHING_SENT).ids()))
        sent.put(receiver, new Sent(number, List.copyOf(ids)));
    });
  }

  /**
   * @param isHeard a silent node gets no ids, since they would only fill the queue of its link
   */
  Optional<NodeHeartbeat.Replicas> partFor(Voter receiver, boolean isHeard, boolean mayPause) {
    Sent own = sent.getOrDefault(receiver, NOTHING_SENT);
    Received theirs = received.getOrDefault(receiver, NOTHING_RECEIVED);
    if (own.version() == 0 && theirs.storedVersion() == 0 && !mayPause) return Optional.empty();
    boolean sendsIds = isHeard && theirs.known() != own.version();
    return Optional.of(
        new NodeHeartbeat.Replicas(
            own.version(),
            theirs.storedVersion(),
            mayPause,
            sendsIds ? Optional.of(own.ids()) : Optional.empty()));
  }

  /**
   * @param previousNanos when the heartbeat before this one came
   */
  void heard(Voter sender, Optional<NodeHeartbeat.Replicas> part, long previousNanos) {
    Received before = received.getOrDefault(sender, NOTHING_RECEIVED);
    long version = part.isEmpty() ? 0 : part.get().version();
    if (version != before.heardVersion()) {
      hasNews = true;
      if (before.storedVersion() == before.heardVersion())
        former.put(sender, new Former(before.ids(), previousNanos));
    }
    if (part.isEmpty()) {
      received.remove(sender);
      return;
    }
    Optional<Set<Long>> ids = part.get().ids().map(HashSet::new);
    received.put(
        sender,
        new Received(
            version,
            ids.isPresent() ? version : before.storedVersion(),
            ids.orElse(before.ids()),
            part.get().known(),
            part.get().mayPause()));
  }
}
