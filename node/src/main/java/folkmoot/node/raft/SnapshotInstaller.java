package folkmoot.node.raft;

import folkmoot.node.statemachine.StateMachineRef;
import folkmoot.node.store.DiskBudget;
import folkmoot.node.store.GroupAccount;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.heap.Heap;
import folkmoot.protocol.heap.Share;
import folkmoot.protocol.raft.LogPosition;
import folkmoot.protocol.raft.RaftMessage;
import folkmoot.protocol.raft.RevealRule.Revealed;
import folkmoot.protocol.raft.Voter;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * What a replica does to get a state from another when its log ends before its leader's begins:
 * fetches, decides, and puts it in the place of log and state together (Raft §7).
 *
 * <p>In this order, each step durable before the next: the snapshot is staged whole; the log begins
 * after it; the state is replaced. The second step decides: whoever opens a replica whose log
 * begins after its state installs what is staged.
 */
final class SnapshotInstaller {
  /** A snapshot that is on its way; {@code index} is where it ends, 0 until that is known. */
  private record Fetching(
      SnapshotFetch.Order order, ActorRef<SnapshotFetch.Command> fetch, long index) {}

  /** An entry is stored in the log, the state and its history, and groups move side by side. */
  private static final int ROOM_PER_LOG_BYTE = 8;

  private final Replica replica;
  private final StateMachineRef stateMachine;
  private final Heap heap;
  private final SnapshotMeters meters;
  private Optional<Fetching> fetching = Optional.empty();
  private boolean failed;
  private boolean isThrottled;
  private boolean isUrgent;
  private boolean installing;
  private long started;
  private long askedNanos;

  SnapshotInstaller(
      Replica replica, StateMachineRef stateMachine, Heap heap, SnapshotMeters meters) {
    this.replica = replica;
    this.stateMachine = stateMachine;
    this.heap = heap;
    this.meters = meters;
  }

  /**
   * The leader says that the log here cannot be continued by its own. What is on its way already is
   * waited for, whoever sends it, if the leader's log will continue it.
   */
  RaftMessage.InstallSnapshotReply asked(RaftMessage.InstallSnapshot message) {
    boolean hasFailed = failed;
    failed = false;
    if (!hasFailed && needs(message) && !isUseful(message.leastIndex()))
      fetch(message.source(), message.leastIndex(), "the leader's log begins after that");
    adjustThrottle();
    return new RaftMessage.InstallSnapshotReply(
        replica.settings().group(),
        message.term(),
        replica.self(),
        fetching.map(Fetching::index).orElse(0L),
        hasFailed);
  }

  /**
   * Only a new copy of a moving group is slowed down: a voter is needed as soon as possible. A copy
   * of the catalog could learn that it has become a voter only from the snapshot itself.
   */
  static boolean isSlowedDown(Keyspace.Group wanted, Voter self) {
    return wanted.move().isPresent()
        && !wanted.settled().contains(self)
        && !wanted.id().equals(Keyspace.SYSTEM);
  }

  /**
   * Fetches a snapshot for an empty new copy if the log of the leader may not fit on the disk. Only
   * a snapshot names its size in advance.
   *
   * @return true if the copy must take no entries for now
   */
  boolean fetchInsteadOfLog(Voter leader) {
    if (replica.log().lastIndex() > 0 || !isSlowedDown(replica.peers().wanted(), replica.self()))
      return false;
    if (!isIdle()) return true;
    long logBytes = replica.settings().snapshots().spareBytes();
    if (replica.membership().room().fits(ROOM_PER_LOG_BYTE * logBytes)) return false;
    fetch(leader, 1, "the disk may have no room for the leader's log");
    return true;
  }

  private void adjustThrottle() {
    Optional<SnapshotThrottle> throttle = throttle();
    if (fetching.isEmpty() || throttle.isPresent() == isThrottled) return;
    isThrottled = throttle.isPresent();
    fetching.get().fetch().tell(new SnapshotFetch.Throttle(throttle));
  }

  private Optional<SnapshotThrottle> throttle() {
    return !isUrgent && isSlowedDown(replica.peers().wanted(), replica.self())
        ? Optional.of(replica.membership().throttle())
        : Optional.empty();
  }

