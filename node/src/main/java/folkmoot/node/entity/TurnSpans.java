package folkmoot.node.entity;

import folkmoot.client.tracing.Tracing;
import folkmoot.gateway.outgoing.EntitySpans;
import folkmoot.protocol.Format;
import folkmoot.protocol.entity.Effects;
import folkmoot.protocol.entity.Message;
import folkmoot.protocol.entity.Receipt;
import folkmoot.protocol.entity.Repairs;
import folkmoot.protocol.entity.Trace;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Holds the spans of the handlers of one turn. A worker begins them, and the entity ends them when
 * it knows what has become of the turn.
 */
final class TurnSpans {
  private static final String TURN = "folkmoot.turn";

  private final HostParts host;

  /** By the indices of the inputs. */
  private final SortedMap<Integer, Tracing.Span> open = new TreeMap<>();

  TurnSpans(HostParts host) {
    this.host = host;
  }

  /** Runs a command in its span, if it has a trace, and passes that on to all that it sends. */
  Effects run(int index, Message message, Supplier<Effects> handler) {
    // The message without a command only says that an activity has ended.
    if (message.trace().isEmpty() || message.command().isEmpty()) return handler.get();
    Tracing.Span span = begin(index, message);
    Runnable leave = span.enter();
    Effects effects;
    try {
      effects = handler.get();
    } finally {
      leave.run();
    }
    if (effects.status() == Receipt.FAILED) span.fail("handler_failed");
    else if (effects.status() == EntityCode.INVALID) span.fail("invalid_command");
    else if (effects.status() == Receipt.REJECTED) span.set("folkmoot.rejected", "true");
    boolean mayStore = host.node().store().client().keyspaces().level() >= Format.TRACES.level();
    return span.context()
        .filter(any -> mayStore && span.isSampled())
        .map(context -> effects.causedBy(new Trace(context.text())))
        .orElse(effects);
  }

  private synchronized Tracing.Span begin(int index, Message message) {
    String type = message.to().type();
    String command = Repairs.plainName(message.command());
    // A client may send any name, and the names of spans must be few.
    String name = host.code().type().command(command).isPresent() ? type + " " + command : type;
    Tracing.Span span =
        EntitySpans.begin(
            host.node().setup().tracing(),
            Tracing.Kind.INTERNAL,
            name,
            message.trace().orElseThrow(),
            type,
            message.to().id());
    open.put(index, span);
    return span;
  }

  /**
   * Ends all spans.
   *
   * @param verdicts by the indices of the inputs
   * @param isUncertain true if the commit has not been answered
   */
  synchronized void end(SortedMap<Integer, Verdict> verdicts, boolean isUncertain) {
    open.forEach(
        (index, span) -> {
          Verdict verdict = verdicts.get(index);
          if (verdict instanceof Verdict.Failed) span.fail("handler_failed");
          if (verdict instanceof Verdict.Decided decided && !decided.isRepeated())
            span.set(TURN, "committed");
          else span.set(TURN, isUncertain ? "unknown" : "discarded");
          span.end();
        });
    open.clear();
  }
}
