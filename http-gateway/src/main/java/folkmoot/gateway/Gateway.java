package folkmoot.gateway;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Forward;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.heap.Heap;
import folkmoot.protocol.hold.HoldRules;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.split.SplitRules;
import folkmoot.protocol.token.SessionToken;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Sends each client operation to a replica that can answer it, and answers at its deadline at the
 * latest.
 *
 * <p>Writes have a sequence number in the session of this gateway ({@link GatewaySession}), so that
 * a write with an unknown outcome can be repeated and is applied once. Writes that arrive before
 * the session is open wait for it.
 *
 * <p>This file has the messages. {@link GatewayActor} takes them, {@link WaitingWrites} holds what
 * cannot set out yet, and {@link Flights} makes the attempts.
 */
public final class Gateway {
  /** What a gateway is told. */
  public sealed interface Command {}

  /**
   * One operation of a client.
   *
   * <p>For {@link ReadLevel#READ_YOUR_WRITES}, of a client whose token says nothing of this group,
   * the gateway puts in the highest version there that it has passed on as written and committed.
   *
   * @param group id of the group that has the data
   * @param defaultConcern the client named no write concern
   * @param mayForward another node may be asked
   * @param key by which a client's repetition of a write is known
   * @param seen what the client has seen, as its token says
   * @param trace the id of the client's request, for log lines; empty for a request of the node
   *     itself
   * @param first which node is asked first, of a read; this one if it is empty, or if no other may
   *     be asked
   * @param answer is told exactly once, at the latest one tick after {@code timeout}, on the
   *     gateway's thread
   */
  public record Submit(
      String group,
      Operation operation,
      boolean defaultConcern,
      boolean mayForward,
      Duration timeout,
      Optional<IdempotencyKey> key,
      SessionToken seen,
      String trace,
      Optional<String> first,
      Consumer<Answer> answer)
      implements Command {}

  /**
   * One read of what this very node has: nobody else is asked, however long it is silent. The read
   * is sent again while there is no answer, so the node may get it more than once.
   *
   * <p>If the node is this one, the operation may also be a write. It is then sent without a
   * session, and is not repeated if its outcome is unknown.
   *
   * @param answer as of {@link Submit}
   */
  public record SubmitAt(
      String group, String nodeId, Operation read, Duration timeout, Consumer<Answer> answer)
      implements Command {}

  /** This node leads a group now, or has heard from who does. */
  public record LeaderIs(String group, String nodeId) implements Command {}

  /** The replica of a group at this node knows no leader any more. */
  public record LeaderUnknown(String group) implements Command {}

  /** The process of another node has ended. */
  public record PeerDown(String nodeId) implements Command {}

  /** This group is no more. */
  public record GroupIsGone(String group) implements Command {}

  /**
   * Children have replaced a group. Its requests end, since only their clients can repeat them
   * safely.
   */
  public record GroupWasSplit(String group) implements Command {}

  /**
   * Asks for the statistics since the last time. The gateway keeps none until it is first asked.
   */
  public record TakeSample(ActorRef<GatewaySample> replyTo) implements Command {}

  /** Clients of another node were told of these indices, by group id. */
  public record AcknowledgedElsewhere(SortedMap<String, Long> indices) implements Command {}

  /** Runs a short task, when the replies that were sent before it have been passed on. */
  public record Run(Runnable task) implements Command {}

  /** Runs a short task after a delay. */
  public record RunLater(Duration delay, Runnable task) implements Command {}

  record Replied(ClientReply reply) implements Command {}

  enum Tick implements Command {
    TICK
  }

  private Gateway() {}

  /**
   * Holds the parts of the node that a gateway uses.
   *
   * @param engine of this node: hands the request to whoever answers it, and does no more
   * @param forwarder of this node: carries a request to another node's engine
   */
  public record Dependencies(
      Consumer<ClientRequest> engine,
      ActorRef<Forward> forwarder,
      AttemptAges ages,
      RoundTrips roundTrips,
      HoldRules holds,
      SplitRules splits,
      Heap heap) {}

  /**
   * A gateway.
   *
   * @param nanoClock monotonic nanoseconds, such as {@link System#nanoTime}
   * @param numbers gives a number per attempt, never one twice in the life of the process
   */
  public static Behavior<Command> create(
      GatewaySettings settings,
      Dependencies dependencies,
      LongSupplier nanoClock,
      LongSupplier numbers,
      Meters meters) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(timers ->
            new GatewayActor(context, timers, settings, dependencies, nanoClock, numbers, meters)
                .serving()));
  }
}
