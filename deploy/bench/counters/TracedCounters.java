import folkmoot.entity.EntityProvider;
import folkmoot.entity.EntityType;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import java.util.List;

/**
 * Samples 1 % of the calls, and discards their spans. It is a plug-in that sets up the SDK in a
 * node, and a client of the counters. Both need folkmoot-opentelemetry and the SDK beside this
 * class.
 */
@SuppressWarnings("DefaultPackage")
public final class TracedCounters implements EntityProvider {
  static {
    SdkTracerProvider spans =
        SdkTracerProvider.builder()
            .setSampler(Sampler.parentBased(Sampler.traceIdRatioBased(0.01)))
            .addSpanProcessor(BatchSpanProcessor.builder(SpanExporter.composite()).build())
            .build();
    var _ = OpenTelemetrySdk.builder().setTracerProvider(spans).buildAndRegisterGlobal();
  }

  @Override
  public List<EntityType<?, ?, ?>> types() {
    return List.of();
  }

  /** Takes the URLs of the nodes. */
  public static void main(String[] urls) throws InterruptedException {
    FolkmootCounters.main(urls);
  }
}
