package folkmoot.node.entity;

import folkmoot.client.tracing.Tracing;
import folkmoot.gateway.outgoing.EntitySpans;
import folkmoot.protocol.entity.Due;
import folkmoot.protocol.entity.Effects;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.Input;
import folkmoot.protocol.entity.Message;
import folkmoot.protocol.entity.Receipt;
import folkmoot.protocol.entity.Repairs;
import folkmoot.protocol.entity.Trace;
import folkmoot.protocol.entity.Turn;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Holds the spans of the handlers of one turn. Workers begin them, and the actor of the turn ends
 * them when it knows what has become of it.
 */
final class TurnSpans {
  private static final String TURN = "folkmoot.turn";

  private final HostParts host;

  /** By the keys of the inputs. */
  private final Map<String, Tracing.Span> open = new TreeMap<>();

  TurnSpans(HostParts host) {
    this.host = host;
  }

  /** Runs a command in its span, and passes that on to all that it sends, sampled or not. */
  Effects run(Input input, Supplier<Effects> handler) {
    Message message = input.message();
    if (!hasSpan(input)) return handler.get();
    Tracing.Span span = begin(input.key(), message);
    Runnable leave = span.enter();
    Effects effects;
    try {
      effects = handler.get();
    } finally {
      leave.run();
    }
    switch (effects.status()) {
      case Receipt.FAILED -> span.fail("handler_failed");
      case EntityCode.INVALID -> span.fail("invalid_command");
      case Receipt.REJECTED -> span.set("folkmoot.rejected", "true");
      default -> {}
    }
    return span.context()
        .map(context -> effects.causedBy(new Trace(context.text())))
        .orElse(effects);
  }

  /** Each timer begins a trace. The deadline of an ask only continues one. */
  private boolean hasSpan(Input input) {
    // The message without a command only says that an activity has ended.
    if (host.node().setup().tracing().equals(Tracing.NONE) || input.message().command().isEmpty())
      return false;
    return input.message().trace().isPresent()
        || (input instanceof Due due
            && due.timer().filter(name -> !EntityKeys.isDeadline(name)).isPresent());
  }

  private synchronized Tracing.Span begin(String key, Message message) {
    String type = message.to().type();
    String command = Repairs.plainName(message.command());
    // A client may send any name, and the names of spans must be few.
    String name = host.code().type().command(command).isPresent() ? type + " " + command : type;
    Tracing.Span span =
        EntitySpans.begin(
            host.node().setup().tracing(),
            Tracing.Kind.INTERNAL,
            name,
            message.trace(),
            EntitySpans.attributes(type, message.to().id()));
    open.put(key, span);
    return span;
  }

  /** Marks the span of a handler that takes too long. */
  synchronized void giveUp(Input input) {
    open.getOrDefault(input.key(), Tracing.Span.NONE).fail("handler_failed");
  }

  /** Ends the spans of the commands of these turns. */
  synchronized void endCommitted(List<Turn> turns) {
    end(turns, "committed");
  }

  /** Ends the spans of turns whose commit has not been answered. */
  synchronized void endUnknown(List<Turn> turns) {
    end(turns, "unknown");
  }

  /** Ends all others. */
  synchronized void endDiscarded() {
    open.values().forEach(span -> end(span, "discarded"));
    open.clear();
  }

  private void end(List<Turn> turns, String fate) {
    if (open.isEmpty()) return;
    for (Turn turn : turns)
      for (Turn.Taken taken : turn.taken()) {
        Tracing.Span span = open.remove(taken.input().key());
        if (span != null) end(span, fate);
      }
  }

  private static void end(Tracing.Span span, String fate) {
    span.set(TURN, fate);
    span.end();
  }
}
