package folkmoot.recipes;

import folkmoot.entity.Activity;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityType;
import java.time.Duration;
import java.time.YearMonth;
import java.time.ZoneId;

/** Runs a monthly job, as shown in docs/recipes.md. */
final class Billing {
  private Billing() {}

  sealed interface Command {}

  record Start() implements Command {}

  record Stop() implements Command {}

  record Due(YearMonth month) implements Command {}

  record Job(YearMonth month) {}

  static final ZoneId ZONE = ZoneId.of("Europe/Berlin");
  static final Activity<YearMonth, Void> BILL = Activity.of("bill", YearMonth.class, Void.class);
  static final EntityType<Command, Job, Void> TYPE =
      EntityType.of("billing", Command.class, Job.class, Void.class, new Job(null), Billing::handle)
          .internal(Due.class);

  static Effect<Job, Void> handle(EntityContext<Command> context, Job job, Command command) {
    return switch (command) {
      case Start _ when job.month() != null -> Effect.reply(null);
      case Start _ -> plan(context, YearMonth.from(context.now().atZone(ZONE)));
      case Due due -> {
        context.run(BILL, due.month(), Duration.ofDays(1));
        yield plan(context, due.month().plusMonths(1));
      }
      case Stop _ -> Effect.delete(null);
    };
  }

  static Effect<Job, Void> plan(EntityContext<Command> context, YearMonth month) {
    context.scheduleAt(
        "due", month.plusMonths(1).atDay(1).atStartOfDay(ZONE).toInstant(), new Due(month));
    return Effect.persist(new Job(month), null);
  }
}
