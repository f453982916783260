package folkmoot.gateway.routes.services;

import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.JsonFields;
import folkmoot.gateway.routes.common.Names;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.gateway.routes.common.ServiceQuery;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.stream.ErasureRule;
import folkmoot.protocol.stream.StreamEvent;
import folkmoot.protocol.stream.StreamRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Holds the checked body of an append.
 *
 * @param text as it was sent
 * @param expected the version that the stream must have
 * @param firstVersion that of its first event, in a stream that has never had one
 */
@SuppressWarnings("ArrayRecordComponent") // Nobody calls equals.
public record Append(
    byte[] text, Optional<Long> expected, Optional<Long> firstVersion, List<byte[]> events) {
  /** The most events of one append. */
  static final int MAX_EVENTS = 1000;

  private static final String EXPECTED = "expectedVersion";
  private static final String FIRST = "firstVersion";

  /** It leaves more versions than any stream can use up. */
  private static final long MAX_FIRST_VERSION = 1L << 53;

  public static Append of(Body body, GatewaySettings.Limits limits) throws BadRequest {
    byte[] text = body.bytes(limits.maxBatchBytes(), "Events");
    JsonFields fields =
        JsonFields.of(text, "invalid_events", limits.maxJsonDepth(), EXPECTED, FIRST, "events");
    Optional<Long> expected = expected(fields);
    Optional<Long> first = Optional.empty();
    if (fields.has(FIRST)) {
      if (fields.has(EXPECTED) && !expected.equals(Optional.of(0L)))
        throw fields.wrong(
            FIRST, "needs a stream that has never had an event: leave expectedVersion out");
      first = Optional.of(fields.number(FIRST, 1, MAX_FIRST_VERSION));
      expected = Optional.of(0L);
    }
    List<byte[]> events = new ArrayList<>();
    for (JsonFields event :
        fields.objects("events", MAX_EVENTS, "type", "data", "id", "metadata")) {
      String type = event.line("type", Names.MAX_BYTES);
      if (type.contains(","))
        throw event.wrong(
            "type", "must have no comma, which separates the types of a subscription");
      events.add(
          StreamEvent.proposed(
              type,
              event.raw("data", "null"),
              event.has("id") ? event.line("id", Names.MAX_BYTES) : "",
              event.raw("metadata", "")));
    }
    return new Append(text, expected, first, events);
  }

  private static Optional<Long> expected(JsonFields fields) throws BadRequest {
    if (!fields.has(EXPECTED)) return Optional.empty();
    if (fields.raw(EXPECTED)[0] != '"')
      return Optional.of(fields.number(EXPECTED, 0, ServiceQuery.MAX_NUMBER));
    return switch (fields.string(EXPECTED)) {
      case "any" -> Optional.empty();
      case "no_stream" -> Optional.of(0L);
      default -> throw fields.wrong(EXPECTED, "must be a whole number, \"any\" or \"no_stream\"");
    };
  }

  public Transaction to(String stream) {
    if (firstVersion.isPresent())
      return StreamRule.STANDARD.begin(stream, firstVersion.get(), events);
    Transaction append = StreamRule.STANDARD.append(stream, expected, events);
    return expected.isPresent()
        ? append
        : new Transaction(
            ErasureRule.STANDARD.guard(stream),
            append.then(),
            append.otherwise(),
            append.mostResultBytes());
  }

  /** Returns the version that the stream has after the transaction. */
  public static long version(ClientReply.Ran ran) {
    return Counters.decode(
        ran.results().get(ran.succeeded() ? ran.results().size() - 2 : 0).value());
  }

  JsonWriter success(ClientReply.Ran ran) {
    return new JsonWriter(80)
        .field("version", version(ran))
        .field("first", version(ran) - events.size() + 1)
        .field("position", Counters.decode(ran.results().getLast().value()));
  }

  public JsonWriter mismatch(ClientReply.Ran ran) {
    if (ErasureRule.isMark(ran.results().get(0).value())) return ErasureRoute.refusal();
    return Responses.error("Stream version mismatch", "version_mismatch")
        .field(EXPECTED, expected.orElseThrow())
        .field("currentVersion", version(ran));
  }
}
