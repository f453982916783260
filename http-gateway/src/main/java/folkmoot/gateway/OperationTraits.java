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
    if (operation instanceof Operation.Write write)
      return write.concern() instanceof WriteConcern.UpTo some
          ? Integer.toString(some.count())
          : new QuorumSize(write.concern()).label();
    if (operation instanceof Operation.Ask)
      return new QuorumSize(new WriteConcern.Majority()).label();
    if (operation instanceof Operation.Query query) return query.level().label();
    if (operation instanceof Operation.Merge merge) return merge.breadth().label();
    if (operation instanceof Operation.DeleteMerged delete) return delete.breadth().label();
    if (operation instanceof Operation.ReadMerged read) return read.breadth().label();
    if (operation instanceof Operation.ScanMerged) return new Breadth.Local().label();
    return answer instanceof Answer.Replied replied
            && replied.reply() instanceof ClientReply.EngineAnswer told
        ? told.headers().getOrDefault("X-Effective-Consistency", "any")
        : "any";
  }

  /**
   * Returns the key that a write competes for. CRDT updates do not compete, and batches have no
   * single key.
   */
  static Optional<String> contendedKey(Operation write) {
    if (write instanceof Operation.Single single) return Optional.of(single.key());
    if (write instanceof Operation.Conditional conditional)
      return Optional.of(conditional.write().key());
    if (write instanceof Operation.Increment increment) return Optional.of(increment.key());
    if (write instanceof Operation.Transact transact)
      return transact.transaction().compare().stream().findFirst().map(Comparison::key);
    return write instanceof Operation.EngineCall call ? Optional.of(call.key()) : Optional.empty();
  }

  /** Returns the value that a write puts; no bytes if it puts none, or several. */
  static byte[] value(Operation write) {
    if (write instanceof Operation.Put put) return put.value();
    if (write instanceof Operation.PutFor put) return put.value();
    if (write instanceof Operation.Conditional conditional) return value(conditional.write());
    return write instanceof Operation.EngineCall call ? call.body() : NO_VALUE;
  }
}
