package folkmoot.deploy.endtoend;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityType;
import java.math.BigDecimal;
import java.time.Duration;

/** These subscriptions have their price in euros in version 1, and in cents from version 2 on. */
final class Subscriptions {
  sealed interface Command {}

  record Subscribe(BigDecimal price) implements Command {}

  /** Sets a timer for a bill. */
  record Renew(long delayMillis) implements Command {}

  record Bill() implements Command {}

  record Cancel() implements Command {}

  /** Sends a note to another subscription, which fails unless that is active. */
  record Greet(String other, String text) implements Command {}

  record Note(String text) implements Command {}

  record Plan(BigDecimal price, boolean isActive, int bills) {}

  static final EntityType<Command, Plan, Plan> EUROS =
      EntityType.of(
              "plan",
              Command.class,
              Plan.class,
              Plan.class,
              new Plan(BigDecimal.ZERO, false, 0),
              Subscriptions::handle)
          .events(Duration.ofDays(1));

  static final EntityType<Command, Plan, Plan> CENTS =
      EUROS.version(3).migrateTo(2, (stored, plan) -> toCents(plan)).compatibleWith(2);

  private Subscriptions() {}

  private static JsonNode toCents(JsonNode plan) {
    BigDecimal euros = plan.get("price").decimalValue();
    if (euros.signum() < 0) throw new IllegalArgumentException("The price is negative.");
    return ((ObjectNode) plan).set("price", new DecimalNode(euros.movePointRight(2)));
  }

  private static Effect<Plan, Plan> handle(
      EntityContext<Command> context, Plan plan, Command command) {
    Plan next = plan;
    if (command instanceof Subscribe wanted) next = new Plan(wanted.price(), true, 0);
    if (command instanceof Cancel) next = new Plan(plan.price(), false, plan.bills());
    if (command instanceof Bill && plan.isActive())
      next = new Plan(plan.price(), true, plan.bills() + 1);
    if (command instanceof Renew renew)
      context.schedule("bill", Duration.ofMillis(renew.delayMillis()), new Bill());
    if (command instanceof Greet greet) context.send(EUROS, greet.other(), new Note(greet.text()));
    if (command instanceof Note note) {
      if (!plan.isActive()) throw new IllegalStateException("Nobody reads " + note.text());
      context.emit(note);
    }
    return next.equals(plan) ? Effect.reply(plan) : Effect.persist(next, next);
  }
}
