package folkmoot.gateway;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.QuorumSize;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.engine.Feature;
import folkmoot.protocol.entity.CommandBundle;
import folkmoot.protocol.hold.HoldCommand;
import folkmoot.protocol.merge.Breadth;
import java.util.Optional;

/** Reads from an operation what the statistics of the gateway need. */
final class OperationTraits {
  private static final byte[] NO_VALUE = {};

  private OperationTraits() {}

  /** Tells whether a client reads or writes data with it. Other operations ask about replicas. */
  static boolean isAboutData(Operation operation) {
    if (operation instanceof Operation.EngineCall call)
      return call.changes() || call.verb().equals(Feature.READ.label());
    // A transaction across partitions counts once.
    if (operation instanceof Operation.Holding holding)
      return holding.command() instanceof HoldCommand.Decide;
    return !(operation instanceof Operation.Describe);
  }

  /** Returns for how many calls of clients an operation stands. */
  static int calls(Operation operation) {
    if (operation instanceof Operation.Bundle bundle) return bundle.writes().size();
    if (CommandBundle.isBundle(operation)) return CommandBundle.size((Operation.Ask) operation);
    return operation instanceof Operation.ReadMany many ? many.keys().size() : 1;
  }

  /** Returns the read level or the write concern, never as text that a client chose. */
  static String level(Operation operation, Answer answer) {
    return switch (operation) {
      case Operation.Write write ->
          write.concern() instanceof WriteConcern.UpTo some
              ? Integer.toString(some.count())
              : new QuorumSize(write.concern()).label();
      case Operation.Ask _ -> new QuorumSize(new WriteConcern.Majority()).label();
      case Operation.Query query -> query.level().label();
      case Operation.Merge merge -> merge.breadth().label();
      case Operation.DeleteMerged delete -> delete.breadth().label();
      case Operation.ReadMerged read -> read.breadth().label();
      case Operation.ScanMerged _ -> new Breadth.Local().label();
      case Operation.Inspect _, Operation.EngineCall _, Operation.Describe _ ->
          answer instanceof Answer.Replied replied
                  && replied.reply() instanceof ClientReply.EngineAnswer told
              ? told.headers().getOrDefault("X-Effective-Consistency", "any")
              : "any";
    };
  }

  /**
   * Returns the key that a write competes for. CRDT updates do not compete, and batches have no
   * single key.
   */
  static Optional<String> contendedKey(Operation write) {
    return switch (write) {
      case Operation.Single single -> Optional.of(single.key());
      case Operation.Conditional conditional -> Optional.of(conditional.write().key());
      case Operation.Increment increment -> Optional.of(increment.key());
      case Operation.Transact transact ->
          transact.transaction().compare().stream().findFirst().map(Comparison::key);
      case Operation.EngineCall call -> Optional.of(call.key());
      case Operation.Query _,
          Operation.PutAll _,
          Operation.Load _,
          Operation.Loading _,
          Operation.Bundle _,
          Operation.Holding _,
          Operation.OpenSession _,
          Operation.Rebase _,
          Operation.SkipPositions _,
          Operation.Checkpoint _,
          Operation.Merge _,
          Operation.DeleteMerged _,
          Operation.ReadMerged _,
          Operation.ScanMerged _,
          Operation.Inspect _,
          Operation.Ask _,
          Operation.Describe _ ->
          Optional.empty();
    };
  }

  /** Returns the value that a write puts; no bytes if it puts none, or several. */
  static byte[] value(Operation write) {
    return switch (write) {
      case Operation.Put put -> put.value();
      case Operation.PutFor put -> put.value();
      case Operation.Conditional conditional -> value(conditional.write());
      case Operation.EngineCall call -> call.body();
      case Operation.Query _,
          Operation.Delete _,
          Operation.PutAll _,
          Operation.Load _,
          Operation.Loading _,
          Operation.Increment _,
          Operation.Transact _,
          Operation.Bundle _,
          Operation.Holding _,
          Operation.OpenSession _,
          Operation.Rebase _,
          Operation.SkipPositions _,
          Operation.Checkpoint _,
          Operation.Merge _,
          Operation.DeleteMerged _,
          Operation.ReadMerged _,
          Operation.ScanMerged _,
          Operation.Inspect _,
          Operation.Ask _,
          Operation.Describe _ ->
          NO_VALUE;
    };
  }
}
