package folkmoot.node.crdt;

import folkmoot.node.watch.CrdtFeed;
import folkmoot.node.watch.CrdtFeed.Answer;
import folkmoot.node.watch.CrdtFeed.Pulled;
import folkmoot.protocol.client.MergedKey;
import folkmoot.protocol.heap.HeapAccount;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * What one watch is yet to be told: first every key that is there, in their order, then each that
 * has changed, those that have waited longest first. Only names are kept, each once: that a key has
 * changed is forgotten when its value is read, so that what was read has every change before.
 *
 * <p>What changes behind the key that the walk has come to is not noted: the walk comes to it. If
 * the names take too much memory, they are dropped, and the watch gets all keys in another walk.
 */
final class Watcher implements PageReader.Keys {
  /** Keys that the walk finds at a time. */
  private static final int STRIDE = 512;

  /** A stride ends at this size. So many bytes of changed names always have room. */
  private static final int LEAST_BYTES = 32 << 10;

  /** About so much heap is taken by a name besides its characters. */
  private static final int HEAD_BYTES = 96;

  private final HeapAccount share;
  private final CrdtFeed.Begin begun;

  /** So many of the keys of the prefix from one on, in their order. */
  private final BiFunction<String, Integer, List<String>> walk;

  /** To be told before anything else. */
  private final Deque<String> next = new ArrayDeque<>();

  private Set<String> changed = new LinkedHashSet<>();

  private long changedBytes;

  /** What was answered last, and may not have been told. */
  private List<String> lastKeys = List.of();

  private boolean wasLastPresent;

  /** Up to where all is in {@code next}, or was; empty before the first. */
  private Optional<String> walked = Optional.empty();

  private boolean walks = true;
  private boolean walksAgain;
  private boolean present;
  private boolean asks;
  private boolean reads;
  private boolean isInLine;

  Watcher(CrdtFeed.Begin begun, BiFunction<String, Integer, List<String>> walk, HeapAccount share) {
    this.share = share;
    this.begun = begun;
    this.walk = walk;
  }

  String group() {
    return begun.group();
  }

  String prefix() {
    return begun.prefix();
  }

  /** Tells whether its client may have a key that is deleted now. */
  boolean wantsDeletions() {
    return present || begun.resumes();
  }

  int batchBytes() {
    return begun.batchBytes();
  }

  private ActorRef<? super Answer> client() {
    return begun.replyTo();
  }

  // ---- what has changed

  void changed(String key) {
    if (!key.startsWith(begun.prefix())) return;
    boolean isAhead = walks && (walked.isEmpty() || key.compareTo(walked.get()) > 0);
    if (isAhead || walksAgain || !changed.add(key)) return;
    count(sizeOf(key));
    // A watch may hold as much as is still free, so stalled ones leave room for the others.
    if (changedBytes > Math.max(LEAST_BYTES, share.limit() - share.used())) {
      forgetChanges();
      walksAgain = true;
    }
  }

  void forgetChanges() {
    changed = new LinkedHashSet<>();
    count(-changedBytes);
  }

  private static long sizeOf(String key) {
    return HEAD_BYTES + 2L * key.length();
  }

  private void count(long more) {
    changedBytes += more;
    share.add(more);
  }

  // ---- what it is told

  void pull(boolean taken) {
    asks = true;
    if (!taken) tellAgain();
    lastKeys = List.of();
    wasLastPresent = false;
  }

  private void tellAgain() {
    for (int i = lastKeys.size() - 1; i >= 0; i--) next.addFirst(lastKeys.get(i));
    if (wasLastPresent) present = false;
  }

  /** It has asked, and there may be something to read for it. */
  boolean isDue() {
    return asks
        && !reads
        && (!present || walks || walksAgain || !next.isEmpty() || !changed.isEmpty());
  }

  /** False if it stands there already. */
  boolean standsInLine() {
    if (isInLine) return false;
    isInLine = true;
    return true;
  }

  void leavesLine() {
    isInLine = false;
  }

  void reads() {
    reads = true;
  }

  /** These were read for it. */
  void tell(List<MergedKey> keys) {
    reads = false;
    boolean becomesPresent = !present && next.isEmpty() && !walks;
    present |= becomesPresent;
    if (!keys.isEmpty() || becomesPresent) answer(new Pulled(keys, becomesPresent));
  }

  /** Answers now that nothing has happened, if it is not being read for. */
  void poke() {
    if (asks && !reads) answer(new Pulled(List.of(), false));
  }

  private void answer(Pulled pulled) {
    asks = false;
    lastKeys = pulled.keys().stream().map(MergedKey::key).toList();
    wasLastPresent = pulled.present();
    client().tell(pulled);
  }

  void tell(Answer answer) {
    client().tell(answer);
  }

  // ---- the keys to read next

  @Override
  public Optional<String> first() {
    if (walksAgain && present && !walks) {
      walksAgain = false;
      walks = true;
      walked = Optional.empty();
    }
    if (next.isEmpty() && walks) stride();
    if (!next.isEmpty()) return Optional.of(next.getFirst());
    // The mark that all was told comes before what has changed meanwhile.
    Iterator<String> changes = changed.iterator();
    return present && changes.hasNext() ? Optional.of(changes.next()) : Optional.empty();
  }

  private void stride() {
    String from = walked.map(key -> key + '\0').orElse(prefix());
    List<String> found = walk.apply(from, STRIDE);
    walks = !found.isEmpty();
    long characters = 0;
    for (String key : found) {
      next.add(key);
      walked = Optional.of(key);
      characters += key.length();
      if (characters >= LEAST_BYTES) break;
    }
  }

  @Override
  public void read(String key, boolean taken) {
    if (!taken) return;
    if (key.equals(next.peekFirst())) next.removeFirst();
    if (changed.remove(key)) count(-sizeOf(key));
  }
}
