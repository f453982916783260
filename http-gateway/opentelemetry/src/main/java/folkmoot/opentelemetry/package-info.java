/** Reports the work of clients and nodes to OpenTelemetry. See {@code docs/tracing.md}. */
package folkmoot.opentelemetry;
