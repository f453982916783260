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
import org.apache.pekko.actor.PoisonPill;
import org.apache.pekko.actor.Props;

/** Sends requests to the actor of a journal or a snapshot store, as a persistent actor would. */
record PluginActor(ExtendedActorSystem system, ActorRef plugin) {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  /** Returns the replies up to the last one, which {@code areAll} recognizes. */
  List<Object> exchange(Function<ActorRef, Object> request, Predicate<List<Object>> areAll) {
    CompletableFuture<List<Object>> replies = new CompletableFuture<>();
    ActorRef collector =
        system.systemActorOf(
            Props.create(Collector.class, () -> new Collector(areAll, replies)),
            "copier-" + UUID.randomUUID());
    plugin.tell(request.apply(collector), collector);
    return Stages.await(replies);
  }

  Object ask(Function<ActorRef, Object> request) {
    return exchange(request, replies -> true).get(0);
  }

  private static final class Collector extends AbstractActorWithTimers {
    private final Predicate<List<Object>> areAll;
    private final CompletableFuture<List<Object>> result;
    private final List<Object> replies = new ArrayList<>();

    Collector(Predicate<List<Object>> areAll, CompletableFuture<List<Object>> result) {
      this.areAll = areAll;
      this.result = result;
      // A receive timeout would leave a cancelled timer behind for each reply.
      getTimers().startSingleTimer(PATIENCE, PoisonPill.getInstance(), PATIENCE);
    }

    @Override
    public Receive createReceive() {
      return receiveBuilder().matchAny(this::onReply).build();
    }

    private void onReply(Object reply) {
      replies.add(reply);
      if (!areAll.test(replies)) return;
      result.complete(replies);
      getContext().stop(getSelf());
    }

    @Override
    public void postStop() {
      if (!result.isDone())
        result.completeExceptionally(new IllegalStateException("the plug-in has not answered"));
    }
  }
}
