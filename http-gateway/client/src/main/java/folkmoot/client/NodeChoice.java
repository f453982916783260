package folkmoot.client;

import folkmoot.client.transport.AnswerCheck;
import folkmoot.client.transport.Request;
import folkmoot.client.transport.Response;
import folkmoot.client.transport.RetryRule;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/**
 * Chooses the node for an attempt, among those in the best state. A node that has failed or is not
 * ready gets calls again when it passes a probe, which also tells its id.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed probe changes nothing.
final class NodeChoice {
  static final Request PROBE = new Request("GET", "/health/live", Map.of(), "", false);
  private static final Request READINESS = new Request("GET", "/health/ready", Map.of(), "", false);
  private static final RetryRule RULE = RetryRule.STANDARD;
  private static final long PROBE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** A leader may have none of the client's URLs, so the search for it is rare. */
  private static final long SEARCH_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** The best state comes first. A node that is not ready may still serve some keyspaces. */
  private enum State {
    READY,
    NOT_READY,
    FAILED
  }

  /** Holds what the client knows of one node. */
  private static final class Node {
    volatile State state = State.READY;
    private long probedNanos;
    private long avoidedUntilNanos;
    private long avoidedNanos;
    private long returnedNanos;

    Node(long nowNanos) {
      probedNanos = nowNanos - SEARCH_NANOS;
      avoidedUntilNanos = nowNanos;
      returnedNanos = nowNanos;
    }

    /** The calls that were open at a node fail together, and count as one failure. */
    synchronized void onFailure(long nowNanos) {
      if (state == State.FAILED) return;
      state = State.FAILED;
      avoidedNanos = RULE.avoidNanos(avoidedNanos, nowNanos - returnedNanos);
      avoidedUntilNanos = nowNanos + avoidedNanos;
    }

    synchronized boolean beginProbe(long nowNanos, long pauseNanos) {
      if (nowNanos - avoidedUntilNanos < 0 || nowNanos - probedNanos < pauseNanos) return false;
      probedNanos = nowNanos;
      return true;
    }

    /** A probe says nothing about a failure that came after its start. */
    synchronized void onProbed(State found, long beganNanos, long nowNanos) {
      if (beganNanos - avoidedUntilNanos < 0) return;
      if (state == State.FAILED) returnedNanos = nowNanos;
      state = found;
    }
  }

  private final List<Node> nodes;
  private final BiFunction<Integer, Request, CompletableFuture<Response>> send;
  private final LongSupplier nanoClock;
  private final Map<String, Integer> byId = new ConcurrentHashMap<>();
  private volatile int usual;

  NodeChoice(
      int count,
      BiFunction<Integer, Request, CompletableFuture<Response>> send,
      LongSupplier nanoClock) {
    this.nodes =
        IntStream.range(0, count).mapToObj(any -> new Node(nanoClock.getAsLong())).toList();
    this.send = send;
    this.nanoClock = nanoClock;
  }

  int count() {
    return nodes.size();
  }

  /**
   * Returns the leader if it is known, and no node is in a better state. Otherwise calls stay at
   * one node, which has their earlier writes.
   */
  int choose(String leaderId) {
    if (count() == 1) return 0;
    Integer leader = byId.get(leaderId);
    if (leader != null && isAmongBest(leader)) return leader;
    if (leader == null && !leaderId.isEmpty())
      for (int node = 0; node < count(); node++) probe(node, SEARCH_NANOS);
    int node = usual;
    if (!isAmongBest(node)) usual = node = after(node);
    return node;
  }

  /** Returns the next of the other nodes that are in the best state. */
  int after(int node) {
    int best = (node + 1) % count();
    for (int step = 2; step < count(); step++) {
      int other = (node + step) % count();
      if (stateOf(best) != State.READY && stateOf(other).compareTo(stateOf(best)) < 0) best = other;
    }
    return best;
  }

  /** Avoids a node that has not answered in time. */
  void failed(int node) {
    if (count() == 1) return;
    nodes.get(node).onFailure(nanoClock.getAsLong());
    if (usual == node) usual = after(node);
  }

  /** Asks a node whether it is ready, and lets it have calls meanwhile. */
  void doubt(int node) {
    if (count() > 1) probe(node, PROBE_NANOS);
  }

  /** Learns from the answer to a request. A server error that no node has named is a proxy's. */
  void refused(int node, Refusal refusal) {
    Response answer = refusal.response();
    boolean isOfNode = AnswerCheck.isOfNode(answer.headers()) && !refusal.result().code().isEmpty();
    if (answer.status() >= 500 && !isOfNode) failed(node);
    else refusedByNode(node, refusal);
  }

  /** Learns from an error that the node itself has given. */
  void refusedByNode(int node, Refusal refusal) {
    if (RULE.avoidsNode(refusal.result())) failed(node);
    else if (RULE.doubtsNode(refusal.result())) doubt(node);
  }

  private boolean isAmongBest(int node) {
    State state = stateOf(node);
    return state == State.READY || state.compareTo(stateOf(after(node))) <= 0;
  }

  private State stateOf(int node) {
    State state = nodes.get(node).state;
    if (state != State.READY) probe(node, PROBE_NANOS);
    return state;
  }

  private void probe(int node, long pauseNanos) {
    long began = nanoClock.getAsLong();
    if (!nodes.get(node).beginProbe(began, pauseNanos)) return;
    send.apply(node, PROBE)
        .thenAccept(live -> {
          if (!live.isOk() || AnswerCheck.problem("GET", PROBE.path(), live).isPresent()) return;
          learnId(node, live.header("X-Served-By"));
          send.apply(node, READINESS)
              .thenAccept(
                  ready -> nodes.get(node).onProbed(stateIn(ready), began, nanoClock.getAsLong()));
        });
  }

  private void learnId(int node, String id) {
    byId.entrySet().removeIf(known -> known.getValue() == node && !known.getKey().equals(id));
    if (!id.isEmpty()) byId.put(id, node);
  }

  /** A proxy need not pass on this route, so only the refusal of a node counts. */
  private static State stateIn(Response readiness) {
    boolean refuses = readiness.status() == 503 && AnswerCheck.isOfNode(readiness.headers());
    return refuses ? State.NOT_READY : State.READY;
  }
}
