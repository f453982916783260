package folkmoot.gateway.routes.common;

import folkmoot.gateway.Answer;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.data.ScanRange;
import java.util.ArrayList;
import java.util.List;

/** Writes a page of a scan, and where it goes on. */
final class ScanPage {
  private ScanPage() {}

  static JsonWriter written(ScanQuery asked, ClientReply.Page page) {
    return items(asked, page.items(), page.more())
        .field("index", page.index())
        .field("consistency", asked.level().label())
        .field("servedBy", page.served().nodeId());
  }

  /** Of several groups, each of which has a log of its own: there is no index of all. */
  static JsonWriter written(ScanQuery asked, String level, Answer.Merged page) {
    return items(asked, page.items(), page.more())
        .field("index", null)
        .field("consistency", level)
        .field("servedBy", String.join(", ", page.nodes()));
  }

  private static JsonWriter items(ScanQuery asked, List<ScanRange.Item> page, boolean more) {
    List<JsonWriter> items = new ArrayList<>(page.size());
    int bytes = 0;
    for (ScanRange.Item item : page) {
      int size = item.key().length() + item.value().length + 50;
      bytes += size;
      JsonWriter written = new JsonWriter(size).field("key", item.key());
      boolean hasSiblings = item.conflict().orElse(false);
      if (asked.range().content() != ScanRange.Content.KEYS)
        written.raw(hasSiblings ? "siblings" : "value", item.value());
      if (hasSiblings) written.field("conflict", true);
      items.add(written.field("version", item.version()));
    }
    String last = more ? Cursors.written(page.getLast().key()) : null;
    return new JsonWriter(bytes + 200).objects("items", items).field("cursor", last);
  }
}
