/**
 * Provides the metrics of all parts of the node and of the process for {@code GET /metrics}, as
 * Prometheus text from Micrometer's registry.
 *
 * <p>{@link folkmoot.gateway.metrics.PrometheusMeters} keeps counters and gauges in plain fields
 * and distributions in histograms of fixed size. So reporting a value takes a few instructions, and
 * all other work is done when the metrics are read. docs/metrics.md lists all metrics.
 */
package folkmoot.gateway.metrics;
