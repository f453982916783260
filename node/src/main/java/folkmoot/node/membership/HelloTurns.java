package folkmoot.node.membership;

import folkmoot.node.heartbeat.PeerLiveness;
import folkmoot.protocol.membership.Hello;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * Keeps the regular Hellos of a node from growing with the cluster. Heartbeats that go both ways
 * show that a peer is still there, so they stand in for its last Hello, and such peers are greeted
 * only in turns.
 *
 * <p>This applies to clusters of more than five nodes, where four such peers are greeted at a time.
 * News still goes to all, three times. A peer that falls silent counts as present for one more
 * round, unless its process is known to have ended.
 */
public final class HelloTurns {
  /** In a cluster of five, each node is greeted in each round. */
  static final int PER_ROUND = 4;

  /** A Hello may be lost, so news goes to all peers so many times. */
  static final int ROUNDS_OF_NEWS = 3;

  private final PeerLiveness heartbeats;
  private final LongSupplier clock;
  private final Duration interval;
  private final Set<String> ended = new TreeSet<>();
  private List<Record> lastContent = List.of();
  private int roundsOfNews;
  private int turn;

  /**
   * @param interval between two rounds
   */
  public HelloTurns(PeerLiveness heartbeats, LongSupplier clock, Duration interval) {
    this.heartbeats = heartbeats;
    this.clock = clock;
    this.interval = interval;
  }

  /** Returns those of the last Hellos of all peers for which heartbeats stand in. */
  List<Hello> confirmed(Collection<Hello> latest) {
    return latest.size() <= PER_ROUND
        ? List.of()
        : latest.stream().filter(this::isConfirmed).toList();
  }

  /** The last heartbeats of a process that has ended stand in for nothing. */
  void onPeerDown(String nodeId) {
    ended.add(nodeId);
  }

  void onHello(String nodeId) {
    ended.remove(nodeId);
  }

  private boolean isConfirmed(Hello hello) {
    return !ended.contains(hello.self().nodeId())
        && heartbeats.life(hello.self()) == hello.incarnation()
        && isWithin(heartbeats.heardNanos(hello.self()), interval)
        && isWithin(heartbeats.answeredNanos(hello.self()), interval.plus(heartbeats.lag()));
  }

  private boolean isWithin(OptionalLong nanos, Duration age) {
    return nanos.isPresent() && clock.getAsLong() - nanos.getAsLong() <= age.toNanos();
  }

  /**
   * Begins a round, and returns the addresses that it leaves out.
   *
   * @param content the messages with which this node greets now
   */
  Set<String> nextRound(List<Hello> confirmed, List<Record> content) {
    roundsOfNews = content.equals(lastContent) ? Math.max(0, roundsOfNews - 1) : ROUNDS_OF_NEWS;
    lastContent = content;
    Set<String> leftOut = new TreeSet<>();
    if (roundsOfNews > 0 || confirmed.isEmpty()) return leftOut;
    turn = (turn + 1) % ((confirmed.size() + PER_ROUND - 1) / PER_ROUND);
    for (int position = 0; position < confirmed.size(); position++)
      if (position / PER_ROUND != turn) leftOut.add(confirmed.get(position).address());
    return leftOut;
  }
}
