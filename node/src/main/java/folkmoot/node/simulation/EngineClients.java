package folkmoot.node.simulation;

import folkmoot.node.engine.Engine;
import folkmoot.node.plugin.PlainRequests;
import folkmoot.node.plugin.Scenario;
import folkmoot.protocol.checker.Action;
import folkmoot.protocol.checker.History;
import folkmoot.protocol.checker.HistoryRecorder;
import folkmoot.protocol.checker.Outcome;
import folkmoot.protocol.checker.Served;
import folkmoot.protocol.checker.Target;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.engine.Feature;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Plays the clients of an {@link EngineSimulation}, and records what they are told. */
final class EngineClients {
  private static final int CLIENTS = 5;
  private static final int KEYS = 6;
  private static final int MAX_PAUSE_MILLIS = 300;

  private record Request(String client, String nodeId, int key, Action action, ReadLevel level) {}

  private final VirtualTime time;
  private final ViolationLog log;
  private final Random random;
  private final EngineCluster cluster;
  private final Scenario scenario;
  private final PlainRequests requests;
  private final List<String> nodes;
  private final HistoryRecorder recorder = new HistoryRecorder();
  private final SortedMap<Long, Consumer<Optional<ClientReply>>> waiting = new TreeMap<>();
  private final SortedSet<Long> answered = new TreeSet<>();
  private final SortedSet<String> busy = new TreeSet<>();
  private ActorRef<ClientReply> inbox;
  private long lastRequest;
  private long lastValue;

  EngineClients(Machines.World world, EngineCluster cluster, Scenario scenario, EngineType type) {
    this.time = world.time();
    this.log = world.findings();
    this.random = world.lots().of("clients", 0);
    this.cluster = cluster;
    this.scenario = scenario;
    this.requests = new PlainRequests(type);
    this.nodes = cluster.machines().voters().stream().map(Voter::nodeId).toList();
  }

  /** Starts the clients. Each ends with its first successful write after the faults. */
  void start(SimulatedSystem system) {
    inbox = system.spawn(Behaviors.receiveMessage(this::onReply), "clients");
    for (int number = 1; number <= CLIENTS; number++) {
      busy.add("client-" + number);
      next("client-" + number);
    }
  }

  /** Returns the clients that still wait for a success. */
  SortedSet<String> busy() {
    return busy;
  }

  History history() {
    return recorder.history();
  }

  private void next(String client) {
    boolean isLast = cluster.machines().isHealed();
    int kind = isLast ? 0 : random.nextInt(10);
    Action action = kind < 5 ? new Action.Write(Long.toString(++lastValue)) : Action.READ;
    if (kind == 4 && requests.type().features().contains(Feature.DELETE)) action = Action.DELETE;
    // The last writes have a key of their own, so that they hide no lost write.
    int key = isLast ? KEYS : random.nextInt(KEYS);
    send(
        new Request(client, any(nodes), key, action, any(requests.levels())),
        isLast,
        () -> next(client));
  }

  /**
   * Reads every key: at every node if the level is eventual, and else at any node that serves it.
   */
  void readAll() {
    for (int key = 0; key <= KEYS; key++) {
      if (requests.levels().contains(ReadLevel.STRONG))
        read("reader-" + key, nodes, key, ReadLevel.STRONG);
      if (requests.levels().contains(ReadLevel.EVENTUAL))
        for (String node : nodes)
          read("reader-" + key + "-" + node, List.of(node), key, ReadLevel.EVENTUAL);
    }
  }

  private void read(String client, List<String> candidates, int key, ReadLevel level) {
    busy.add(client);
    send(
        new Request(client, any(candidates), key, Action.READ, level),
        true,
        () -> read(client, candidates, key, level));
  }

  private void send(Request request, boolean endsWithSuccess, Runnable next) {
    Optional<ActorRef<Engine.Command>> engine = cluster.engineOf(request.nodeId());
    if (engine.isEmpty()) {
      afterPause(next);
      return;
    }
    long id = ++lastRequest;
    String key = "key-" + request.key();
    Operation operation = scenario.vary(operation(request, key));
    Served asked =
        request.action().mayWrite()
            ? Served.UNSAID
            : Served.by(request.nodeId(), request.level().label());
    HistoryRecorder.Pending pending =
        recorder.invoke(
            request.client() + "." + id, Target.of(key), request.action(), time.nowNanos(), asked);
    log.note("request %s: %s", id, request);
    waiting.put(
        id,
        reply -> {
          Outcome outcome =
              reply
                  .map(told -> PlainRequests.outcome(request.action(), told))
                  .orElse(new Outcome.Unknown("no answer"));
          log.note("request %s: %s", id, outcome);
          pending.end(time.nowNanos(), outcome, asked);
          reply.ifPresent(told -> scenario.answered(request.nodeId(), operation, told));
          if (endsWithSuccess && outcome.isOk()) busy.remove(request.client());
          else afterPause(next);
        });
    engine
        .get()
        .tell(
            new Engine.Execute(
                new ClientRequest(
                    request.nodeId(),
                    id,
                    EngineCluster.GROUP,
                    operation,
                    scenario.timeout(),
                    inbox)));
    time.laterForNobody(scenario.timeout().toNanos(), () -> end(id, Optional.empty()));
  }

  private Operation operation(Request request, String key) {
    if (request.action() instanceof Action.Write write) return requests.put(key, write.value());
    return request.action().mayWrite() ? requests.delete(key) : requests.read(key, request.level());
  }

  private Behavior<ClientReply> onReply(ClientReply reply) {
    log.check(answered.add(reply.requestId()), "one answer: request %s has two", reply.requestId());
    try {
      end(reply.requestId(), Optional.of(reply));
    } catch (RuntimeException | AssertionError failed) {
      log.violated("failure: the answer to request %s causes %s", reply.requestId(), failed);
    }
    return Behaviors.same();
  }

  private void end(long id, Optional<ClientReply> reply) {
    Optional.ofNullable(waiting.remove(id)).ifPresent(client -> client.accept(reply));
  }

  private void afterPause(Runnable next) {
    time.laterForNobody(Duration.ofMillis(1 + random.nextInt(MAX_PAUSE_MILLIS)).toNanos(), next);
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
