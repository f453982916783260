package folkmoot.gateway.hold;

import folkmoot.gateway.Gateway;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.client.StoreClient;
import folkmoot.protocol.client.Renewal;
import folkmoot.protocol.hold.HoldId;
import folkmoot.protocol.hold.HoldRef;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Renews the holds of the transactions that wait for a further key. Without that they would lapse,
 * and each turn at a busy key would go to a transaction that is already aborted. It belongs to the
 * thread of the gateway.
 */
final class HoldRenewals {
  private static final Duration INTERVAL = Duration.ofMillis(250);

  /** A leader answers a waiting hold sooner, so a partition is silent after this time. */
  private static final Duration SILENCE = Duration.ofMillis(750);

  /**
   * Says that a transaction waits for a partition.
   *
   * @param holds are those that it has, the first one since {@code heldNanos}
   */
  record Wait(String group, long askedNanos, List<HoldRef> holds, long heldNanos) {}

  private final LongSupplier nanoClock;

  /** Each is under the nonce of the hold that waits. */
  private final Map<Long, Wait> waits = new LinkedHashMap<>();

  private final Map<String, Long> answeredNanos = new HashMap<>();
  private boolean isScheduled;

  HoldRenewals(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  void begin(long nonce, Wait wait, StoreClient store) {
    waits.put(nonce, wait);
    schedule(store);
  }

  /**
   * Ends the wait of a transaction, if it has one.
   *
   * @param isAnswered shows that the partition is alive, also to others that wait for it
   */
  void end(long nonce, boolean isAnswered) {
    Wait wait = waits.remove(nonce);
    if (wait != null && isAnswered) answeredNanos.put(wait.group(), nanoClock.getAsLong());
  }

  private void schedule(StoreClient store) {
    if (isScheduled || waits.isEmpty()) return;
    isScheduled = true;
    store.gateway().tell(new Gateway.RunLater(INTERVAL, () -> renew(store)));
  }

  private void renew(StoreClient store) {
    long now = nanoClock.getAsLong();
    Duration silence = store.coordinator().roundTrips().forAttempts(SILENCE, 1);
    answeredNanos.values().removeIf(answered -> now - answered >= silence.toNanos());
    SortedMap<String, List<HoldId>> byGroup = new TreeMap<>();
    for (Wait wait : waits.values()) {
      boolean isAlive =
          now - wait.askedNanos() < silence.toNanos() || answeredNanos.containsKey(wait.group());
      if (!isAlive || now - wait.heldNanos() < INTERVAL.toNanos()) continue;
      for (HoldRef hold : wait.holds())
        byGroup.computeIfAbsent(hold.group(), first -> new ArrayList<>()).add(hold.id());
    }
    byGroup.forEach((group, holds) ->
        store.submit(group, new Renewal(holds).toCall(), RequestOptions.of(silence), answer -> {}));
    isScheduled = false;
    schedule(store);
  }
}
