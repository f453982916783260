package folkmoot.node.raft;

import folkmoot.node.engine.HeirRequest;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.data.VersionRule;
import folkmoot.protocol.lock.TokenBase;
import folkmoot.protocol.raft.Configuration;
import folkmoot.protocol.raft.ConfigurationEntry;
import folkmoot.protocol.raft.KeptHistory;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.LogStatus;
import folkmoot.protocol.raft.RevealRule.Revealed;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.store.StoreCommandCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Answers the calls by which a group goes on after it has lost its majority, see {@link
 * SurvivorRule}.
 */
final class TakeOverHandler {
  private static final Duration PAUSE = Duration.ofMillis(50);
  private static final List<String> VERBS =
      List.of(LogStatus.INSPECT, LogStatus.INHERIT, LogStatus.TAKE_OVER);

  private final Replica replica;

  TakeOverHandler(Replica replica) {
    this.replica = replica;
  }

  static boolean takes(Operation.EngineCall call) {
    return VERBS.contains(call.verb());
  }

  static boolean isInspection(ClientRequest request) {
    return request.operation() instanceof Operation.EngineCall call
        && call.verb().equals(LogStatus.INSPECT);
  }

  void answer(ClientRequest request, Operation.EngineCall call) {
    // It knows no configuration until the snapshot is installed, and would count as damaged.
    if (replica.snapshots().isInstalling()) {
      replica
          .context()
          .scheduleOnce(PAUSE, replica.context().getSelf(), new RaftReplica.Client(request));
      return;
    }
    // A copy that has changed since it was chosen does nothing. So neither does a repeated call.
    if (call.verb().equals(LogStatus.TAKE_OVER) && LogStatus.decode(call.body()).equals(status()))
      takeOver(Long.parseLong(call.key()), call.parameters().keySet());
    byte[] status = status().encode();
    ClientReply.Served served = replica.clients().served();
    Consumer<Optional<KeptHistory>> reply =
        history ->
            request
                .replyTo()
                .tell(
                    new ClientReply.EngineAnswer(
                        request.requestId(),
                        200,
                        history.map(KeptHistory::toHeaders).orElseGet(TreeMap::new),
                        status,
                        served));
    replica.log().whenDurable(Revealed.LOG, () -> answer(call, reply));
  }

  private void answer(Operation.EngineCall call, Consumer<Optional<KeptHistory>> reply) {
    boolean isHeir = replica.split().isHeir();
    if (isHeir && call.verb().equals(LogStatus.INSPECT))
      replica.notice(
          new RaftReplica.FromHeir(new HeirRequest.Inspect(replica.settings().group(), reply)));
    else reply.accept(Optional.empty());
    if (isHeir && call.verb().equals(LogStatus.INHERIT))
      replica.notice(new RaftReplica.Inherits(new TreeSet<>(call.parameters().keySet())));
  }

  private LogStatus status() {
    boolean isSound =
        replica.configurations().isKnown()
            && !replica.recovery().isUnderWay()
            && !replica.rebuild().lacks();
    return new LogStatus(
        replica.self(),
        replica.term(),
        replica.log().terms(),
        replica.commitIndex(),
        replica.configuration(),
        replica.role().hearsLeader(),
        isSound,
        !replica.recovery().isUnderWay());
  }

  /**
   * The election that follows waits for the disk, so the entry is durable before anybody sees it.
   */
  private void takeOver(long term, Set<String> allowed) {
    replica
        .context()
        .getLog()
        .warn(
            "{}: a majority was declared lost; this copy goes on alone after {}",
            replica.settings().group(),
            replica.log().terms().end());
    // A snapshot that is still on its way would replace the recovered log.
    replica.snapshots().giveUp();
    replica.transitions().adopt(term);
    ConfigurationEntry alone =
        new ConfigurationEntry(
            replica.configurations().latest().revision(),
            Configuration.of(new TreeSet<>(List.of(replica.self()))));
    long millis = replica.logMillis();
    long index = replica.log().lastIndex();
    List<LogEntry> entries = new ArrayList<>();
    List<StoreCommand> fences = new ArrayList<>(fences(millis, index, allowed));
    if (allowed.contains(LogStatus.SKIP_POSITIONS))
      fences.add(new StoreCommand.SkipPositions(VersionRule.baseAt(millis)));
    for (StoreCommand fence : fences) {
      byte[] command = StoreCommandCodec.encode(fence);
      entries.add(LogEntry.of(term, ++index, millis, LogEntry.Kind.COMMAND, "", 0, command));
    }
    entries.add(
        LogEntry.of(term, ++index, millis, LogEntry.Kind.CONFIGURATION, "", 0, alone.command()));
    replica.replicatedLog().append(0, entries);
  }

  /**
   * The indices of lost entries are used again. Fencing tokens and versions must not be, and the
   * calls of those entries must not be applied again.
   */
  private List<StoreCommand> fences(long millis, long index, Set<String> allowed) {
    String keyspace = Keyspace.nameOf(replica.settings().group());
    if (keyspace.equals(Keyspace.SERVICES)) {
      List<StoreCommand> fences = new ArrayList<>();
      TokenBase.afterRecovery(millis, index, allowed.contains(LogStatus.TOKEN_OFFSET))
          .forEach(raise -> fences.add(new StoreCommand.Transact(raise)));
      fences.add(new StoreCommand.Rebase(VersionRule.ONLY_STAMPS));
      return fences;
    }
    if (keyspace.equals(Keyspace.SYSTEM)) return List.of();
    return List.of(new StoreCommand.Rebase(VersionRule.refusingStamps(VersionRule.baseAt(millis))));
  }
}
