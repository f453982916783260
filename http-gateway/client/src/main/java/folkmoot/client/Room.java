package folkmoot.client;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts what the calls of one client keep in the heap, against its own limits and against those of
 * the process. Small calls count only by their number, so they go on while large ones are refused.
 *
 * <p>A limit refuses once it is reached. So a call of any size can begin, and the use exceeds the
 * limit by at most one call for each thread.
 */
final class Room {
  static final int MAX_CALLS = 100_000;

  private static final int SMALL_BYTES = 1 << 10;
  private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();
  private static final long MAX_CALLS_OF_PROCESS = HEAP_BYTES / (8 << 10);

  /** The bytes of a call or an answer are in the heap two or three times. */
  private static final long SHARE_BYTES = HEAP_BYTES / 16;

  private static final AtomicLong ALL_CALLS = new AtomicLong();
  private static final AtomicLong ALL_CALL_BYTES = new AtomicLong();
  private static final AtomicLong ALL_ANSWER_BYTES = new AtomicLong();

  /** Holds the part that one client has of a sum of the process. */
  private record Part(AtomicLong own, AtomicLong sum) {
    /** No later change brings a closed part back to zero. */
    private static final long CLOSED = Long.MIN_VALUE / 2;

    Part(AtomicLong sum) {
      this(new AtomicLong(), sum);
    }

    void add(long more) {
      if (own.getAndAdd(more) > CLOSED / 2) sum.addAndGet(more);
    }

    void addIfLarge(int bytes) {
      if (Math.abs(bytes) > SMALL_BYTES) add(bytes);
    }

    void close() {
      long held = own.getAndSet(CLOSED);
      if (held > CLOSED / 2) sum.addAndGet(-held);
    }
  }

  private final Part calls = new Part(ALL_CALLS);
  private final Part callBytes = new Part(ALL_CALL_BYTES);
  private final Part answerBytes = new Part(ALL_ANSWER_BYTES);

  /** Names the limit that keeps out a new call of this size, if one does. */
  Optional<String> limitFor(int bytes) {
    if (calls.own().get() >= MAX_CALLS)
      return Optional.of("The client has " + MAX_CALLS + " open calls");
    if (ALL_CALLS.get() >= MAX_CALLS_OF_PROCESS)
      return Optional.of(
          "This process has "
              + MAX_CALLS_OF_PROCESS
              + " open calls, one for each 8 KiB of the heap");
    if (bytes <= SMALL_BYTES) return Optional.empty();
    if (ALL_CALL_BYTES.get() >= SHARE_BYTES)
      return Optional.of("The open calls of this process have " + share());
    return limitForAnswer(bytes);
  }

  /** Names the limit that keeps an answer of this size from waiting for its callback. */
  Optional<String> limitForAnswer(int bytes) {
    return bytes > SMALL_BYTES && ALL_ANSWER_BYTES.get() >= SHARE_BYTES
        ? Optional.of("The answers that wait for their callbacks in this process have " + share())
        : Optional.empty();
  }

  private static String share() {
    return SHARE_BYTES + " bytes, a sixteenth of the heap";
  }

  /** Counts a call, whatever the limits say. It leaves with the same size. */
  void enter(int bytes) {
    calls.add(1);
    callBytes.addIfLarge(bytes);
  }

  void leave(int bytes) {
    calls.add(-1);
    release(bytes);
  }

  /** Returns the bytes of a call that has left with the size 0. */
  void release(int bytes) {
    callBytes.addIfLarge(-bytes);
  }

  /** Counts a callback and the bytes that it keeps, until the returned task begins to run it. */
  Runnable untilItRuns(int bytes, Runnable callback) {
    calls.add(1);
    answerBytes.addIfLarge(bytes);
    return () -> {
      calls.add(-1);
      answerBytes.addIfLarge(-bytes);
      callback.run();
    };
  }

  /** Returns everything to the process, since the executor of the user may drop callbacks. */
  void close() {
    calls.close();
    callBytes.close();
    answerBytes.close();
  }
}
