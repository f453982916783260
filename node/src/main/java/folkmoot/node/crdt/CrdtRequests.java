package folkmoot.node.crdt;

import folkmoot.node.store.ReadBudget;
import folkmoot.node.time.Clock;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientReply.Served;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.crdt.Copies;
import folkmoot.protocol.crdt.CopyRule;
import folkmoot.protocol.merge.Breadth;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Admits the requests of clients to CRDT keyspaces, and passes each to the part that serves it. It
 * keeps those that are not answered yet, and ends them if their group or the replicator is gone.
 */
final class CrdtRequests {
  static final String NOT_KNOWN = "This node does not know the keyspace yet";
  static final String REMOVED = "This node was removed from the Pekko Cluster, and joins it again";
  private static final String NO_COPY = "This node has no copy of the keyspace: ask another one";
  private static final String LEAVING = "This node is leaving the cluster: ask another one";

  private final CrdtParts parts;
  private final CrdtGroups groups;
  private final Clock clock;
  private final ReadBudget answers;
  private final int maxPending;
  private final Served served;
  private final Set<Pending> pending = new LinkedHashSet<>();

  CrdtRequests(CrdtParts parts, CrdtStore.Dependencies dependencies, int maxPending) {
    this.parts = parts;
    this.groups = parts.groups;
    this.clock = dependencies.clock();
    this.answers = dependencies.answers();
    this.maxPending = maxPending;
    this.served = new Served(dependencies.self().nodeId(), Role.PEER, Optional.empty());
  }

  /** Returns a live view of the requests that are not answered yet. */
  Collection<Pending> pending() {
    return Collections.unmodifiableSet(pending);
  }

  void execute(ClientRequest request) {
    if (!groups.has(request.group()))
      unavailable(request, groups.exists(request.group()) ? NO_COPY : NOT_KNOWN);
    else if (request.operation().changes() && groups.isLeaving(request.group()))
      unavailable(request, LEAVING);
    else if (pending.size() >= maxPending)
      request
          .replyTo()
          .tell(new ClientReply.Overloaded(request.requestId(), "crdt_requests", 1000));
    else dispatch(request);
  }

  private void dispatch(ClientRequest request) {
    switch (request.operation()) {
      case Operation.Merge merge ->
          begin(request, merge.breadth()).ifPresent(each -> parts.updates.make(each, merge));
      case Operation.DeleteMerged delete -> {
        int members = groups.rule(request.group()).group().members().size();
        begin(request, delete.breadth())
            .ifPresent(each -> parts.deletions.delete(each, delete.key(), members));
      }
      case Operation.ReadMerged read ->
          begin(request, read.breadth()).ifPresent(each -> parts.reads.read(each, read.key()));
      case Operation.ScanMerged scan ->
          begin(request, new Breadth.Local())
              .ifPresent(each -> parts.reads.scan(each, scan.range()));
      case Operation.Inspect inspect ->
          begin(request, new Breadth.Local())
              .ifPresent(each -> parts.reads.inspect(each, inspect.key()));
      case Operation.Query _,
          Operation.Write _,
          Operation.EngineCall _,
          Operation.Ask _,
          Operation.Describe _ ->
          refuse(request, "not_offered", "A keyspace of values that merge has no log");
    }
  }

  /** Makes a request pending, or refuses it if it asks for more nodes than its group has. */
  private Optional<Pending> begin(ClientRequest request, Breadth breadth) {
    CopyRule rule = groups.rule(request.group());
    int members = rule.group().members().size();
    Copies copies = rule.copies(breadth);
    if (copies.nodes() <= members)
      return Optional.of(
          new Pending(request, copies, clock, served, pending, parts.meters, answers));
    refuse(
        request,
        "too_many_nodes",
        String.format(
            Locale.ROOT, "%d nodes are more than the %d that keep it", copies.nodes(), members));
    return Optional.empty();
  }

  /** Ends the pending requests of a group that was dropped, or has moved to other nodes. */
  void onGroupClosed(String group) {
    for (Pending each : List.copyOf(pending)) {
      if (!each.group().equals(group)) continue;
      if (!groups.exists(group)) each.unavailable(Buckets.GONE);
      else abandon(each, LEAVING);
    }
  }

  /** Ends all pending requests, since none can be served without the replicator. */
  void onReplicatorStopped() {
    for (Pending each : List.copyOf(pending)) abandon(each, REMOVED);
  }

  /** An update may have been applied already, so its client must not be told that it has failed. */
  private static void abandon(Pending request, String why) {
    if (request.request().operation().changes()) request.unknown(why);
    else request.unavailable(why);
  }

  /** Answers a request that has not begun, and so has changed nothing. */
  void unavailable(ClientRequest request, String why) {
    request.replyTo().tell(new ClientReply.Unavailable(request.requestId(), why, served));
  }

  private static void refuse(ClientRequest request, String code, String why) {
    request.replyTo().tell(new ClientReply.Refused(request.requestId(), code, why));
  }
}
