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
          .strict()
          .internal(Due.class);

  static Effect<Job, Void> handle(EntityContext<Command> context, Job job, Command command) {
    if (command instanceof Stop) return Effect.delete(null);
    YearMonth month = YearMonth.from(context.now().atZone(ZONE));
    if (command instanceof Due due) {
      context.run(BILL, due.month(), Duration.ofDays(1));
      month = due.month().plusMonths(1);
    } else if (job.month() != null) return Effect.reply(null);
    context.scheduleAt(
        "due", month.plusMonths(1).atDay(1).atStartOfDay(ZONE).toInstant(), new Due(month));
    return Effect.persist(new Job(month), null);
  }
}
