package folkmoot.node.crdt;

import folkmoot.crdt.bucket.BucketRules;
import folkmoot.crdt.update.UpdateContext;
import folkmoot.node.engine.Engine;
import folkmoot.node.engine.EngineContext;
import folkmoot.node.store.ReadBudget;
import folkmoot.node.transport.Delivery;
import folkmoot.node.transport.SendBudget;
import folkmoot.node.transport.Transport;
import folkmoot.node.watch.Watches;
import folkmoot.protocol.crdt.CrdtMessage;
import folkmoot.protocol.engine.crdt.CrdtStrategy;
import folkmoot.protocol.heap.Heap;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.wire.WireMessage;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Serves CRDT keyspaces, on Pekko Distributed Data. */
public final class CrdtEngine implements Engine {
  /**
   * What only this engine needs.
   *
   * @param assigned is told which disk each node is on, once that is on the disk of this node
   * @param replicas the replica ids of other nodes
   * @param notJoined why this node is not in the Pekko Cluster, over which values spread; empty if
   *     it is
   * @param isAnyDiskHanging tells whether another node says that its disk hangs
   */
  public record Dependencies(
      CrdtDisk disk,
      CrdtSettings settings,
      Consumer<DiskAssignments> assigned,
      UpdateContext.Replicas replicas,
      Supplier<String> notJoined,
      BooleanSupplier isAnyDiskHanging,
      SendBudget sendBudget,
      ReadBudget answers,
      Heap heap) {}

  private final Dependencies dependencies;

  public CrdtEngine(Dependencies dependencies) {
    this.dependencies = dependencies;
  }

  @Override
  public String name() {
    return "crdt";
  }

  @Override
  public List<CrdtStrategy> types() {
    return List.of(CrdtStrategy.CRDT);
  }

  @Override
  public Behavior<Command> create(EngineContext context) {
    return Behaviors.setup(store -> {
      var self = store.getSelf();
      context
          .watches()
          .tell(new Watches.ServesMerging(request -> self.tell(new CrdtStore.Watch(request))));
      var inbox =
          store.messageAdapter(
              Transport.Received.class, received -> new CrdtStore.Received(received.message()));
      context.transport().tell(new Transport.Register(CrdtMessage.CHANNEL, inbox));
      return CrdtStore.create(surroundings(context), dependencies.settings());
    });
  }

  private CrdtStore.Dependencies surroundings(EngineContext context) {
    return new CrdtStore.Dependencies(
        context.self(),
        dependencies.disk(),
        dependencies.assigned(),
        BucketRules.of(dependencies.settings().bucketBytes()),
        dependencies.replicas(),
        context.node(),
        (node, message) ->
            context.transport().tell(new Transport.Send(node, message, deliveryOf(message))),
        context.directory()::catalog,
        dependencies.isAnyDiskHanging(),
        context.random(),
        context.clock(),
        context.meters(),
        dependencies.sendBudget(),
        dependencies.answers(),
        dependencies.heap());
  }

  /** Questions are repeated. Entries that are on their way are not sent again. */
  private static Delivery deliveryOf(WireMessage wire) {
    if (!(wire instanceof CrdtMessage message)) return Delivery.PLAIN;
    Object content;
    switch (message.body()) {
      case CrdtMessage.Fetched page -> content = page.after();
      case CrdtMessage.Write write -> content = write.id();
      case CrdtMessage.Reply reply -> content = List.of(reply.id(), reply.askedIn());
      case CrdtMessage.Read _, CrdtMessage.Fetch _, CrdtMessage.Filled _ -> {
        return Delivery.PLAIN;
      }
    }
    return Delivery.once(List.of(message.group(), message.revision(), content));
  }

  @Override
  public String notReady() {
    String notJoined = dependencies.notJoined().get();
    return notJoined.isEmpty() ? dependencies.disk().trouble() : notJoined;
  }
}
