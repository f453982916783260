package folkmoot.node.pbft;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.CountedHeap;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.heap.Heap;
import folkmoot.protocol.heap.HeapAccount;
import folkmoot.protocol.heap.HeapShares;
import folkmoot.protocol.heap.Share;
import folkmoot.protocol.pbft.CertificateRule;
import folkmoot.protocol.pbft.Hash;
import folkmoot.protocol.pbft.LogRecord;
import folkmoot.protocol.pbft.PbftMessage.Prepare;
import folkmoot.protocol.pbft.Signed;
import folkmoot.protocol.pbft.SignedMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

/** Tests that PBFT replicas count their memory in the shares of the heap. */
class ReplicaMemoryTest {
  private static final byte[] MIB = new byte[1 << 20];

  private final Heap heap = new CountedHeap(new HeapShares(144 << 20));
  private final HeapAccount messages = heap.account(Share.PBFT_MESSAGES);
  private final AtomicInteger groups = new AtomicInteger(1);
  private final ReplicaMemory.Limits limits = new ReplicaMemory.Limits(heap, groups::get);

  @Test
  void aSenderFillsOnlyTheQueueOfItsOwnVerifier() {
    List<Consumer<SignedMessage>> taken = new ArrayList<>();
    BehaviorTestKit<Transport.Received> pool =
        BehaviorTestKit.create(
            MessageVerifier.pool(
                whenTaken -> {
                  taken.add(whenTaken);
                  return Behaviors.ignore();
                },
                limits.newReplica().unverified(),
                Props.empty()));
    SignedMessage large = new SignedMessage("g", false, "a", new byte[1], new byte[1], MIB);

    for (int i = 0; i < 100; i++) pool.run(new Transport.Received("a", "a", large));
    pool.run(new Transport.Received("b", "b", large));

    List<SignedMessage> ofFirst = pool.<SignedMessage>childInbox("verifier-1").getAllReceived();
    assertThat(ofFirst).hasSize(3);
    assertThat(pool.childInbox("verifier-2").getAllReceived()).hasSize(1);
    ofFirst.forEach(taken.get(0));
    taken.get(1).accept(large);
    assertThat(messages.used()).isZero();
  }

  @Test
  void earlyVotesHaveALimitForEachSenderAndGiveTheirRoomBack() {
    EarlyVotes early = new EarlyVotes(limits.newReplica().early());

    for (int i = 0; i < 100; i++) early.keep(proposal("a", i));
    early.keep(proposal("b", 0));

    assertThat(early.takeAll())
        .map(vote -> vote.signed().signer())
        .containsExactly("a", "a", "a", "b");
    assertThat(messages.used()).isZero();
  }

  private static PbftReplica.Received proposal(String signer, long sequence) {
    return new PbftReplica.Received(
        new Signed<>(signer, new Prepare(1, sequence, Hash.ZERO), new byte[64]), MIB);
  }

  @Test
  void theOldestBatchesGoFirstAndThoseThatAreNeededStay() {
    Promises promises = new Promises(CertificateRule.paper());
    for (int i = 1; i <= 10; i++) promises.apply(new LogRecord.Stored(i, Hash.ZERO, MIB));

    promises.forget(0, 8, 3 << 20);

    assertThat(promises.batch(5, Hash.ZERO)).isEmpty();
    assertThat(promises.batch(6, Hash.ZERO)).isPresent();
    assertThat(promises.bytes()).isEqualTo(5 << 20);
  }

  @Test
  void aGroupKeepsItsPartWhenAnotherOneFillsTheShareOfBatches() {
    groups.set(20);
    BatchAccount quiet = limits.newReplica().batches();
    ReplicaMemory busy = limits.newReplica();
    quiet.set(400_000);

    busy.batches().set(8 << 20);
    assertThat(busy.batches().isTooLarge()).as("half of the share is free").isFalse();
    busy.batches().set(18 << 20);
    assertThat(List.of(busy.batches(), quiet))
        .map(BatchAccount::isTooLarge)
        .containsExactly(true, false);
    assertThat(List.of(busy.batches(), quiet))
        .map(BatchAccount::hasRoom)
        .containsExactly(false, true);

    busy.close();
    assertThat(heap.account(Share.PBFT_BATCHES).used()).isEqualTo(400_000);
  }
}
