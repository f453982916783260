package folkmoot.gateway.routes.services;

import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Cursors;
import folkmoot.gateway.routes.common.Names;
import folkmoot.gateway.routes.common.ServiceQuery;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.data.ScanRange;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Holds the query of a paged list of locks, streams or consumers.
 *
 * @param after the last name of the previous page
 */
record NameList(String prefix, Optional<String> after, int limit, int mostBytes) {
  static NameList of(ServiceQuery query, GatewaySettings.Scans scans) throws BadRequest {
    query.allow("prefix", "cursor", "limit");
    String prefix = query.text("prefix").orElse("");
    if (!prefix.isEmpty())
      Names.require(prefix, Names.MAX_BYTES, "The prefix", "invalid_parameter");
    Optional<String> after =
        query.text("cursor").isEmpty()
            ? Optional.empty()
            : Optional.of(Cursors.read(query.text("cursor").get()));
    if (after.filter(name -> !name.startsWith(prefix)).isPresent()) throw Cursors.ofAnotherPrefix();
    return new NameList(prefix, after, query.limit(scans), scans.maxBytes());
  }

  static JsonWriter page(String field, List<JsonWriter> items, Optional<String> last) {
    return new JsonWriter(1024)
        .objects(field, items)
        .field("cursor", last.map(Cursors::written).orElse(null));
  }

  /**
   * Lists the counters under a key prefix.
   *
   * @param name the field for the name of each
   * @param number the field for its value
   */
  CompletionStage<HttpResponse> counters(
      ServiceRequest request, String keys, String field, String name, String number)
      throws BadRequest {
    ScanRange range = new ScanRange(keys + prefix, after.map(keys::concat), limit, mostBytes);
    return request.read(
        new Operation.Scan(range, ReadLevel.STRONG),
        ClientReply.Page.class,
        found -> {
          List<ScanRange.Item> items = found.map(ClientReply.Page::items).orElse(List.of());
          return request.answer(
              200,
              page(
                  field,
                  items.stream()
                      .map(item ->
                          new JsonWriter(80)
                              .field(name, item.key().substring(keys.length()))
                              .field(number, Counters.decode(item.value())))
                      .toList(),
                  found
                      .filter(ClientReply.Page::more)
                      .map(cut -> items.getLast().key().substring(keys.length()))));
        });
  }
}
