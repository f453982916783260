package folkmoot.node.quorum;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.NodeStatus;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.quorum.Change;
import folkmoot.protocol.quorum.ConflictPolicy;
import folkmoot.protocol.quorum.FieldRule;
import folkmoot.protocol.quorum.KeyState;
import folkmoot.protocol.quorum.MergePatch;
import folkmoot.protocol.quorum.ReadContext;
import folkmoot.protocol.quorum.VersionVector;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Takes the requests of clients at a replica. It answers, redirects or begins to coordinate each.
 */
final class ClientCalls {
  private static final int MOST_WAITING = 20_000;

  private final ReplicaDependencies dependencies;
  private final Partition partition;
  private final Members members;
  private final Answers answers;
  private final Admission admission;
  private final WriteCoordinator writes;
  private final ReadCoordinator reads;
  private final CatchUp catchUp;
  private final ScanQueue scans;
  private KeyRequest.Levels levels;

  ClientCalls(
      ReplicaDependencies dependencies,
      Partition partition,
      Members members,
      Answers answers,
      Admission admission,
      WriteCoordinator writes,
      ReadCoordinator reads,
      CatchUp catchUp,
      ScanQueue scans) {
    this.dependencies = dependencies;
    this.partition = partition;
    this.members = members;
    this.answers = answers;
    this.admission = admission;
    this.writes = writes;
    this.reads = reads;
    this.catchUp = catchUp;
    this.scans = scans;
    this.levels = dependencies.levels();
  }

  void setLevels(KeyRequest.Levels defaults) {
    levels = defaults;
  }

  void execute(ClientRequest request) {
    Operation operation = request.operation();
    if (operation instanceof Operation.EngineCall call && call.verb().equals(EngineType.COPIES)) {
      request.replyTo().tell(answers.copies(request, catchUp.behind(), partition.durable()));
    } else if (operation instanceof Operation.Describe describe) {
      request.replyTo().tell(status(request.requestId(), describe.keys()));
    } else if (!coordinates()) {
      dependencies.redirect().accept(request);
    } else if (operation instanceof Operation.Scan scan) {
      scan(request, scan);
    } else if (operation instanceof Operation.EngineCall call) {
      call(request, call);
    } else {
      refuse(request, "not_offered", "A quorum keyspace does not offer this operation");
    }
  }

  /** Not while this replica may lack something that its clients must see. */
  boolean coordinates() {
    return partition.durable().isCoordinator()
        && partition.now().isCoordinator()
        && partition.counts();
  }

  /**
   * Begins all reads again. Answers from before a handover say nothing about the members after it.
   */
  void restartReads() {
    for (KeyRequest asked : reads.cancel()) read(asked, dependencies.clock().nanos());
  }

  /** Leaves no client waiting when the copy closes. */
  void close() {
    reads.cancel().forEach(asked -> dependencies.redirect().accept(asked.request()));
    scans.redirectAll();
    writes.close();
  }

  private void refuse(ClientRequest request, String code, String reason) {
    request.replyTo().tell(new ClientReply.Refused(request.requestId(), code, reason));
  }

  private void scan(ClientRequest request, Operation.Scan scan) {
    if (scan.level() != ReadLevel.EVENTUAL) {
      refuse(request, "not_offered", "A scan of a quorum keyspace offers eventual only");
      return;
    }
    scans.add(request, scan.range());
  }

  void resumeScans() {
    if (!coordinates()) scans.redirectAll();
    scans.resume();
  }

  private void call(ClientRequest request, Operation.EngineCall call) {
    long now = dependencies.clock().nanos();
    if (writes.waiting() + reads.waiting() >= MOST_WAITING) {
      request
          .replyTo()
          .tell(new ClientReply.Overloaded(request.requestId(), "requests_in_flight", 100));
      return;
    }
    try {
      KeyRequest asked =
          KeyRequest.of(
              request,
              levels,
              members.count(),
              dependencies.contexts(),
              deadline(now, request.timeLeft()));

      Optional<ClientReply> refusal =
          asked.isListing() ? Optional.empty() : admission.refusal(asked, call.changes(), now);
      if (refusal.isPresent()) request.replyTo().tell(refusal.get());
      else if (call.changes()) beginWrite(asked, now);
      else read(asked, now);
    } catch (KeyRequest.Refused refused) {
      refuse(request, refused.code(), refused.getMessage());
    }
  }

