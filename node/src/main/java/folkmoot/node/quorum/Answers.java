package folkmoot.node.quorum;

import folkmoot.gateway.json.JsonWriter;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientReply.Served;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.heap.Share;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.quorum.Dot;
import folkmoot.protocol.quorum.FieldRule;
import folkmoot.protocol.quorum.KeyState;
import folkmoot.protocol.quorum.KeyState.Siblings;
import folkmoot.protocol.quorum.ReadContext;
import folkmoot.protocol.quorum.Version;
import folkmoot.protocol.quorum.VersionVector;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Writes the answers to clients. */
final class Answers {
  private static final String CONTEXT = "X-Causal-Context";

  private final Served served;
  private final ContextTokens contexts;
  private final ReplicaClock clock;

  Answers(String self, ContextTokens contexts, ReplicaClock clock) {
    this.clock = clock;
    this.served = new Served(self, Role.PEER, Optional.empty());
    this.contexts = contexts;
  }

  long wallMicros() {
    return clock.wallMicros();
  }

  long doubtMillis() {
    return clock.doubtMillis();
  }

  Served served() {
    return served;
  }

  private ClientReply json(
      KeyRequest asked, int status, JsonWriter body, Optional<ReadContext> context) {
    SortedMap<String, String> headers = new TreeMap<>();
    context.ifPresent(told -> headers.put(CONTEXT, contexts.seal(asked.key(), told)));
    headers.put("X-Effective-Consistency", asked.level().label());
    return new ClientReply.EngineAnswer(asked.id(), status, headers, body.toBytes(), served);
  }

  /**
   * The state of a key.
   *
   * @param timeMicros of the partition at the coordinator
   */
  ClientReply read(KeyRequest asked, KeyState stored, long timeMicros) {
    KeyState state = stored.at(wallMicros());
    SortedMap<Dot, Version> versions = state.values();
    long latest = Math.max(timeMicros, stored.timeMicros());
    Optional<ReadContext> context = Optional.of(context(state, latest));
    if (versions.isEmpty())
      return json(
          asked,
          404,
          new JsonWriter(120)
              .field("error", "Key not found")
              .field("code", "key_not_found")
              .field("key", asked.key()),
          context);
    JsonWriter body = new JsonWriter(200).field("key", asked.key());
    write(versions, body);
    body.field("consistency", asked.level().label()).field("servedBy", served.nodeId());
    return json(asked, 200, body, context);
  }

  private static ReadContext context(KeyState state, long timeMicros) {
    return state instanceof KeyState.Fields fields
        ? new ReadContext(fields.known(), timeMicros, FieldRule.hashes(fields.shown()))
        : new ReadContext(past(state), timeMicros);
  }

  private static VersionVector past(KeyState state) {
    return switch (state) {
      case Siblings siblings -> siblings.past();
      case KeyState.Nothing nothing -> nothing.seen();
      case KeyState.Fields _, KeyState.Latest _ -> VersionVector.EMPTY;
    };
  }

  private static void write(SortedMap<Dot, Version> versions, JsonWriter body) {
    if (versions.size() == 1) {
      Version version = versions.get(versions.firstKey());
      body.raw("value", version.value())
          .field("conflict", false)
          .field("version", version.timeMicros());
      withExpiry(version, body);
      return;
    }
    body.raw("siblings", list(versions.values())).field("conflict", true);
    List<JsonWriter> writes = new ArrayList<>();
    for (Map.Entry<Dot, Version> each : versions.entrySet())
      writes.add(
          withExpiry(
              each.getValue(),
              new JsonWriter(60)
                  .field("node", each.getKey().writer().nodeId())
                  .field("time", each.getValue().timeMicros())));
    body.objects("versions", writes);
  }

  private static JsonWriter withExpiry(Version version, JsonWriter body) {
    return version.expiresMicros() == Version.NEVER
        ? body
        : body.field("expiresAt", version.expiresMicros() / 1000);
  }

  private static byte[] list(Collection<Version> versions) {
    ByteArrayOutputStream list =
        new ByteArrayOutputStream(
            1 + versions.stream().mapToInt(version -> 1 + version.value().length).sum());
    for (Version version : versions) {
      list.write(list.size() == 0 ? '[' : ',');
      list.writeBytes(version.value());
    }
    list.write(']');
    return list.toByteArray();
  }

  /**
   * A write that enough members have.
   *
   * @param after the state that it led to
   */
  ClientReply written(
      KeyRequest asked, KeyState after, long timeMicros, Collection<String> copies) {
    int versions = after.values().size();
    boolean isConflict = versions > (asked.value().isPresent() ? 1 : 0);
    JsonWriter body =
        new JsonWriter(200)
            .field("success", true)
            .field("key", asked.key())
            .field("version", timeMicros)
            .field("conflict", isConflict)
            .list("copies", copies);
    // Its client has not read the siblings, and a context would let it replace them.
    Optional<ReadContext> context =
        isConflict || hasUnreadFields(asked, after)
            ? Optional.empty()
            : Optional.of(context(after, timeMicros));
    return json(asked, 200, body, context);
  }

