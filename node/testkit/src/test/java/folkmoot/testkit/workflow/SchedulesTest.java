package folkmoot.testkit.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.client.FolkmootException;
import folkmoot.workflow.WorkflowType;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;

class SchedulesTest extends Flows {
  private static final ZoneId OSLO = ZoneId.of("Europe/Oslo");

  private static final WorkflowType<Instant, Void> JOB =
      WorkflowType.of(
          "job",
          Instant.class,
          Void.class,
          (flow, due) -> {
            flow.run(WORK, flow.id());
            if (due.toString().startsWith("2027-03-27")) flow.run(WORK, "no");
            return null;
          });

  private void startAt(String time) {
    cluster = builder(JOB).startAt(Instant.parse(time)).activities(worker()).start();
  }

  @Test
  void aMissingTimeRunsAnHourLaterAndAFailedRunEndsNothing() {
    startAt("2027-03-26T12:00:00Z");
    cluster.await(cluster.schedule("night", "0 2 * * *", OSLO, JOB));
    cluster.skip(DAY.multipliedBy(3));
    cluster.await(cluster.unschedule("night"));
    cluster.skip(DAY.multipliedBy(2));

    assertThat(effects())
        .containsExactly(
            "night-2027-03-27T01:00:00Z",
            "night-2027-03-28T01:00:00Z",
            "night-2027-03-29T00:00:00Z");
    cluster.verify();
  }

  @Test
  void runsDoNotOverlapAndMissedOnesFollowInOrder() {
    startAt("2027-01-01T00:00:30Z");
    broken.add("tick-2027-01-01T00:01:00Z");
    cluster.await(cluster.schedule("tick", "* * * * *", OSLO, JOB));
    cluster.skip(Duration.ofSeconds(160));
    cluster.await(cluster.schedule("tick", "* * * * *", OSLO, JOB));
    assertThat(effects()).isEmpty();

    broken.clear();
    cluster.skip(Duration.ofSeconds(45));
    assertThat(effects())
        .extracting(id -> id.substring(16, 21))
        .containsExactly("00:01", "00:02", "00:03");
  }

  @Test
  void aWrongExpressionIsRefusedWithItsCause() {
    startAt("2027-01-01T00:00:00Z");
    assertThat(failure(cluster.schedule("bad", "0 24 * * *", OSLO, JOB)))
        .returns("invalid_schedule", FolkmootException::code)
        .hasMessageContaining("hour")
        .hasMessageContaining("0 to 23");
  }
}
