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
                    key.lasting().orElse(false)
                        ? idempotencyKeys
                        : idempotencyKeys.withMostOfCallers(0),
                    key.ageMillis(),
                    key.stamp(),
                    key.ofCaller().orElse(false)));
    return new StoreCommand.Once(mark.turn(), keyed, change);
  }

  /** Returns what a write does to the keys; it must not be the opening of a session. */
  public static StoreCommand.Change change(Operation.Write write) {
    return switch (write) {
      case Operation.Put put -> new StoreCommand.Put(put.key(), put.value());
      case Operation.Bundle bundle ->
          new StoreCommand.Bundle(bundle.writes().stream().map(WriteCommands::change).toList());
      case Operation.PutFor put -> new StoreCommand.PutFor(put.key(), put.value(), put.ttlMillis());
      case Operation.Delete delete -> new StoreCommand.Delete(delete.key());
      case Operation.PutAll all -> new StoreCommand.PutAll(all.updates());
      case Operation.Load load -> new StoreCommand.Load(new StoreCommand.PutAll(load.updates()));
      case Operation.Conditional when ->
          new StoreCommand.When(when.condition(), (StoreCommand.Single) change(when.write()));
      case Operation.Checkpoint checkpoint -> new StoreCommand.Checkpoint(checkpoint.id());
      case Operation.Holding holding -> new StoreCommand.Holding(holding.command());
      case Operation.Loading loading -> new StoreCommand.Loading(loading.step());
      case Operation.Rebase rebase -> new StoreCommand.Rebase(rebase.base());
      case Operation.SkipPositions skip -> new StoreCommand.SkipPositions(skip.above());
      case Operation.Increment add -> new StoreCommand.Increment(add.key(), add.by());
      case Operation.Transact transact -> new StoreCommand.Transact(transact.transaction());
      case Operation.OpenSession _ ->
          throw new IllegalArgumentException("the opening of a session changes no key: " + write);
    };
  }
}
