package folkmoot.node.statemachine;

import folkmoot.protocol.client.Operation;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.raft.LogEntry;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;

/** A replica's way to its state machine, which answers to the replica's own mailbox. */
public record StateMachineRef(
    ActorRef<StateMachine.Command> actor, ActorRef<StateMachine.Event> replyTo) {

  public void apply(List<LogEntry> entries) {
    actor.tell(new StateMachine.Apply(entries));
  }

  public void read(long token, String key) {
    actor.tell(new StateMachine.ReadKey(token, key, replyTo));
  }

  public void read(long token, Operation.ReadMany many) {
    actor.tell(new StateMachine.ReadKeys(token, many.keys(), many.mostBytes(), replyTo));
  }

  public void scan(long token, ScanRange range) {
    actor.tell(new StateMachine.ScanKeys(token, range, replyTo));
  }

  public void summarize(long token, int keys) {
    actor.tell(new StateMachine.Summarize(token, keys, false, replyTo));
  }

  public void flushNow() {
    actor.tell(new StateMachine.FlushNow());
  }

  public void install() {
    actor.tell(new StateMachine.Install());
  }

  public void unstage() {
    actor.tell(new StateMachine.Unstage());
  }

  public void rebuilt() {
    actor.tell(new StateMachine.Rebuilt());
  }

  public void close() {
    actor.tell(new StateMachine.Close());
  }
}
