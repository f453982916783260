package folkmoot.node.raft;

import folkmoot.node.store.StateSnapshot;
import folkmoot.node.store.StoreFailedException;
import folkmoot.protocol.raft.SnapshotMessage.FetchSnapshot;
import folkmoot.protocol.raft.SnapshotMessage.SnapshotChunk;
import folkmoot.protocol.raft.Voter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * One snapshot on its way to one receiver: cuts it into chunks, and keeps those that the receiver
 * has not said to have, so that what is lost is sent again without reading it again.
 */
final class OutgoingSnapshot {
  private final String group;
  private final Voter self;
  private final long transfer;
  private final int chunkBytes;
  private final int window;
  private final StateSnapshot snapshot;
  private final Optional<Long> storedBytes;
  private final CRC32C whole = new CRC32C();
  private final Deque<SnapshotChunk> unconfirmed = new ArrayDeque<>();

  /** What comes next; no bytes at the end, and empty if the snapshot was closed. */
  private Optional<byte[]> ahead;

  private int made;

  /** The chunks before this one are taken to be on their way. */
  private int sent;

  OutgoingSnapshot(
      RaftSettings settings, long transfer, StateSnapshot snapshot, boolean namesSize) {
    this.storedBytes = Optional.of(snapshot.storedBytes()).filter(any -> namesSize);
    this.group = settings.group();
    this.self = settings.self();
    this.transfer = transfer;
    this.chunkBytes = settings.snapshots().chunkBytes();
    this.window = settings.snapshots().window();
    this.snapshot = snapshot;
    this.ahead = read();
  }

  /** Damage ends only this transfer: the store has noted it, and the copy serves on. */
  private Optional<byte[]> read() {
    return StoreFailedException.unlessDamaged(() -> snapshot.read(chunkBytes), Optional::empty);
  }

  long lastIndex() {
    return snapshot.point().index();
  }

  /** The receiver has all, or will not get it: the store is closed. */
  boolean isDone() {
    return ahead.isEmpty() || isWholeThere();
  }

  /** The receiver has said that it has all. */
  boolean isWholeThere() {
    return isAllMade() && unconfirmed.isEmpty();
  }

  /** What is to be sent for a request: chunks that were lost, and new ones. */
  List<SnapshotChunk> answer(FetchSnapshot request) {
    while (!unconfirmed.isEmpty() && unconfirmed.peek().number() < request.next()) {
      unconfirmed.poll();
    }
    if (request.again()) sent = request.next();
    long limit = (long) request.next() + Math.min(window, request.window());
    while (made < limit && ahead.isPresent() && !isAllMade()) {
      byte[] bytes = ahead.get();
      ahead = read();
      if (ahead.isEmpty()) break;
      unconfirmed.add(chunk(bytes, isAllMade()));
    }
    List<SnapshotChunk> due =
        unconfirmed.stream()
            .filter(chunk -> chunk.number() >= sent && chunk.number() < limit)
            .toList();
    if (!due.isEmpty()) sent = due.getLast().number() + 1;
    return due;
  }

  /** The link had no room for this chunk, so the next answer begins with it. */
  void unsent(int chunk) {
    sent = Math.min(sent, chunk);
  }

  private boolean isAllMade() {
    return ahead.filter(bytes -> bytes.length == 0).isPresent();
  }

  private SnapshotChunk chunk(byte[] bytes, boolean last) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, 0, bytes.length);
    whole.update(bytes, 0, bytes.length);
    return new SnapshotChunk(
        group,
        self,
        transfer,
        snapshot.point().term(),
        snapshot.point().index(),
        made++,
        bytes,
        (int) crc.getValue(),
        last,
        (int) whole.getValue(),
        storedBytes);
  }

  void close() {
    snapshot.close();
  }
}
