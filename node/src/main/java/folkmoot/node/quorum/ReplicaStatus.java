package folkmoot.node.quorum;

import folkmoot.protocol.client.NodeStatus;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.data.ScanRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Describes a replica in the terms of all engines. */
final class ReplicaStatus {
  private ReplicaStatus() {}

  /**
   * @param serves whether the replica coordinates requests
   * @param needed copies that a request awaits that names no level
   * @param keys that the status names
   */
  static NodeStatus of(
      long requestId,
      Partition partition,
      Members members,
      boolean serves,
      int needed,
      int keys,
      long wallMicros) {
    Progress durable = partition.durable();
    List<String> firstKeys = new ArrayList<>();
    if (keys > 0)
      partition
          .reader()
          .scan(
              new ScanRange("", Optional.empty(), keys, Integer.MAX_VALUE)
                  .within(ScanRange.Bounds.NONE.with(ScanRange.Content.KEYS)),
              wallMicros)
          .items()
          .forEach(item -> firstKeys.add(item.key()));
    return new NodeStatus(
        requestId,
        durable.writer().nodeId(),
        Role.PEER,
        0,
        Optional.empty(),
        serves,
        serves
            ? ""
            : partition.counts()
                ? "this node hands its copy over to the others"
                : "this node is being filled from the other copies",
        durable.keys(),
        firstKeys,
        List.copyOf(durable.roster().settled()),
        members.count(),
        Math.max(0, members.reachable().size() - needed),
        durable.count(),
        durable.count(),
        0,
        Optional.empty(),
        durable.count(),
        0,
        0,
        NodeStatus.Percentiles.NONE,
        NodeStatus.Percentiles.NONE);
  }
}
