package folkmoot.gateway.routes.data;

import static folkmoot.gateway.routes.common.Responses.header;

import folkmoot.gateway.Answer;
import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.json.InvalidJson;
import folkmoot.gateway.json.JsonReader;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.DataAnswers;
import folkmoot.gateway.routes.common.Keys;
import folkmoot.gateway.routes.common.Parameters;
import folkmoot.gateway.routes.common.PercentDecoding;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.gateway.routes.common.StoreCalls;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.engine.Feature;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/**
 * Requests about one key that only the engine of the keyspace can interpret. This route checks what
 * is common to all engines: the key, the deadline, the size of the body, that a value is JSON, and
 * that the engine knows each parameter.
 */
public final class EngineCallRoute {
  private static final String TIMEOUT = "timeout";

  private final GatewaySettings settings;
  private final StoreCalls gateway;
  private final Responses responses;
  private final DataAnswers answers;

  public EngineCallRoute(
      GatewaySettings settings, StoreCalls gateway, Responses responses, DataAnswers answers) {
    this.settings = settings;
    this.gateway = gateway;
    this.responses = responses;
    this.answers = answers;
  }

  /**
   * Serves one request.
   *
   * @param feature one of {@link EngineType#calls()}
   * @param rawKey the path segment, still percent-encoded
   */
  public CompletionStage<HttpResponse> serve(
      RequestInfo asked, Body body, EngineType type, Feature feature, String rawKey)
      throws BadRequest {
    SortedSet<String> known = type.calls().get(feature);
    RequestInfo request = asked.offering(known);
    if (!known.contains("if-match")
        && !known.contains("if-none-match")
        && !request.conditions().areNone())
      throw BadRequest.notOfferedBy("Header If-Match or If-None-Match", type.strategy(), List.of());
    if (!known.contains("idempotency-key") && request.idempotencyKey().isPresent())
      throw BadRequest.notOfferedBy("Header Idempotency-Key", type.strategy(), List.of())
          .ofIdempotencyKey();
    SortedMap<String, String> parameters = new TreeMap<>();
    SortedSet<String> allowed = new TreeSet<>(List.of(TIMEOUT));
    for (String name : known) {
      if (isHeader(name))
        request.headers().apply(name).ifPresent(value -> parameters.put(name, value));
      else allowed.add(name);
    }
    Duration timeout = settings.waits().defaultTimeout();
    for (Map.Entry<String, String> given : request.target().parameters().entrySet()) {
      if (given.getKey().equals(TIMEOUT)) {
        timeout = Parameters.timeout(given.getValue(), settings.waits().maxTimeout());
      } else {
        Parameters.requireKnown(given.getKey(), List.copyOf(allowed));
        parameters.put(given.getKey(), given.getValue());
      }
    }
    boolean writes = request.writes();
    boolean isPatch = request.method().equals("PATCH");
    String key = Keys.require(PercentDecoding.decode(rawKey));
    byte[] value = writes ? value(body, feature) : new byte[0];
    if (isPatch && request.form().isMergePatch()) value = type.mergePatchBody(value);
    Operation.EngineCall call =
        new Operation.EngineCall(
            isPatch ? EngineType.PATCH : feature.label(), key, parameters, value, writes);
    return gateway.toEngine(request, call, timeout).thenApply(answer -> answer(request, answer));
  }

  /** Names of headers have a hyphen, and those of parameters have none. */
  private static boolean isHeader(String name) {
    return name.indexOf('-') >= 0;
  }

  private byte[] value(Body body, Feature feature) throws BadRequest {
    byte[] value = body.bytes(settings.limits().maxValueBytes(), "Value");
    try {
      if (feature == Feature.PUT) JsonReader.requireValue(value, settings.limits().maxJsonDepth());
      return value;
    } catch (InvalidJson invalid) {
      throw BadRequest.invalidJson(invalid);
    }
  }

  private HttpResponse answer(RequestInfo request, Answer answer) {
    if (!(answer instanceof Answer.Replied replied
        && replied.reply() instanceof ClientReply.EngineAnswer told))
      return answers.failure(request, answer);
    List<HttpHeader> headers = new ArrayList<>();
    headers.add(header("X-Served-By", told.served().nodeId()));
    // Pekko HTTP drops a raw header that it sets itself, such as Content-Length.
    told.headers().forEach((name, value) -> headers.add(RawHeader.create(name, value)));
    return responses.bytes(
        request, told.status(), ContentTypes.APPLICATION_JSON, told.json(), headers);
  }
}
