package folkmoot.gateway.routes.data;

import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.json.InvalidJson;
import folkmoot.gateway.json.JsonReader;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.DataAnswers;
import folkmoot.gateway.routes.common.Idempotency;
import folkmoot.gateway.routes.common.Keys;
import folkmoot.gateway.routes.common.ObjectBody;
import folkmoot.gateway.routes.common.Parameters;
import folkmoot.gateway.routes.common.PercentDecoding;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.Route;
import folkmoot.gateway.routes.common.StoreCalls;
import folkmoot.gateway.routes.common.WholeNumber;
import folkmoot.protocol.client.Operation;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Adds to one key: POST of {@code {"by":n}}, or of nothing to add one. */
public final class IncrementRoute {
  /** More than any body that is right needs. */
  private static final int MOST_BYTES = 1024;

  private final GatewaySettings settings;
  private final StoreCalls gateway;
  private final DataAnswers answers;

  public IncrementRoute(GatewaySettings settings, StoreCalls gateway, DataAnswers answers) {
    this.settings = settings;
    this.gateway = gateway;
    this.answers = answers;
  }

  /**
   * Serves one key.
   *
   * @param rawKey the path segment, still percent-encoded
   */
  public CompletionStage<HttpResponse> serve(RequestInfo request, Body body, String rawKey)
      throws BadRequest {
    if (!request.method().equals("POST")) throw BadRequest.method(Route.INCREMENT.methods());
    String key = Keys.require(PercentDecoding.decode(rawKey));
    Parameters asked = Parameters.of(request.target(), Parameters.BATCH, settings.waits());
    request.conditions().requireNone();
    byte[] text = body.bytes(MOST_BYTES, "Increment");
    Operation.Increment add =
        new Operation.Increment(
            key, by(text), asked.concern(request.keyspace(), settings.quorums()));
    return gateway
        .write(request, add, asked, Idempotency.of(request, "increment", key, text))
        .thenApply(answer -> answers.count(request, key, answer));
  }

  private long by(byte[] text) throws BadRequest {
    if (text.length == 0) return 1;
    try {
      JsonReader.requireValue(text, settings.limits().maxJsonDepth());
      return read(text, new JsonReader(text, settings.limits().maxJsonDepth()));
    } catch (InvalidJson invalid) {
      throw BadRequest.invalidJson(invalid);
    }
  }

  /** The text is valid JSON: what fails from here on is its shape. */
  private static long read(byte[] text, JsonReader reader) throws BadRequest, InvalidJson {
    long[] by = {1};
    new ObjectBody(reader)
        .fields(
            List.of("by"),
            name -> {
              int start = reader.offset();
              reader.skipValue();
              String number =
                  new String(text, start, reader.offset() - start, StandardCharsets.UTF_8);
              by[0] =
                  WholeNumber.of(number)
                      .orElseThrow(() -> invalid("by must be a whole number of 64 bits"));
            },
            fault -> invalid("The body " + fault));
    return by[0];
  }

  private static BadRequest invalid(String fault) {
    return BadRequest.bad(fault + ". An increment is {\"by\":n}, or nothing", "invalid_increment");
  }
}
