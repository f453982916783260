package folkmoot.node.raft;

import folkmoot.protocol.raft.Configuration;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.LogTerms;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;

/**
 * Keeps the children of a leader: one {@link Replicator} for each other node with a voter or a
 * learner, each behind a {@link FollowerFeed}.
 */
final class Replicators {
  /** Spare followers get an entry or a round if the others have not confirmed it in this time. */
  private static final Duration QUORUM_TIMEOUT = Duration.ofMillis(10);

  private final Replica replica;
  private final long term;
  private final long firstIndexOfTerm;
  private final FollowerTable followers;

  /** By node id: messages are sent to nodes, and a node has one copy at a time. */
  private final SortedMap<String, FollowerFeed> feeds = new TreeMap<>();

  private int started;
  private long appendedNanos;

  /** How long the slowest of the recent commits has taken. */
  private long commitNanos;

  private SharedBatches shared;
  private SharedBatches.Member member;

  /** The heartbeats are slow, and all that waits for the next one waits longer. */
  private boolean isSlow;

  /** The latest round that reads waited for, when it was sent, and the latest one confirmed. */
  private long readRound;

  private long readRoundNanos;
  private long confirmedRound;

  Replicators(Replica replica, long term, FollowerTable followers) {
    this.replica = replica;
    this.term = term;
    this.firstIndexOfTerm = replica.log().lastIndex() + 1;
    this.followers = followers;
  }

  /** Starts those that are missing and stops those that nobody needs any more. */
  void adjust() {
    SortedMap<String, Voter> wanted = replica.peers().byNode();
    for (String nodeId : List.copyOf(feeds.keySet())) {
      if (wanted.containsKey(nodeId)) continue;
      replica.context().stop(feeds.remove(nodeId).replicator());
      replica.meters().followerLag(nodeId, 0);
    }
    wanted.forEach((nodeId, peer) -> feeds.computeIfAbsent(nodeId, first -> start(peer)));
    ActorRef<RaftReplica.Command> self = replica.context().getSelf();
    shared =
        replica
            .replicatedLog()
            .load()
            .batchesTo(feeds.keySet(), replica.settings().timing().batchDelay());
    leaveWaves();
    member = shared.new Member(() -> self.tell(new RaftReplica.AppendProposals()));
    replica.listing().setPeers(peers());
  }

  private FollowerFeed start(Voter peer) {
    started++;
    Behavior<Replicator.Command> replicator =
        Replicator.create(
            replica.settings(),
            replica.rules().progress(),
            peer,
            term,
            replica.log().terms(),
            leastCommitIndex(peer),
            replica.transport(),
            replica.context().getSelf());
    String name = String.format(Locale.ROOT, "replicator-%s-%d-%d", peer.nodeId(), term, started);
    return new FollowerFeed(replica, peer, replica.children().spawn(replicator, name));
  }

  /**
   * A learner waits until a majority has an entry of this term. If it alone had one, it could
   * neither stand, nor vote for a candidate whose uncommitted configuration needs it.
   */
  private long leastCommitIndex(Voter peer) {
    boolean mayHaveEntries =
        replica.configuration().isVoter(peer) || replica.commitIndex() >= firstIndexOfTerm;
    return mayHaveEntries ? 0 : firstIndexOfTerm;
  }

  void setSlow(boolean slow) {
    leaveWaves();
    isSlow = slow;
    feeds.values().forEach(feed -> feed.setSlow(slow));
  }

  /** Returns true if the proposals are to be appended now, alone or with those of other groups. */
  boolean isDue(Proposals proposals) {
    long now = replica.clock().nanos();
    if (!isSlow || !(member.isWaiting() || replica.replicatedLog().load().isBusy(now)))
      return proposals.isDue();
    return proposals.size() > 0 && member.mayAppend(proposals.lastIndex(), now);
  }

  boolean isSlow() {
    return isSlow;
  }

  SortedSet<Voter> peers() {
    SortedSet<Voter> peers = new TreeSet<>();
    feeds.values().forEach(feed -> peers.add(feed.peer()));
    return peers;
  }

  /**
   * @param needsAll something waits for more followers than a majority takes
   */
  void appended(List<LogEntry> entries, boolean needsAll) {
    boolean mayHold = !needsAll && (isSlow || replica.replicatedLog().isBusy());
    appendedNanos = replica.clock().nanos();
    Set<String> needed = shared.needed();
    for (FollowerFeed feed : feeds.values()) {
      boolean isNeeded = isSlow && needed.contains(feed.peer().nodeId());
      if (isSlow && !isNeeded && !needed.isEmpty()) feed.setSpare(true);
      feed.append(entries, mayHold && !isNeeded);
    }
    awaitQuorum();
  }

  /** One timer covers all that spare followers were not sent. */
  private void awaitQuorum() {
    if (replica.timers().isTimerActive(Replica.Timer.QUORUM)) return;
    long last = replica.log().lastIndex();
    boolean waits = false;
    for (FollowerFeed feed : feeds.values())
      waits |=
          feed.isHolding() && replica.commitIndex() < last
              || feed.lacksRound() && confirmedRound < readRound;
    if (waits)
      replica
          .timers()
          .startSingleTimer(
              Replica.Timer.QUORUM, new RaftReplica.QuorumDue(last, readRound), quorumTimeout());
  }

