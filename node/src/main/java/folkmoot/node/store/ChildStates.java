package folkmoot.node.store;

import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.split.Division;
import folkmoot.protocol.split.Seal;
import folkmoot.protocol.split.SplitCommand;
import folkmoot.protocol.split.SplitProgress.Fill;
import folkmoot.protocol.split.SplitRule;
import folkmoot.protocol.split.SplitStage;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fills the children of a parent, on the thread of its store. Between two batches it copies a page
 * of records. A batch that changes a copied record changes it in the child, too, so nothing has to
 * catch up.
 *
 * <p>Only finished children survive a restart. A failure ends the fill, and never the parent.
 */
final class ChildStates {

  private static final Logger LOG = LoggerFactory.getLogger(ChildStates.class);
  private static final byte[] END = {(byte) 0xff};

  /** A record takes about as long to copy as so many more bytes. */
  private static final int RECORD_BYTES = 64;

  /** Its two digests do not compress, so an idempotency key takes at least so much of the disk. */
  private static final int IDEMPOTENCY_KEY_BYTES = 48;

  private final SplitRule rule;
  private final RecordStateStore parent;
  private SplitCommand split = SplitCommand.NONE;
  private Fill fill = Fill.COPYING;

  /** It is null unless a fill is under way. */
  private ChildStaging staging;

  private byte[] firstUncopiedKey;
  private long[] keysOfChildren;
  private long copiedKeys;
  private long mirroredIndex;

  ChildStates(SplitRule rule, RecordStateStore parent) {
    this.rule = rule;
    this.parent = parent;
  }

  Fill fill() {
    return fill;
  }

  int percent(long keys) {
    return fill == Fill.FILLED || fill == Fill.FINISHED
        ? 100
        : (int) Math.min(99, 100 * copiedKeys / Math.max(1, keys));
  }

  /** Follows the state of the parent, after a batch or a snapshot. */
  void follow(SplitCommand last) {
    if (split.isRunning() && (!last.isRunning() || last.number() != split.number())) {
      stop(Fill.COPYING);
      parent.deleteChildren(split.childGroups());
    } else if (staging != null && !rule.continuesFill(mirroredIndex, parent.appliedIndex())) {
      stop(Fill.COPYING);
    }
    split = last;
  }

  /** Copies the next page, and finishes the children if they are complete. */
  void advance(Seal seal, boolean isAboveReserve) {
    if (!split.isRunning() || (fill != Fill.COPYING && fill != Fill.FILLED)) return;
    if (!isAboveReserve || !haveRoomToBegin()) {
      stop(Fill.NO_ROOM);
      return;
    }
    try {
      if (isBeingRestored()) {
        stop(Fill.RESTORING);
        return;
      }
      if (staging == null) begin(parent.stageChildren(split.childGroups(), rule));
      if (fill == Fill.COPYING) copyPage();
      if (rule.mayFinish(split.stage(), fill == Fill.FILLED)) finish(seal);
    } catch (StoreFailedException failed) {
      fail(failed);
    }
  }

  /** See {@link StateStore#divide}. */
  boolean divide(SplitCommand sealing, Seal seal, List<String> wanted) {
    if (staging == null) {
      split = sealing;
      fill = Fill.COPYING;
      List<Integer> places = wanted.stream().map(sealing.childGroups()::indexOf).toList();
      begin(new SomeChildren(parent.stageChildren(wanted, rule), places));
    }
    copyPage();
    if (fill == Fill.FILLED) finish(seal);
    return fill == Fill.FINISHED;
  }

  /** Each child gets all idempotency keys. After the fill, the children may be on the disk. */
  private boolean haveRoomToBegin() {
    if (staging != null || split.stage() != SplitStage.FILLING) return true;
    // A lasting key has two records.
    long records = parent.idempotencyKeys() + 2 * parent.lastingKeys().size();
    long furtherKeys = (split.children().size() - 1L) * records;
    return parent.room().fits(parent.storedBytes() + furtherKeys * IDEMPOTENCY_KEY_BYTES);
  }

  /** A restore would end the pause only in as many children as there were parents. */
  private boolean isBeingRestored() {
    if (split.division() != Division.ENTITY) return false;
    byte[] paused = parent.value(RecordLayout.userKey(EntityKeys.PAUSED));
    return paused != null && EntityKeys.isPaused(RecordLayout.versioned(paused).value());
  }

  private void begin(ChildStaging next) {
    staging = next;
    firstUncopiedKey = staging.isFinished() ? END : new byte[0];
    keysOfChildren = new long[split.children().size()];
    mirroredIndex = parent.appliedIndex();
  }

