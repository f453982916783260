package folkmoot.opentelemetry;

import folkmoot.client.tracing.TraceContext;
import folkmoot.client.tracing.Tracing;
import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/**
 * Makes spans with the OpenTelemetry API. The agent or the application's SDK samples and exports
 * them. Clients and nodes find this class by themselves.
 */
public final class OpenTelemetryTracing implements Tracing {
  private static final String SCOPE = "folkmoot";

  private static final String AGENT = "io/opentelemetry/javaagent/OpenTelemetryAgent.class";

  /** Asking too early would make it do nothing for ever, and the application could not set it. */
  private static final BooleanSupplier IS_GLOBAL_SET = probeOfGlobal();

  /** It is null until OpenTelemetry is set up. */
  private static volatile Tracer tracer;

  /**
   * Makes all clients and nodes of this JVM report here, and not to {@link GlobalOpenTelemetry}.
   */
  public static void use(OpenTelemetry openTelemetry) {
    tracer = openTelemetry.getTracer(SCOPE);
  }

  private static Tracer tracer() {
    if (tracer == null && IS_GLOBAL_SET.getAsBoolean()) use(GlobalOpenTelemetry.get());
    return tracer != null ? tracer : OpenTelemetry.noop().getTracer(SCOPE);
  }

  /**
   * The API of Spring Boot 3.5 cannot be asked, so its field is read. The agent does not set it.
   */
  private static BooleanSupplier probeOfGlobal() {
    try {
      GlobalOpenTelemetry.class.getMethod("isSet");
      return () -> GlobalOpenTelemetry.isSet();
    } catch (NoSuchMethodException olderApi) {
      if (ClassLoader.getSystemResource(AGENT) != null) return () -> true;
    }
    try {
      VarHandle global =
          MethodHandles.privateLookupIn(GlobalOpenTelemetry.class, MethodHandles.lookup())
              .unreflectVarHandle(
                  GlobalOpenTelemetry.class.getDeclaredField("globalOpenTelemetry"));
      return () -> global.getVolatile() != null;
    } catch (ReflectiveOperationException unknownApi) {
      return () -> true;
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
