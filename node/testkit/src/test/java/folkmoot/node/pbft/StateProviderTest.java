package folkmoot.node.pbft;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.CountedHeap;
import folkmoot.node.simulation.machine.SimulatedSignatures;
import folkmoot.node.statemachine.StateMachine;
import folkmoot.node.store.AppliedPoint;
import folkmoot.node.store.CatchUpPlaces;
import folkmoot.node.store.StateSnapshot;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.backup.ExportPage;
import folkmoot.protocol.heap.Heap;
import folkmoot.protocol.heap.HeapAccount;
import folkmoot.protocol.heap.Share;
import folkmoot.protocol.pbft.Epoch;
import folkmoot.protocol.pbft.Hash;
import folkmoot.protocol.pbft.Members;
import folkmoot.protocol.pbft.MessageCodec;
import folkmoot.protocol.pbft.PbftMessage;
import folkmoot.protocol.pbft.SignedMessage;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A member offers a state that takes two slices to hash. */
class StateProviderTest {
  private static final int BYTES = (StateProvider.SLICE_CHUNKS + 1) * StateProvider.CHUNK_BYTES;

  private static final class Zeros implements StateSnapshot {
    private int left = BYTES;
    private boolean isClosed;

    @Override
    public ExportPage export(String from, long logTime) {
      throw new AssertionError("a member gets bytes");
    }

    @Override
    public AppliedPoint point() {
      throw new AssertionError("an offer names a batch, and no entry");
    }

    @Override
    public Optional<byte[]> read(int maxBytes) {
      int length = Math.min(left, maxBytes);
      left -= length;
      return Optional.of(new byte[length]);
    }

    @Override
    public void close() {
      isClosed = true;
    }
  }

  private final Heap heap = CountedHeap.smallest();
  private final Zeros state = new Zeros();
  private final TestInbox<Transport.Command> transport = TestInbox.create();
  private final MessageSigner signer =
      new MessageSigner(
          new Epoch("g", 0, Members.of(List.of("a", "b", "c", "d"))),
          "a",
          new SimulatedSignatures("a"),
          transport.getRef(),
          (forClient, signed, attachment) -> {},
          Adversary.NONE,
          PbftObserver.NONE);
  private final BehaviorTestKit<StateProvider.Command> provider =
      BehaviorTestKit.create(StateProvider.create("g", signer, new CatchUpPlaces(heap)));

  @BeforeEach
  void ask() {
    provider.run(new StateProvider.Asked("b", 7, 32, 1));
    provider.run(new StateProvider.Opened("b", new StateMachine.SnapshotOpened(1, state)));
  }

  private List<PbftMessage> sent() {
    return transport.getAllReceived().stream()
        .map(each -> (SignedMessage) ((Transport.Send) each).message())
        .map(wire -> MessageCodec.decode("g", wire.message()))
        .toList();
  }

  @Test
  void theReceiverIsAskedToWaitForTheOffer() {
    provider.runOne();
    assertThat(sent())
        .containsExactly(
            PbftMessage.StateChunk.stillHashing(7),
            new PbftMessage.OfferState(7, 32, Optional.of(Hash.of(new byte[BYTES]))));
  }

  @Test
  void aLargeStateIsSentOnlyWhileTheNodeHasRoomForItsChunks() {
    provider.runOne();
    provider.run(new StateProvider.Opened("b", new StateMachine.SnapshotOpened(1, new Zeros())));
    sent();
    HeapAccount share = heap.account(Share.CATCH_UP);
    long ofOthers = 2 * share.limit();
    share.add(ofOthers);

    assertThat(answersTo(0)).hasSize(1);
    assertThat(answersTo(StateProvider.CHUNK_BYTES)).isEmpty();

    share.add(-ofOthers);
    assertThat(answersTo(StateProvider.CHUNK_BYTES)).hasSize(1);
    assertThat(share.used()).isEqualTo(CatchUpPlaces.PLACE_BYTES);
    provider.run(new StateProvider.Asked("b", 8, 64, 2));
    assertThat(share.used()).isZero();
  }

  private List<PbftMessage> answersTo(long offset) {
    provider.run(new StateProvider.ChunkAsked("b", new PbftMessage.FetchChunk(7, offset)));
    return sent();
  }

  @Test
  void aLaterRequestEndsTheWorkForAnEarlierOne() {
    provider.run(new StateProvider.Asked("b", 8, 64, 2));
    provider.runOne();
    assertThat(state.left).isPositive();
    assertThat(state.isClosed).isTrue();
  }
}
