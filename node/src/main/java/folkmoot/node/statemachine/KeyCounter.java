package folkmoot.node.statemachine;

import folkmoot.node.statemachine.StateMachine.Command;
import folkmoot.node.statemachine.StateMachine.CountDue;
import folkmoot.node.statemachine.StateMachineBehavior.Timer;
import folkmoot.node.store.StateStore;
import folkmoot.node.store.StoreFailedException;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** Has a store count its keys while its size lags. Entries and reads pass between the steps. */
final class KeyCounter {
  private static final Duration LOOK = Duration.ofSeconds(1);

  private final StateStore store;
  private final TimerScheduler<Command> timers;
  private final ActorRef<Command> self;
  private boolean isPlanned;

  KeyCounter(StateStore store, TimerScheduler<Command> timers, ActorRef<Command> self) {
    this.store = store;
    this.timers = timers;
    this.self = self;
  }

  /** Plans a look, if the size lags. A damaged state is replaced instead. */
  void plan() {
    if (isPlanned || store.isSizeExact() || store.isDamaged()) return;
    isPlanned = true;
    timers.startSingleTimer(Timer.COUNT, new CountDue(), LOOK);
  }

  void onDue() {
    isPlanned = StoreFailedException.unlessDamaged(store::countKeys, () -> false);
    if (isPlanned) self.tell(new CountDue());
    else plan();
  }
}
