package folkmoot.gateway.routes.common;

import folkmoot.gateway.Answer;
import folkmoot.gateway.json.JsonParts;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.MergedKey;
import folkmoot.protocol.merge.Shown;
import folkmoot.protocol.once.Digest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Values that merge, as clients see them: what is JSON in them is written as it is kept. */
public final class CrdtBody {
  private CrdtBody() {}

  public static JsonWriter written(String key, ClientReply.Merged merged) {
    JsonWriter body = new JsonWriter(key.length() + 200).field("key", key);
    write(body, merged.type(), merged.value());
    body.field("durable", merged.durable()).field("nodes", merged.nodes());
    return others(body, merged.others());
  }

  /** Confirms an update without the value, which may be far larger than the update. */
  public static JsonWriter confirmed(String key, ClientReply.Merged merged) {
    return new JsonWriter(key.length() + 100)
        .field("key", key)
        .field("type", merged.type())
        .field("durable", merged.durable())
        .field("nodes", merged.nodes());
  }

  /** All that a key is. */
  public static JsonWriter written(MergedKey key) {
    JsonWriter body = new JsonWriter(key.size()).field("key", key.key());
    write(body, key.type(), key.value());
    return others(body, key.others());
  }

  /** What one node has of a key. */
  public static JsonWriter replica(String node, Answer answer) {
    JsonWriter body = new JsonWriter(160).field("node", node);
    boolean tells =
        answer instanceof Answer.Replied replied
            && replied.reply() instanceof ClientReply.Inspected told
            && isOf(node, told.served());
    body.field("reachable", tells);
    if (!tells) return nothing(body).field("hash", null);
    ClientReply.Inspected told = (ClientReply.Inspected) ((Answer.Replied) answer).reply();
    told.key()
        .ifPresentOrElse(
            key -> {
              body.field("found", true);
              write(body, key.type(), key.value());
              others(body, key.others());
            },
            () -> nothing(body));
    return body.field("hash", hash(told.state()));
  }

  private static JsonWriter nothing(JsonWriter body) {
    return body.field("found", false).field("type", null).field("value", null);
  }

  private static JsonWriter others(JsonWriter body, List<ClientReply.Merged.Other> besides) {
    if (besides.isEmpty()) return body;
    List<JsonWriter> others = new ArrayList<>();
    for (ClientReply.Merged.Other other : besides) {
      JsonWriter one = new JsonWriter(100);
      write(one, other.type(), other.value());
      others.add(one);
    }
    return body.objects("others", others);
  }

  private static void write(JsonWriter body, String type, Shown value) {
    body.field("type", type);
    switch (value) {
      case Shown.Number number -> body.raw("value", utf8(number.number().toString()));
      case Shown.Truth truth -> body.field("value", truth.truth());
      case Shown.Text text -> body.field("value", text.text());
      case Shown.Value one -> body.raw("value", utf8(one.value().orElse("null")));
      case Shown.Values several ->
          body.raw("value", utf8("[" + String.join(",", several.values()) + "]"));
      case Shown.Fields fields -> {
        body.begin("value");
        fields.fields().forEach((name, json) -> body.raw(name, utf8(json)));
        body.end();
      }
    }
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /** Returns a value alone. */
  public static byte[] json(Shown value) {
    JsonWriter body = new JsonWriter(value.size() + 40);
    write(body, "", value);
    return JsonParts.fields(body.toBytes()).get("value");
  }

  /** Returns whether this node gave the answer. A read falls back to the local node otherwise. */
  public static boolean isOf(String node, ClientReply.Served served) {
    return served.nodeId().equals(node);
  }

  /** Returns a digest as clients see it. */
  public static String hash(Digest digest) {
    return String.format(Locale.ROOT, "%016x%016x", digest.high(), digest.low());
  }
}
