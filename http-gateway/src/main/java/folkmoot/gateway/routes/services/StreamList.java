package folkmoot.gateway.routes.services;

import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Cursors;
import folkmoot.gateway.routes.common.Keys;
import folkmoot.gateway.routes.common.Names;
import folkmoot.gateway.routes.common.ServiceQuery;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.stream.ErasureRule;
import folkmoot.protocol.stream.StreamKeys;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Lists the streams of all partitions of a keyspace, or those that have a key. */
final class StreamList {
  private StreamList() {}

  static CompletionStage<HttpResponse> serve(ServiceRequest request, GatewaySettings.Scans scans)
      throws BadRequest {
    ServiceQuery query = request.query();
    query.allow("prefix", "after", "key", "cursor", "limit");
    Optional<String> key = query.text("key");
    if (key.isPresent()) Keys.requireIn("key", key.get());
    String base = key.isEmpty() ? StreamKeys.version("") : StreamKeys.KEYS;
    String prefix = base + name(query, "prefix");
    Optional<String> cursor = query.text("cursor");
    // No other stream sorts between the records of a stream and the name of its changes.
    String after =
        cursor.isPresent()
            ? Cursors.read(cursor.get())
            : base + StreamKeys.changesOf(name(query, "after"));
    if (cursor.isPresent() && !after.startsWith(prefix)) throw Cursors.ofAnotherPrefix();
    ScanRange range =
        new ScanRange(prefix, Optional.empty(), query.limit(scans), scans.maxBytes())
            .within(
                new ScanRange.Bounds(
                    after + '\0',
                    Optional.empty(),
                    false,
                    key.isEmpty() ? ScanRange.Content.VALUES : ScanRange.Content.KEYS));
    return request.scanAll(
        range,
        page -> {
          List<ScanRange.Item> items = page.items();
          List<JsonWriter> streams =
              items.stream().flatMap(item -> written(item, key).stream()).toList();
          return request.answer(
              200,
              NameList.page(
                  "streams",
                  streams,
                  page.more() ? Optional.of(items.getLast().key()) : Optional.empty()));
        });
  }

  private static String name(ServiceQuery query, String parameter) throws BadRequest {
    String text = query.text(parameter).orElse("");
    return text.isEmpty()
        ? text
        : Names.require(
            text, StreamKeys.MAX_NAME_BYTES, "The parameter " + parameter, "invalid_parameter");
  }

  private static Optional<JsonWriter> written(ScanRange.Item item, Optional<String> key) {
    String stream = StreamKeys.ownerOf(item.key()).orElseThrow();
    JsonWriter entry = new JsonWriter(80).field("id", stream);
    if (key.isPresent())
      return Optional.of(entry)
          .filter(any -> item.key().equals(StreamKeys.keysAt(stream) + key.get()));
    return StreamKeys.isOfChanges(stream) || ErasureRule.isMark(item.value())
        ? Optional.empty()
        : Optional.of(entry.field("version", Counters.decode(item.value())));
  }
}
