package folkmoot.deploy.load;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.client.transport.CallStamps;
import folkmoot.client.transport.RetryRule;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.client.RetryingClient;
import folkmoot.deploy.load.Batch.Shipment;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.UUID;

/**
 * Sends the parts of a batch as the lines of {@code POST /v1/multi}. A part that is not
 * acknowledged there goes again alone, with the same idempotency key.
 */
final class Shipper {
  private static final int MAX_LINES = 256;
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Destination destination;
  private final RetryingClient client;
  private final String keys = RetryRule.OWN_KEY_PREFIX + "load-" + UUID.randomUUID() + "-";

  Shipper(Destination destination, RetryingClient client) {
    this.destination = destination;
    this.client = client;
  }

  /** Returns the parts that a node has refused. */
  List<List<Line>> refusedOf(List<List<Line>> parts) {
    List<Shipment> shipments = parts.stream().map(part -> Shipment.of(part, destination)).toList();
    BitSet acknowledged = new BitSet();
    BitSet uncertain = new BitSet();
    long began = System.nanoTime();
    List<Long> stamps = parts.stream().map(part -> client.nextStamp()).toList();
    for (int first = 0; first + 1 < shipments.size(); first += MAX_LINES)
      sendTogether(
          shipments,
          stamps,
          first,
          Math.min(first + MAX_LINES, shipments.size()),
          acknowledged,
          uncertain);
    List<List<Line>> refused = new ArrayList<>();
    for (int id = acknowledged.nextClearBit(0);
        id < parts.size();
        id = acknowledged.nextClearBit(id + 1)) {
      Shipment alone = shipments.get(id);
      Optional<RetryingClient.LostAttempt> lost =
          uncertain.get(id)
              ? Optional.of(new RetryingClient.LostAttempt(began, stamps.get(id)))
              : Optional.empty();
      if (!client.insist(alone.method(), alone.path(), alone.body(), headers(id), lost).ok())
        refused.add(parts.get(id));
    }
    return refused;
  }

  /** Keyspaces without batches have no log, and refuse such a key. */
  private Map<String, String> headers(int id) {
    return destination.takesBatches() ? Map.of(RetryRule.KEY_HEADER, keys + id) : Map.of();
  }

  private void sendTogether(
      List<Shipment> shipments,
      List<Long> stamps,
      int first,
      int end,
      BitSet acknowledged,
      BitSet uncertain) {
    StringBuilder lines = new StringBuilder();
    StringJoiner listed = new StringJoiner(",");
    for (int id = first; id < end; id++) {
      Shipment shipment = shipments.get(id);
      ObjectNode line =
          JSON.createObjectNode()
              .put("id", id)
              .put("method", shipment.method())
              .put("path", shipment.path())
              .put("body", new String(shipment.body(), StandardCharsets.UTF_8));
      headers(id).forEach(line.putObject("headers")::put);
      lines.append(line).append('\n');
      listed.add(Long.toString(stamps.get(id)));
    }
    RetryingClient.Delivery delivery =
        client.once(
            "POST",
            "/v1/multi",
            lines.toString().getBytes(StandardCharsets.UTF_8),
            destination.takesBatches() ? Map.of(CallStamps.HEADER, listed.toString()) : Map.of());
    if (delivery.code() == ExitCode.UNKNOWN_OUTCOME && !destination.takesBatches())
      throw Failure.of(
          delivery.code(), "some lines may be written later: " + delivery.reason().orElseThrow());
    if (delivery.code() == ExitCode.UNKNOWN_OUTCOME || delivery.code() == ExitCode.OK)
      uncertain.set(first, end);
    String answers =
        delivery
            .last()
            .map(reply -> reply.answer())
            .filter(HttpAnswer::ok)
            .map(HttpAnswer::text)
            .orElse("");
    boolean hasServerError = false;
    try {
      for (String line : answers.lines().toList()) {
        JsonNode answer = JSON.readTree(line);
        int status = answer.path("status").asInt();
        hasServerError |= status >= 500;
        if (status == 200) acknowledged.set(answer.path("id").asInt());
        if (status / 100 == 4 || status == 503) uncertain.clear(answer.path("id").asInt());
      }
    } catch (JsonProcessingException malformed) {
      acknowledged.clear(first, end);
    }
    if (hasServerError) client.moveOn();
  }
}
