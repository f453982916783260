package folkmoot.node.pbft;

import folkmoot.node.engine.Engine;
import folkmoot.node.statemachine.StateMachine;
import folkmoot.protocol.monitor.EngineReport;
import folkmoot.protocol.pbft.Exchange;
import folkmoot.protocol.pbft.PbftMessage;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Does the part of a replica in an {@link Exchange}, and tells the node when a step is done. It
 * writes nothing: after a restart the catalog, the log and the other copies say it all again.
 */
final class Handover {
  private static final Duration REPEAT = Duration.ofMillis(500);

  /** So long a quorum waits for the other members, which would else need the whole state. */
  private static final Duration GRACE = Duration.ofMillis(500);

  private final ReplicaParts parts;
  private final BatchExecutor executor;
  private final PeerStatuses peers;
  private final ActorRef<StateMachine.Command> stateMachine;
  private final ActorRef<Engine.Notice> node;

  /** The next members that have stored the last state of this epoch. */
  private final SortedSet<String> stored = new TreeSet<>();

  private OptionalLong quorumNanos = OptionalLong.empty();
  private long reportedRevision;
  private long reportedNanos;

  Handover(
      ReplicaParts parts,
      BatchExecutor executor,
      PeerStatuses peers,
      ActorRef<StateMachine.Command> stateMachine,
      ActorRef<Engine.Notice> node) {
    this.parts = parts;
    this.executor = executor;
    this.peers = peers;
    this.stateMachine = stateMachine;
    this.node = node;
  }

  /** Does what is due, or repeats it. */
  void look() {
    parts.roster().exchange().ifPresent(this::advance);
  }

  private void advance(Exchange exchange) {
    if (exchange.joining().isEmpty()) report(exchange, true);
    else if (exchange.isDecided()) store(exchange);
    else if (exchange.lost().contains(exchange.joining().get())) report(exchange, false);
  }

  /** The joining node says how far it is. */
  void joiningAt(long executed) {
    Exchange exchange = parts.roster().exchange().orElseThrow();
    if (exchange.isDecided() || !parts.hasBegun()) return;
    if (parts.rules().exchange().hasCaughtUp(executed, parts.promises().stable()))
      report(exchange, false);
  }

  private void store(Exchange exchange) {
    if (executor.isStopped() && exchange.next().contains(parts.self())) {
      if (parts.rules().exchange().hasStored(executor.sent(), executor.flushed())) {
        stored.add(parts.self());
        parts.signer().send(parts.all(), new PbftMessage.Stopped());
      } else {
        stateMachine.tell(new StateMachine.FlushNow());
      }
    }
    count(exchange);
  }

  /** Another copy has stored the last state. */
  void stopped(String nodeId) {
    if (!parts.roster().isEnding()) return;
    Exchange exchange = parts.roster().exchange().orElseThrow();
    if (exchange.next().contains(nodeId) && stored.add(nodeId)) count(exchange);
  }

  private void count(Exchange exchange) {
    if (!parts.rules().exchange().isHandedOver(exchange.next(), stored.size())) return;
    long now = parts.clock().nanos();
    if (quorumNanos.isEmpty()) quorumNanos = OptionalLong.of(now);
    boolean areAll =
        exchange.next().nodeIds().stream()
            .allMatch(each -> stored.contains(each) || exchange.lost().contains(each));
    if (areAll || now - quorumNanos.getAsLong() >= GRACE.toNanos()) report(exchange, true);
  }

  private void report(Exchange exchange, boolean isLast) {
    long now = parts.clock().nanos();
    if (exchange.revision() == reportedRevision && now - reportedNanos < REPEAT.toNanos()) return;
    reportedRevision = exchange.revision();
    reportedNanos = now;
    node.tell(new Engine.StepDone(parts.group(), exchange.revision(), isLast));
  }

  /** Tells how far the exchange is, if there is one. The lag counts batches. */
  Optional<EngineReport.Moving> progress() {
    return parts
        .roster()
        .exchange()
        .map(exchange ->
            new EngineReport.Moving(
                parts.group(), phase(exchange), exchange.joining().map(this::lag).orElse(0L)));
  }

  private String phase(Exchange exchange) {
    if (!exchange.isDecided()) return "catching_up";
    return executor.isStopped() ? "handing_over" : "stopping";
  }

  private long lag(String joining) {
    long lag =
        joining.equals(parts.self())
            ? peers.executedBy(parts.members().oneCorrect()) - executor.sent()
            : executor.sent() - peers.joining().map(PbftMessage.Status::executed).orElse(0L);
    return Math.max(0, lag);
  }
}
