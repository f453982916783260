package folkmoot.deploy.check;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.client.HttpConnection;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** Injects faults of the network by the route {@code /v1/faults} of the nodes. */
final class FaultApi {
  private static final String PATH = "/v1/faults";
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  private FaultApi() {}

  /** Throws a {@link Failure} if the nodes do not allow this kind of fault. */
  static void require(List<ClusterNode> nodes, String kind) {
    HttpAnswer answer = ask(nodes.get(0), "GET", PATH, "");
    if (answer.ok()) return;
    ExitCode code = answer.status() == 403 ? ExitCode.PRECONDITION : ExitCode.UNAVAILABLE;
    throw Failure.of(code, "no " + kind + "s here: " + answer.error());
  }

  /**
   * Returns the order for a fault between some nodes and all others.
   *
   * @param atMost after this time the nodes heal it by themselves, in case this command has ended
   */
  static ObjectNode order(
      String kind, List<ClusterNode> side, List<ClusterNode> nodes, Duration atMost) {
    ObjectNode order =
        JsonNodeFactory.instance
            .objectNode()
            .put("kind", kind)
            .put("durationSeconds", atMost.toSeconds() + 1);
    ArrayNode groups = order.putArray("groups");
    ArrayNode these = groups.addArray();
    ArrayNode others = groups.addArray();
    for (ClusterNode node : nodes) (side.contains(node) ? these : others).add(node.id());
    return order;
  }

  /** Gives an order to one node, and returns the action that ends the fault at all of them. */
  static Runnable inject(ObjectNode order, ClusterNode asked, List<ClusterNode> nodes) {
    HttpAnswer answer = ask(asked, "POST", PATH, order.toString());
    if (answer.status() != 201) {
      throw Failure.unavailable(
          String.format(
              Locale.ROOT,
              "no %s: %s says %d %s",
              order.get("kind").asText(),
              asked.id(),
              answer.status(),
              answer.error()));
    }
    String path = PATH + "/" + answer.json().path("id").asText();
    return () -> nodes.forEach(node -> ask(node, "DELETE", path, ""));
  }

  private static HttpAnswer ask(ClusterNode node, String method, String path, String body) {
    try (HttpConnection connection = HttpConnection.open(node.endpoint(), PATIENCE)) {
      byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
      return connection.exchange(method, path, bytes, PATIENCE);
    } catch (IOException failed) {
      throw Failure.unavailable(
          String.format(
              Locale.ROOT,
              "%s %s: %s does not answer (%s)",
              method,
              path,
              node.id(),
              failed.getMessage()));
    }
  }
}
