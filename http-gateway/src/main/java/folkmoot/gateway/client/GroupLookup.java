package folkmoot.gateway.client;

import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import java.util.Collection;
import java.util.List;

/** Finds the groups of an operation from its keys. */
public final class GroupLookup {
  private GroupLookup() {}

  /** Returns the groups that keep the keys of an operation. */
  public static List<Keyspace.Group> groups(Keyspace keyspace, Operation operation) {
    if (operation instanceof Operation.Scan scan) return keyspace.groupsWith(scan.range().prefix());
    return keyspace.groups().size() == 1
        ? keyspace.groups()
        : keys(operation).stream().map(keyspace::groupOf).distinct().toList();
  }

  /** Returns the refusal of an operation whose keys are in these groups. */
  public static ClientReply.Refused refusal(Keyspace keyspace, List<Keyspace.Group> groups) {
    return new ClientReply.Refused(
        0,
        "cross_group",
        "The keys are in "
            + groups.size()
            + " partitions of \""
            + keyspace.name()
            + "\": here an atomic request needs keys of one partition. In a keyspace with \"partitionBy\":\"tag\", keys with the same {tag} share one");
  }

  private static Collection<String> keys(Operation operation) {
    return switch (operation) {
      case Operation.Read read -> List.of(read.key());
      case Operation.Single single -> List.of(single.key());
      case Operation.Conditional under -> List.of(under.write().key());
      case Operation.Increment add -> List.of(add.key());
      case Operation.Merge merge -> List.of(merge.key());
      case Operation.DeleteMerged delete -> List.of(delete.key());
      case Operation.ReadMerged read -> List.of(read.key());
      case Operation.EngineCall call -> List.of(call.key());
      case Operation.PutAll all -> all.updates().keySet();
      case Operation.Transact transact -> transact.transaction().keys();
      case Operation.ReadMany _,
          Operation.Scan _,
          Operation.Load _,
          Operation.Loading _,
          Operation.Bundle _,
          Operation.Holding _,
          Operation.OpenSession _,
          Operation.Rebase _,
          Operation.SkipPositions _,
          Operation.Checkpoint _,
          Operation.ScanMerged _,
          Operation.Inspect _,
          Operation.Ask _,
          Operation.Describe _ ->
          throw new IllegalArgumentException("an operation of no key: " + operation);
    };
  }
}
