package folkmoot.opentelemetry;

import folkmoot.client.tracing.TraceContext;
import folkmoot.client.tracing.Tracing;
import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.baggage.Baggage;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Executor;

/**
 * Makes spans with the OpenTelemetry API. The agent or the application's SDK samples and exports
 * them. Clients and nodes find this class by themselves.
 */
public final class OpenTelemetryTracing implements Tracing {
  private static final String SCOPE = "folkmoot";

  private static final String AGENT = "io/opentelemetry/javaagent/OpenTelemetryAgent.class";

  private static final Tracer NOOP = OpenTelemetry.noop().getTracer(SCOPE);

  /** This makes the spans; without it a global SDK does, and without that an offered one. */
  private static volatile Tracer chosen;

  /** The latest offer counts. A JVM may have several applications, as in tests. */
  private static final Deque<Tracer> OFFERED = new ConcurrentLinkedDeque<>();

  private static volatile Tracer global;

  /**
   * Makes all clients and nodes of this JVM report here, and not to {@link GlobalOpenTelemetry}.
   */
  public static void use(OpenTelemetry openTelemetry) {
    chosen = openTelemetry.getTracer(SCOPE);
  }

  /**
   * Does the same for a framework, until the returned action runs. The Java agent, {@link #use} and
   * a global SDK win over it, since a framework may make an SDK that exports nothing.
   */
  public static Runnable offer(OpenTelemetry openTelemetry) {
    if (ClassLoader.getSystemResource(AGENT) != null) return () -> {};
    Tracer tracer = openTelemetry.getTracer(SCOPE);
    OFFERED.addFirst(tracer);
    return () -> OFFERED.remove(tracer);
  }

  private static Tracer tracer() {
    if (chosen != null) return chosen;
    if (global == null && GlobalOpenTelemetry.isSet())
      global = GlobalOpenTelemetry.get().getTracer(SCOPE);
    // Whoever asks for the global instance before it is set makes it do nothing for ever.
    if (global != null && !global.equals(NOOP)) return global;
    Tracer offered = OFFERED.peekFirst();
    return offered != null ? offered : NOOP;
  }

  @Override
  public Executor presentContext() {
    Context context = Context.current();
    return task -> context.wrap(task).run();
  }

  @Override
  public Span beginCall() {
    return beginCall("folkmoot", Map.of("db.system.name", "folkmoot"));
  }

  @Override
  public Span beginCall(String name, Map<String, Object> attributes) {
    return start(builder(Kind.CLIENT, name, attributes), Context.current());
  }

  @Override
  public Span begin(Kind kind, String name, Optional<TraceContext> parent) {
    return begin(kind, name, parent, Map.of());
  }

  @Override
  public Span begin(
      Kind kind, String name, Optional<TraceContext> parent, Map<String, Object> attributes) {
    return start(builder(kind, name, attributes), parent.map(W3c::read).orElse(Context.root()));
  }

  @Override
  public Span beginLinked(Kind kind, String name, TraceContext cause) {
    return beginLinked(kind, name, cause, Map.of());
  }

  @Override
  public Span beginLinked(
      Kind kind, String name, TraceContext cause, Map<String, Object> attributes) {
    Context earlier = W3c.read(cause);
    var linked = io.opentelemetry.api.trace.Span.fromContext(earlier).getSpanContext();
    return start(
        builder(kind, name, attributes).addLink(linked),
        Context.root().with(Baggage.fromContext(earlier)));
  }

  private static SpanBuilder builder(Kind kind, String name, Map<String, Object> attributes) {
    SpanBuilder builder = tracer().spanBuilder(name);
    attributes.forEach((attribute, value) -> {
      if (value instanceof Number number) builder.setAttribute(attribute, number.longValue());
      else builder.setAttribute(attribute, value.toString());
    });
    return builder.setSpanKind(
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
