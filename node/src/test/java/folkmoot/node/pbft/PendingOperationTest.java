package folkmoot.node.pbft;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.Transaction;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.junit.jupiter.api.Test;

/** The size of an operation is about that of the values that its user sends. */
class PendingOperationTest {
  @Test
  void aTransactionHasTheValuesThatItWritesAndComparesWith() {
    Comparison comparison =
        new Comparison("a", Comparison.Relation.EQ, Optional.empty(), Optional.of(new byte[700]));
    Transaction transaction =
        new Transaction(
            List.of(comparison),
            List.of(new Transaction.Step.Put("b", new byte[20])),
            List.of(new Transaction.Step.Put("b", new byte[1]), new Transaction.Step.Get("a")),
            1000);
    Operation operation = new Operation.Transact(transaction, new WriteConcern.Majority());
    assertThat(PendingOperation.bytes(operation)).isEqualTo(721);
  }

  @Test
  void aRequestTakesOnlyAFewOperationsWhoseResultsMayBeLarge() {
    Operation scan =
        new Operation.Scan(new ScanRange("", Optional.empty(), 10, 1 << 20), ReadLevel.STRONG);

    assertThat(taken(scan)).isEqualTo(2);
    assertThat(taken(transaction(new Transaction.Step.Get("a")))).isEqualTo(8);
    assertThat(taken(transaction(new Transaction.Step.Put("a", new byte[1])))).isEqualTo(63);
    assertThat(taken(new Operation.Read("a", ReadLevel.STRONG, 0))).isEqualTo(63);
  }

  private static Operation transaction(Transaction.Step step) {
    return new Operation.Transact(
        new Transaction(List.of(), List.of(step), List.of(), 256 << 10),
        new WriteConcern.Majority());
  }

  private static int taken(Operation operation) {
    ClientRequest request =
        new ClientRequest(
            "a",
            1,
            "g",
            operation,
            Duration.ofSeconds(1),
            TestInbox.<ClientReply>create().getRef());
    WaitingOperations waiting = new WaitingOperations(() -> 2 << 20);
    Collections.nCopies(100, new PendingOperation(request, 0)).forEach(waiting::add);
    return waiting.takeNext().size();
  }
}
