package folkmoot.node.plugin;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.protocol.checker.Action;
import folkmoot.protocol.checker.Outcome;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.NodeStatus;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.data.JsonValue;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.engine.Feature;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Builds requests about one key for any strategy as the gateway does, and interprets the answers.
 */
public record PlainRequests(EngineType type) {
  private static final String CONSISTENCY = "consistency";

  /** Returns a write of a JSON text. */
  public Operation put(String key, String json) {
    byte[] value = json.getBytes(UTF_8);
    return type.calls().containsKey(Feature.PUT)
        ? new Operation.EngineCall(Feature.PUT.label(), key, new TreeMap<>(), value, true)
        : new Operation.Put(key, value, new WriteConcern.Majority());
  }

  public Operation delete(String key) {
    return type.calls().containsKey(Feature.DELETE)
        ? new Operation.EngineCall(Feature.DELETE.label(), key, new TreeMap<>(), new byte[0], true)
        : new Operation.Delete(key, new WriteConcern.Majority());
  }

  public Operation read(String key, ReadLevel level) {
    if (!type.calls().containsKey(Feature.READ)) return new Operation.Read(key, level, 0);
    SortedMap<String, String> parameters = new TreeMap<>();
    if (type.calls().get(Feature.READ).contains(CONSISTENCY))
      parameters.put(CONSISTENCY, level.label());
    return new Operation.EngineCall(Feature.READ.label(), key, parameters, new byte[0], false);
  }

  /**
   * Returns those of {@code strong} and {@code eventual} that the strategy offers, in this order.
   */
  public List<ReadLevel> levels() {
    return Stream.of(ReadLevel.STRONG, ReadLevel.EVENTUAL)
        .filter(type.readLevels()::contains)
        .toList();
  }

  /** Returns what an answer means in a history. */
  public static Outcome outcome(Action action, ClientReply reply) {
    return switch (reply) {
      case ClientReply.EngineAnswer answer -> outcomeOfCall(action, answer);
      case ClientReply.Found found -> Outcome.saw(new String(found.value(), UTF_8));
      case ClientReply.Written _ -> Outcome.DONE;
      case ClientReply.Absent _ -> absent(action);
      case ClientReply.Page _,
          ClientReply.Counted _,
          ClientReply.Ran _,
          ClientReply.Undone _,
          ClientReply.Merged _,
          ClientReply.MergedPage _,
          ClientReply.Inspected _,
          ClientReply.EntityAnswer _,
          ClientReply.NotLeader _,
          ClientReply.Unavailable _,
          ClientReply.DiskFull _,
          ClientReply.Unknown _,
          ClientReply.Refused _,
          ClientReply.Overloaded _,
          ClientReply.Conflict _,
          ClientReply.SessionLost _,
          ClientReply.SeenLost _,
          NodeStatus _ ->
          failure(action, reply.nothingApplied(), reply.toString());
    };
  }

  private static Outcome outcomeOfCall(Action action, ClientReply.EngineAnswer answer) {
    if (answer.status() == 404) return absent(action);
    if (answer.status() >= 300)
      return failure(action, answer.status() < 500, "status " + answer.status());
    if (action.mayWrite()) return Outcome.DONE;
    if (JsonValue.parse(answer.json()).orElse(null) instanceof JsonValue.Fields fields
        && fields.values().containsKey("value"))
      return Outcome.saw(fields.values().get("value").text());
    return new Outcome.Failed("the answer has no field \"value\"");
  }

  private static Outcome absent(Action action) {
    if (action instanceof Action.Write) return new Outcome.Failed("not found");
    return action.mayWrite() ? Outcome.NO_EFFECT : Outcome.ABSENT;
  }

  private static Outcome failure(Action action, boolean nothingApplied, String reason) {
    return nothingApplied || !action.mayWrite()
        ? new Outcome.Failed(reason)
        : new Outcome.Unknown(reason);
  }
}
