package folkmoot.gateway.metrics;

import folkmoot.protocol.Invariants;
import folkmoot.protocol.metrics.Counter;
import folkmoot.protocol.metrics.Distribution;
import folkmoot.protocol.metrics.Gauge;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.metrics.Metric;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** The meters of one node, and what they show. */
public final class PrometheusMeters implements Meters, AutoCloseable {
  /** The text format that every Prometheus reads. */
  public static final String FORMAT_VERSION = "0.0.4";

  private static final String GROUP = "group";

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final ConcurrentHashMap<Series, Counter> counters = new ConcurrentHashMap<>();
  private final ConcurrentHashMap<Series, Gauge> gauges = new ConcurrentHashMap<>();
  private final ConcurrentHashMap<Metric, HistogramFamily> histograms = new ConcurrentHashMap<>();
  private final ProcessMeters process;

  private final ConcurrentHashMap<Series, Distribution> distributions = new ConcurrentHashMap<>();

  /** The counters and gauges as Micrometer has them. */
  private final ConcurrentHashMap<Series, Meter> registered = new ConcurrentHashMap<>();

  /** The series of each group, so that dropping one does not search those of all others. */
  private final ConcurrentHashMap<String, Queue<Series>> byGroup = new ConcurrentHashMap<>();

  /** Its lock guards it and its elements. */
  private final List<MeterMirror> mirrors = new ArrayList<>();

  /** How each series is shown in a mirror. The lock of the mirrors guards it. */
  private final Map<Series, Consumer<MeterMirror>> showings = new HashMap<>();

  /** Begins with the process itself: memory, garbage collection, threads, CPU. */
  public PrometheusMeters() {
    registry.throwExceptionOnRegistrationFailure();
    process = new ProcessMeters(registry);
  }

  private record Series(Metric metric, List<String> values) {
    static Series of(Metric metric, Metric.Kind kind, String... values) {
      Invariants.check(metric.kind() == kind, "%s is a %s", metric.name(), kind);
      Invariants.check(
          metric.labels().size() == values.length, "%s has labels %s", metric, metric.labels());
      return new Series(metric, List.of(values));
    }

    boolean bears(String label, String value) {
      int at = metric.labels().indexOf(label);
      return at >= 0 && values.get(at).equals(value);
    }

    List<Tag> tags() {
      List<Tag> tags = new ArrayList<>();
      for (int i = 0; i < values.size(); i++) {
        tags.add(Tag.of(metric.labels().get(i), values.get(i)));
      }
      return tags;
    }
  }

  /** A counter that many threads may add to. */
  private static final class Sum implements Counter {
    private final LongAdder sum = new LongAdder();

    @Override
    public void add(long more) {
      sum.add(more);
    }

    @Override
    public long total() {
      return sum.sum();
    }
  }

  @Override
  public Counter counter(Metric metric, String... labelValues) {
    return counters.computeIfAbsent(
        Series.of(metric, Metric.Kind.COUNTER, labelValues), this::register);
  }

  private Counter register(Series series) {
    Sum sum = new Sum();
    double perUnit = series.metric().unit() == Metric.Unit.SECONDS ? 1e9 : 1;
    Meter meter =
        FunctionCounter.builder(series.metric().name(), sum, added -> added.total() / perUnit)
            .description(series.metric().help())
            .tags(series.tags())
            .register(registry);
    remember(series, meter);
    return sum;
  }

  @Override
  public Gauge gauge(Metric metric, String... labelValues) {
    return gauges.computeIfAbsent(
        Series.of(metric, Metric.Kind.GAUGE, labelValues), this::registerGauge);
  }

  private Gauge registerGauge(Series series) {
    AtomicLong cell = new AtomicLong();
    register(series, cell::get);
    return cell::setRelease;
  }

  /** Adds a gauge that is read whenever it is shown, on any thread. */
  public void observe(Metric metric, LongSupplier value, String... labelValues) {
    register(Series.of(metric, Metric.Kind.GAUGE, labelValues), value);
  }

  private void register(Series series, LongSupplier value) {
    // Micrometer drops the suffix _info, unless it follows a dot.
    String name = series.metric().name().replaceFirst("_info$", ".info");
    Meter meter =
        io.micrometer.core.instrument.Gauge.builder(name, value, LongSupplier::getAsLong)
            .description(series.metric().help())
            .tags(series.tags())
            .strongReference(true)
            .register(registry);
    remember(series, meter);
  }

  private void remember(Series series, Meter meter) {
    registered.put(series, meter);
    index(series);
    show(series, mirror -> mirror.show(series, meter));
  }

  private void show(Series series, Consumer<MeterMirror> showing) {
    synchronized (mirrors) {
      showings.put(series, showing);
      mirrors.forEach(showing);
    }
  }

  /** Shows all series but those of the process in a further registry, until this is closed. */
  public void showIn(MeterRegistry other) {
    MeterMirror mirror = new MeterMirror(other);
    synchronized (mirrors) {
      mirrors.add(mirror);
      showings.values().forEach(showing -> showing.accept(mirror));
    }
  }

  private void index(Series series) {
    int at = series.metric().labels().indexOf(GROUP);
    if (at < 0) return;
    byGroup
        .computeIfAbsent(series.values().get(at), group -> new ConcurrentLinkedQueue<>())
        .add(series);
  }

  @Override
  public Distribution distribution(Metric metric, String... labelValues) {
    return distributions.computeIfAbsent(
        Series.of(metric, Metric.Kind.HISTOGRAM, labelValues), this::registerHistogram);
  }

  private Distribution registerHistogram(Series series) {
    index(series);
    Histogram values =
        histograms.computeIfAbsent(series.metric(), this::registerFamily).with(series.values());
    show(series, mirror -> mirror.show(series, series.metric(), series.tags(), values));
    return values;
  }

  private HistogramFamily registerFamily(Metric metric) {
    HistogramFamily family = new HistogramFamily(metric);
    registry.getPrometheusRegistry().register(family);
    return family;
  }

  @Override
  public void forget(String label, String value) {
    if (label.equals(GROUP)) {
      Optional.ofNullable(byGroup.remove(value)).ifPresent(all -> all.forEach(this::remove));
      return;
    }
    Stream.concat(registered.keySet().stream(), distributions.keySet().stream())
        .filter(series -> series.bears(label, value))
        .forEach(this::remove);
  }

  private void remove(Series series) {
    Optional.ofNullable(registered.remove(series)).ifPresent(registry::remove);
    Optional.ofNullable(histograms.get(series.metric()))
        .ifPresent(family -> family.remove(series.values()));
    synchronized (mirrors) {
      showings.remove(series);
      mirrors.forEach(mirror -> mirror.hide(series));
    }
    counters.remove(series);
    gauges.remove(series);
    distributions.remove(series);
  }

  /** Everything as it is now, as Prometheus text in UTF-8. */
  public byte[] scrape() {
    ByteArrayOutputStream text = new ByteArrayOutputStream(32 * 1024);
    try {
      registry.scrape(text);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return text.toByteArray();
  }

  /** Lets go of the listeners that it has in this process. */
  @Override
  public void close() {
    synchronized (mirrors) {
      showings.clear();
      mirrors.forEach(MeterMirror::hideAll);
      mirrors.clear();
    }
    process.close();
    registry.close();
  }
}
