package folkmoot.opentelemetry;

import folkmoot.client.tracing.TraceContext;
import folkmoot.client.tracing.Tracing;
import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * Makes spans with the OpenTelemetry API. The agent or the application's SDK samples and exports
 * them. Clients and nodes find this class by themselves.
 */
public final class OpenTelemetryTracing implements Tracing {
  private static final String SCOPE = "folkmoot";

  /** It is null until OpenTelemetry is set up. */
  private static volatile Tracer tracer;

  /**
   * Makes all clients and nodes of this JVM report here, and not to {@link GlobalOpenTelemetry}.
   */
  public static void use(OpenTelemetry openTelemetry) {
    tracer = openTelemetry.getTracer(SCOPE);
  }

  private static Tracer tracer() {
    if (tracer == null && isGlobalSet()) use(GlobalOpenTelemetry.get());
    return tracer != null ? tracer : OpenTelemetry.noop().getTracer(SCOPE);
  }

  /** Asking too early would make it do nothing for ever, and the application could not set it. */
  private static boolean isGlobalSet() {
    try {
      return GlobalOpenTelemetry.isSet();
    } catch (NoSuchMethodError olderApi) {
      return true;
    }
  }

  @Override
  public Executor presentContext() {
    Context context = Context.current();
    return task -> context.wrap(task).run();
  }

  @Override
  public Span beginCall() {
    Span span = start(builder(Kind.CLIENT, "folkmoot"), Context.current());
    span.set("db.system.name", "folkmoot");
    return span;
  }

  @Override
  public Span begin(Kind kind, String name, Optional<TraceContext> parent) {
    return start(builder(kind, name), parent.map(W3c::read).orElse(Context.root()));
  }

  @Override
  public Span beginLinked(Kind kind, String name, TraceContext cause) {
    var linked = io.opentelemetry.api.trace.Span.fromContext(W3c.read(cause)).getSpanContext();
    return start(builder(kind, name).addLink(linked), Context.root());
  }

  private static SpanBuilder builder(Kind kind, String name) {
    return tracer()
        .spanBuilder(name)
        .setSpanKind(
            switch (kind) {
              case CLIENT -> SpanKind.CLIENT;
              case SERVER -> SpanKind.SERVER;
              case INTERNAL -> SpanKind.INTERNAL;
            });
  }

  private static Span start(SpanBuilder builder, Context parent) {
    return new OpenTelemetrySpan(builder.setParent(parent).startSpan(), parent);
  }
}
