package folkmoot.node.statemachine;

import folkmoot.protocol.watch.HistoryBounds;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Runs reads in their order, and pauses after a few MiB until the replica has taken the answers. So
 * many large reads neither fill the heap nor keep entries from being applied.
 */
final class ReadQueue {
  static final int TURN_BYTES = 4 << 20;

  private final ActorRef<StateMachine.Event> replica;
  private final Deque<LongSupplier> waiting = new ArrayDeque<>();
  private long bytesOfTurn;

  ReadQueue(ActorRef<StateMachine.Event> replica) {
    this.replica = replica;
  }

  /** Runs a read now or later. It returns how many bytes it has touched. */
  void add(LongSupplier read) {
    waiting.add(read);
    if (bytesOfTurn < TURN_BYTES) run();
  }

  void resume() {
    bytesOfTurn = 0;
    run();
  }

  private void run() {
    while (bytesOfTurn < TURN_BYTES && !waiting.isEmpty()) {
      long bytes = waiting.remove().getAsLong();
      if (bytes >= HistoryBounds.LARGE_VALUE_BYTES) bytesOfTurn += bytes;
    }
    if (bytesOfTurn >= TURN_BYTES) replica.tell(new StateMachine.ReadsPaused());
  }
}
