package folkmoot.node;

import folkmoot.node.engine.Engine;
import folkmoot.node.engine.EngineRouter;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Ends a node. On request the engines hand over their work and close their data first; when a part
 * fails, the node ends at once, because no part is restarted from memory.
 */
final class NodeShutdown {
  private final ActorContext<Node.Command> context;
  private final EngineRouter engines;
  private final CompletableFuture<ExitReason> ended;
  private int enginesNotReady;

  /**
   * @param ended completed when the node has ended
   */
  NodeShutdown(
      ActorContext<Node.Command> context,
      EngineRouter engines,
      CompletableFuture<ExitReason> ended) {
    this.context = context;
    this.engines = engines;
    this.ended = ended;
  }

  /** Asks every engine to hand over to other nodes what only this node does. */
  Behavior<Node.Command> prepare(Node.PrepareStop stop) {
    enginesNotReady = engines.all().size();
    ActorRef<Engine.ReadyToStop> ready =
        context.messageAdapter(
            Engine.ReadyToStop.class, answer -> new Node.EngineReady(stop.replyTo()));
    engines.tellAll(new Engine.PrepareStop(ready));
    return Behaviors.same();
  }

  /** Answers the request of {@link #prepare} once every engine is ready. */
  Behavior<Node.Command> onEngineReady(Node.EngineReady ready) {
    if (--enginesNotReady == 0) ready.replyTo().tell(new Engine.ReadyToStop());
    return Behaviors.same();
  }

  /** Lets the engines flush their data, and ends the node when all of them have stopped. */
  Behavior<Node.Command> close(ExitReason reason) {
    engines.tellAll(new Engine.Stop());
    SortedSet<String> open = new TreeSet<>();
    engines.all().forEach(each -> open.add(each.engine().name()));
    return Behaviors.receive(Node.Command.class)
        .onAnyMessage(ignored -> Behaviors.same())
        .onSignal(ChildFailed.class, this::onChildFailed)
        .onSignal(
            Terminated.class,
            stopped -> {
              String name = stopped.getRef().path().name();
              if (!open.remove(name)) return onChildStopped(stopped);
              return open.isEmpty() ? end(reason) : Behaviors.same();
            })
        .build();
  }

  /** Has the supervisor stop the node in good order, so that a leader hands over first. */
  Behavior<Node.Command> plan(Node.Repair repair) {
    if (ended.complete(new ExitReason.Planned(repair.how())))
      context.getLog().warn("the node starts again to repair itself: {}", repair.damage());
    return Behaviors.same();
  }

  Behavior<Node.Command> onChildFailed(ChildFailed failed) {
    ExitReason reason = ExitReason.of(failed);
    if (reason instanceof ExitReason.Restart restart)
      context.getLog().warn("the node starts again to recover: {}", restart.reason());
    if (reason instanceof ExitReason.StateDamaged damaged)
      context.getLog().warn("the node starts again to rebuild: {}", damaged.reason());
    return end(reason);
  }

  Behavior<Node.Command> onChildStopped(Terminated stopped) {
    return end(new ExitReason.Failed(stopped.getRef().path().name(), Optional.empty()));
  }

  /** Stops the guardian, and with it all parts, without waiting for the engines. */
  Behavior<Node.Command> end(ExitReason reason) {
    ended.complete(reason);
    return Behaviors.stopped();
  }
}
