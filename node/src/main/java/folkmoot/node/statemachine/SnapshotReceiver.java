package folkmoot.node.statemachine;

import folkmoot.node.statemachine.StateMachine.Complete;
import folkmoot.node.statemachine.StateMachine.Completed;
import folkmoot.node.statemachine.StateMachine.Stage;
import folkmoot.node.statemachine.StateMachine.Staged;
import folkmoot.node.store.DiskBudget.Purpose;
import folkmoot.node.store.Staging;
import folkmoot.node.store.StateStore;
import folkmoot.node.store.StoreFailedException;
import folkmoot.protocol.raft.LogPosition;
import java.util.Optional;
import org.slf4j.Logger;

/**
 * Receives the snapshot of another replica, and keeps it beside the state until it is installed or
 * given up (Raft §7).
 */
final class SnapshotReceiver {
  private final StateStore store;
  private final Logger log;

  /** The transfer of which bytes were taken last, and what they go to unless it is given up. */
  private long transfer;

  private Optional<Staging> staging = Optional.empty();

  /** The state of this transfer takes so much on the disk of its source; 0 if that is not known. */
  private long expectedBytes;

  private long receivedBytes;
  private long ownBytes;
  private boolean waitsForRoom;

  SnapshotReceiver(StateStore store, Logger log) {
    this.store = store;
    this.log = log;
  }

  /** Returns the end of the snapshot that is whole and not installed. */
  Optional<LogPosition> staged() {
    return store.staged().map(end -> new LogPosition(end.term(), end.index()));
  }

  void stage(Stage stage) {
    if (stage.transfer() > transfer) {
      transfer = stage.transfer();
      expectedBytes = stage.storedBytes();
      receivedBytes = 0;
      ownBytes = store.storedBytes();
      if (!store.room().claim(expectedBytes, purpose())) {
        waitsForRoom = true;
        if (staging.isPresent()) unstage();
        stage.replyTo().tell(new Staged(transfer, false));
        return;
      }
      staging = Optional.of(store.stage());
    }
    if (stage.transfer() == transfer && staging.isPresent())
      stage.replyTo().tell(new Staged(transfer, isGood(() -> write(stage.bytes()))));
  }

  /** The size may be unknown or wrong, and others write to the disk, too. */
  private void write(byte[] bytes) {
    receivedBytes += bytes.length;
    if (!store.room().claim(Math.max(0, expectedBytes - receivedBytes), purpose()))
      throw StoreFailedException.forWantOfRoom("the disk is full up to its reserve", null);
    staging.orElseThrow().write(bytes);
    store.room().onReceived(bytes.length);
  }

  private Purpose purpose() {
    if (store.isRebuilding()) return Purpose.REPLACEMENT;
    if (store.appliedIndex() == 0) return Purpose.NEW_COPY;
    long bytes = expectedBytes > 0 ? expectedBytes : receivedBytes;
    return bytes <= ownBytes ? Purpose.REPLACEMENT : Purpose.LARGER_COPY;
  }

  /** A state that goes on by its log needs no snapshot. */
  void onApplied() {
    if (waitsForRoom && staging.isEmpty()) store.room().close();
    waitsForRoom = false;
  }

  void complete(Complete complete) {
    if (complete.transfer() != transfer || staging.isEmpty()) return;
    boolean good = isGood(staging.get()::complete);
    store.room().release();
    complete.replyTo().tell(new Completed(transfer, good ? staged() : Optional.empty()));
  }

  /** Bytes that are no snapshot are the sender's mistake, or the network's, and not this node's. */
  private boolean isGood(Runnable step) {
    try {
      step.run();
      return true;
    } catch (IllegalArgumentException refused) {
      log.warn("a snapshot is refused: {}", refused.getMessage());
      unstage();
      return false;
    } catch (StoreFailedException failed) {
      if (!failed.isForWantOfRoom()) throw failed;
      log.warn("there is no room for a snapshot: {}", failed.getMessage());
      store.room().giveUp(Math.max(expectedBytes, receivedBytes), purpose());
      waitsForRoom = true;
      unstage();
      return false;
    }
  }

  /** Puts the snapshot in the place of the state. */
  void install() {
    staging = Optional.empty();
    store.install();
  }

  void unstage() {
    staging = Optional.empty();
    store.room().release();
    store.unstage();
  }
}
