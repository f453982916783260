package folkmoot.node.forwarding;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.NodeStatus;

/** The same answer to another number. */
final class ReplyNumbering {
  private ReplyNumbering() {}

  static ClientReply reply(ClientReply reply, long id) {
    if (reply.requestId() == id) return reply;
    return switch (reply) {
      case ClientReply.Found it ->
          new ClientReply.Found(id, it.value(), it.version(), it.given(), it.served());
      case ClientReply.Page it ->
          new ClientReply.Page(id, it.items(), it.more(), it.index(), it.given(), it.served());
      case ClientReply.Absent it ->
          new ClientReply.Absent(id, it.given(), it.served(), it.repeated());
      case ClientReply.Written it ->
          new ClientReply.Written(
              id, it.version(), it.copies(), it.count(), it.at(), it.served(), it.firstLeader());
      case ClientReply.Counted it ->
          new ClientReply.Counted(
              id, it.value(), it.version(), it.copies(), it.at(), it.served(), it.firstLeader());
      case ClientReply.Ran it ->
          new ClientReply.Ran(
              id,
              it.succeeded(),
              it.results(),
              it.version(),
              it.copies(),
              it.at(),
              it.served(),
              it.firstLeader());
      case ClientReply.Undone it ->
          new ClientReply.Undone(id, it.why(), it.version(), it.at(), it.served(), it.repeated());
      case ClientReply.MergedPage it ->
          new ClientReply.MergedPage(id, it.items(), it.more(), it.served());
      case ClientReply.Inspected it ->
          new ClientReply.Inspected(id, it.key(), it.state(), it.served());
      case ClientReply.Merged it ->
          new ClientReply.Merged(
              id, it.type(), it.value(), it.others(), it.durable(), it.nodes(), it.served());
      case ClientReply.EngineAnswer it ->
          new ClientReply.EngineAnswer(id, it.status(), it.headers(), it.json(), it.served());
      case ClientReply.EntityAnswer it ->
          new ClientReply.EntityAnswer(
              id, it.status(), it.json(), it.repeated(), it.at(), it.served());
      case ClientReply.NotLeader it -> new ClientReply.NotLeader(id, it.served());
      case ClientReply.Unavailable it -> new ClientReply.Unavailable(id, it.reason(), it.served());
      case ClientReply.DiskFull it -> new ClientReply.DiskFull(id, it.served());
      case ClientReply.Unknown it ->
          new ClientReply.Unknown(id, it.reason(), it.copies(), it.served());
      case ClientReply.Refused it -> new ClientReply.Refused(id, it.code(), it.reason());
      case ClientReply.Overloaded it ->
          new ClientReply.Overloaded(id, it.limit(), it.retryAfterMillis(), it.share());
      case ClientReply.Conflict it ->
          new ClientReply.Conflict(id, it.code(), it.reason(), it.served(), it.logTime());
      case ClientReply.SessionLost it -> new ClientReply.SessionLost(id, it.served());
      case ClientReply.SeenLost it -> new ClientReply.SeenLost(id, it.at(), it.served());
      case NodeStatus nodeStatus -> status(nodeStatus, id);
    };
  }

  private static NodeStatus status(NodeStatus it, long id) {
    return new NodeStatus(
        id,
        it.nodeId(),
        it.role(),
        it.term(),
        it.leaderId(),
        it.ready(),
        it.notReadyReason(),
        it.totalKeys(),
        it.firstKeys(),
        it.replicas(),
        it.voters(),
        it.canLoseMoreNodes(),
        it.commitIndex(),
        it.appliedIndex(),
        it.logLength(),
        it.disk(),
        it.operationsCommitted(),
        it.leadershipChanges(),
        it.networkErrors(),
        it.consensusMillis(),
        it.replicationLagMillis());
  }
}
