package folkmoot.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.client.FolkmootException;
import folkmoot.entity.Activity;
import folkmoot.entity.ActivityWorker;
import folkmoot.entity.EntityEvent;
import folkmoot.entity.EntityRef;
import folkmoot.entity.EntityType;
import folkmoot.testkit.EntityCluster;
import java.io.IOException;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the recipes of docs/recipes.md on three simulated nodes. */
@Tag("slow")
@Tag("computing")
class RecipesTest {
  private EntityCluster cluster;
  private boolean isReceiverDown;

  private void start(ActivityWorker<?, ?> worker, EntityType<?, ?, ?>... types) {
    cluster = EntityCluster.of(3).seed(42).partitions(2).types(types).activities(worker).start();
  }

  private void startBank() {
    cluster = EntityCluster.of(3).seed(42).partitions(2).types(Payouts.TYPE, Accounts.TYPE).start();
  }

  @AfterEach
  void nothingIsLostRepeatedOrParked() {
    try (EntityCluster used = cluster) {
      used.verify();
      assertThat(used.parked()).isEmpty();
    }
  }

  /** Returns a worker for a system that drops repeats by their idempotency key. */
  private static <I> ActivityWorker<I, Void> recording(
      Activity<I, Void> activity, Map<String, I> inputs) {
    return activity.with((attempt, input) -> {
      inputs.putIfAbsent(attempt.idempotencyKey(), input);
      return null;
    });
  }

  private <S> S state(EntityRef<?, S, ?> entity) {
    return cluster.await(entity.state()).orElseThrow();
  }

  private void restartHost(EntityRef<?, ?, ?> entity) {
    String host = cluster.hostOf(entity);
    cluster.crash(host);
    cluster.restart(host);
  }

  private void assertRejected(CompletableFuture<?> answer, String reason) {
    assertThatThrownBy(() -> cluster.await(answer))
        .isInstanceOfSatisfying(
            FolkmootException.class, failure -> assertThat(failure.reason()).isEqualTo(reason));
  }

  @Test
  void eachMonthIsBilledOnceWhenItEnds() {
    Map<String, YearMonth> bills = new LinkedHashMap<>();
    Map<YearMonth, LocalDateTime> times = new LinkedHashMap<>();
    start(
        Billing.BILL.with((attempt, month) -> {
          bills.put(attempt.idempotencyKey(), month);
          times.put(
              month,
              LocalDateTime.ofInstant(attempt.deadline().minus(Duration.ofDays(1)), Billing.ZONE));
          return null;
        }),
        Billing.TYPE);
    var job = cluster.entity(Billing.TYPE, "ann");
    cluster.await(job.ask(new Billing.Start()));
    YearMonth first = state(job).month();

    cluster.skip(Duration.ofDays(100));
    cluster.await(job.ask(new Billing.Start()));
    restartHost(job);
    cluster.skip(Duration.ofDays(265));
    cluster.await(job.ask(new Billing.Stop()));
    cluster.skip(Duration.ofDays(100));

    assertThat(bills.values())
        .containsExactlyElementsOf(IntStream.range(0, 12).mapToObj(first::plusMonths).toList());
    times.forEach((month, time) -> {
      LocalDateTime end = month.atEndOfMonth().plusDays(1).atStartOfDay();
      assertThat(time).isBetween(end, end.plusMinutes(1));
    });
  }

  @Test
  void aRestoreBillsTheLostMonthsUnderTheirKeys() {
    Map<String, YearMonth> bills = new LinkedHashMap<>();
    start(recording(Billing.BILL, bills), Billing.TYPE);
    var job = cluster.entity(Billing.TYPE, "ann");
    cluster.await(job.ask(new Billing.Start()));
    cluster.backup();
    cluster.await(job.ask(new Billing.Start()));
    cluster.skip(Duration.ofDays(125));
    Map<String, YearMonth> lost = Map.copyOf(bills);
    bills.clear();

    cluster.restore();
    cluster.verify();

    assertThat(bills).hasSize(4).isEqualTo(lost);
  }

  @Test
  void anOutageSkipsNoMonth() {
    Map<String, YearMonth> bills = new LinkedHashMap<>();
    start(recording(Billing.BILL, bills), Billing.TYPE);
    var job = cluster.entity(Billing.TYPE, "ann");
    cluster.await(job.ask(new Billing.Start()));
    YearMonth first = state(job).month();

    cluster.nodes().forEach(cluster::crash);
    cluster.skip(Duration.ofDays(93));
    assertThat(bills).isEmpty();
    cluster.verify();

    assertThat(bills.values())
        .containsExactlyInAnyOrder(first, first.plusMonths(1), first.plusMonths(2));
  }

  @Test
  void onlyAUserWhoDoesNotConfirmIsRemindedAndForgotten() {
    Map<String, SignUps.Mail> mails = new LinkedHashMap<>();
    start(recording(SignUps.MAIL, mails), SignUps.TYPE);
    var ann = cluster.entity(SignUps.TYPE, "ann");
    var bob = cluster.entity(SignUps.TYPE, "bob");
    assertRejected(ann.ask(new SignUps.Register(null)), "no_email");
    cluster.await(ann.ask(new SignUps.Register("ann@example.org")));
    cluster.await(bob.ask(new SignUps.Register("bob@example.org")));
    assertRejected(bob.ask(new SignUps.Register("eve@example.org")), "taken");

    cluster.skip(Duration.ofHours(23));
    cluster.await(ann.ask(new SignUps.Confirm()));
    restartHost(bob);
    cluster.backup();
    cluster.skip(Duration.ofDays(7));
    cluster.restore();
    cluster.verify();

    assertThat(mails.values())
        .containsExactlyInAnyOrder(
            new SignUps.Mail("ann@example.org", "welcome"),
            new SignUps.Mail("bob@example.org", "welcome"),
            new SignUps.Mail("bob@example.org", "reminder"));
    assertThat(state(ann).confirmed()).isTrue();
    assertRejected(bob.ask(new SignUps.Confirm()), "expired");
    assertThat(cluster.await(bob.state())).isEmpty();
  }