  /**
   * At a loaded node most commits take longer than the usual timeout, and no follower would be
   * spare.
   */
  private Duration quorumTimeout() {
    if (!isSlow) return QUORUM_TIMEOUT;
    long nanos = Math.min(2 * commitNanos, replica.settings().timing().heartbeat().toNanos());
    return Duration.ofNanos(Math.max(nanos, QUORUM_TIMEOUT.toNanos()));
  }

  /**
   * @param heartbeat sends a new round to all followers
   */
  void onQuorumDue(RaftReplica.QuorumDue due, Runnable heartbeat) {
    if (replica.commitIndex() < due.index()) {
      useAll();
      if (isSlow) shared.forgetChoice();
    }
    if (confirmedRound < due.round() && feeds.values().stream().anyMatch(FollowerFeed::lacksRound))
      heartbeat.run();
    awaitQuorum();
  }

  /** A majority has answered the round that reads waited for. */
  void roundConfirmed() {
    confirmedRound = readRound;
    for (FollowerFeed feed : feeds.values())
      feed.setSpareForReads(followers.echoed(feed.peer()) < readRound);
  }

  /** Returns the index up to which no entry is held back. */
  long releasedIndex() {
    return feeds.values().stream()
        .mapToLong(FollowerFeed::releasedIndex)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /** No follower is spare until the next commit. */
  void useAll() {
    feeds.values().forEach(feed -> feed.setSpare(false));
  }

  /** The followers that lack this committed index are spare from now on. */
  void committed(long index) {
    long now = replica.clock().nanos();
    member.onCommit(index, now);
    commitNanos = Math.max(now - appendedNanos, commitNanos - commitNanos / 8);
    if (isSlow) {
      Set<String> holders = new HashSet<>();
      for (FollowerFeed feed : feeds.values())
        if (followers.durable(feed.peer()) >= index) holders.add(feed.peer().nodeId());
      if (holders.size() < Configuration.majority(replica.configuration().size()))
        shared.committedBy(holders, now);
    }
    for (FollowerFeed feed : feeds.values()) feed.setSpare(followers.durable(feed.peer()) < index);
  }

  /**
   * In a busy group the commit index travels with the next entries or the next heartbeat, except to
   * a follower that is read or watched.
   */
  void announceCommit() {
    boolean isBusy = replica.replicatedLog().isBusy();
    if (isSlow || (isBusy && replica.replicatedLog().isFlooded())) return;
    Replicator.Committed committed = new Replicator.Committed(replica.commitIndex());
    for (FollowerFeed feed : feeds.values())
      if (!isBusy || (feed.isRead() && !feed.isHolding())) feed.replicator().tell(committed);
  }

  /**
   * @param isOptional whether entries may stand in for a heartbeat
   */
  void beat(Replicator.Beat beat, boolean isOptional) {
    if (beat.isHeartbeat()) {
      for (FollowerFeed feed : feeds.values()) feed.heartbeat(beat, isOptional);
      return;
    }
    long now = replica.clock().nanos();
    boolean isFrequent = now - readRoundNanos < QUORUM_TIMEOUT.toNanos();
    readRound = beat.round();
    readRoundNanos = now;
    for (FollowerFeed feed : feeds.values()) feed.readRound(beat, isFrequent);
    awaitQuorum();
  }

  void askedForReadIndex(Voter peer) {
    feedOf(peer).ifPresent(FollowerFeed::askedForReadIndex);
  }

  /** Reads entries for a replicator whose follower is behind. */
  void fetch(RaftReplica.EntriesWanted wanted) {
    if (wanted.from() <= replica.log().terms().base().index()) {
      found(wanted, List.of());
      return;
    }
    replica
        .log()
        .read(
            wanted.from(),
            replica.log().lastIndex(),
            wanted.maxBytes(),
            entries -> found(wanted, entries));
  }

  /** The replicator sees the whole log here, so it must not be shown a shorter one later. */
  private void found(RaftReplica.EntriesWanted wanted, List<LogEntry> entries) {
    feedOf(wanted.peer()).ifPresent(FollowerFeed::release);
    wanted.replyTo().tell(new Replicator.Found(entries, replica.log().terms()));
  }

  private Optional<FollowerFeed> feedOf(Voter peer) {
    return Optional.ofNullable(feeds.get(peer.nodeId()));
  }

  /**
   * Passes on what a peer has said. If another copy speaks for its node now, replication begins
   * anew.
   *
   * @param news makes the message, with the log that the replicator may see
   */
  void tell(Voter peer, Function<LogTerms, Replicator.Command> news) {
    FollowerFeed feed = feeds.get(peer.nodeId());
    if (feed == null) return;
    if (feed.peer().equals(peer)) {
      feed.replicator().tell(news.apply(feed.visibleLog()));
      return;
    }
    replica.context().stop(feed.replicator());
    feeds.put(peer.nodeId(), start(peer));
    replica.listing().setPeers(peers());
  }

  private void leaveWaves() {
    if (isSlow) member.leave(replica.clock().nanos());
  }

  void stopAll() {
    leaveWaves();
    replica.timers().cancel(Replica.Timer.QUORUM);
    feeds.values().forEach(feed -> replica.context().stop(feed.replicator()));
    feeds.clear();
  }
}
