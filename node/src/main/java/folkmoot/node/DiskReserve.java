package folkmoot.node;

import folkmoot.gateway.KeyspaceCache;
import folkmoot.node.engine.Engine;
import folkmoot.node.engine.EngineContext;
import folkmoot.node.journal.Disk;
import folkmoot.node.raft.RaftEngine;
import folkmoot.node.statemachine.WriteCommands;
import folkmoot.node.store.DiskBudget;
import folkmoot.node.store.GuardedRowStore;
import folkmoot.node.store.RowStore;
import folkmoot.node.time.Clock;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.engine.Feature;
import folkmoot.protocol.merge.Update;
import folkmoot.protocol.store.Growth;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Keeps the engines from filling the reserve of the disk, which deletes and drops need. Raft groups
 * see to that themselves, because their leader decides. Any thread may call it.
 */
final class DiskReserve {
  private static final long FRESH_NANOS = Duration.ofMillis(100).toNanos();

  private final Disk disk;
  private final long reserveBytes;
  private final Clock clock;
  private Optional<LongSupplier> measuredElsewhere = Optional.empty();
  private long usableBytes = Long.MAX_VALUE;
  private long nextLookNanos;

  DiskReserve(Disk disk, long reserveBytes, Clock clock) {
    this.disk = disk;
    this.reserveBytes = reserveBytes;
    this.clock = clock;
    this.nextLookNanos = clock.nanos();
  }

  static DiskReserve of(NodeEnvironment node) {
    DiskReserve reserve =
        new DiskReserve(node.disk(), node.settings().journal().reserveBytes(), node.clock());
    reserve.measuredElsewhere = node.lastUsableBytes();
    return reserve;
  }

  DiskBudget newBudget() {
    return new DiskBudget(this::usableBytes, this::invalidate, reserveBytes, clock::nanos);
  }

  /** Other nodes go on sending writes. They are refused before they take the room for a drop. */
  boolean storesWritesOfOthers() {
    return usableBytes() >= reserveBytes / 4;
  }

  RowStore guard(RowStore rows) {
    return new GuardedRowStore(rows, this::storesWritesOfOthers);
  }

  /** Returns the actor of the engine, behind the refusal of writes that find no room. */
  Behavior<Engine.Command> guard(Engine engine, EngineContext context) {
    Behavior<Engine.Command> actor = engine.create(context);
    if (engine instanceof RaftEngine) return actor;
    return Behaviors.intercept(
        () ->
            new BehaviorInterceptor<Engine.Command, Engine.Command>(Engine.Command.class) {
              @Override
              public Behavior<Engine.Command> aroundReceive(
                  TypedActorContext<Engine.Command> ownContext,
                  Engine.Command command,
                  ReceiveTarget<Engine.Command> target) {
                return command instanceof Engine.Execute execute
                        && refuse(execute.request(), context)
                    ? Behaviors.same()
                    : target.apply(ownContext, command);
              }
            },
        actor);
  }

  /** Answers the request and returns true if there is no room for it. */
  private boolean refuse(ClientRequest request, EngineContext context) {
    String self = context.self().nodeId();
    if (admits(request.operation()) || isElsewhere(request.group(), self, context.directory()))
      return false;
    ClientReply.Served served = new ClientReply.Served(self, Role.PEER, Optional.empty());
    request.replyTo().tell(new ClientReply.DiskFull(request.requestId(), served));
    return true;
  }

  boolean admits(Operation operation) {
    if (!operation.changes()) return true;
    long usable = usableBytes();
    return usable >= reserveBytes || (usable >= reserveBytes / 4 && !addsData(operation));
  }

  private static boolean isElsewhere(String group, String self, KeyspaceCache keyspaces) {
    return keyspaces.all().stream()
        .filter(keyspace -> keyspace.name().equals(Keyspace.nameOf(group)))
        .flatMap(keyspace -> keyspace.groups().stream())
        .anyMatch(each -> each.id().equals(group) && !each.isAt(self));
  }

  private static boolean addsData(Operation operation) {
    if (operation instanceof Operation.EngineCall call)
      return !call.verb().equals(Feature.DELETE.label());
    if (operation instanceof Operation.DeleteMerged) return false;
    if (operation instanceof Operation.Merge merge)
      return !(merge.update() instanceof Update.Remove || merge.update() instanceof Update.Delete);
    return !(operation instanceof Operation.OpenSession)
        && Growth.needsRoom(WriteCommands.change((Operation.Write) operation));
  }

  /** Only threads that may wait for the disk call it. */
  private void invalidate() {
    if (measuredElsewhere.isPresent()) measure();
    else
      synchronized (this) {
        nextLookNanos = clock.nanos();
      }
  }

  /** A file system on a network may hang even when it is asked for its free space. */
  private long usableBytes() {
    return measuredElsewhere.isPresent() ? measuredElsewhere.get().getAsLong() : cachedBytes();
  }

  private synchronized long cachedBytes() {
    long now = clock.nanos();
    if (now - nextLookNanos < 0) return usableBytes;
    nextLookNanos = now + FRESH_NANOS;
    usableBytes = measure();
    return usableBytes;
  }

  private long measure() {
    try {
      return disk.usableBytes();
    } catch (IOException unreadable) {
      // The journal asks the same, and ends the node with the reason.
      return 0;
    }
  }
}
