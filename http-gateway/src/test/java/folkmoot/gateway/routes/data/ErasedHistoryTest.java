package folkmoot.gateway.routes.data;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.Answer;
import folkmoot.gateway.FakeCatalog;
import folkmoot.gateway.Gateway;
import folkmoot.gateway.KeyspaceCache;
import folkmoot.gateway.client.StoreClient;
import folkmoot.gateway.routes.common.StoreCalls;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.client.WatchReply;
import folkmoot.protocol.client.WatchRequest;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.watch.ChangeEvent;
import folkmoot.protocol.watch.Position;
import folkmoot.protocol.watch.WatchId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.junit.jupiter.api.Test;

class ErasedHistoryTest {
  private static final Keyspace SHOP =
      Keyspace.of(
          "shop", 1, new KeyspaceSettings("raft", 1, 1, new TreeSet<>()), List.of(new TreeSet<>()));
  private static final Answer ERASED_AT_50 =
      new Answer.Replied(
          new ClientReply.Found(
              0,
              Counters.encode(50),
              90,
              ReadLevel.EVENTUAL,
              new ClientReply.Served("n", Role.LEADER, Optional.empty())));

  private static WatchReply checked(WatchReply reply, Answer ofPartition) {
    TestInbox<Gateway.Command> gateway = TestInbox.create();
    KeyspaceCache keyspaces = new KeyspaceCache(FakeCatalog.TYPES);
    StoreClient store = new StoreClient("n", gateway.getRef(), keyspaces, null, null);
    StoreCalls calls = new StoreCalls(store, null, null, Runnable::run);
    CompletionStage<WatchReply> result =
        new ErasedHistory(calls, SHOP, "cart", Duration.ofDays(1)).apply(reply);
    ((Gateway.Submit) gateway.receiveMessage()).answer().accept(ofPartition);
    return result.toCompletableFuture().join();
  }

  private static WatchId id(long version, int count) {
    return WatchId.NOTHING.with("shop.1.0", new Position(version, count));
  }

  private static WatchReply changeAt(long version) {
    ChangeEvent change =
        new ChangeEvent(new Position(version, 1), ChangeEvent.Kind.PUT, "n/cart|ann", new byte[1]);
    return new WatchReply.Events(List.of(new WatchReply.Told(id(version, 1), change)));
  }

  @Test
  void aSlowWatchEndsInsteadOfShowingAChangeFromBeforeTheErasure() {
    assertThat(checked(changeAt(49), ERASED_AT_50))
        .isEqualTo(new WatchReply.Ended(WatchReply.Reason.LET_GO, id(49, 1), id(50, 0)));
    assertThat(checked(changeAt(50), ERASED_AT_50)).isInstanceOf(WatchReply.Events.class);
  }

  @Test
  void theOldestIdOfARefusalIsNotBeforeTheErasure() {
    assertThat(checked(new WatchReply.LetGo(id(20, 0)), ERASED_AT_50))
        .isEqualTo(new WatchReply.LetGo(id(50, 0)));
  }

  @Test
  void aWatchDoesNotResumeWhileItsStartIsUnknown() {
    TestInbox<WatchRequest.OfOne> watch = TestInbox.create();

    assertThat(checked(new WatchReply.Opened(watch.getRef(), id(20, 0)), new Answer.Timeout()))
        .isInstanceOf(WatchReply.Unavailable.class);
    watch.expectMessage(new WatchRequest.Close());
  }
}