  /** A little before the client gives up: it is to learn which copies there are. */
  private static long deadline(long nowNanos, Duration timeLeft) {
    long left = timeLeft.toNanos();
    return nowNanos + left - Math.min(left / 5, Duration.ofMillis(200).toNanos());
  }

  private boolean readsFirst(KeyRequest write) {
    if (write.isNestedPatch()) return true;
    return write.context().isEmpty()
        && dependencies
            .rules()
            .readFirst()
            .readsFirst(dependencies.policy(), write.value().isEmpty());
  }

  private void read(KeyRequest asked, long nowNanos) {
    if (!coordinates() || !partition.counts(asked.level().least(members.count())))
      dependencies.redirect().accept(asked.request());
    else if (asked.request().operation().changes())
      reads.beginForWrite(asked, state -> writeAfterRead(asked, state), nowNanos);
    else reads.begin(asked, nowNanos);
  }

  private void beginWrite(KeyRequest asked, long nowNanos) throws KeyRequest.Refused {
    if (dependencies.policy() == ConflictPolicy.MERGE) Admission.requireObject(asked);
    if (readsFirst(asked) && !members.areEnough(asked.level(), List.of(answers.served().nodeId())))
      read(asked, nowNanos);
    else write(asked);
  }

  /** The roster, the disk or the clock may have changed during the read. */
  private void writeAfterRead(KeyRequest asked, KeyState read) {
    if (!coordinates()) {
      dependencies.redirect().accept(asked.request());
      return;
    }
    Optional<ClientReply> refusal = admission.refusal(asked, true, dependencies.clock().nanos());
    if (refusal.isPresent()) {
      asked.request().replyTo().tell(refusal.get());
      return;
    }
    Change change = new Change(asked.key(), List.of(), read);
    dependencies.conflicts().merged(change, partition.merge(change));
    try {
      write(asked);
    } catch (KeyRequest.Refused refused) {
      refuse(asked.request(), refused.code(), refused.getMessage());
    }
  }

  private void write(KeyRequest asked) throws KeyRequest.Refused {
    long wallMicros = answers.wallMicros();
    if (asked.isNestedPatch()) patchNested(asked, wallMicros);
    else apply(asked, wallMicros);
  }

  /** The patch replaces whole fields, so it must build on all that its client has read of them. */
  private void patchNested(KeyRequest asked, long wallMicros) throws KeyRequest.Refused {
    KeyState.Fields object = partition.object(asked.key());
    VersionVector known = object.known().with(partition.now().seen().prefix());
    if (!known.covers(asked.context().orElse(ReadContext.NONE).past())) {
      String reason = "This copy does not have all writes of X-Causal-Context yet";
      asked
          .request()
          .replyTo()
          .tell(new ClientReply.Unavailable(asked.id(), reason, answers.served()));
      return;
    }
    SortedMap<String, byte[]> fields =
        MergePatch.changedFields(object.at(wallMicros).shown(), asked.value().orElseThrow());
    Admission.requireRestorable(fields);
    apply(asked.withValue(FieldRule.object(fields)), wallMicros);
  }

  private void apply(KeyRequest asked, long wallMicros) throws KeyRequest.Refused {
    Partition.Coordinated write =
        partition.prepare(asked.longerBy(answers.doubtMillis()), wallMicros);
    if (Admission.removesUnreadSiblings(asked, write.changed(), wallMicros)) {
      asked.request().replyTo().tell(answers.unreadSiblings(asked));
      return;
    }
    Admission.requireRoom(asked, write.changed());
    // The gateway has counted the body, but not the fields and siblings that stay beside it.
    int bodyBytes = ((Operation.EngineCall) asked.request().operation()).body().length;
    ValueBudget.Share share = dependencies.budget().newShare();
    if (!share.add(StateValues.bytes(write.changed().after().orElseThrow()) - bodyBytes)) {
      asked.request().replyTo().tell(answers.noRoom(asked));
      return;
    }
    partition.write(asked.key(), write);
    dependencies.observer().coordinated(write.dot(), asked.key(), write.timeMicros());
    dependencies.conflicts().written(asked, write.changed());
    writes.begin(asked, write, share);
  }

  private NodeStatus status(long requestId, int keys) {
    int needed =
        Math.max(levels.read().least(members.count()), levels.write().least(members.count()));
    return ReplicaStatus.of(
        requestId, partition, members, coordinates(), needed, keys, answers.wallMicros());
  }
}
