package folkmoot.opentelemetry;

import folkmoot.entity.Activity;
import folkmoot.entity.ActivityRejected;
import folkmoot.entity.ActivityWorker;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityType;
import io.opentelemetry.api.baggage.Baggage;
import io.opentelemetry.api.trace.Span;
import java.time.Duration;

/** Is an entity that does all that can pass a trace on. It replies with its current span. */
final class Jobs {
  static final String SECRET = "card-4711";

  sealed interface Command {}

  /** Asks another entity, then runs an activity, then calls a participant, and ends with Note. */
  record Begin() implements Command {}

  record Asked() implements Command {}

  record Worked() implements Command {}

  record Note() implements Command {}

  record Look() implements Command {}

  record Remind() implements Command {}

  record Send(boolean fails) implements Command {}

  record Fail() implements Command {}

  /** Sends so many characters in all. */
  record Flood(int chars) implements Command {}

  record Filler(String text) implements Command {}

  /** Sets a timer for itself, so many times more. */
  record Tick(int left) implements Command {}

  /** Passes a timer or not, a message, an ask and an activity, and then calls this path. */
  record Travel(String path, boolean waits) implements Command {}

  record Sent(String path) implements Command {}

  record Answered(String path) implements Command {}

  record Seen(String path) implements Command {}

  record Call(String path) implements Command {}

  record Refuse() implements Command {}

  record Decline() implements Command {}

  static final EntityType<Command, String, String> TYPE =
      EntityType.of("job", Command.class, String.class, String.class, SECRET, Jobs::handle);

  private static final Activity<String, String> WORK =
      Activity.of("work", String.class, String.class);

  static final ActivityWorker<String, String> WORKER =
      WORK.with((attempt, input) -> {
        if (attempt.number() == 1) throw new IllegalStateException(input);
        return currentSpan();
      });

  private static final Activity<Boolean, String> SEE =
      Activity.of("see", Boolean.class, String.class);

  /** It returns its trace and a member of its baggage, or rejects. */
  static final ActivityWorker<Boolean, String> SEER =
      SEE.with((attempt, rejects) -> {
        if (rejects) throw new ActivityRejected("declined", SECRET);
        return Span.current().getSpanContext().getTraceId()
            + " "
            + Baggage.current().getEntryValue("tenant");
      });

  private Jobs() {}

  static String currentSpan() {
    return Span.current().getSpanContext().getSpanId();
  }

  private static Effect<String, String> handle(
      EntityContext<Command> context, String state, Command command) {
    Duration minute = Duration.ofMinutes(1);
    if (command instanceof Begin)
      context.ask(TYPE, "other", new Look(), minute, new Asked(), new Fail());
    if (command instanceof Asked) context.run(WORK, state, minute, new Worked(), new Fail());
    if (command instanceof Worked)
      context.call("bank", "/pay", context.answer().as(String.class), new Note(), new Fail());
    if (command instanceof Remind) context.schedule("soon", Duration.ZERO, new Note());
    if (command instanceof Send send)
      context.send(TYPE, "other", send.fails() ? new Fail() : new Note());
    if (command instanceof Tick tick) {
      if (tick.left() > 0) context.schedule("tick", Duration.ZERO, new Tick(tick.left() - 1));
      else context.send(TYPE, "ticked", new Note());
    }
    if (command instanceof Travel travel) {
      if (travel.waits()) context.schedule("travel", Duration.ZERO, new Sent(travel.path()));
      else context.send(TYPE, "traveller", new Sent(travel.path()));
    }
    if (command instanceof Sent sent)
      context.ask(TYPE, "other", new Look(), minute, new Answered(sent.path()), new Fail());
    if (command instanceof Answered answered)
      context.run(SEE, false, minute, new Seen(answered.path()), new Fail());
    if (command instanceof Seen seen)
      context.call("shop", seen.path(), context.answer().as(String.class), new Look(), new Look());
    if (command instanceof Call call) context.call("shop", call.path(), "", new Look(), new Look());
    if (command instanceof Decline) context.run(SEE, true, minute, new Look(), new Look());
    if (command instanceof Refuse) return Effect.reject("refused", SECRET);
    if (command instanceof Fail) throw new IllegalStateException(state);
    if (command instanceof Flood flood)
      for (int left = flood.chars(); left > 0; left -= 32_000)
        context.send(TYPE, "other", new Filler("x".repeat(Math.min(left, 32_000))));
    return Effect.persist(command instanceof Note ? "noted" : state, currentSpan());
  }
}