  /** Fetches at full speed until a snapshot is installed. */
  void liftThrottle(long heldBytes) {
    if (isThrottled)
      replica
          .context()
          .getLog()
          .info(
              "{}: fetches at full speed, because the leader holds {} bytes of log for it",
              replica.settings().group(),
              heldBytes);
    isUrgent = true;
    adjustThrottle();
  }

  private boolean needs(RaftMessage.InstallSnapshot message) {
    return !installing
        && !replica.rebuild().isStopped()
        && replica.rules().install().wanted(replica.commitIndex(), message.leastIndex());
  }

  /**
   * A snapshot whose end is not known yet is waited for. The log of a busy leader begins later with
   * each heartbeat, so a fetch that started again for that might never get its first chunk.
   */
  private boolean isUseful(long leastIndex) {
    return isUnanswered()
        || fetching
            .filter(each -> each.index() >= leastIndex || each.order().leastIndex() >= leastIndex)
            .isPresent();
  }

  /** True if none is on its way, nor about to take the place of the state. */
  boolean isIdle() {
    return fetching.isEmpty() && !installing;
  }

  boolean isInstalling() {
    return installing;
  }

  /** True if one was asked for and nothing of it has come. */
  boolean isUnanswered() {
    return fetching.filter(each -> each.index() == 0).isPresent();
  }

  /** Fetches one that is at least as far, in the place of whatever is on its way. */
  void fetch(Voter source, long leastIndex, String reason) {
    DiskBudget.Room room = replica.membership().room();
    if (!room.mayFetch()) return;
    giveUp();
    started++;
    Optional<SnapshotThrottle> throttle = throttle();
    isThrottled = throttle.isPresent();
    askedNanos = replica.clock().nanos();
    SnapshotFetch.Order order =
        new SnapshotFetch.Order(
            (replica.settings().incarnation() << 32) + started, source, leastIndex, room, throttle);
    replica
        .context()
        .getLog()
        .info(
            "{}: fetches a snapshot through {} or later from {}: {}, and {} is committed here",
            replica.settings().group(),
            leastIndex,
            source,
            reason,
            replica.commitIndex());
    ActorRef<SnapshotFetch.Command> fetch =
        replica
            .children()
            .spawn(
                SnapshotFetch.create(
                    replica.settings(),
                    order,
                    stateMachine.actor(),
                    replica.transport(),
                    replica.context().getSelf(),
                    new GroupAccount(heap.account(Share.UNSYNCED_WRITES)),
                    replica.clock()::nanos,
                    meters),
                "snapshot-" + order.number());
    fetching = Optional.of(new Fetching(order, fetch, 0));
  }

  void giveUp() {
    fetching.ifPresent(each -> replica.context().stop(each.fetch()));
    fetching = Optional.empty();
  }

  /** Its first chunk has come: it is known where it ends. */
  void begun(RaftReplica.FetchBegun report) {
    fetching =
        fetching.map(each ->
            each.order().number() == report.transfer()
                ? new Fetching(each.order(), each.fetch(), report.index())
                : each);
  }

  /** It is staged, durably, or will not come. */
  void ended(RaftReplica.FetchEnded report) {
    boolean isIt = fetching.filter(each -> each.order().number() == report.transfer()).isPresent();
    if (!isIt) return;
    fetching = Optional.empty();
    failed = report.end().isEmpty();
    report.end().ifPresent(this::decide);
  }

  private void decide(LogPosition snapshot) {
    if (replica.rebuild().takes(snapshot)) {
      installing = true;
      replica.replicatedLog().commit(snapshot.index());
      replica.log().whenDurable(Revealed.STATE, stateMachine::install);
      return;
    }
    if (replica.rebuild().refuses()) {
      stateMachine.unstage();
      return;
    }
    if (!replica.rules().install().installs(replica.commitIndex(), snapshot)) {
      stateMachine.unstage();
      return;
    }
    // Its source may have gone on to a later term meanwhile; no log is ahead of its replica's term.
    if (snapshot.term() > replica.term()) replica.transitions().adopt(snapshot.term());
    installing = true;
    replica.replicatedLog().begin(replica.rules().install().base(snapshot, replica.term()));
    replica.log().whenDurable(Revealed.STATE, stateMachine::install);
  }

  /** The replica closes: what is on its way is not waited for. */
  void close() {
    giveUp();
  }

  /** The state is that of the snapshot. */
  void installed() {
    installing = false;
    isUrgent = false;
    meters.installed(replica.clock().nanos() - askedNanos);
  }
}
