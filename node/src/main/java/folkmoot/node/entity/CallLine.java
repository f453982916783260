package folkmoot.node.entity;

import folkmoot.protocol.heap.HeapAccount;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;

/** Keeps calls in the order in which they are due, and limits how many of them are being sent. */
final class CallLine {
  static final long NEVER = Long.MAX_VALUE;

  final CallLane lane;
  final Queue<OpenCall> calls =
      new PriorityQueue<>(
          Comparator.<OpenCall>comparingLong(call -> call.dueMillis)
              .thenComparingLong(call -> call.number));

  private final int places;
  private int sending;
  private int sendingBytes;
  private long restsUntilMillis;

  /** Says why the last attempt could not be sent. It is empty if that attempt was sent. */
  private String obstacle = "";

  CallLine(CallLane lane, int places) {
    this.lane = lane;
    this.places = places;
  }

  void add(OpenCall call, long dueMillis) {
    call.line = this;
    call.stage = OpenCall.Stage.WAITING;
    call.dueMillis = dueMillis;
    calls.add(call);
  }

  /**
   * Returns when the next attempt may begin, unless it must wait for the end of another. A little
   * always fits, since the calls to a participant that hangs keep their room.
   */
  long nextMillis(HeapAccount share) {
    boolean hasPlace = sending < places && (sendingBytes < Room.SMALL_BYTES || share.hasRoom());
    return calls.isEmpty() || !hasPlace
        ? NEVER
        : Math.max(restsUntilMillis, calls.element().dueMillis);
  }

  OpenCall begin(HeapAccount share) {
    OpenCall call = calls.remove();
    call.stage = OpenCall.Stage.SENDING;
    call.mayBeCancelled = false;
    sending++;
    sendingBytes += call.storedBytes;
    share.add(call.storedBytes);
    return call;
  }

  void end(OpenCall call, HeapAccount share) {
    sending--;
    sendingBytes -= call.storedBytes;
    share.add(-call.storedBytes);
  }

  /** Begins no attempt for a time, since all would meet the same obstacle. */
  void rest(long untilMillis, String waitsFor) {
    restsUntilMillis = untilMillis;
    obstacle = waitsFor;
  }

  void resume() {
    rest(0, "");
  }

  String obstacle() {
    return obstacle;
  }
}
