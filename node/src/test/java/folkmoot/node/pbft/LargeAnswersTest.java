package folkmoot.node.pbft;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.CountedHeap;
import folkmoot.node.store.ReadBudget;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientReply.Given;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.heap.Share;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.junit.jupiter.api.Test;

class LargeAnswersTest {
  private final TestInbox<ClientReply> client = TestInbox.create();
  private final Operation read = new Operation.Read("k", ReadLevel.STRONG, 0);
  private final ClientRequest request =
      new ClientRequest("a", 1, "g", read, Duration.ofSeconds(1), client.getRef());

  private static ClientReply found(int bytes) {
    return new ClientReply.Found(
        1,
        new byte[bytes],
        1,
        new Given(ReadLevel.STRONG),
        new ClientReply.Served("a", Role.PEER, Optional.empty()));
  }

  @Test
  void aLargeReadIsRefusedUntilTheGatewayHasTakenTheAnswersBeforeIt() {
    List<Runnable> gateway = new ArrayList<>();
    ReadBudget budget =
        new ReadBudget(CountedHeap.smallest().account(Share.READS).limitTo(1 << 20));
    budget.countUntil(gateway::add);
    LargeAnswers answers = new LargeAnswers(budget);

    answers.send(request, found(400_000));
    answers.send(request, found(400_000));
    answers.send(request, found(400_000));
    answers.send(request, found(100));
    gateway.forEach(Runnable::run);
    answers.send(request, found(400_000));

    assertThat(client.getAllReceived())
        .map(reply -> reply instanceof ClientReply.Found)
        .containsExactly(true, true, false, true, true);
  }
}
