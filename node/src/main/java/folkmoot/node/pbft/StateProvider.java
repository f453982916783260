package folkmoot.node.pbft;

import folkmoot.node.statemachine.StateMachine.SnapshotOpened;
import folkmoot.node.store.CatchUpPlaces;
import folkmoot.node.store.StateSnapshot;
import folkmoot.protocol.pbft.Hash;
import folkmoot.protocol.pbft.PbftMessage.FetchChunk;
import folkmoot.protocol.pbft.PbftMessage.OfferState;
import folkmoot.protocol.pbft.PbftMessage.StateChunk;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Gives members that are far behind a snapshot of the state. It reads a snapshot twice: once for
 * its hash, by which the receiver compares the offers of several members, and once for its bytes.
 */
final class StateProvider {
  static final int CHUNK_BYTES = 64 << 10;

  /** A receiver may ask for so many chunks at a time. */
  static final int WINDOW_CHUNKS = 8;

  /** A receiver that asks for nothing for so long is forgotten. */
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  /**
   * After the last chunk, a receiver asks only for lost ones, within 8 s. If a starved one asks
   * later than this, it gets no answer, and fetches the whole state from the next member.
   */
  private static final Duration PATIENCE_AT_THE_END = Duration.ofSeconds(10);

  /** So many chunks are hashed at a time. In between, a later request can replace this one. */
  static final int SLICE_CHUNKS = 16;

  sealed interface Command {}

  /**
   * A member wants the state after this batch; two snapshots of it follow.
   *
   * @param token of these snapshots
   */
  record Asked(String member, long transfer, long sequence, long token) implements Command {}

  /** A snapshot of the state that the member wants. */
  record Opened(String member, SnapshotOpened opened) implements Command {}

  record ChunkAsked(String member, FetchChunk fetch) implements Command {}

  private record HashOn(Transfer transfer) implements Command {}

  private record Silent(String member) implements Command {}

  /** What one member gets. */
  private static final class Transfer {
    private final Asked asked;
    private final MessageDigest digest = Hash.sha256();
    private StateSnapshot hashed;
    private StateSnapshot snapshot;

    /** The latest chunks by their offsets, for a receiver that has to ask again. */
    private final NavigableMap<Long, byte[]> chunks = new TreeMap<>();

    private long end;

    private final CatchUpPlaces.Place place;
    private boolean isAllRead;

    Transfer(Asked asked, CatchUpPlaces.Place place) {
      this.place = place;
      this.asked = asked;
    }
  }

  private final ActorRef<Command> self;
  private final String group;
  private final MessageSigner signer;
  private final CatchUpPlaces places;
  private final TimerScheduler<Command> timers;
  private final SortedMap<String, Transfer> transfers = new TreeMap<>();

  private StateProvider(
      ActorRef<Command> self,
      String group,
      MessageSigner signer,
      CatchUpPlaces places,
      TimerScheduler<Command> timers) {
    this.group = group;
    this.places = places;
    this.self = self;
    this.signer = signer;
    this.timers = timers;
  }

  static Behavior<Command> create(String group, MessageSigner signer, CatchUpPlaces places) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(timers ->
            new StateProvider(context.getSelf(), group, signer, places, timers).serving()));
  }

  private Behavior<Command> serving() {
    return Behaviors.receive(Command.class)
        .onAnyMessage(command ->
            switch (command) {
              case Asked asked -> onAsked(asked);
              case Opened opened -> onOpened(opened);
              case ChunkAsked asked -> onChunkAsked(asked);
              case HashOn next -> hashSlice(next.transfer());
              case Silent silent -> forget(silent.member());
            })
        .onSignal(PostStop.class, stopped -> closeAll())
        .build();
  }

  private Behavior<Command> onAsked(Asked asked) {
    forget(asked.member());
    transfers.put(asked.member(), new Transfer(asked, places.placeFor(group, () -> {})));
    awaitNext(asked.member());
    return Behaviors.same();
  }

  private void awaitNext(String member) {
    timers.startSingleTimer(member, new Silent(member), PATIENCE);
  }

  private Behavior<Command> onOpened(Opened opened) {
    Transfer transfer = transfers.get(opened.member());
    StateSnapshot snapshot = opened.opened().snapshot();
    boolean isWanted =
        transfer != null
            && transfer.asked.token() == opened.opened().token()
            && transfer.snapshot == null;
    if (!isWanted) {
      snapshot.close();
    } else if (transfer.hashed != null) {
      transfer.snapshot = snapshot;
    } else {
      transfer.hashed = snapshot;
      hashSlice(transfer);
    }
    return Behaviors.same();
  }

  private Behavior<Command> hashSlice(Transfer transfer) {
    Asked asked = transfer.asked;
    if (transfers.get(asked.member()) != transfer) return Behaviors.same();
    for (int chunk = 0; chunk < SLICE_CHUNKS; chunk++) {
      Optional<byte[]> next = transfer.hashed.read(CHUNK_BYTES);
      if (next.isEmpty() || next.get().length == 0) {
        transfer.hashed.close();
        Optional<Hash> content = next.map(end -> Hash.ofDigest(transfer.digest.digest()));
        signer.send(
            List.of(asked.member()), new OfferState(asked.transfer(), asked.sequence(), content));
        return Behaviors.same();
      }
      transfer.digest.update(next.get());
    }
    signer.send(List.of(asked.member()), StateChunk.stillHashing(asked.transfer()));
    awaitNext(asked.member());
    self.tell(new HashOn(transfer));
    return Behaviors.same();
  }

  private Behavior<Command> onChunkAsked(ChunkAsked asked) {
    Transfer transfer = transfers.get(asked.member());
    FetchChunk fetch = asked.fetch();
    boolean isReady =
        transfer != null
            && transfer.asked.transfer() == fetch.transfer()
            && transfer.snapshot != null;
    if (!isReady) return Behaviors.same();
    // Most states fit into one chunk. The receiver of a larger one asks again, or asks elsewhere.
    if (fetch.offset() > 0 && !transfer.isAllRead && !transfer.place.take(asked.member()))
      return Behaviors.same();
    if (fetch.offset() == transfer.end && !transfer.isAllRead) {
      Optional<byte[]> next = transfer.snapshot.read(CHUNK_BYTES);
      if (next.isEmpty()) return forget(asked.member());
      transfer.chunks.put(transfer.end, next.get());
      transfer.end += next.get().length;
      transfer.isAllRead = next.get().length < CHUNK_BYTES;
      if (transfer.chunks.size() > WINDOW_CHUNKS) transfer.chunks.pollFirstEntry();
    }
    byte[] chunk = transfer.chunks.get(fetch.offset());
    if (chunk == null) return Behaviors.same();
    signer.send(
        List.of(asked.member()),
        new StateChunk(fetch.transfer(), fetch.offset(), chunk.length < CHUNK_BYTES),
        chunk);
    timers.startSingleTimer(
        asked.member(),
        new Silent(asked.member()),
        transfer.isAllRead ? PATIENCE_AT_THE_END : PATIENCE);
    return Behaviors.same();
  }

  private Behavior<Command> forget(String member) {
    Transfer transfer = transfers.remove(member);
    if (transfer != null && transfer.snapshot != null) transfer.snapshot.close();
    if (transfer != null && transfer.hashed != null) transfer.hashed.close();
    if (transfer != null) transfer.place.release();
    timers.cancel(member);
    return Behaviors.same();
  }

  private Behavior<Command> closeAll() {
    for (String member : List.copyOf(transfers.keySet())) forget(member);
    return Behaviors.same();
  }
}
