package folkmoot.node.raft;

import folkmoot.node.raft.RaftMeters.Reason;
import folkmoot.node.store.GroupAccount;
import folkmoot.protocol.archive.LogRequest;
import folkmoot.protocol.client.Bound;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.LoadCall;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.Polls;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.Renewal;
import folkmoot.protocol.client.SplitCall;
import folkmoot.protocol.heap.Share;
import folkmoot.protocol.raft.StalenessRule;
import folkmoot.protocol.token.Point;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Receives all client operations of a replica. It serves reads that need no leader, and passes
 * writes and strong reads to the present role. It also creates the answers that all roles have in
 * common.
 */
final class RequestHandler {
  private final Replica replica;
  private final LocalReads reads;

  RequestHandler(Replica replica, LocalReads reads) {
    this.replica = replica;
    this.reads = reads;
  }

  void take(ClientRequest request) {
    if (request.operation() instanceof Operation.Query query
        && request.trace().equals(Polls.TRACE)
        && replica.role().leaderId().isPresent()) {
      takePoll(request, query);
      return;
    }
    replica.sweepTimer().speedUp();
    switch (request.operation()) {
      case Operation.Query query -> {
        replica.candidacy().demand(true);
        takeRead(request, query, false);
      }
      case Operation.Write write -> {
        replica.candidacy().demand(true);
        takeWrite(request, write);
      }
      case Operation.Describe describe -> replica.stats().describe(request, describe.keys());
      case Operation.EngineCall call when TakeOverHandler.takes(call) ->
          new TakeOverHandler(replica).answer(request, call);
      case Operation.EngineCall call when call.verb().equals(Renewal.VERB) ->
          replica.role().onRenewal(request, Renewal.of(call));
      case Operation.EngineCall call when LoadCall.of(call).isPresent() ->
          replica.loads().take(request, call);
      case Operation.EngineCall call when call.verb().equals(SplitCall.VERB) ->
          replica.split().answer(request, SplitCall.of(call));
      case Operation.EngineCall call when call.verb().equals(LogRequest.VERB) ->
          new LogRequestHandler(replica, request).answer(LogRequest.of(call));
      case Operation.Merge _,
          Operation.DeleteMerged _,
          Operation.ReadMerged _,
          Operation.ScanMerged _,
          Operation.Inspect _,
          Operation.EngineCall _,
          Operation.Ask _ ->
          request.replyTo().tell(notOffered(request));
    }
  }

  /** The gateway sends such operations only while it does not know the keyspace yet. */
  private static ClientReply notOffered(ClientRequest request) {
    return new ClientReply.Refused(
        request.requestId(), "not_offered", "A keyspace of Raft groups has no CRDT values");
  }

  /**
   * The gateways limit only the writes whose clients still wait, and a disk can hang for longer.
   */
  private void takeWrite(ClientRequest request, Operation.Write write) {
    boolean isRefused =
        !replica.log().hasRoom(GroupAccount.SMALL_BYTES)
            && replica.role() instanceof Leader
            && replica.health().diskHangs()
            && !write.releasesKeys();
    if (!isRefused) {
      replica.role().onWrite(request, write);
      return;
    }
    replica.meters().refused(Reason.WRITES_WAITING);
    request.replyTo().tell(ClientReply.Overloaded.of(request.requestId(), Share.UNSYNCED_WRITES));
  }

  /**
   * A resting follower leaves a strong poll to the leader, since asking for an index wakes that.
   */
  private void takePoll(ClientRequest request, Operation.Query query) {
    boolean isStrong = query.level() == ReadLevel.STRONG;
    if (isStrong && replica.role() instanceof Follower && replica.role().rests()) {
      notLeader(request.requestId(), request.replyTo());
      return;
    }
    takeRead(request, query, true);
    if (isStrong) replica.sweepTimer().speedUp();
  }

  private void takeRead(ClientRequest request, Operation.Query query, boolean isPoll) {
    if (!replica.rebuild().serves()) {
      unavailable(request, StateRebuild.REASON);
      return;
    }
    if (query.level() != ReadLevel.STRONG && !replica.initialCatchUp().serves()) {
      unavailable(request, "This copy is new, and does not have the data yet");
      return;
    }
    int waiting = reads.size() + replica.role().waitingReads();
    if (waiting >= replica.settings().limits().pendingReads()) {
      tooManyReads(request.requestId(), request.replyTo());
      return;
    }
    PendingRead pending =
        new PendingRead(
            request.requestId(),
            query,
            query.level(),
            request.mark().seen().of(replica.settings().group()),
            replica.clock().nanos(),
            deadline(request),
            isPoll,
            request.replyTo());
    replica.replicatedLog().applyNow();
    switch (query.level()) {
      case STRONG -> replica.role().onStrongRead(pending);
      case BOUNDED_STALENESS -> serveWithin(query.bound().orElseThrow(), pending);
      default -> {
        if (!isPoll) replica.role().keepFresh();
        reads.serveAt(0, pending);
      }
    }
    if (reads.highestAwaited() > replica.commitIndex()) replica.role().askForCommit();
  }

  /** Here, if a state within the bound is or will soon be here; else strongly. */
  private void serveWithin(Bound bound, PendingRead read) {
    replica.role().confirm();
    OptionalLong index = replica.staleness().servesAt(replica.clock().nanos(), limit(bound));
    if (index.isPresent()) reads.serveAt(index.getAsLong(), read);
    else replica.role().onStrongRead(read.strong());
  }

  private StalenessRule.Limit limit(Bound bound) {
    long most =
        bound
            .maxStalenessMillis()
            .map(TimeUnit.MILLISECONDS::toNanos)
            .orElseGet(() -> replica.settings().timing().electionMin().toNanos());
    return new StalenessRule.Limit(
        most,
        bound.maxStalenessMillis().isPresent(),
        bound.maxLag().map(OptionalLong::of).orElseGet(OptionalLong::empty));
  }

  /** When the client no longer waits, in monotonic nanoseconds. */
  long deadline(ClientRequest request) {
    return replica.clock().nanos() + request.timeLeft().toNanos();
  }

  /** Who this replica is to a client, now. */
  ClientReply.Served served() {
    ReplicaRole role = replica.role();
    return new ClientReply.Served(replica.self().nodeId(), role.shown(), role.leaderId());
  }

  /** Nothing was done, and why. */
  void unavailable(ClientRequest request, String reason) {
    replica.meters().refused(Reason.UNAVAILABLE);
    request.replyTo().tell(new ClientReply.Unavailable(request.requestId(), reason, served()));
  }

  /** Nothing was done: what the client has seen is in no log that has this write. */
  void seenLost(ClientRequest request, Point committed) {
    request.replyTo().tell(new ClientReply.SeenLost(request.requestId(), committed, served()));
  }

  /** Nothing was done: there is no room on this disk. */
  void diskFull(ClientRequest request) {
    request.replyTo().tell(new ClientReply.DiskFull(request.requestId(), served()));
  }

  /** It is not served: too many wait, here or at the leader. */
  void tooManyReads(long requestId, ActorRef<ClientReply> replyTo) {
    replica.meters().refused(Reason.READS_WAITING);
    replyTo.tell(new ClientReply.Overloaded(requestId, "waiting_reads", 100));
  }

  /** Nothing was done; the leader, if one is known, can do it. */
  void notLeader(long requestId, ActorRef<ClientReply> replyTo) {
    replica.meters().refused(Reason.NOT_LEADER);
    replyTo.tell(new ClientReply.NotLeader(requestId, served()));
  }
}
