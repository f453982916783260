package folkmoot.node.statemachine;

import folkmoot.protocol.client.Mark;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.once.Keeping;
import folkmoot.protocol.once.Keyed;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.token.SessionToken;
import java.util.Optional;

/**
 * Makes the command of the log from a client's write.
 *
 * @param group whose log it is
 * @param nodeId of the node that proposes it, which a repetition is told
 * @param sessions which sessions the group remembers, and how long
 * @param idempotencyKeys which idempotency keys the group remembers, and how long
 */
public record WriteCommands(
    String group, String nodeId, Keeping sessions, Keeping idempotencyKeys) {

  /**
   * @param mark by what a repetition of the write is known
   * @param copies that the write awaits
   */
  public StoreCommand command(Mark mark, Operation.Write write, int copies) {
    if (write instanceof Operation.OpenSession) return new StoreCommand.OpenSession(sessions);
    SessionToken others = mark.seen().without(group);
    StoreCommand.Change change =
        others.isEmpty() ? change(write) : new StoreCommand.After(others, change(write));
    if (mark.turn().isEmpty() && mark.key().isEmpty()) return change;
    Optional<Keyed> keyed =
        mark.key()
            .map(key ->
                new Keyed(
                    key.name(),
                    key.request(),
                    copies,
                    nodeId,
                    idempotencyKeys,
                    key.ageMillis(),
                    key.stamp(),
                    key.ofCaller().orElse(false)));
    return new StoreCommand.Once(mark.turn(), keyed, change);
  }

  /** Returns what a write does to the keys; it must not be the opening of a session. */
  public static StoreCommand.Change change(Operation.Write write) {
    if (write instanceof Operation.Put put) return new StoreCommand.Put(put.key(), put.value());
    if (write instanceof Operation.Bundle bundle)
      return new StoreCommand.Bundle(bundle.writes().stream().map(WriteCommands::change).toList());
    if (write instanceof Operation.PutFor put)
      return new StoreCommand.PutFor(put.key(), put.value(), put.ttlMillis());
    if (write instanceof Operation.Delete delete) return new StoreCommand.Delete(delete.key());
    if (write instanceof Operation.PutAll all) return new StoreCommand.PutAll(all.updates());
    if (write instanceof Operation.Load load)
      return new StoreCommand.Load(new StoreCommand.PutAll(load.updates()));
    if (write instanceof Operation.Conditional when)
      return new StoreCommand.When(when.condition(), (StoreCommand.Single) change(when.write()));
    if (write instanceof Operation.Checkpoint checkpoint)
      return new StoreCommand.Checkpoint(checkpoint.id());
    if (write instanceof Operation.Holding holding)
      return new StoreCommand.Holding(holding.command());
    if (write instanceof Operation.Loading loading) return new StoreCommand.Loading(loading.step());
    if (write instanceof Operation.Rebase rebase) return new StoreCommand.Rebase(rebase.base());
    if (write instanceof Operation.SkipPositions skip)
      return new StoreCommand.SkipPositions(skip.above());
    if (write instanceof Operation.Increment add)
      return new StoreCommand.Increment(add.key(), add.by());
    return new StoreCommand.Transact(((Operation.Transact) write).transaction());
  }
}
