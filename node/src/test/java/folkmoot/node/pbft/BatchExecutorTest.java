package folkmoot.node.pbft;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.statemachine.StateMachine;
import folkmoot.node.store.BatchEnd;
import folkmoot.protocol.pbft.Batch;
import folkmoot.protocol.pbft.Certificate;
import folkmoot.protocol.pbft.CertificateRule;
import folkmoot.protocol.pbft.ExchangeRule;
import folkmoot.protocol.pbft.Hash;
import folkmoot.protocol.pbft.LogRecord;
import folkmoot.protocol.pbft.MessageCodec;
import folkmoot.protocol.pbft.OperationResult;
import folkmoot.protocol.pbft.PbftMessage.Commit;
import folkmoot.protocol.pbft.PbftMessage.Request;
import folkmoot.protocol.pbft.Signed;
import java.util.List;
import java.util.TreeMap;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.junit.jupiter.api.Test;

class BatchExecutorTest {
  private static final byte[] BATCH = MessageCodec.encode(new Batch(1, List.of()));

  private final Promises promises = new Promises(CertificateRule.paper());
  private final BatchExecutor executor =
      new BatchExecutor(
          promises,
          ExchangeRule.standard(),
          TestInbox.<StateMachine.Command>create().getRef(),
          TestInbox.<StateMachine.Event>create().getRef(),
          new NoListener(),
          BatchEnd.START,
          0);

  private static final class NoListener implements BatchExecutor.Listener {
    @Override
    public void answered(Signed<Request> request, long sequence, List<OperationResult> results) {}

    @Override
    public void executed(long sequence, Hash history) {}
  }

  private void commit(long sequence) {
    Commit commit = new Commit(0, sequence, Hash.of(BATCH));
    promises.apply(new LogRecord.Committed(new Certificate<>(commit, new TreeMap<>())));
  }

  /** Only a faulty primary proposes one batch for two numbers; the others must get on. */
  @Test
  void aBatchThatIsKnownForAnotherNumberCanBeFound() {
    promises.apply(new LogRecord.Stored(1, Hash.of(BATCH), BATCH));
    commit(1);
    commit(2);
    executor.proceed();
    assertThat(executor.sent()).isEqualTo(1);
    assertThat(executor.missing()).contains(Hash.of(BATCH));

    promises.apply(executor.found(BATCH).orElseThrow());
    executor.proceed();
    assertThat(executor.sent()).isEqualTo(2);
  }

  @Test
  void aBatchThatIsNotMissingIsNotKept() {
    assertThat(executor.found(BATCH)).as("nothing is committed").isEmpty();
    commit(1);
    assertThat(executor.found(MessageCodec.encode(new Batch(2, List.of())))).isEmpty();
  }
}
