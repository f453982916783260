package folkmoot.node.raft;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Lets the groups that a busy node leads, and that have their followers on the same nodes, append
 * their batches together and spare the same followers. They then share frames and syncs. To Raft
 * that is only a delay. It is used by many threads.
 *
 * <p>A <em>wave</em> of batches begins when the one before it is committed, or has taken too long.
 */
final class SharedBatches {
  /** The writes of one frame or request reach their groups within this time. */
  private static final long JOIN_NANOS = 500_000;

  /** Each change of the spare followers costs every group a message. */
  private static final long CHOICE_NANOS = Duration.ofMillis(500).toNanos();

  private final long longestNanos;
  private final List<Runnable> waiting = new ArrayList<>();
  private long wave;
  private long beganNanos;
  private int uncommitted;
  private volatile Set<String> needed = Set.of();
  private long chosenNanos;

  SharedBatches(Duration longestWave) {
    this.longestNanos = longestWave.toNanos();
  }

  /** Returns the wave of a batch. If that has not begun, the callback runs when it does. */
  private synchronized long join(Runnable onBegin, long now) {
    if (isOver(now)) begin(now);
    if (now - beganNanos < JOIN_NANOS) {
      uncommitted++;
      return wave;
    }
    waiting.add(onBegin);
    return wave + 1;
  }

  private synchronized boolean hasBegun(long joined, long now) {
    if (joined > wave && isOver(now)) begin(now);
    return joined <= wave;
  }

  private synchronized void committed(long joined, long now) {
    if (joined == wave && --uncommitted == 0 && !waiting.isEmpty()) begin(now);
  }

  private synchronized void cancel(long joined, Runnable onBegin, long now) {
    if (joined > wave) waiting.remove(onBegin);
    else committed(joined, now);
  }

  private boolean isOver(long now) {
    return uncommitted == 0 || now - beganNanos >= longestNanos;
  }

  private void begin(long now) {
    wave++;
    beganNanos = now;
    uncommitted = waiting.size();
    waiting.forEach(Runnable::run);
    waiting.clear();
  }

  /** Returns the nodes whose followers are not spare; it is empty before the first commit. */
  Set<String> needed() {
    return needed;
  }

  /** These nodes were just enough for a commit. */
  synchronized void committedBy(Set<String> nodes, long now) {
    if (nodes.equals(needed) || (!needed.isEmpty() && now - chosenNanos < CHOICE_NANOS)) return;
    needed = nodes;
    chosenNanos = now;
  }

  /** The chosen followers were too slow, so the next commit chooses again. */
  synchronized void forgetChoice() {
    needed = Set.of();
  }

  /** Takes one group through the waves. Only its leader uses it. */
  final class Member {
    private final Runnable onBegin;
    private long awaitedWave;
    private long openWave;
    private long openIndex;

    Member(Runnable onBegin) {
      this.onBegin = onBegin;
    }

    /** Returns true if the writes that wait, which end at this index, are to be appended now. */
    boolean mayAppend(long lastIndex, long now) {
      if (awaitedWave == 0) awaitedWave = join(onBegin, now);
      if (!hasBegun(awaitedWave, now)) return false;
      onCommit(openIndex, now);
      openWave = awaitedWave;
      openIndex = lastIndex;
      awaitedWave = 0;
      return true;
    }

    /** The others no longer wait for this group. */
    void leave(long now) {
      if (isWaiting()) cancel(awaitedWave, onBegin, now);
      awaitedWave = 0;
      onCommit(openIndex, now);
    }

    boolean isWaiting() {
      return awaitedWave != 0;
    }

    void onCommit(long index, long now) {
      if (openWave == 0 || index < openIndex) return;
      committed(openWave, now);
      openWave = 0;
    }
  }
}
