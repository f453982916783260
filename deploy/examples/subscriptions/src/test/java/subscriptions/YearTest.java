package subscriptions;

import static org.junit.jupiter.api.Assertions.assertEquals;

import folkmoot.entity.Activity;
import folkmoot.entity.ActivityRejected;
import folkmoot.entity.ActivityWorker;
import folkmoot.testkit.EntityCluster;
import folkmoot.workflow.RunInfo;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import subscriptions.Business.Approved;
import subscriptions.Business.Plan;

class YearTest {
  /** Stands for the outside world, which acts once for each idempotency key. */
  private final Map<String, String> effects = new HashMap<>();

  private <I> ActivityWorker<I, Void> worker(
      Activity<I, Void> activity, Function<I, String> subject) {
    return activity.with((attempt, input) -> {
      String effect = activity.name() + " " + subject.apply(input);
      if (effect.equals("charge bob"))
        throw new ActivityRejected("declined", "The card has expired");
      effects.put(attempt.idempotencyKey(), effect);
      return null;
    });
  }

  private int times(String effect) {
    return Collections.frequency(effects.values(), effect);
  }

  @Test
  void aYearWithACrashBillsEachMonthOnce() {
    try (EntityCluster cluster =
        EntityCluster.of(3)
            .startAt(Instant.parse("2027-01-01T12:00:00Z"))
            .workflows(Processes.SUBSCRIPTION, Processes.ONBOARDING, Processes.NIGHTLY)
            .activities(
                worker(Business.CREATE_WORKSPACE, name -> name),
                worker(Business.DELETE_WORKSPACE, name -> name),
                worker(Business.CHARGE, Plan::customer),
                worker(Business.REMIND, name -> name),
                worker(Business.REPORT, _ -> "of the night"))
            .start()) {
      cluster.await(
          cluster.schedule("report", "0 2 * * *", ZoneId.of("Europe/Oslo"), Processes.NIGHTLY));
      for (String name : List.of("ann", "bob", "cy"))
        cluster.await(cluster.workflow(Processes.SUBSCRIPTION, name).start(new Plan(name, 900)));
      cluster.skip(Duration.ofDays(1));
      for (String name : List.of("ann", "bob"))
        cluster.await(cluster.workflow(Processes.ONBOARDING, name).signal(new Approved("dan")));
      cluster.skip(Duration.ofDays(180));
      String host = cluster.hostOf(cluster.workflow(Processes.SUBSCRIPTION, "ann"));
      cluster.crash(host);
      cluster.run(Duration.ofSeconds(5));
      cluster.restart(host);
      cluster.skip(Duration.ofDays(184));

      assertEquals(12, times("charge ann"));
      assertEquals(4, times("remind bob"));
      assertEquals(1, times("delete-workspace cy"));
      assertEquals(365, times("report of the night"));
      List<RunInfo> open =
          cluster.await(cluster.runs(Processes.SUBSCRIPTION, RunInfo.Phase.RUNNING));
      assertEquals(List.of("ann"), open.stream().map(RunInfo::id).toList());
      cluster.verify();
    }
  }
}
