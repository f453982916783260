package folkmoot.node.entity;

import java.util.Optional;

/** Tracks a stored call at its host. It omits the body, since many calls may wait for long. */
final class OpenCall {
  enum Stage {
    WAITING,
    SENDING,
    /** Its entity is about to get the answer. */
    ANSWERED
  }

  /** One instance takes so many bytes of the heap, including its entries in a queue and a tree. */
  static final int HEAP_BYTES = 120;

  /** Its number in the stream of the calls. */
  final long number;

  final int storedBytes;
  final long deadlineMillis;

  /** The line in which it waits, or from which it was taken. */
  CallLine line;

  Stage stage = Stage.WAITING;

  /** When its next attempt may begin, by the monotonic clock of its queue. */
  long dueMillis;

  /** Its entity may have cancelled it since its last attempt began. */
  boolean mayBeCancelled;

  /** The key of its entity's record if it has a name, unless many calls wait. */
  Optional<String> recordKey = Optional.empty();

  int failures;
  String lastError = "";

  /** When its first attempt has failed, by the wall clock. */
  long failingSinceMillis = Long.MAX_VALUE;

  /** When its next attempt may begin by the wall clock, if that is stored; otherwise 0. */
  long storedNextMillis;

  OpenCall(long number, int storedBytes, long deadlineMillis) {
    this.number = number;
    this.storedBytes = storedBytes;
    this.deadlineMillis = deadlineMillis;
  }
}
