package folkmoot.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.gateway.client.RequestOptions;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.engine.Feature;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Puts, patches and deletes an object of its own without contexts, at any nodes. It has few values,
 * so a write often equals what a stale copy has. It asks the engines directly, because the network
 * may repeat a forwarded write, and that would be a new one.
 */
final class ContextFreeUser extends ClientLoop {
  private static final Duration PATIENCE = Duration.ofSeconds(1);
  private static final String FIELD = "flag";

  private final FieldHistory history;
  private int keyNumber;

  ContextFreeUser(QuorumCluster cluster, FieldHistory history, int pauseMillis) {
    super(cluster, "context-free", pauseMillis);
    this.history = history;
  }

  @Override
  void act() {
    int value = random.nextInt(2);
    switch (random.nextInt(6)) {
      case 0 -> write(Feature.DELETE.label(), "", FieldHistory.ABSENT);
      case 1 -> write(EngineType.PATCH, object("null"), FieldHistory.ABSENT);
      case 2, 3 -> write(Feature.PUT.label(), object(Integer.toString(value)), value);
      default -> read();
    }
  }

  private static String object(String value) {
    return "{\"" + FIELD + "\":" + value + "}";
  }

  private String key() {
    return name + "-" + keyNumber;
  }

  private void write(String verb, String body, int value) {
    FieldHistory.Write write = new FieldHistory.Write(value, nowNanos(), 0);
    List<FieldHistory.Write> writes = history.writes(key(), FIELD);
    writes.add(write);
    send(
        request(verb, body, true),
        reply -> {
          boolean isDone = answer(reply).isPresent();
          if (isDone) write.acknowledged(nowNanos());
          else if (decided(reply).isPresent()) writes.remove(write);
          // A write with an unknown outcome would excuse its value in all later reads of this key.
          else keyNumber++;
          end(isDone);
        });
  }

  private void read() {
    long began = nowNanos();
    send(
        request(Feature.READ.label(), "", false),
        reply -> {
          answer(reply)
              .ifPresent(read -> history.judge(key(), ObjectUser.values(read).get(0), began));
          end(false);
        });
  }

  private Request request(String verb, String body, boolean writes) {
    Operation call =
        new Operation.EngineCall(
            verb,
            key(),
            new TreeMap<>(Map.of(writes ? "w" : "r", "quorum")),
            body.getBytes(UTF_8),
            writes);
    return new Request(anyNode(), QuorumCluster.GROUP, call, false, RequestOptions.of(PATIENCE));
  }

  private static Optional<ClientReply.EngineAnswer> answer(Optional<ClientReply> reply) {
    return reply.orElse(null) instanceof ClientReply.EngineAnswer answer && answer.status() < 500
        ? Optional.of(answer)
        : Optional.empty();
  }
}
