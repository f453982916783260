package folkmoot.recipes;

import folkmoot.entity.Activity;
import folkmoot.entity.ActivityRejected;
import folkmoot.entity.ActivityWorker;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityType;
import java.time.Duration;

/** Makes a slow call to a model, as shown in docs/recipes.md. */
final class Summaries {
  private Summaries() {}

  sealed interface Command {}

  record Summarize(String text) implements Command {}

  record Ended(int revision, boolean succeeded) implements Command {}

  record Summary(int revision, boolean done, String text, String error) {}

  static final Activity<String, String> MODEL = Activity.of("model", String.class, String.class);
  static final EntityType<Command, Summary, Void> TYPE =
      EntityType.of(
              "summary",
              Command.class,
              Summary.class,
              Void.class,
              new Summary(0, false, null, null),
              Summaries::handle)
          .internal(Ended.class);

  static Effect<Summary, Void> handle(
      EntityContext<Command> context, Summary state, Command command) {
    return switch (command) {
      case Summarize s -> {
        int next = state.revision() + 1;
        context.run(
            MODEL, s.text(), Duration.ofMinutes(10), new Ended(next, true), new Ended(next, false));
        yield Effect.persist(new Summary(next, false, null, null), null);
      }
      case Ended e when e.revision() != state.revision() -> Effect.reply(null);
      case Ended e ->
          Effect.persist(
              e.succeeded()
                  ? new Summary(state.revision(), true, context.answer().as(String.class), null)
                  : new Summary(state.revision(), true, null, context.answer().reason()),
              null);
    };
  }

  static ActivityWorker<String, String> worker(Activity.Code<String, String> model) {
    return MODEL
        .with((attempt, text) -> {
          String summary = model.run(attempt, text);
          if (summary == null) throw new ActivityRejected("empty", "The model gave no answer");
          if (summary.length() > 5000)
            throw new ActivityRejected("too_long", "Ask for fewer words");
          return summary;
        })
        .concurrency(8); // on each node
  }
}
