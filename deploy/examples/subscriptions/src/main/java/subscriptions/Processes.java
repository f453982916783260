package subscriptions;

import folkmoot.workflow.StepRejected;
import folkmoot.workflow.WorkflowContext;
import folkmoot.workflow.WorkflowType;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import subscriptions.Business.Account;
import subscriptions.Business.Approved;
import subscriptions.Business.Plan;

/** Has the processes of a subscription business. */
public final class Processes {
  public static final WorkflowType<Plan, Void> ONBOARDING =
      WorkflowType.of("onboarding", Plan.class, Void.class, Processes::onboard)
          .signals(Approved.class);
  public static final WorkflowType<Plan, Account> SUBSCRIPTION =
      WorkflowType.of("subscription", Plan.class, Account.class, Processes::subscribe);
  public static final WorkflowType<Instant, Void> NIGHTLY =
      WorkflowType.of(
          "nightly", Instant.class, Void.class, (flow, at) -> flow.run(Business.REPORT, at));

  private Processes() {}

  private static Void onboard(WorkflowContext flow, Plan plan) {
    flow.run(Business.CREATE_WORKSPACE, plan.customer());
    flow.onFailure(Business.DELETE_WORKSPACE, plan.customer());
    if (flow.receive(Approved.class, Duration.ofDays(3)).isEmpty())
      throw new StepRejected("not_approved", "Nobody has approved the customer in three days");
    return null;
  }

  private static Account subscribe(WorkflowContext flow, Plan plan) {
    flow.child(ONBOARDING, flow.id(), plan);
    flow.sleep("trial", Duration.ofDays(14));
    Account first = new Account(flow.now(), 0, true);
    return flow.loop("months", Account.class, first, Account::open, it -> bill(flow, plan, it));
  }

  private static Account bill(WorkflowContext flow, Plan plan, Account account) {
    for (int pause : List.of(0, 1, 2, 4)) {
      flow.sleep("retry", Duration.ofDays(pause));
      try {
        flow.run(Business.CHARGE, plan);
      } catch (StepRejected declined) {
        flow.run(Business.REMIND, plan.customer());
        continue;
      }
      flow.sleepUntil("next month", account.paid().due());
      return account.paid();
    }
    return account.closed();
  }
}
