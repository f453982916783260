package folkmoot.node.simulation;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.node.NodeActors;
import folkmoot.node.simulation.machine.ViolationLog;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Mark;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.Role;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A client that does one operation after the other, with pauses. A subclass draws the operations
 * and judges the answers. Each operation has random numbers of its own, so a replay can leave any
 * of them out.
 */
abstract class ClientLoop {
  /**
   * @param node the index of the machine that is asked
   * @param viaGateway false if the engine is asked, and nobody forwards or repeats
   */
  record Request(
      int node, String group, Operation operation, boolean viaGateway, RequestOptions options) {}

  /** A gateway answers within the timeout, unless its node has ended. */
  private static final Duration GATEWAY_DELAY = Duration.ofMillis(300);

  private static final Duration LONG_PAUSE = Duration.ofSeconds(3);

  final SimulatedCluster cluster;
  final ViolationLog log;
  final String name;

  /** The number of the present operation, from 1. */
  long number;

  Random random;

  /** The id of the latest request; an operation may take several. */
  long requestId;

  /** All is healed, and the client needs one more success. */
  boolean isFinishing;

  private final int maxPauseMillis;
  private ActorRef<ClientReply> inbox;
  private Optional<Consumer<Optional<ClientReply>>> waiting = Optional.empty();
  private boolean isFinished;
  private long pauseEndNanos;

  ClientLoop(SimulatedCluster cluster, String name, int maxPauseMillis) {
    this.cluster = cluster;
    this.log = cluster.world.findings();
    this.name = name;
    this.maxPauseMillis = maxPauseMillis;
    this.random = cluster.world.lots().of(name, 0);
  }

  /** Begins an operation. It must come to {@link #end}, now or later. */
  abstract void act();

  /** An engine has answered, perhaps a request that was given up long ago. */
  void onEngineReply(ClientReply reply) {}

  long pauseNanos() {
    return (1 + random.nextInt(maxPauseMillis)) * 1_000_000L;
  }

  final void start() {
    inbox =
        cluster
            .system()
            .spawn(
                Behaviors.receiveMessage(reply -> {
                  guarded(() -> onEngineReply(reply));
                  answer(reply.requestId(), Optional.of(reply));
                  return Behaviors.same();
                }),
                name);
    end(false);
  }

  final void finish() {
    isFinishing = true;
    // At a low rate the pause could last beyond the end of the seed.
    if (pauseEndNanos - nowNanos() > LONG_PAUSE.toNanos()) end(false);
  }

  /** The client begins no more operations. */
  final void stop() {
    isFinished = true;
  }

  final boolean isFinished() {
    return isFinished;
  }

  /** Ends the operation. A success while the client is finishing ends the client. */
  final void end(boolean isSuccess) {
    isFinished |= isFinishing && isSuccess;
    if (isFinished) return;
    random = cluster.world.lots().of(name, ++number);
    long next = number;
    long pause = pauseNanos();
    pauseEndNanos = nowNanos() + pause;
    cluster
        .world
        .time()
        .laterForNobody(
            pause,
            () -> {
              if (number == next) guarded(this::act);
            });
  }

  /**
   * Sends a request. {@code then} is called once: with the reply, or with none after the timeout.
   */
  final void send(Request request, Consumer<Optional<ClientReply>> then) {
    long id = ++requestId;
    waiting = Optional.of(then);
    log.note(
        "%s#%s asks %s of node-%s: %s",
        name,
        number,
        request.viaGateway() ? "the gateway" : "the engine",
        request.node() + 1,
        TraceFormatter.lazily(request.operation()));
    RequestOptions options = request.options();
    Duration patience =
        request.viaGateway() ? options.timeout().plus(GATEWAY_DELAY) : options.timeout();
    cluster.world.time().laterForNobody(patience.toNanos(), () -> answer(id, Optional.empty()));
    Optional<NodeActors> node = cluster.node(request.node()).map(running -> running.actors);
    if (node.isEmpty()) return;
    if (request.viaGateway())
      node.get()
          .client
          .submit(
              request.group(),
              request.operation(),
              options,
              answer ->
                  cluster.world.after(
                      0, () -> answer(id, Optional.of(reply(answer, request.node())))));
    else
      node.get()
          .engines
          .accept(
              new ClientRequest(
                  name,
                  id,
                  Mark.of(options.token()),
                  request.group(),
                  request.operation(),
                  options.timeout(),
                  inbox));
  }

  private ClientReply reply(Answer answer, int node) {
    if (answer instanceof Answer.Replied replied) return replied.reply();
    ClientReply.Served gateway =
        new ClientReply.Served("node-" + (node + 1), Role.RECOVERING, Optional.empty());
    return answer instanceof Answer.Timeout
        ? new ClientReply.Unknown(requestId, "silence", gateway)
        : new ClientReply.Unavailable(requestId, answer.toString(), gateway);
  }

  private void answer(long id, Optional<ClientReply> reply) {
    if (id != requestId || waiting.isEmpty()) return;
    Consumer<Optional<ClientReply>> then = waiting.get();
    waiting = Optional.empty();
    log.note(
        "%s#%s is told %s",
        name, number, reply.isPresent() ? TraceFormatter.lazily(reply.get()) : "nothing");
    guarded(() -> then.accept(reply));
  }

  private void guarded(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException | AssertionError failed) {
      log.violated("failure: request %s of %s causes %s", requestId, name, failed);
    }
  }

  /** Returns the reply, unless it leaves the outcome open. */
  static Optional<ClientReply> decided(Optional<ClientReply> reply) {
    return reply.filter(
        told -> !(told instanceof ClientReply.Unknown || told instanceof ClientReply.SessionLost));
  }

  final long nowNanos() {
    return cluster.world.time().nowNanos();
  }

  final int anyNode() {
    return random.nextInt(cluster.members().size());
  }

  @Override
  public final String toString() {
    return name;
  }
}
