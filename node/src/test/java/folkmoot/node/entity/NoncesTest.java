package folkmoot.node.entity;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.entity.Activity;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityType;
import folkmoot.protocol.entity.Call;
import folkmoot.protocol.entity.CodeVersion;
import folkmoot.protocol.entity.Effects;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityRules;
import folkmoot.protocol.entity.Message;
import folkmoot.protocol.entity.StepList;
import folkmoot.protocol.entity.StoredEntity;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Keeps the derived keys stable, since a backup may be replayed by a later release. */
class NoncesTest {
  record Tick(int month) {}

  record Bill(Set<String> items, Map<String, BigDecimal> amounts) {}

  private static final Duration DAY = Duration.ofDays(1);
  private static final Activity<Bill, Void> BILL = Activity.of("bill", Bill.class, Void.class);
  private static final Tick TICK = new Tick(1);

  private static EntityType<Tick, String, Void> type(Consumer<EntityContext<Tick>> requests) {
    return EntityType.of(
            "job",
            Tick.class,
            String.class,
            Void.class,
            "",
            (context, state, tick) -> {
              requests.accept(context);
              return Effect.reply(null);
            })
        .events(DAY);
  }

  /** The time is also the seed, so two runs share nothing but their cause. */
  private static Effects run(
      String keyspace, long nowMillis, Consumer<EntityContext<Tick>> requests) {
    return run(keyspace, nowMillis, 0, requests);
  }

  @Test
  void inDoubtADeadlineIsLaterAndTheKeyStaysTheSame() {
    Consumer<EntityContext<Tick>> requests =
        context -> {
          context.run(BILL, bill("1", "tea"), DAY);
          context.call("pay", "/", "", DAY, new Tick(1), new Tick(2));
          context.call("pay", "/", "", new Tick(1), new Tick(2));
        };
    List<Call> doubted = run("shop", 0, 70_000, requests).calls();
    long longer = DAY.toMillis() + 70_000;
    assertThat(doubted).extracting(Call::limitMillis).containsExactly(longer, longer, 0L);
    assertThat(doubted.stream().map(Call::idempotencyKey).toList())
        .isEqualTo(run("shop", 0, requests).calls().stream().map(Call::idempotencyKey).toList());
  }

  private static Effects run(
      String keyspace, long nowMillis, long doubtMillis, Consumer<EntityContext<Tick>> requests) {
    Message cause =
        new Message(
            42, new EntityId("job", "ann"), CodeVersion.of(1), "Tick", "{}".getBytes(UTF_8));
    var options =
        new EntityCode.Options(
            EntityRules.STANDARD,
            Optional.of(keyspace),
            EntityCode.ClientCode.SAME,
            StepList.NONE,
            true);
    Effects effects =
        new EntityCode<>(type(requests))
            .run(
                new EntityCode.Invocation(
                    StoredEntity.NONE,
                    cause,
                    nowMillis,
                    doubtMillis,
                    nowMillis,
                    Set.of("@bill", "pay"),
                    Set.of(),
                    options));
    assertThat(effects.error()).isEmpty();
    return effects;
  }

  private static Bill bill(String amount, String... items) {
    Map<String, BigDecimal> amounts = new LinkedHashMap<>();
    for (String item : items) amounts.put(item, new BigDecimal(amount));
    return new Bill(new LinkedHashSet<>(List.of(items)), amounts);
  }

  private static List<String> keys(String keyspace, Bill... bills) {
    return run(keyspace, 0, context -> List.of(bills).forEach(bill -> context.run(BILL, bill, DAY)))
        .calls()
        .stream()
        .map(Call::idempotencyKey)
        .toList();
  }

  @Test
  void theHashNeverChanges() {
    Effects effects =
        run(
            "shop",
            0,
            context -> {
              context.run(BILL, bill("1.50", "tea", "café"), DAY);
              context.call("pay", "/charges", 5, TICK, new Tick(2));
              context.send(type(any -> {}), "bob", TICK);
              context.ask(type(any -> {}), "bob", TICK, TICK, TICK);
              context.scheduleAt("due", Instant.ofEpochMilli(1234), TICK);
              context.emit(TICK);
            });
    List<String> all = new ArrayList<>();
    effects.calls().forEach(call -> all.add(call.idempotencyKey()));
    effects.sent().forEach(message -> all.add(Long.toHexString(message.nonce())));
    all.add(Long.toHexString(effects.scheduled().get("due").nonce()));
    all.add(effects.events().get(0).idText());
    assertThat(all)
        .containsExactly(
            "entity-280848d2e74e20bccfb5fd3935495d74",
            "entity-7d346660e92db25370f77a87dc63f19a",
            "59a406c9bd4e59d3",
            "89c93590d691100e",
            "11dfb76dbf86331c",
            "a8b8c8d9ed8af371f3ad821fad3c7c4e");
  }

