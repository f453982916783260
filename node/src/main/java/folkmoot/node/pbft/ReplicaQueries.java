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
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Answers what clients ask of this very replica: eventual reads, and its status. Nobody else
 * vouches for the answers.
 */
final class ReplicaQueries {
  private final ReplicaParts parts;
  private final ActorRef<StateMachine.Command> stateMachine;
  private final ActorRef<StateMachine.Event> replyTo;
  private final LargeAnswers answers;
  private final SortedMap<Long, ClientRequest> asked = new TreeMap<>();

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
    asked.put(--token, request);
    Operation operation = request.operation();
    if (operation instanceof Operation.Read read)
      stateMachine.tell(new StateMachine.ReadKey(token, read.key(), replyTo));
    else if (operation instanceof Operation.Scan scan)
      stateMachine.tell(new StateMachine.ScanKeys(token, scan.range(), replyTo));
    else {
      int keys = operation instanceof Operation.Describe describe ? describe.keys() : 0;
      stateMachine.tell(new StateMachine.Summarize(token, keys, false, replyTo));
    }
  }

  /**
   * Passes the answer of the state machine on.
   *
   * @return false if it is an answer to somebody else
   */
  boolean answer(StateMachine.Event event) {
    if (event instanceof StateMachine.KeyRead read && read.token() < 0) {
      ClientRequest request = asked.remove(read.token());
      long id = request.requestId();
      Given given = new Given(ReadLevel.EVENTUAL);
      answers.send(
          request,
          read.value()
              .<ClientReply>map(
                  found ->
                      new ClientReply.Found(id, found.value(), found.version(), given, served()))
              .orElseGet(() -> new ClientReply.Absent(id, given, served(), false)));
      return true;
    }
    if (event instanceof StateMachine.RangeScanned scanned && scanned.token() < 0) {
      ClientRequest request = asked.remove(scanned.token());
      answers.send(
          request,
          new ClientReply.Page(
              request.requestId(),
              scanned.page().items(),
              scanned.page().more(),
              scanned.shownIndex(),
              new Given(ReadLevel.EVENTUAL),
              served()));
      return true;
    }
    if (event instanceof StateMachine.Summary summary) {
      ClientRequest request = asked.remove(summary.token());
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
