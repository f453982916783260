package folkmoot.node.store;

import folkmoot.node.journal.SyncRefusedException;
import folkmoot.protocol.client.LoadCall;
import folkmoot.protocol.load.LoadAnswer;
import folkmoot.protocol.load.LoadAnswer.Status;
import folkmoot.protocol.load.LoadPage;
import folkmoot.protocol.load.LoadRule;
import folkmoot.protocol.load.StagedContent;
import folkmoot.protocol.store.ContentHash;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the pages of one load beside a state, on the thread of its store. Records that are not
 * sealed may be dropped at any time. Sealed ones survive a crash, since an entry may count on them.
 */
public abstract class StagedRecords {
  private static final Logger LOG = LoggerFactory.getLogger(StagedRecords.class);

  private final LoadRule rule;

  /** This copy has staged records for this load. It is 0 if the copy has none. */
  private long load;

  private long records;
  private long hash;
  private long pages;
  private byte[] lastKey = new byte[0];
  private boolean hasAllPages;
  private boolean isSealed;

  /** This process has read all files back since the last page came. */
  private boolean isChecked;

  protected StagedRecords(LoadRule rule) {
    this.rule = rule;
  }

  /** Prepares for a load, or returns false if the node has too many. */
  protected abstract boolean begin();

  protected abstract void put(byte[] key, byte[] record);

  /**
   * Makes the records durable, and reads the next part of them back. Returns true after the last.
   *
   * @throws StoreFailedException for damage, if they are not as they were written
   */
  protected abstract boolean checkMore(long count);

  /** Notes durably that these records are whole. */
  protected abstract void writeSeal(StagedContent content);

  /** Deletes all records and the seal. It does not fail. */
  protected abstract void delete();

  /** The disk has this seal from an earlier start. */
  protected final void found(StagedContent content) {
    load = content.load();
    records = content.records();
    hash = content.hash();
    hasAllPages = true;
    isSealed = true;
  }

  /** Deletes the records if the log can no longer adopt them. */
  final void dropUnlessNeeded(long open, long appliedIndex) {
    if (load != 0 && !rule.keeps(load, open, appliedIndex)) drop();
  }

  private void drop() {
    delete();
    load = 0;
    records = 0;
    hash = 0;
    pages = 0;
    lastKey = new byte[0];
    hasAllPages = false;
    isSealed = false;
    isChecked = false;
  }

  /** Answers a call about the open load. */
  final LoadAnswer answer(LoadCall call, boolean isAboveReserve) {
    // A state that replays its log may show an earlier load as open.
    if (load > call.load()) return LoadAnswer.of(Status.ENDED, 0);
    try {
      if (!(call instanceof LoadCall.Page page))
        return LoadAnswer.of(seal(((LoadCall.Seal) call).content()), pages);
      Status status = add(page, isAboveReserve);
      return LoadAnswer.of(status, Math.max(pages, page.number() + 1));
    } catch (IllegalArgumentException malformed) {
      drop();
      return LoadAnswer.of(Status.MALFORMED, 0);
    } catch (StoreFailedException failed) {
      if (SyncRefusedException.within(failed).isPresent()) throw failed;
      LOG.warn("the load {} has failed here: {}", call.load(), failed.getMessage());
      if (!isSealed || failed.isForDamage()) drop();
      return LoadAnswer.of(failed.isForWantOfRoom() ? Status.NO_ROOM : Status.LOST, 0);
    }
  }

  private Status add(LoadCall.Page page, boolean isAboveReserve) {
    // A repeated restore begins with a page, and the last check may be minutes old by then.
    isChecked = false;
    if (hasAllPages || page.number() < pages) return Status.DONE;
    if (page.number() > pages) return Status.LOST;
    if (!rule.takesPage(isAboveReserve)) {
      drop();
      return Status.NO_ROOM;
    }
    if (load == 0 && !begin()) return Status.TOO_MANY;
    load = page.load();
    LoadPage.read(page.records(), this::add);
    pages++;
    return Status.DONE;
  }

  private void add(byte[] key, byte[] value) {
    if (Arrays.compareUnsigned(lastKey, key) >= 0)
      throw new IllegalArgumentException("the keys are not in order");
    byte[] stored = RecordLayout.userKey(key);
    byte[] record = RecordLayout.value(load, value);
    put(stored, record);
    lastKey = key;
    records++;
    hash += ContentHash.of(stored, record);
  }

  private Status seal(StagedContent wanted) {
    if (records == 0) return Status.LOST;
    if (!wanted.equals(content())) return Status.DIFFERENT;
    hasAllPages = true;
    isChecked = isChecked || checkMore(records);
    if (!isChecked) return Status.CHECKING;
    if (!isSealed) writeSeal(wanted);
    isSealed = true;
    return Status.DONE;
  }

  private StagedContent content() {
    return new StagedContent(load, records, hash);
  }

  /**
   * Makes sure that the adoption of these records may go on.
   *
   * @throws MissingLoadException if they are not here, whole and intact
   */
  final void require(StagedContent wanted) {
    if (isSealed && rule.fits(wanted, content(), isIntact())) return;
    if (load == wanted.load()) drop();
    throw new MissingLoadException(wanted.load());
  }

  /** Does the same after a sign of damage, with a new check of all files. */
  public final void requireAgain(StagedContent wanted) {
    isChecked = false;
    require(wanted);
  }

  private boolean isIntact() {
    try {
      while (!isChecked) isChecked = checkMore(records);
      return true;
    } catch (StoreFailedException failed) {
      if (!failed.isForDamage()) throw failed;
      LOG.error("the load {} is damaged here: {}", load, failed.getMessage());
      return false;
    }
  }
}