  private void copyPage() {
    RecordOwners owners = new RecordOwners(split, rule);
    try (RecordCursor records = parent.from(firstUncopiedKey)) {
      firstUncopiedKey = END;
      long bytes = 0;
      while (records.next()) {
        byte[] key = records.key();
        // No child gets the watch history, and it may grow faster than this reads.
        if (RecordLayout.isHistoryPage(key)) {
          records.seek(RecordLayout.endOf(RecordLayout.HISTORY_PAGES));
          continue;
        }
        if (bytes >= rule.pageBytes()) {
          firstUncopiedKey = key;
          break;
        }
        byte[] value = records.value();
        int owner =
            owners.of(key, other -> Arrays.equals(other, key) ? value : parent.value(other));
        put(owner, key, value);
        if (RecordLayout.isUserKey(key)) count(owner, 1);
        bytes +=
            ((long) RECORD_BYTES + key.length + value.length)
                * (owner == RecordOwners.ALL ? keysOfChildren.length : 1);
      }
    }
    staging.write();
    if (Arrays.equals(firstUncopiedKey, END)) fill = Fill.FILLED;
  }

  /**
   * Passes a batch on. The parent must not have it yet, since an old value may name the owner of
   * its key.
   */
  @SuppressWarnings("ByteBufferBackingArray") // A batch wraps whole arrays.
  void mirror(StateBatch batch, long lastIndex) {
    if (staging == null || batch.adoption().isPresent()) return;
    try {
      for (ByteBuffer key : batch.changed().keySet())
        if (rule.mirrors(key.array(), firstUncopiedKey)) mirrorRecord(key.array(), batch);
      staging.write();
      mirroredIndex = lastIndex;
    } catch (StoreFailedException failed) {
      fail(failed);
    }
  }

  private void mirrorRecord(byte[] key, StateBatch batch) {
    RecordOwners owners = new RecordOwners(split, rule);
    boolean isUserKey = RecordLayout.isUserKey(key);
    boolean existed = !isUserKey || parent.has(key);
    boolean exists = batch.changed().get(ByteBuffer.wrap(key)).isPresent();
    int before = existed ? owners.of(key, parent::value) : RecordOwners.NONE;
    int after =
        exists ? owners.of(key, other -> batch.value(other).orElse(null)) : RecordOwners.NONE;
    if (before != after) put(before, key, null);
    if (after != RecordOwners.NONE) put(after, key, batch.value(key).orElseThrow());
    if (isUserKey && existed) count(before, -1);
    if (isUserKey && exists) count(after, 1);
  }

  private void put(int owner, byte[] key, byte[] value) {
    forEach(owner, child -> staging.put(child, key, value));
  }

  private void count(int owner, int keys) {
    copiedKeys += keys;
    forEach(owner, child -> keysOfChildren[child] += keys);
  }

  private void forEach(int owner, IntConsumer action) {
    if (owner == RecordOwners.ALL) IntStream.range(0, keysOfChildren.length).forEach(action);
    else if (owner != RecordOwners.NONE) action.accept(owner);
  }

  /**
   * Entries behind the seal change none of the copied records, so it does not matter when a replica
   * finishes.
   */
  private void finish(Seal seal) {
    for (AppliedPoint start : parent.termStarts())
      if (start.index() <= seal.index())
        put(RecordOwners.ALL, RecordLayout.termKey(start), RecordLayout.termValue(start));
    put(RecordOwners.ALL, RecordLayout.HISTORY_HEAD, parent.historyOfChild());
    AppliedPoint end = new AppliedPoint(seal.index(), seal.term());
    staging.finish(
        Arrays.stream(keysOfChildren)
            .mapToObj(keys -> new RecordLayout.Progress(end, keys))
            .toList());
    stop(Fill.FINISHED);
  }

  /** The parent could not write a batch that the children may have. It may need their room, too. */
  void onFailedBatch(StoreFailedException failed) {
    if (staging != null) fail(failed);
  }

  private void fail(StoreFailedException failed) {
    LOG.warn("the split of {} has failed here: {}", split.keyspace(), failed.getMessage());
    stop(failed.isForWantOfRoom() ? Fill.NO_ROOM : Fill.FAILED);
  }

  void close() {
    stop(Fill.COPYING);
  }

  private void stop(Fill next) {
    if (staging != null) staging.close();
    staging = null;
    copiedKeys = 0;
    fill = next;
  }
}
