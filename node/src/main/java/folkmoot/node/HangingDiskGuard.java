package folkmoot.node;

import folkmoot.gateway.KeyspaceCache;
import folkmoot.node.engine.Engine;
import folkmoot.node.engine.EngineRouter;
import folkmoot.node.engine.ServesWithoutDisk;
import folkmoot.node.health.NodeHealth;
import folkmoot.node.raft.RaftEngine;
import folkmoot.protocol.backup.ExportRequest;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.HangingDisk;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.Role;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Refuses the requests that would wait for a hanging disk, before an engine gets them. The refusal
 * names the leader if another node leads, so a gateway asks that one. Any thread may call it.
 */
final class HangingDiskGuard {
  private final String self;
  private final NodeHealth health;
  private final KeyspaceCache keyspaces;
  private final EngineRouter engines;
  private final Map<String, String> leaders = new ConcurrentHashMap<>();

  HangingDiskGuard(String self, NodeHealth health, KeyspaceCache keyspaces, EngineRouter engines) {
    this.self = self;
    this.health = health;
    this.keyspaces = keyspaces;
    this.engines = engines;
  }

  void onLeader(String group, Optional<String> leader) {
    leader.ifPresentOrElse(known -> leaders.put(group, known), () -> leaders.remove(group));
  }

  /** Answers the request and returns true if it needs the disk, and the disk hangs. */
  boolean refuses(ClientRequest request) {
    Optional<String> call = health.hangingCall();
    if (call.isEmpty() || !needsDisk(request)) return false;
    Optional<String> leader = Optional.ofNullable(leaders.get(request.group()));
    Role role = leader.map(id -> id.equals(self) ? Role.LEADER : Role.FOLLOWER).orElse(Role.PEER);
    request
        .replyTo()
        .tell(
            new ClientReply.Unavailable(
                request.requestId(),
                HangingDisk.reason(call.get()),
                new ClientReply.Served(self, role, leader)));
    return true;
  }

  /** Does the same for the catalog, whose requests wait until this node has applied it. */
  boolean refuses(CatalogRequest request) {
    Optional<String> reason = health.hangingCall().map(HangingDisk::reason);
    reason.ifPresent(why -> request.replyTo().tell(new CatalogReply.Unavailable(why)));
    return reason.isPresent();
  }

  private boolean needsDisk(ClientRequest request) {
    Operation operation = request.operation();
    Engine engine = engines.engineOf(request.group());
    boolean hasCopy =
        request.group().equals(Keyspace.SYSTEM)
            || keyspaces.group(request.group()).filter(group -> group.isAt(self)).isPresent();
    return hasCopy
        && !isAboutThisCopy(operation, engine)
        && !(engine instanceof ServesWithoutDisk able && able.servesWithoutDisk(operation));
  }

  /** No other node can answer these, and their callers take a refusal for a lost copy or cut. */
  private static boolean isAboutThisCopy(Operation operation, Engine engine) {
    return operation instanceof Operation.Describe
        || (operation instanceof Operation.EngineCall && engine instanceof RaftEngine)
        || (operation instanceof Operation.Scan scan && ExportRequest.of(scan.range()).isPresent());
  }
}
