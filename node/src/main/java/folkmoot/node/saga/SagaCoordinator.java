package folkmoot.node.saga;

import folkmoot.gateway.services.ServiceClient;
import folkmoot.node.raft.RaftReplica;
import folkmoot.node.time.Clock;
import folkmoot.protocol.call.Participants;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.saga.SagaRules;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Keeps a {@link SagaScheduler} while this node leads the keyspace {@code _services}. */
public final class SagaCoordinator {
  /** This node leads that keyspace, or does so no more. */
  public record Leads(boolean isLeader) {
    /** Returns what the notice of a replica means for the coordinator, if anything. */
    public static Optional<Leads> of(RaftReplica.Notice notice) {
      if (notice instanceof RaftReplica.RoleChanged changed)
        return of(changed.group(), changed.view().role() == Role.LEADER);
      return notice instanceof RaftReplica.Closed closed
          ? of(closed.group(), false)
          : Optional.empty();
    }

    private static Optional<Leads> of(String group, boolean isLeader) {
      return Keyspace.nameOf(group).equals(Keyspace.SERVICES)
          ? Optional.of(new Leads(isLeader))
          : Optional.empty();
    }
  }

  public record Dependencies(
      ServiceClient client,
      Participants participants,
      SagaRules rules,
      Clock clock,
      RandomGenerator random,
      SagaMeters meters) {}

  private SagaCoordinator() {}

  public static Behavior<Leads> create(Dependencies dependencies) {
    return Behaviors.receive((context, leads) -> {
      if (!leads.isLeader()) return Behaviors.same();
      ActorRef<SagaScheduler.Command> scheduler =
          context.spawnAnonymous(SagaScheduler.create(dependencies));
      // If the scheduler fails, so does this actor, and so does the node.
      context.watch(scheduler);
      return leading(dependencies, scheduler);
    });
  }

  private static Behavior<Leads> leading(
      Dependencies dependencies, ActorRef<SagaScheduler.Command> scheduler) {
    return Behaviors.receive((context, leads) -> {
      if (leads.isLeader()) return Behaviors.same();
      context.unwatch(scheduler);
      scheduler.tell(new SagaScheduler.Stop());
      return create(dependencies);
    });
  }
}
