package folkmoot.pow;

import folkmoot.node.transport.Delivery;
import folkmoot.node.transport.Transport;
import folkmoot.pow.chain.Chain;
import folkmoot.pow.rules.Header;
import folkmoot.protocol.monitor.ReplicaReport;
import folkmoot.protocol.wire.EngineMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Sends to the other members of a group, and remembers the last status of each. */
final class Peers {
  private static final long SILENCE_NANOS = Duration.ofSeconds(3).toNanos();

  /** A member that lacks more blocks of a better chain neither mines nor serves. */
  private static final int MAX_MISSING_BLOCKS = 32;

  private record Heard(Gossip.Status status, long atNanos) {}

  private final Member member;
  private final Chain chain;
  private final SortedSet<String> others;
  private final SortedMap<String, Heard> heard = new TreeMap<>();

  Peers(Member member, Chain chain) {
    this.member = member;
    this.chain = chain;
    this.others = new TreeSet<>(member.group().nodes());
    others.remove(member.node().self().nodeId());
  }

  boolean contains(String node) {
    return others.contains(node);
  }

  void send(String node, Gossip gossip, Delivery delivery) {
    send(List.of(node), gossip, delivery);
  }

  void broadcast(Gossip gossip) {
    send(others, gossip, Delivery.PLAIN);
  }

  /**
   * Sends writes or a block to the members that can use them. One that is far behind needs its link
   * for its catch-up. Writes are repeated, but the link drops those that are still on their way.
   */
  void offer(Gossip gossip) {
    List<String> near = others.stream().filter(node -> !isFarBehind(node)).toList();
    send(
        near,
        gossip,
        gossip instanceof Gossip.Writes some
            ? Delivery.once(some.writes().get(0).id())
            : Delivery.PLAIN);
  }

  private boolean isFarBehind(String node) {
    return heard.containsKey(node)
        && chain.tip().height() - status(node).tip().height() > MAX_MISSING_BLOCKS;
  }

  private void send(Collection<String> nodes, Gossip gossip, Delivery delivery) {
    EngineMessage message =
        new EngineMessage(ProofOfWork.NAME, member.group().id(), gossip.encode());
    for (String node : nodes)
      member.node().transport().tell(new Transport.Send(node, message, delivery));
  }

  void heard(String node, Gossip.Status status) {
    heard.put(node, new Heard(status, member.nanos()));
  }

  /** Returns the members that were heard lately with a better chain. */
  List<String> ahead() {
    Header tip = chain.tip();
    return live()
        .filter(node -> member.engine().rules().fork().prefers(status(node).tip(), tip))
        .toList();
  }

  boolean areFarAhead() {
    return ahead().stream()
        .anyMatch(node -> status(node).tip().height() - sharedHeight(node) > MAX_MISSING_BLOCKS);
  }

  /** Tells whether this member mines, or one that was heard lately. */
  boolean anyoneMines() {
    return member.engine().budget().mines() || live().anyMatch(node -> status(node).power() > 0);
  }

  /**
   * Returns the share of the mining power that has not shown the block at this height in its chain.
   * It needs no failure detector: a member that is cut off shows no new block from the first
   * moment. A member that was never heard counts as much as the strongest.
   */
  double shareWithout(long height) {
    int own = member.engine().budget().permille();
    int strongest =
        heard.keySet().stream().mapToInt(node -> status(node).power()).reduce(own, Math::max);
    double all = own;
    double without = 0;
    for (String node : others) {
      int power = heard.containsKey(node) ? status(node).power() : strongest;
      all += power;
      if (sharedHeight(node) < height) without += power;
    }
    return all == 0 ? 1 : without / all;
  }

  /** Tells the monitor how many blocks each member lacks. The time is an estimate from that. */
  List<ReplicaReport.Peer> lags() {
    List<ReplicaReport.Peer> lags = new ArrayList<>();
    for (String node : heard.keySet()) {
      long behind = chain.tip().height() - sharedHeight(node);
      long millis = Math.max(0, behind - 1) * Option.BLOCK_MILLIS.of(member.settings());
      lags.add(new ReplicaReport.Peer(node, behind, millis, false));
    }
    return lags;
  }

  private Stream<String> live() {
    return heard.keySet().stream()
        .filter(node -> member.nanos() - heard.get(node).atNanos() < SILENCE_NANOS);
  }

  private long sharedHeight(String node) {
    return heard.containsKey(node) ? chain.sharedHeight(status(node).locator()) : 0;
  }

  private Gossip.Status status(String node) {
    return heard.get(node).status();
  }
}
