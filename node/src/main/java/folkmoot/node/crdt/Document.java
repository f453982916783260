package folkmoot.node.crdt;

import folkmoot.crdt.ReplicaId;
import folkmoot.crdt.text.TextDocument;
import folkmoot.protocol.crdt.Copies;
import folkmoot.protocol.merge.Update;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.pekko.cluster.ddata.Key;

/** A text that is in use: the union of its chunks, and the edits that wait for it. */
final class Document {
  /** An edit that waits for its turn. */
  record Edit(Update update, Copies copies, Duration timeLeft, BucketWrite.Then then) {}

  private record Sent(TextDocument chunk, Copies copies) {}

  private final String group;
  private final String name;
  private final long generation;
  private final Map<ChunkName, Key<TextDocument>> chunks = new HashMap<>();
  private final Map<ChunkName, Sent> sent = new HashMap<>();
  private final Map<Copies, Map<ReplicaId, BigInteger>> counted = new HashMap<>();
  private final Deque<Edit> waiting = new ArrayDeque<>();
  private final Deque<Runnable> whenOpen = new ArrayDeque<>();
  private TextDocument text = TextDocument.EMPTY;
  private int ownParts = -1;
  private long heapBytes = -1;
  private int unheard;
  private boolean busy;

  Document(String group, String name, long generation) {
    this.generation = generation;
    this.group = group;
    this.name = name;
  }

  String group() {
    return group;
  }

  long generation() {
    return generation;
  }

  String name() {
    return name;
  }

  Map<ChunkName, Key<TextDocument>> chunks() {
    return chunks;
  }

  TextDocument text() {
    return text;
  }

  /**
   * How many chunks its own writer has.
   *
   * @param self who that is
   */
  int ownParts(ReplicaId self) {
    if (ownParts < 0) ownParts = text.parts(self).size();
    return ownParts;
  }

  void hasOwnParts(int many) {
    ownParts = many;
  }

  /** These copies have confirmed this state of a chunk. */
  void sent(ChunkName name, TextDocument chunk, Copies copies) {
    sent.put(name, new Sent(chunk, copies));
  }

  boolean wasSent(ChunkName name, TextDocument chunk, Copies copies) {
    return new Sent(chunk, copies).equals(sent.get(name));
  }

  /** These copies have confirmed how many chunks each author has. */
  void counted(Map<ReplicaId, BigInteger> counts, Copies copies) {
    counted.put(copies, counts);
  }

  boolean wasCounted(Map<ReplicaId, BigInteger> counts, Copies copies) {
    return counts.equals(counted.get(copies));
  }

  void merge(TextDocument more) {
    text = text.mergeData(more).resetDelta();
    heapBytes = -1;
  }

  /** Estimates the heap that the text takes in its readable form. */
  long heapBytes() {
    if (heapBytes < 0) heapBytes = text.readHeapBytes();
    return heapBytes;
  }

  /** A chunk of which nothing was heard yet. */
  void await() {
    unheard++;
  }

  /**
   * What this node has of an awaited chunk was heard. The text stays awaited until its last waiter
   * runs, so no earlier one can close it.
   */
  void heard() {
    unheard--;
    while (isOpen() && !whenOpen.isEmpty()) whenOpen.remove().run();
  }

  boolean isOpen() {
    return unheard == 0;
  }

  void whenOpen(Runnable then) {
    whenOpen.add(then);
  }

  void add(Edit edit) {
    waiting.add(edit);
  }

  boolean isIdle() {
    return !busy;
  }

  void busy(boolean now) {
    busy = now;
  }

  boolean isAwaited() {
    return !waiting.isEmpty() || !whenOpen.isEmpty();
  }

  /** The first ones, as far as they want as many copies. */
  List<Edit> next(int most) {
    List<Edit> batch = new ArrayList<>();
    while (!waiting.isEmpty() && batch.size() < most) {
      boolean same = batch.isEmpty() || waiting.peek().copies().equals(batch.get(0).copies());
      if (!same) break;
      batch.add(waiting.remove());
    }
    return batch;
  }
}
