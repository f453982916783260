package folkmoot.node.health;

import folkmoot.node.dispatch.Carrier;
import folkmoot.protocol.health.DiskCall;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Keeps track of the calls that the threads of one node make to its disk. A call takes no lock and
 * reads no clock, since each get makes one: {@link HangWatch} looks for those that stay open.
 */
@SuppressWarnings("EnumOrdinal") // The number of a kind never leaves this class.
public final class DiskCalls {
  /** Uses the disk, and returns a result. */
  @FunctionalInterface
  public interface Query<T, E extends Exception> {
    T run() throws E;
  }

  /** Uses the disk. */
  @FunctionalInterface
  public interface Action<E extends Exception> {
    void run() throws E;
  }

  private static final List<DiskCall> KINDS = List.of(DiskCall.values());
  private static final int KIND_BITS = 4;
  private static final int KIND_MASK = (1 << KIND_BITS) - 1;

  /** Each thread numbers its calls in a range of its own. */
  private static final int THREAD_SHIFT = 48;

  /** Only its thread writes it. */
  private static final class Slot {
    /** A thread that has ended still refers to its task, and so to its node. */
    final WeakReference<Thread> thread = new WeakReference<>(Thread.currentThread());

    final long threadId = Thread.currentThread().threadId();

    /** Has the number of the step, and in its lowest bits the kind of the open call plus 1. */
    final AtomicLong step = new AtomicLong();

    boolean hasEnded() {
      Thread owner = thread.get();
      return owner == null || !owner.isAlive();
    }

    /** Returns the kind that was open before. */
    int advance(int kind) {
      long before = step.getPlain();
      step.setRelease((before | KIND_MASK) + 1 + kind);
      return (int) (before & KIND_MASK);
    }
  }

  private final Queue<Slot> slots = new ConcurrentLinkedQueue<>();
  private final AtomicLong threads = new AtomicLong();
  private final AtomicLong refusals = new AtomicLong();
  private volatile boolean needsRestart;

  @SuppressWarnings("ThreadLocalUsage") // One JVM may run several nodes.
  private final ThreadLocal<Slot> own = ThreadLocal.withInitial(this::newSlot);

  private Slot newSlot() {
    slots.removeIf(Slot::hasEnded);
    Slot slot = new Slot();
    slot.step.set(threads.incrementAndGet() << THREAD_SHIFT);
    slots.add(slot);
    return slot;
  }

  /** Makes a call. One that it makes in turn counts as its progress. */
  public <T, E extends Exception> T get(DiskCall kind, Query<T, E> query) throws E {
    Carrier.passOn();
    Slot slot = own.get();
    int outer = slot.advance(kind.ordinal() + 1);
    try {
      return query.run();
    } finally {
      slot.advance(outer);
    }
  }

  /** Makes a call that has no result. */
  public <E extends Exception> void run(DiskCall kind, Action<E> action) throws E {
    Carrier.passOn();
    Slot slot = own.get();
    int outer = slot.advance(kind.ordinal() + 1);
    try {
      action.run();
    } finally {
      slot.advance(outer);
    }
  }

  /** Returns the calls that are open. */
  public List<OpenCall> open() {
    List<OpenCall> open = new ArrayList<>();
    for (Slot slot : slots) {
      long step = slot.step.get();
      int kind = (int) (step & KIND_MASK);
      if (kind > 0) open.add(new OpenCall(KINDS.get(kind - 1), step, cpuNanos(slot.threadId)));
    }
    return open;
  }

  private static long cpuNanos(long threadId) {
    ThreadMXBean bean = ManagementFactory.getThreadMXBean();
    return bean.isThreadCpuTimeSupported() ? bean.getThreadCpuTime(threadId) : 0;
  }

  /**
   * Notes that the disk has refused a write for want of room.
   *
   * @param isFinal the writer takes no more writes until the node starts again
   */
  public void onRefusal(boolean isFinal) {
    if (isFinal) needsRestart = true;
    refusals.incrementAndGet();
  }

  /** Returns how many writes the disk has refused for want of room. */
  public long refusals() {
    return refusals.get();
  }

  /** Tells whether a refusal was final. */
  public boolean needsRestart() {
    return needsRestart;
  }
}
