package folkmoot.deploy.client;

import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.cluster.Ports;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Asks one node after the other until one can answer. A read may be asked anywhere; a write that
 * may have left is never sent again.
 */
public final class ClusterClient {
  private static final Duration CONNECT = Duration.ofSeconds(1);

  /** A node answers within 5 s (API.md); what takes longer has got lost. */
  private static final Duration ANSWER = Duration.ofSeconds(7);

  private final String host;
  private final List<ClusterNode> nodes;

  /**
   * @param nodes in the order in which they are asked
   */
  public ClusterClient(List<ClusterNode> nodes) {
    this(HttpConnection.LOOPBACK, nodes);
  }

  private ClusterClient(String host, List<ClusterNode> nodes) {
    this.host = host;
    this.nodes = List.copyOf(nodes);
  }

  /**
   * Returns a client of one node on any machine.
   *
   * @throws Failure if the URL is not {@code http://HOST:PORT}
   */
  public static ClusterClient at(String url) {
    Matcher parts =
        Pattern.compile("http://([\\w.-]+|\\[[\\p{XDigit}:.]+]):(\\d{1,5})/?").matcher(url);
    int port = parts.matches() ? Integer.parseInt(parts.group(2)) : 0;
    if (port < 1 || port > Ports.LAST)
      throw Failure.usage("--url " + url + ": http://HOST:PORT is allowed");
    return new ClusterClient(
        parts.group(1), List.of(new ClusterNode(url, port, 0, Path.of(""), "", "")));
  }

  /** Returns a client that begins so many nodes later. */
  public ClusterClient rotated(int by) {
    List<ClusterNode> order = new ArrayList<>(nodes);
    Collections.rotate(order, -by);
    return new ClusterClient(host, order);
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
    try (HttpConnection connection = HttpConnection.open(node.port(), patience)) {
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
    return first(method, path, body, true, ANSWER);
  }

  private Reply first(String method, String path, byte[] body, boolean write, Duration timeout) {
    List<String> tried = new ArrayList<>();
    Reply refused = null;
    for (ClusterNode node : nodes) {
      Optional<HttpConnection> connection = connect(node, tried);
      if (connection.isEmpty()) continue;
      try (HttpConnection open = connection.get()) {
        Reply reply = new Reply(node, open.exchange(method, path, body, timeout));
        if (!Verdict.mayTryElsewhere(reply.answer(), write)) return reply;
        refused = reply;
      } catch (IOException e) {
        if (write) throw lost(node, e);
        tried.add(node.id() + ": " + e.getMessage());
      }
    }
    if (refused != null) return refused;
    throw Failure.unavailable("no node answers").because(tried);
  }

  private Optional<HttpConnection> connect(ClusterNode node, List<String> tried) {
    try {
      return Optional.of(HttpConnection.open(host, node.port(), CONNECT));
    } catch (IOException e) {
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
