package folkmoot.gateway.routes.common;

import folkmoot.gateway.client.QuorumScan;
import folkmoot.gateway.json.JsonParts;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.data.ScanRange;
import java.util.Map;
import java.util.Optional;

/** Turns the JSON with which a quorum keyspace answers a read into an item of a scan. */
public final class QuorumItems implements QuorumScan.Reader {
  @Override
  public ScanRange.Item item(String key, byte[] json, ScanRange.Content content) {
    Map<String, byte[]> fields = JsonParts.fields(json);
    boolean hasSiblings = fields.containsKey("siblings");
    long version =
        hasSiblings
            ? JsonParts.items(fields.get("versions")).stream()
                .mapToLong(write -> Counters.decode(JsonParts.fields(write).get("time")))
                .max()
                .orElseThrow()
            : Counters.decode(fields.get("version"));
    byte[] value =
        content == ScanRange.Content.KEYS
            ? new byte[0]
            : fields.get(hasSiblings ? "siblings" : "value");
    return new ScanRange.Item(
        key, version, value, Optional.empty(), Optional.of(true).filter(_ -> hasSiblings));
  }

  @Override
  public String error(byte[] json) {
    return JsonParts.string(JsonParts.fields(json).get("error"));
  }
}
