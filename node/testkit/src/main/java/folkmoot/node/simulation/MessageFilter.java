package folkmoot.node.simulation;

import java.util.function.Predicate;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Shows each message of an actor to a predicate, and drops those that it refuses. */
final class MessageFilter<T> extends BehaviorInterceptor<T, T> {
  private final Predicate<T> passes;

  private MessageFilter(Class<T> type, Predicate<T> passes) {
    super(type);
    this.passes = passes;
  }

  static <T> Behavior<T> around(Behavior<T> actor, Class<T> type, Predicate<T> passes) {
    return Behaviors.intercept(() -> new MessageFilter<>(type, passes), actor);
  }

  @Override
  public Behavior<T> aroundReceive(
      TypedActorContext<T> context, T message, ReceiveTarget<T> target) {
    return passes.test(message) ? target.apply(context, message) : Behaviors.same();
  }
}