  @SuppressWarnings("ArrayRecordComponent") // Nobody calls equals.
  record Weights(double one, float small, double[] many, Set<Double> set, BigDecimal exact) {}

  /** The expected keys are those of 1.1.0 on Java 17. */
  @Test
  void aNumberThatJava17PrintedDifferentlyKeepsItsNonces() {
    Weights weights =
        new Weights(
            2e23,
            1.234568e9f,
            new double[] {0x1p-44, 1.5},
            new LinkedHashSet<>(List.of(2e23, 2e22)),
            new BigDecimal("2.0E23"));
    Activity<Double, Void> weigh = Activity.of("bill", Double.class, Void.class);
    Effects effects =
        run(
            "shop",
            0,
            context -> {
              context.run(weigh, 2e23, DAY);
              context.run(weigh, 2e22, DAY);
              context.call("pay", "/charges", weights, TICK, TICK);
              context.call("pay", "/charges", List.of(2e23), TICK, TICK);
              context.emit(weights);
            });
    List<String> all = new ArrayList<>();
    effects.calls().forEach(call -> all.add(call.idempotencyKey()));
    all.add(effects.events().get(0).idText());
    assertThat(all)
        .containsExactly(
            "entity-23e484dc5fe89ab8295097a80be42c46",
            "entity-505845f054a5392c6234c3304c49ad2f",
            "entity-88736dd134dbe86ad09240f560f3a9e5",
            "entity-8816e56e35d67dcf63aad0bf4600b5bf",
            "179f53403f78d799a9287e21a8e6be69");
    assertThat(effects.calls().get(0).body()).asString(UTF_8).isEqualTo("2.0E23");
  }

  @Test
  void aKeyFollowsItsRequestAndNotItsPlace() {
    Bill ann = bill("1", "ann");
    Bill bob = bill("1", "bob", "tea");
    assertThat(keys("shop", bill("1", "tea", "bob")))
        .containsExactly(keys("shop", ann, bob).get(1));
    assertThat(keys("shop", ann, ann, bob))
        .doesNotHaveDuplicates()
        .doesNotContainAnyElementsOf(keys("copy", ann));
    assertThat(keys("shop", bill("0.10000000000000000001", "a")))
        .isNotEqualTo(keys("shop", bill("0.10000000000000000002", "a")));
  }

  @Test
  void theOrderOfASetInTheBodyOfACallDoesNotChangeItsKey() {
    List<String> forwards = List.of("a", "b");
    List<String> backwards = List.of("b", "a");
    assertThat(keyOfCall(new LinkedHashSet<>(forwards)))
        .isEqualTo(keyOfCall(new LinkedHashSet<>(backwards)));
    assertThat(keyOfCall(forwards)).isNotEqualTo(keyOfCall(backwards));
  }

  private static String keyOfCall(Object ids) {
    Object body = Map.of("a/b", List.of(1, Set.of(ids)));
    return run("shop", 0, context -> context.call("pay", "/charges", body, TICK, TICK))
        .calls()
        .get(0)
        .idempotencyKey();
  }

  private static long timer(long nowMillis, Consumer<EntityContext<Tick>> request) {
    return run("shop", nowMillis, request).scheduled().get("fee").nonce();
  }

  @Test
  void aLateTimerKeepsItsNonceOnlyIfItNamesItsTime() {
    Consumer<EntityContext<Tick>> delayed = context -> context.schedule("fee", DAY, TICK);
    Consumer<EntityContext<Tick>> dated =
        context -> context.scheduleAt("fee", Instant.ofEpochMilli(5), TICK);
    assertThat(timer(0, delayed)).isNotEqualTo(timer(9, delayed));
    assertThat(timer(0, dated)).isEqualTo(timer(9, dated));
  }
}
