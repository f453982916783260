package folkmoot.gateway.services;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.Answer;
import folkmoot.gateway.CountedHeap;
import folkmoot.gateway.Gateway;
import folkmoot.gateway.KeyspaceCache;
import folkmoot.gateway.RoundTrips;
import folkmoot.gateway.client.FanOutBudget;
import folkmoot.gateway.client.StoreClient;
import folkmoot.gateway.hold.Coordinator;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.hold.HoldRules;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.split.SplitRules;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.junit.jupiter.api.Test;

class ServiceClientTest {
  @Test
  void aRefusalUnderLoadIsNoLossOfTheMajority() {
    assertThat(reachesMajorityAfter(new Answer.TooMany(1))).isCompletedWithValue(true);
    assertThat(
            reachesMajorityAfter(
                new Answer.Replied(new ClientReply.Overloaded(1, "waiting_reads", 100))))
        .isCompletedWithValue(true);
    assertThat(reachesMajorityAfter(new Answer.Timeout())).isCompletedWithValue(false);
  }

  private static CompletionStage<Boolean> reachesMajorityAfter(Answer answer) {
    TestInbox<Gateway.Command> gateway = TestInbox.create();
    StoreClient store =
        new StoreClient(
            "node-1",
            gateway.getRef(),
            new KeyspaceCache(new EngineTypes(List.of())),
            new FanOutBudget(1, CountedHeap.smallest()),
            new Coordinator(HoldRules.STANDARD, SplitRules.STANDARD, () -> 0, RoundTrips.NONE, 1));
    Keyspace.Group group =
        new Keyspace.Group("feed.1.0", new TreeSet<>(List.of(new Voter("node-1", "disk-1"))));
    CompletionStage<Boolean> reaches =
        new ServiceClient(store, watch -> {}, Optional.of(group)).reachesMajority();
    ((Gateway.Submit) gateway.receiveMessage()).answer().accept(answer);
    return reaches;
  }
}
