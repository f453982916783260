package folkmoot.node.engine;

import folkmoot.gateway.KeyspaceCache;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.raft.Voter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Supplier;

/**
 * Answers requests for groups without a replica at this node: it names a node that has one, each
 * time another one of those that are reachable. Not safe for use by several threads.
 */
public final class GroupRedirector {
  private final Voter self;
  private final KeyspaceCache keyspaces;
  private final Supplier<SortedSet<Voter>> heard;
  private int turn;

  /**
   * @param heard the other nodes that were heard lately
   */
  public GroupRedirector(Voter self, KeyspaceCache keyspaces, Supplier<SortedSet<Voter>> heard) {
    this.self = self;
    this.keyspaces = keyspaces;
    this.heard = heard;
  }

  /**
   * Says who keeps the group.
   *
   * @param starting says why not, while this node knows of no keyspaces
   */
  public void answer(ClientRequest request, UnavailableEngine starting) {
    if (!keyspaces.isKnown()) {
      starting.answer(request);
      return;
    }
    Optional<Keyspace.Group> group = keyspaces.group(request.group());
    if (group.isEmpty())
      new UnavailableEngine(self, ClientReply.Unavailable.UNKNOWN_GROUP).answer(request);
    else if (!hasLeader(request.group()))
      new UnavailableEngine(self, "This node does not serve this keyspace").answer(request);
    else toMember(request, group.get());
  }

  /** Names a node that keeps this group. */
  public void toMember(ClientRequest request, Keyspace.Group group) {
    request.replyTo().tell(notHere(request, member(group)));
  }

  private boolean hasLeader(String group) {
    return keyspaces
        .strategy(group)
        .flatMap(keyspaces.types()::find)
        .filter(EngineType::hasLeaders)
        .isPresent();
  }

  private ClientReply notHere(ClientRequest request, String member) {
    return new ClientReply.NotLeader(
        request.requestId(),
        new ClientReply.Served(self.nodeId(), Role.LEARNER, Optional.of(member)));
  }

  private String member(Keyspace.Group group) {
    // A new member may still be empty.
    List<Voter> all = new ArrayList<>(group.settled());
    if (all.size() > 1) all.removeIf(copy -> copy.nodeId().equals(self.nodeId()));
    List<String> answering = heard.get().stream().map(Voter::nodeId).toList();
    List<Voter> there = new ArrayList<>(all);
    there.removeIf(copy -> !answering.contains(copy.nodeId()));
    if (there.isEmpty()) there = all;
    turn = (turn + 1) & Integer.MAX_VALUE;
    return there.get(turn % there.size()).nodeId();
  }
}
