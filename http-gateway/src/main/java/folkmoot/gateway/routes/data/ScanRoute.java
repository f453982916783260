package folkmoot.gateway.routes.data;

import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.DataAnswers;
import folkmoot.gateway.routes.common.Idempotency;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.ScanQuery;
import folkmoot.gateway.routes.common.StoreCalls;
import folkmoot.protocol.client.ReadLevel;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Keys in their order, a page at a time: GET. */
public final class ScanRoute {
  private final GatewaySettings settings;
  private final StoreCalls gateway;
  private final DataAnswers answers;

  public ScanRoute(GatewaySettings settings, StoreCalls gateway, DataAnswers answers) {
    this.settings = settings;
    this.gateway = gateway;
    this.answers = answers;
  }

  /**
   * Serves one page.
   *
   * @param defaultLevel of a scan that names none
   */
  public CompletionStage<HttpResponse> serve(RequestInfo request, ReadLevel defaultLevel)
      throws BadRequest {
    ScanQuery asked = ScanQuery.of(request.target(), settings, defaultLevel);
    Idempotency.requireNone(request);
    request.conditions().requireNone();
    return gateway
        .read(request, asked.operation(), asked.region(), asked.timeout())
        .thenApply(answer -> answers.scan(request, asked, answer))
        .thenApply(response -> gateway.regions().told(asked.region(), response));
  }
}
