package subscriptions;

import folkmoot.entity.Activity;
import java.time.Instant;
import java.time.ZoneOffset;

/** Has the values of the business, and what it asks of the outside world. */
public final class Business {
  public record Plan(String customer, long cents) {}

  /** Has what outlasts a month. */
  public record Account(Instant firstDue, int paidMonths, boolean open) {
    Instant due() {
      return firstDue.atZone(ZoneOffset.UTC).plusMonths(paidMonths).toInstant();
    }

    Account paid() {
      return new Account(firstDue, paidMonths + 1, true);
    }

    Account closed() {
      return new Account(firstDue, paidMonths, false);
    }
  }

  public record Approved(String by) {}

  public static final Activity<String, Void> CREATE_WORKSPACE =
      Activity.of("create-workspace", String.class, Void.class);
  public static final Activity<String, Void> DELETE_WORKSPACE =
      Activity.of("delete-workspace", String.class, Void.class);
  public static final Activity<Plan, Void> CHARGE = Activity.of("charge", Plan.class, Void.class);
  public static final Activity<String, Void> REMIND =
      Activity.of("remind", String.class, Void.class);
  public static final Activity<Instant, Void> REPORT =
      Activity.of("report", Instant.class, Void.class);

  private Business() {}
}
