package folkmoot.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.gateway.client.RequestOptions;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.data.JsonValue;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.engine.Feature;
import folkmoot.protocol.engine.quorum.QuorumStrategy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Reads an object from a majority, waits, and writes it back with one field changed or removed. It
 * is the only writer of its own field, so the others pass on old values of it. It also has a key of
 * its own, to which it gives lifetimes.
 */
final class ObjectUser extends ClientLoop {
  private static final Duration PATIENCE = Duration.ofSeconds(3);
  private static final String SHARED = "shared";

  private final QuorumUser.World world;
  private final FieldHistory history;
  private final boolean merges;
  private final int user;

  /** The node that a redirect has named since the faults have ended. */
  private Optional<String> member = Optional.empty();

  /**
   * @param merges false if the policy merges no fields; then it writes only its own key
   */
  ObjectUser(
      QuorumCluster cluster,
      int user,
      QuorumUser.World world,
      FieldHistory history,
      boolean merges) {
    super(cluster, "user-" + user, world.pauseMillis());
    this.user = user;
    this.world = world;
    this.history = history;
    this.merges = merges;
  }

  @Override
  void act() {
    boolean isOwnKey = !merges || random.nextInt(3) == 0;
    String key = isOwnKey ? name : "object-" + random.nextInt(2);
    long began = nowNanos();
    call(
        Feature.READ.label(),
        key,
        Map.of("r", "quorum"),
        "",
        read -> {
          if (read.isEmpty()) {
            end(false);
            return;
          }
          List<JsonValue> values = values(read.get());
          values.forEach(value -> history.judge(key, value, began));
          SortedMap<String, JsonValue> object =
              new TreeMap<>(((JsonValue.Fields) values.get(0)).values());
          cluster.world.after(
              random.nextInt(world.pauseMillis()),
              () -> write(key, object, read.get().headers().get("X-Causal-Context"), began));
        });
  }

  static List<JsonValue> values(ClientReply.EngineAnswer answer) {
    SortedMap<String, JsonValue> body =
        ((JsonValue.Fields) JsonValue.parse(answer.json()).orElseThrow()).values();
    if (body.get("siblings") instanceof JsonValue.Items siblings) return siblings.values();
    return List.of(body.getOrDefault("value", new JsonValue.Fields(new TreeMap<>())));
  }

  private void write(
      String key, SortedMap<String, JsonValue> object, String context, long readNanos) {
    boolean isOwnKey = key.equals(name);
    String field = !isOwnKey && random.nextInt(4) == 0 ? SHARED : name;
    boolean removes = !isOwnKey && field.equals(name) && random.nextInt(3) == 0;
    boolean patches = !isOwnKey && random.nextInt(3) == 0;
    int value = removes ? FieldHistory.ABSENT : (int) (10 * number + user);
    long ttlMillis = isOwnKey && random.nextBoolean() ? 1 + random.nextInt(5000) : 0;
    if (patches) object.clear();
    object.put(
        field,
        JsonValue.parse((removes ? "null" : Integer.toString(value)).getBytes(UTF_8))
            .orElseThrow());
    if (removes && !patches) object.remove(field);
    SortedMap<String, String> parameters = new TreeMap<>(Map.of("w", "quorum"));
    parameters.put(QuorumStrategy.CONTEXT, context);
    if (ttlMillis > 0) parameters.put("ttl", Long.toString(ttlMillis));
    FieldHistory.Write write = new FieldHistory.Write(value, readNanos, ttlMillis * 1_000_000);
    history.writes(key, field).add(write);
    call(
        patches ? EngineType.PATCH : Feature.PUT.label(),
        key,
        parameters,
        new JsonValue.Fields(object).text(),
        written -> {
          if (written.isPresent()) {
            write.acknowledged(nowNanos());
            world.counts().acknowledgedWrites++;
          }
          end(written.isPresent());
        });
  }

  /** An operation needs two answers, and only one of five nodes may have a copy to give them. */
  private int node() {
    int any = anyNode();
    return member.map(id -> cluster.members().indexOf(cluster.machines().member(id))).orElse(any);
  }

  private void call(
      String verb,
      String key,
      Map<String, String> parameters,
      String body,
      Consumer<Optional<ClientReply.EngineAnswer>> then) {
    Operation call =
        new Operation.EngineCall(
            verb, key, new TreeMap<>(parameters), body.getBytes(UTF_8), !body.isEmpty());
    send(
        new Request(
            node(), QuorumCluster.GROUP, call, world.viaGateway(), RequestOptions.of(PATIENCE)),
        reply -> {
          if (isFinishing && reply.orElse(null) instanceof ClientReply.NotLeader redirect)
            member = redirect.served().leaderId();
          if (decided(reply).isEmpty()) world.counts().unknown++;
          else world.counts().answered++;
          then.accept(
              reply.orElse(null) instanceof ClientReply.EngineAnswer answer && answer.status() < 500
                  ? Optional.of(answer)
                  : Optional.empty());
        });
  }
}
