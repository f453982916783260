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
    if (operation instanceof Operation.Read read) return List.of(read.key());
    if (operation instanceof Operation.Single single) return List.of(single.key());
    if (operation instanceof Operation.Conditional under) return List.of(under.write().key());
    if (operation instanceof Operation.Increment add) return List.of(add.key());
    if (operation instanceof Operation.Merge merge) return List.of(merge.key());
    if (operation instanceof Operation.DeleteMerged delete) return List.of(delete.key());
    if (operation instanceof Operation.ReadMerged read) return List.of(read.key());
    if (operation instanceof Operation.EngineCall call) return List.of(call.key());
    if (operation instanceof Operation.PutAll all) return all.updates().keySet();
    if (operation instanceof Operation.Transact transact) return transact.transaction().keys();
    throw new IllegalArgumentException("an operation of no key: " + operation);
  }
}
