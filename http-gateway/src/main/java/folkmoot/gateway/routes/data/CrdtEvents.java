package folkmoot.gateway.routes.data;

import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.CrdtBody;
import folkmoot.gateway.routes.common.EventStream;
import folkmoot.protocol.client.MergedKey;
import folkmoot.protocol.client.WatchReply;
import folkmoot.protocol.watch.WatchId;
import java.util.Locale;
import org.apache.pekko.util.ByteString;
import org.apache.pekko.util.ByteStringBuilder;

/**
 * Writes the events of a watch of CRDT keys. A client that comes back gets all keys again. All
 * watches have one id, with which it also gets those that are deleted.
 *
 * @param hasId false while the client might come back at a node that refuses the id
 */
record CrdtEvents(boolean showsDeletions, boolean hasId) implements EventStream {
  static final String ID = "resume";

  /** So the client has its answer before anything is read for it. */
  @Override
  public ByteString begin(WatchId seen) {
    return EventStream.RETRY.concat(
        EventStream.written(hasId ? ID : "", "progress", new JsonWriter(2)));
  }

  @Override
  public ByteString told(WatchReply reply) {
    WatchReply.Values values = (WatchReply.Values) reply;
    ByteStringBuilder all = ByteString.createBuilder();
    for (MergedKey key : values.keys())
      if (!key.isDeleted()) all.append(EventStream.written("", "value", CrdtBody.written(key)));
      else if (showsDeletions)
        all.append(EventStream.written("", "delete", new JsonWriter(100).field("key", key.key())));
    if (values.present()) all.append(EventStream.written("", "present", new JsonWriter(2)));
    return all.length() == 0 ? progress(WatchId.NOTHING) : all.result();
  }

  @Override
  public ByteString progress(WatchId seen) {
    return EventStream.written("", "progress", new JsonWriter(2));
  }

  @Override
  public ByteString end(WatchReply.Ended ended) {
    String reason = ended.reason().name().toLowerCase(Locale.ROOT);
    return EventStream.written("", "end", new JsonWriter(30).field("reason", reason));
  }
}