  @Test
  void aPayoutCreditsEachAccountOnceAndNamesThoseThatRefuse() {
    startBank();
    var full = cluster.entity(Accounts.TYPE, "full");
    cluster.await(full.ask(new Accounts.Deposit(Long.MAX_VALUE)));
    var pay =
        new Payouts.Pay(
            IntStream.range(0, 70).mapToObj(i -> i == 40 ? "full" : "user-" + i).toList(), 5);
    var payout = cluster.entity(Payouts.TYPE, "bonus");

    assertRejected(payout.ask(new Payouts.Pay(List.of("ann", ""), 5)), "bad_account");
    assertRejected(full.ask(new Accounts.Deposit(-5)), "invalid_amount");
    assertRejected(payout.ask(new Payouts.Pay(List.of("ann"), -5)), "invalid_amount");
    assertRejected(payout.ask(new Payouts.Pay(List.of("ann", "ann"), 5)), "bad_account");
    assertRejected(payout.ask(new Payouts.Pay(null, 5)), "bad_account");
    assertRejected(full.ask(new Accounts.Deposit(1)), "too_much");
    cluster.pauseEntities();
    cluster.await(payout.ask(pay));
    cluster.backup();
    cluster.resumeEntities();
    restartHost(payout);
    var finished = cluster.await(payout.await(state -> state.open() == 0, Duration.ofSeconds(50)));

    assertThat(finished.refused()).containsExactly("full");
    assertRejected(payout.ask(pay), "started");
    assertThat(cluster.await(cluster.entities(Accounts.TYPE, "user-")))
        .hasSize(69)
        .allMatch(account -> account.value().balance() == 5);

    List<String> ids = cluster.events(Accounts.TYPE).stream().map(EntityEvent::id).toList();
    cluster.restore();
    cluster.verify();
    assertThat(cluster.events(Accounts.TYPE))
        .extracting(EntityEvent::id)
        .hasSize(70)
        .isEqualTo(ids);
  }

  @Test
  void aLateSummaryDoesNotReplaceANewerOne() {
    List<String> answered = new ArrayList<>();
    start(
        Summaries.worker((attempt, text) -> {
          if (text.equals("old") && attempt.number() < 5) throw new IOException("overloaded");
          answered.add(text);
          return "about " + text;
        }),
        Summaries.TYPE);
    var summary = cluster.entity(Summaries.TYPE, "report");

    cluster.await(summary.ask(new Summaries.Summarize("old")));
    assertThat(state(summary).done()).isFalse();
    cluster.await(summary.ask(new Summaries.Summarize("new")));
    restartHost(summary);
    cluster.verify();

    assertThat(answered).startsWith("new").endsWith("old");
    assertThat(state(summary)).isEqualTo(new Summaries.Summary(2, true, "about new", null));
  }

  @Test
  void aSummaryThatIsTooLongOrMissingIsNotPaidForAgain() {
    List<String> calls = new ArrayList<>();
    start(
        Summaries.worker((attempt, text) -> {
          calls.add(text);
          return text.isEmpty() ? null : text.repeat(10_000);
        }),
        Summaries.TYPE);
    var summary = cluster.entity(Summaries.TYPE, "report");

    cluster.await(summary.ask(new Summaries.Summarize("word")));

    assertThat(
            cluster.await(summary.await(Summaries.Summary::done, Duration.ofSeconds(50))).error())
        .isEqualTo("too_long");
    cluster.await(summary.ask(new Summaries.Summarize("")));
    assertThat(
            cluster.await(summary.await(Summaries.Summary::done, Duration.ofSeconds(50))).error())
        .isEqualTo("empty");
    assertThat(calls).containsExactly("word", "");
  }

  @Test
  void eventsArriveInOrderAfterAnOutageOfTheReceiverAndUnderFaults() {
    Map<String, Long> taken = new LinkedHashMap<>();
    startBank();
    cluster.consume(
        Accounts.TYPE,
        "kafka",
        events -> {
          if (isReceiverDown) throw new IllegalStateException("maintenance");
          events.forEach(
              event -> taken.putIfAbsent(event.id(), event.as(Accounts.Deposited.class).cents()));
        });
    var ann = cluster.entity(Accounts.TYPE, "ann");
    isReceiverDown = true;
    for (long i = 1; i <= 20; i++) cluster.await(ann.ask(new Accounts.Deposit(10 * i)));
    cluster.skip(Duration.ofSeconds(55));

    isReceiverDown = false;
    cluster.startFaults();
    cluster.run(Duration.ofSeconds(15));
    cluster.verify();

    assertThat(taken.values())
        .containsExactlyElementsOf(IntStream.rangeClosed(1, 20).mapToObj(i -> 10L * i).toList());
    assertThat(state(ann)).isEqualTo(new Accounts.Account(2100));
  }
}