  private static boolean hasUnreadFields(KeyRequest asked, KeyState after) {
    return after instanceof KeyState.Fields fields
        && (asked.isPatch()
            || !FieldRule.hashes(fields.shown())
                .equals(
                    asked
                        .value()
                        .flatMap(FieldRule::parse)
                        .map(FieldRule::hashes)
                        .orElse(List.of())));
  }

  ClientReply writeUnknown(KeyRequest asked, String reason, Collection<String> copies) {
    return new ClientReply.Unknown(asked.id(), reason, List.copyOf(copies), served);
  }

  ClientReply unreadSiblings(KeyRequest asked) {
    return new ClientReply.Conflict(
        asked.id(),
        "unread_siblings",
        "The key has several values, and this put would remove them unread: read the key, and send"
            + " the X-Causal-Context of that answer",
        served);
  }

  ClientReply noRoom(KeyRequest asked) {
    return ClientReply.Overloaded.of(asked.id(), Share.QUORUM_VALUES);
  }

  ClientReply readLate(KeyRequest asked, Collection<String> replies) {
    JsonWriter body =
        new JsonWriter(160)
            .field("error", "Read quorum not reached")
            .field("code", "read_quorum_not_reached")
            .list("replies", replies);
    return json(asked, 504, body, Optional.empty());
  }

  ClientReply tooFew(KeyRequest asked, int needed, Collection<String> heard) {
    JsonWriter body =
        new JsonWriter(160)
            .field(
                "error",
                String.format(
                    Locale.ROOT,
                    "This node hears %d copies, and %d are needed",
                    heard.size(),
                    needed))
            .field("code", "not_enough_replicas")
            .field("needed", needed)
            .list("heard", heard)
            .field("outcome", "not_applied");
    return json(asked, 503, body, Optional.empty());
  }

  /**
   * How far the copies of a partition are.
   *
   * @param behind how many writes each member lacks, as far as that is known
   */
  ClientReply copies(ClientRequest asked, SortedMap<String, Optional<Long>> behind, Progress here) {
    JsonWriter body = new JsonWriter(300).begin("behind");
    behind.forEach((member, writes) -> {
      if (writes.isPresent()) body.field(member, writes.get());
      else body.field(member, null);
    });
    body.end()
        .field("keys", here.keys())
        .field("deletedKeys", here.deleted())
        .field("isComplete", here.isComplete())
        .field("reportedBy", served.nodeId());
    return new ClientReply.EngineAnswer(
        asked.requestId(), 200, new TreeMap<>(), body.toBytes(), served);
  }

  ClientReply skewed(KeyRequest asked, String error) {
    JsonWriter body =
        new JsonWriter(160)
            .field("error", error)
            .field("code", "clock_skew")
            .field("outcome", "not_applied");
    return json(asked, 503, body, Optional.empty());
  }

  /**
   * The copies of a key.
   *
   * @param copies by node id; empty for a member that has not answered
   */
  ClientReply replicas(KeyRequest asked, SortedMap<String, Optional<KeyState>> copies) {
    List<JsonWriter> replicas = new ArrayList<>();
    copies.forEach((node, state) -> replicas.add(replica(node, state)));
    JsonWriter body = new JsonWriter(400).field("key", asked.key()).objects("replicas", replicas);
    return json(asked, 200, body, Optional.empty());
  }

  private JsonWriter replica(String node, Optional<KeyState> state) {
    JsonWriter body = new JsonWriter(200).field("node", node).field("reachable", state.isPresent());
    SortedMap<Dot, Version> versions =
        state.map(stored -> stored.at(wallMicros()).values()).orElseGet(TreeMap::new);
    body.field("found", !versions.isEmpty());
    if (versions.isEmpty()) body.field("value", null).field("version", null);
    else write(versions, body);
    List<String> writes =
        (state.orElse(null) instanceof KeyState.Fields fields && !versions.isEmpty()
                ? fields.writes()
                : versions)
            .keySet().stream().map(Dot::toString).toList();
    body.list("writes", writes);
    return state.isPresent() ? body.field("hash", hash(writes)) : body.field("hash", null);
  }

  /** Equal for copies that show the same. */
  private static String hash(List<String> writes) {
    Digest digest = Digest.of(String.join(" ", writes).getBytes(StandardCharsets.UTF_8));
    return String.format(Locale.ROOT, "%016x%016x", digest.high(), digest.low());
  }
}
