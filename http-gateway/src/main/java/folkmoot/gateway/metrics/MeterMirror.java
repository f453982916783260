package folkmoot.gateway.metrics;

import folkmoot.protocol.metrics.Metric;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Shows series of a node in the registry of an application, which reads them when it publishes.
 * Micrometer cannot read buckets that way, so a distribution shows only its count and its sum.
 */
final class MeterMirror {
  private final MeterRegistry registry;
  private final Map<Object, List<Meter>> shown = new HashMap<>();

  MeterMirror(MeterRegistry registry) {
    this.registry = registry;
  }

  void show(Object series, Meter meter) {
    Meter.Id id = meter.getId();
    shown.put(
        series,
        List.of(
            meter instanceof FunctionCounter counter
                ? FunctionCounter.builder(id.getName(), counter, FunctionCounter::count)
                    .description(id.getDescription())
                    .tags(id.getTags())
                    .register(registry)
                : Gauge.builder(id.getName(), (Gauge) meter, Gauge::value)
                    .description(id.getDescription())
                    .tags(id.getTags())
                    .register(registry)));
  }

  void show(Object series, Metric metric, List<Tag> tags, Histogram values) {
    shown.put(
        series,
        metric.unit() == Metric.Unit.SECONDS
            ? List.of(
                FunctionTimer.builder(
                        metric.name(),
                        values,
                        Histogram::count,
                        Histogram::sum,
                        TimeUnit.NANOSECONDS)
                    .description(metric.help())
                    .tags(tags)
                    .register(registry))
            : List.of(
                FunctionCounter.builder(metric.name() + "_count", values, Histogram::count)
                    .description(metric.help())
                    .tags(tags)
                    .register(registry),
                FunctionCounter.builder(metric.name() + "_sum", values, Histogram::sum)
                    .description(metric.help())
                    .tags(tags)
                    .register(registry)));
  }

  void hide(Object series) {
    shown.getOrDefault(series, List.of()).forEach(registry::remove);
    shown.remove(series);
  }

  void hideAll() {
    List.copyOf(shown.keySet()).forEach(this::hide);
  }
}
