package folkmoot.pekko;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.pekko.actor.AbstractActorWithTimers;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.Terminated;

/** Sends requests to the actor of a journal or a snapshot store, as a persistent actor would. */
record PluginActor(ExtendedActorSystem system, ActorRef plugin) {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  /** Returns the first reply that {@code isLast} accepts. It sees each one, on another thread. */
  Object until(Function<ActorRef, Object> request, Predicate<Object> isLast) {
    CompletableFuture<Object> last = new CompletableFuture<>();
    ActorRef collector =
        system.systemActorOf(
            Props.create(Collector.class, () -> new Collector(plugin, isLast, last)),
            "copier-" + UUID.randomUUID());
    plugin.tell(request.apply(collector), collector);
    return Stages.await(last);
  }

  /** Returns this number of replies. */
  List<Object> exchange(Function<ActorRef, Object> request, int count) {
    List<Object> replies = new ArrayList<>();
    until(request, reply -> replies.add(reply) && replies.size() == count);
    return replies;
  }

  Object ask(Function<ActorRef, Object> request) {
    return until(request, reply -> true);
  }

  private static final class Collector extends AbstractActorWithTimers {
    private enum Timer {
      LOOK
    }

    private final Predicate<Object> isLast;
    private final CompletableFuture<Object> result;
    private boolean hasHeard;
    private String problem = "the plug-in has not answered";

    Collector(ActorRef plugin, Predicate<Object> isLast, CompletableFuture<Object> result) {
      this.isLast = isLast;
      this.result = result;
      getContext().watch(plugin);
      // A receive timeout would leave a cancelled timer behind for each reply.
      getTimers().startTimerWithFixedDelay(Timer.LOOK, Timer.LOOK, PATIENCE);
    }

    @Override
    public Receive createReceive() {
      return receiveBuilder()
          .match(Terminated.class, this::onTerminated)
          .matchEquals(Timer.LOOK, look -> onLook())
          .matchAny(this::onReply)
          .build();
    }

    private void onTerminated(Terminated plugin) {
      problem = "the plug-in " + plugin.actor().path().name() + " has stopped; its log says why";
      getContext().stop(getSelf());
    }

    private void onLook() {
      if (!hasHeard) getContext().stop(getSelf());
      hasHeard = false;
    }

    private void onReply(Object reply) {
      hasHeard = true;
      if (!isLast.test(reply)) return;
      result.complete(reply);
      getContext().stop(getSelf());
    }

    @Override
    public void postStop() {
      if (!result.isDone()) result.completeExceptionally(new IllegalStateException(problem));
    }
  }
}
