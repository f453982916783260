package folkmoot.gateway.hold;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.CountedHeap;
import folkmoot.gateway.Gateway;
import folkmoot.gateway.KeyspaceCache;
import folkmoot.gateway.RoundTrips;
import folkmoot.gateway.client.FanOutBudget;
import folkmoot.gateway.client.StoreClient;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.Renewal;
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.hold.HoldId;
import folkmoot.protocol.hold.HoldRef;
import folkmoot.protocol.hold.HoldRules;
import folkmoot.protocol.split.SplitRules;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.junit.jupiter.api.Test;

class HoldRenewalsTest {
  private final TestInbox<Gateway.Command> gateway = TestInbox.create();
  private final List<Gateway.RunLater> timers = new ArrayList<>();
  private long nanos;
  private final Coordinator coordinator =
      new Coordinator(HoldRules.STANDARD, SplitRules.STANDARD, () -> nanos, RoundTrips.NONE, 1);
  private final HoldRenewals renewals = coordinator.renewals();
  private final StoreClient store =
      new StoreClient(
          "node-1",
          gateway.getRef(),
          new KeyspaceCache(new EngineTypes(List.of())),
          new FanOutBudget(1, CountedHeap.smallest()),
          coordinator);

  @Test
  void renewalsStopWhenTheAwaitedPartitionIsSilent() {
    begin(1, "silent");

    assertThat(renewedAtNextTick()).containsExactly(1L);
    assertThat(renewedAtNextTick()).containsExactly(1L);
    assertThat(renewedAtNextTick()).isEmpty();
  }

  @Test
  void theAnswersToOthersShowThatAPartitionIsAlive() {
    begin(1, "busy");
    begin(2, "silent");
    assertThat(renewedAtNextTick()).containsExactly(1L, 2L);
    begin(3, "busy");
    assertThat(renewedAtNextTick()).containsExactly(1L, 2L, 3L);
    renewals.end(3, true);

    assertThat(renewedAtNextTick()).containsExactly(1L);
  }

  @Test
  void noTimerRunsWhileNothingWaits() {
    begin(1, "busy");
    renewals.end(1, true);

    assertThat(renewedAtNextTick()).isEmpty();
    assertThat(timers).isEmpty();
  }

  private void begin(long nonce, String awaited) {
    List<HoldRef> holds = List.of(new HoldRef("home", new HoldId(1, nonce, nonce)));
    renewals.begin(nonce, new HoldRenewals.Wait(awaited, nanos, holds, nanos), store);
    receive();
  }

  private List<Long> renewedAtNextTick() {
    assertThat(timers).hasSize(1);
    Gateway.RunLater timer = timers.remove(0);
    nanos += timer.delay().toNanos();
    timer.task().run();
    return receive();
  }

  /** Notes the timers, and returns the nonces of the holds that were renewed. */
  private List<Long> receive() {
    List<Long> renewed = new ArrayList<>();
    for (Gateway.Command command : gateway.getAllReceived()) {
      if (command instanceof Gateway.RunLater timer) timers.add(timer);
      if (command instanceof Gateway.Submit submit)
        for (HoldId hold : Renewal.of((Operation.EngineCall) submit.operation()).holds())
          renewed.add(hold.nonce());
    }
    return renewed;
  }
}
