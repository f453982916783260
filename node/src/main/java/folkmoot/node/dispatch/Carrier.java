package folkmoot.node.dispatch;

import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Lets a thread that is about to sleep run the turns that it has caused, instead of waking other
 * threads for them. The thread that reads the entries of a leader thus appends them, syncs them,
 * and sends the answer.
 *
 * <p>A thread carries only a few turns in a row, and passes on those that it keeps before it uses
 * the disk. The event loop carries nothing, so it never waits for the disk.
 */
public final class Carrier {
  /** A turn of a dispatcher. Exactly one of its methods is called. */
  interface Turn {
    /** Runs the turn on this thread, or has it run elsewhere if it would take long. */
    void carry();

    /** Has the turn run by its own threads. It does not block. */
    void sendHome();
  }

  /** They take an entry from the socket to the replica, the journal, the replica and the state. */
  private static final int MOST_TURNS = 4;

  private static final ScopedValue<Carrier> PRESENT = ScopedValue.newInstance();

  private final Queue<Turn> kept = new ArrayDeque<>(MOST_TURNS);
  private int left = MOST_TURNS;

  private Carrier() {}

  /** Runs a task, and then the turns that this thread has kept. */
  static void run(Runnable task) {
    Carrier carrier = new Carrier();
    try {
      ScopedValue.where(PRESENT, carrier).run(() -> carrier.runAll(task));
    } finally {
      carrier.sendAllHome();
    }
  }

  private void runAll(Runnable first) {
    first.run();
    for (Turn next = kept.poll(); next != null; next = kept.poll()) next.carry();
  }

  /** Returns false if this thread does not take the turn. */
  static boolean keep(Turn turn) {
    if (!PRESENT.isBound()) return false;
    Carrier carrier = PRESENT.get();
    return carrier.left-- > 0 && carrier.kept.add(turn);
  }

  /** Is called before this thread may block, or work for long. */
  public static void passOn() {
    if (PRESENT.isBound()) PRESENT.get().sendAllHome();
  }

  private void sendAllHome() {
    for (Turn next = kept.poll(); next != null; next = kept.poll()) next.sendHome();
  }
}
