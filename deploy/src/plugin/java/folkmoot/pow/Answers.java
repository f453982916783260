package folkmoot.pow;

import folkmoot.gateway.json.JsonWriter;
import folkmoot.pow.rules.UndoChance;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ReadLevel;
import java.util.SortedMap;
import java.util.TreeMap;

/** Writes the JSON for clients. */
record Answers(ClientReply.Served served) {
  /**
   * Tells how deep the block at this height lies, and the share of the power that is against it.
   */
  record Finality(long height, long confirmations, double rivalShare) {
    double undoChance() {
      return UndoChance.of(rivalShare, confirmations);
    }

    private JsonWriter addTo(JsonWriter body) {
      return body.field("version", height)
          .field("confirmations", confirmations)
          .field("rivalShare", rivalShare)
          .field("undoChance", undoChance());
    }
  }

  ClientReply written(long id, String key, Finality finality) {
    return json(id, 200, finality.addTo(body(key).field("success", true)));
  }

  ClientReply found(long id, String key, byte[] value, Finality finality) {
    return json(id, 200, finality.addTo(body(key).raw("value", value)));
  }

  ClientReply absent(long id, String key) {
    return json(id, 404, body(key).field("error", "Key not found").field("code", "key_not_found"));
  }

  ClientReply noMiner(long id) {
    String error = "No copy that this node hears is mining; start one with POW_CPU_SHARE=0.05";
    return json(
        id,
        503,
        new JsonWriter(200)
            .field("error", error)
            .field("code", "no_miner")
            .field("outcome", "not_applied"));
  }

  ClientReply catchingUp(long id) {
    return new ClientReply.Unavailable(id, "This copy is fetching a chain with more work", served);
  }

  ClientReply unknown(long id) {
    return new ClientReply.Unknown(
        id, "The write has too few confirmations so far, and may still get them", served);
  }

  private static JsonWriter body(String key) {
    return new JsonWriter(200).field("key", key);
  }

  private ClientReply json(long id, int status, JsonWriter body) {
    SortedMap<String, String> headers = new TreeMap<>();
    headers.put("X-Effective-Consistency", ReadLevel.EVENTUAL.label());
    return new ClientReply.EngineAnswer(id, status, headers, body.toBytes(), served);
  }
}
