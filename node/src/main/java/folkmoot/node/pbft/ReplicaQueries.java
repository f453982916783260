package folkmoot.node.pbft;

import folkmoot.node.statemachine.StateMachine;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientReply.Given;
import folkmoot.protocol.client.ClientReply.Served;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.NodeStatus;
import folkmoot.protocol.client.NodeStatus.Percentiles;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.pbft.PbftLimits;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Answers what clients ask of this very replica: eventual reads, and its status. Nobody else
 * vouches for the answers.
 */
final class ReplicaQueries {
  /** So many reads and scans may wait for a state machine that is slow. */
  private static final int MOST_WAITING = 16_384;

  private final ReplicaParts parts;
  private final ActorRef<StateMachine.Command> stateMachine;
  private final ActorRef<StateMachine.Event> replyTo;
  private final LargeAnswers answers;
  private final SortedMap<Long, ClientRequest> summaries = new TreeMap<>();
  private final Deque<ClientRequest> waiting = new ArrayDeque<>();

  /** Negative: the others are those of the executor. */
  private long token;

  ReplicaQueries(
      ReplicaParts parts,
      ActorRef<StateMachine.Command> stateMachine,
      ActorRef<StateMachine.Event> replyTo,
      LargeAnswers answers) {
    this.answers = answers;
    this.parts = parts;
    this.stateMachine = stateMachine;
    this.replyTo = replyTo;
  }

  void ask(ClientRequest request) {
    Operation operation = request.operation();
    if (!(operation instanceof Operation.Read || operation instanceof Operation.Scan)) {
      summaries.put(--token, request);
      int keys = operation instanceof Operation.Describe describe ? describe.keys() : 0;
      stateMachine.tell(new StateMachine.Summarize(token, keys, false, replyTo));
    } else if (waiting.size() >= MOST_WAITING) {
      request
          .replyTo()
          .tell(new ClientReply.Overloaded(request.requestId(), "requests_in_flight", 100));
    } else {
      waiting.add(request);
      if (waiting.size() == 1) askForOldest();
    }
  }

  /** Asks one question at a time, so that values are not read faster than they are passed on. */
  private void askForOldest() {
    if (waiting.element().operation() instanceof Operation.Scan scan) {
      stateMachine.tell(new StateMachine.ScanKeys(--token, scan.range(), replyTo));
      return;
    }
    List<String> keys =
        waiting.stream()
            .map(ClientRequest::operation)
            .takeWhile(operation -> operation instanceof Operation.Read)
            .limit(PbftLimits.OPERATIONS)
            .map(read -> ((Operation.Read) read).key())
            .toList();
    // No value is larger than the command that wrote it, so at least one is read.
    stateMachine.tell(new StateMachine.ReadKeys(--token, keys, PbftLimits.COMMAND_BYTES, replyTo));
  }

  private void answerOldest(StateMachine.RangeScanned scanned) {
    Given given = new Given(ReadLevel.EVENTUAL);
    List<ScanRange.Item> items = scanned.page().items();
    if (waiting.element().operation() instanceof Operation.Scan) {
      ClientRequest scan = waiting.remove();
      answers.send(
          scan,
          new ClientReply.Page(
              scan.requestId(),
              items,
              scanned.page().more(),
              scanned.shownIndex(),
              given,
              served()));
      return;
    }
    for (ScanRange.Item item : items) {
      ClientRequest read = waiting.remove();
      answers.send(
          read,
          item.version() == 0
              ? new ClientReply.Absent(read.requestId(), given, served(), false)
              : new ClientReply.Found(
                  read.requestId(), item.value(), item.version(), given, served()));
    }
  }

  /**
   * Passes the answer of the state machine on.
   *
   * @return false if it is an answer to somebody else
   */
  boolean answer(StateMachine.Event event) {
    if (event instanceof StateMachine.RangeScanned scanned && scanned.token() < 0) {
      answerOldest(scanned);
      if (!waiting.isEmpty()) askForOldest();
      return true;
    }
    if (event instanceof StateMachine.Summary summary) {
      ClientRequest request = summaries.remove(summary.token());
      request.replyTo().tell(status(request.requestId(), summary));
      return true;
    }
    return false;
  }

  private String primary() {
    return parts.members().primary(parts.promises().view());
  }

  private Served served() {
    return new Served(parts.self(), role(), Optional.of(primary()));
  }

  private Role role() {
    return parts.isPrimary() ? Role.LEADER : Role.FOLLOWER;
  }

  private NodeStatus status(long requestId, StateMachine.Summary summary) {
    boolean entered = parts.promises().entered();
    return new NodeStatus(
        requestId,
        parts.self(),
        role(),
        parts.promises().view(),
        entered ? Optional.of(primary()) : Optional.empty(),
        entered,
        entered ? "" : "the view is being changed",
        summary.size(),
        summary.firstKeys(),
        parts.members().nodeIds(),
        parts.members().nodeIds().size(),
        parts.members().faulty(),
        summary.appliedIndex(),
        summary.appliedIndex(),
        0,
        Optional.empty(),
        0,
        0,
        0,
        Percentiles.NONE,
        Percentiles.NONE);
  }
}
