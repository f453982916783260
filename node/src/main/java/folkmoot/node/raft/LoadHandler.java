package folkmoot.node.raft;

import folkmoot.node.journal.FreeSpace;
import folkmoot.node.statemachine.StateMachine;
import folkmoot.node.statemachine.StateMachineRef;
import folkmoot.node.store.GroupAccount;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.LoadCall;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.load.LoadAnswer;
import folkmoot.protocol.raft.Voter;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Passes the calls of a load to the state machine, one at a time. So a slow disk keeps at most one
 * page of a group in the heap.
 */
final class LoadHandler {
  /** The call that the state machine has. A repetition of it takes over the answer. */
  private record Open(String key, long requestId, ActorRef<ClientReply> replyTo) {}

  private final Replica replica;
  private final StateMachineRef stateMachine;
  private final GroupAccount unwritten;
  private Optional<Open> open = Optional.empty();

  LoadHandler(Replica replica, StateMachineRef stateMachine, GroupAccount unwritten) {
    this.replica = replica;
    this.stateMachine = stateMachine;
    this.unwritten = unwritten;
  }

  void take(ClientRequest request, Operation.EngineCall call) {
    Open asked = new Open(call.key(), request.requestId(), request.replyTo());
    if (open.isPresent() && open.get().key().equals(asked.key())) {
      open = Optional.of(asked);
    } else if (open.isPresent() || !unwritten.hasRoom(call.body().length)) {
      reply(asked, LoadAnswer.of(LoadAnswer.Status.BUSY, 0));
    } else {
      open = Optional.of(asked);
      unwritten.set(call.body().length);
      replica.replicatedLog().applyNow();
      stateMachine
          .actor()
          .tell(
              new StateMachine.Load(
                  LoadCall.of(call).orElseThrow(), replica.health().room() == FreeSpace.AMPLE));
    }
  }

  void answered(LoadAnswer answer) {
    reply(open.orElseThrow(), answer);
    close();
  }

  private void reply(Open to, LoadAnswer answer) {
    List<String> voters = replica.configuration().voters().stream().map(LoadHandler::name).toList();
    to.replyTo()
        .tell(
            new ClientReply.EngineAnswer(
                to.requestId(),
                200,
                new TreeMap<>(),
                answer.from(name(replica.self()), voters).encode(),
                replica.clients().served()));
  }

  private static String name(Voter copy) {
    return copy.nodeId() + "/" + copy.diskId() + "/" + copy.addedIn();
  }

  /** Gives the bytes of the page back to the node. */
  void close() {
    open = Optional.empty();
    unwritten.set(0);
  }
}
