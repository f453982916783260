package folkmoot.opentelemetry;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.IdGenerator;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Sets up an SDK that keeps its spans in memory, and waits for them. */
final class Spans implements SpanProcessor {
  private final InMemorySpanExporter exporter = InMemorySpanExporter.create();

  OpenTelemetrySdk sdk() {
    return OpenTelemetrySdk.builder()
        .setTracerProvider(
            SdkTracerProvider.builder()
                .addSpanProcessor(SimpleSpanProcessor.create(exporter))
                .addSpanProcessor(this)
                .build())
        .build();
  }

  /** Returns the span of a caller in a new trace. */
  static SpanContext caller(TraceFlags flags, TraceState state) {
    IdGenerator ids = IdGenerator.random();
    return SpanContext.create(ids.generateTraceId(), ids.generateSpanId(), flags, state);
  }

  static SpanContext sampled() {
    return caller(TraceFlags.getSampled(), TraceState.getDefault());
  }

  static SpanContext unsampled() {
    return caller(TraceFlags.getDefault(), TraceState.getDefault());
  }

  static <T> T as(SpanContext caller, Supplier<T> work) {
    return Context.root().with(Span.wrap(caller)).wrapSupplier(work).get();
  }

  List<SpanData> all(Predicate<SpanData> wanted) {
    return exporter.getFinishedSpanItems().stream().filter(wanted).toList();
  }

  List<SpanData> of(SpanContext trace) {
    return all(span -> span.getTraceId().equals(trace.getTraceId()));
  }

  SpanData await(SpanContext trace, String name) throws InterruptedException {
    return await(
        span -> span.getTraceId().equals(trace.getTraceId()) && span.getName().equals(name));
  }

  synchronized SpanData await(Predicate<SpanData> wanted) throws InterruptedException {
    while (all(wanted).isEmpty()) wait();
    return all(wanted).get(0);
  }

  @Override
  public synchronized void onEnd(ReadableSpan span) {
    notifyAll();
  }

  @Override
  public boolean isEndRequired() {
    return true;
  }

  @Override
  public void onStart(Context parent, ReadWriteSpan span) {}

  @Override
  public boolean isStartRequired() {
    return false;
  }
}
