package folkmoot.deploy.client;

import folkmoot.client.transport.LongestWait;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Asks one node after the other until one can answer. A read may be asked anywhere; a write that
 * may have left is never sent again.
 */
public final class ClusterClient {
  private static final Duration CONNECT = Duration.ofSeconds(1);

  /** A node answers within 5 s (API.md); what takes longer has got lost. */
  private static final Duration ANSWER = Duration.ofSeconds(7);

  private final List<ClusterNode> nodes;
  private final FailedNodes failed;

  /**
   * @param nodes in the order in which they are asked
   */
  public ClusterClient(List<ClusterNode> nodes) {
    this(nodes, new FailedNodes());
  }

  /** Makes a client that shares what it learns with the others of its command. */
  public ClusterClient(List<ClusterNode> nodes, FailedNodes failed) {
    this.nodes = List.copyOf(nodes);
    this.failed = failed;
  }

  /** Returns a client that begins so many nodes later. */
  public ClusterClient rotated(int by) {
    List<ClusterNode> order = new ArrayList<>(nodes);
    Collections.rotate(order, -by);
    return new ClusterClient(order, failed);
  }

  /** An answer and who gave it. */
  public record Reply(ClusterNode node, HttpAnswer answer) {}

  /**
   * Asks one node only.
   *
   * @throws IOException if it does not answer
   */
  public static HttpAnswer ask(ClusterNode node, String path, Duration patience)
      throws IOException {
    return ask(node, "GET", path, patience);
  }

  /**
   * Asks one node only, without a body.
   *
   * @throws IOException if it does not answer
   */
  public static HttpAnswer ask(ClusterNode node, String method, String path, Duration patience)
      throws IOException {
    try (HttpConnection connection = HttpConnection.open(node.endpoint(), patience)) {
      return connection.exchange(method, path, new byte[0], patience);
    }
  }

  /**
   * @throws Failure if no node answers
   */
  public Reply read(String path) {
    return query("GET", path, new byte[0], ANSWER);
  }

  /**
   * Sends a request that changes nothing.
   *
   * @throws Failure if no node answers
   */
  public Reply query(String method, String path, byte[] body, Duration timeout) {
    return first(method, path, body, false, timeout);
  }

  /**
   * @throws Failure if no node could be reached, or if the write may have left without an answer
   */
  public Reply write(String method, String path, byte[] body) {
    return write(method, path, body, ANSWER);
  }

  /** Writes, and waits so long for the answer. */
  public Reply write(String method, String path, byte[] body, Duration timeout) {
    return first(method, path, body, true, timeout);
  }

  private Reply first(String method, String path, byte[] body, boolean write, Duration timeout) {
    List<String> tried = new ArrayList<>();
    Reply refused = null;
    LongestWait<Reply> waited = new LongestWait<>(System.nanoTime(), Duration.ofDays(1));
    List<ClusterNode> order = failed.putLast(nodes);
    for (ClusterNode node : write ? fromFirstLive(order) : order) {
      Optional<HttpConnection> connection = connect(node, tried);
      if (connection.isEmpty()) continue;
      try (HttpConnection open = connection.get()) {
        Reply reply = new Reply(node, open.exchange(method, path, body, timeout));
        if (!Verdict.mayTryElsewhere(reply.answer(), write)) return reply;
        failed.add(node);
        refused = waited.add(reply.answer().code(), reply, Duration.ZERO);
      } catch (IOException e) {
        if (write) throw lost(node, e);
        failed.add(node);
        tried.add(node.id() + ": " + e.getMessage());
      }
    }
    if (refused != null) return refused;
    throw Failure.unavailable("no node answers").because(tried);
  }

  /** A write is sent only once, so it does not begin at a proxy that has lost its node. */
  private static List<ClusterNode> fromFirstLive(List<ClusterNode> nodes) {
    if (nodes.size() == 1 || !nodes.get(0).isRemote()) return nodes;
    for (int first = 0; first < nodes.size(); first++)
      if (isLive(nodes.get(first))) return new ClusterClient(nodes).rotated(first).nodes;
    return nodes;
  }

  private static boolean isLive(ClusterNode node) {
    try {
      return ask(node, "/health/live", CONNECT).ok();
    } catch (IOException silent) {
      return false;
    }
  }

  private Optional<HttpConnection> connect(ClusterNode node, List<String> tried) {
    try {
      return Optional.of(HttpConnection.open(node.endpoint(), CONNECT, ANSWER));
    } catch (IOException e) {
      failed.add(node);
      tried.add(node.id() + ": " + e.getMessage());
      return Optional.empty();
    }
  }

  private static Failure lost(ClusterNode node, IOException e) {
    return Failure.of(
        ExitCode.UNKNOWN_OUTCOME,
        node.id() + " did not answer (" + e.getMessage() + "): it may be applied, or not");
  }
}
