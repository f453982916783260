package folkmoot.node.raft;

import folkmoot.node.raft.RaftMeters.Reason;
import folkmoot.node.statemachine.WriteCommands;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Mark;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.raft.Configuration;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.store.Lifetimes;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.store.StoreCommandCodec;
import folkmoot.protocol.token.SessionToken;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntSupplier;

/**
 * Collects the writes that a leader will append next. Writes that wait in the mailbox together, or
 * arrive while the previous batch is being written, become one write to the journal and one message
 * to each follower.
 *
 * <p>A proposed write is not yet in the log: if leadership is lost before, it was not applied.
 */
final class Proposals {
  /**
   * @param client of a client's: where its entry is said to come from, and who awaits it
   */
  private record Proposal(LogEntry.Kind kind, byte[] command, Optional<Client> client) {}

  private record Client(String id, long requestId, int keys, Waiters askers, Optional<Aged> aged) {}

  /** A write whose command is made again when its entry is, since its age grows until then. */
  private record Aged(LateAttempts.Late late, Operation.Write write, int copies) {}

  private final Replica replica;
  private final long term;
  private final PendingWrites pending;
  private final IntSupplier heard;
  private final LateAttempts lateAttempts;
  private final LogClock logClock;
  private List<Proposal> waiting = new ArrayList<>();
  private long waitingBytes;
  private boolean needAllFollowers;

  /** The end of the batch that was appended last, and when. */
  private long batchEnd;

  private long batchNanos;
  private long adoptionIndex;

  /**
   * @param heard how many voters the leader hears, itself included
   */
  Proposals(Replica replica, long term, PendingWrites pending, IntSupplier heard) {
    this.heard = heard;
    this.replica = replica;
    this.term = term;
    this.pending = pending;
    this.lateAttempts = new LateAttempts(replica);
    this.logClock = new LogClock(replica.clock(), replica::appliedMillis);
  }

  LogClock logClock() {
    return logClock;
  }

  int size() {
    return waiting.size();
  }

  /** Returns true if the fastest majority may not be enough for a write that waits. */
  boolean needAllFollowers() {
    return needAllFollowers;
  }

  /** Proposes something of the group's own. */
  void add(LogEntry.Kind kind, byte[] command) {
    add(new Proposal(kind, command, Optional.empty()));
  }

  /** Returns the index that the last proposal will have in the log. */
  long lastIndex() {
    return replica.log().lastIndex() + waiting.size();
  }

  /** Returns the index of the last adoption that this leader has proposed; 0 for none. */
  long adoptionIndex() {
    return adoptionIndex;
  }

  /**
   * Proposes a client's write, or refuses it and returns false.
   *
   * @param isCertain no hold and no freeze can stop it
   */
  boolean add(ClientRequest request, Operation.Write write, boolean isCertain) {
    AckRequirement required = awaited(request.mark(), write);
    if (required.early() && !isCertain) required = AckRequirement.committed(majority());
    Optional<ClientReply> refusal = refusal(request, required);
    if (refusal.isPresent()) {
      boolean full = refusal.get() instanceof ClientReply.Overloaded;
      replica.meters().refused(full ? Reason.WRITES_WAITING : Reason.INVALID);
      request.replyTo().tell(refusal.get());
      return false;
    }
    int copies = required.copies();
    byte[] command = command(request.mark(), write, copies);
    Optional<Aged> aged = lateAttempts.of(request).map(late -> new Aged(late, write, copies));
    Waiters waiters = new Waiters(request, required, replica.clients().deadline(request));
    pending.underWay().begins(waiters);
    needAllFollowers |= required.local() || required.copies() > majority();
    Client client = new Client(request.clientId(), request.requestId(), keys(write), waiters, aged);
    add(new Proposal(LogEntry.Kind.COMMAND, command, Optional.of(client)));
    if (StoreCommandCodec.isAdoption(command)) adoptionIndex = lastIndex();
    return true;
  }

  private byte[] command(Mark mark, Operation.Write write, int copies) {
    RaftSettings.Memory memory = replica.settings().memory();
    WriteCommands commands =
        new WriteCommands(
            replica.settings().group(),
            replica.self().nodeId(),
            replica.rules().session().keeping(memory.sessions()),
            memory.idempotencyKeys());
    StoreCommand command = commands.command(mark, write, copies);
    long doubt = logClock.doubtMillis();
    return StoreCommandCodec.encode(doubt == 0 ? command : new Lifetimes(doubt).of(command));
  }

  private static int keys(Operation.Write write) {
    if (write instanceof Operation.Bundle bundle) return bundle.writes().size();
    return write instanceof Operation.PutAll all ? all.updates().size() : 1;
  }

  /**
   * True if this very write is under way, whose answer is then told to this request, too: by
   * another attempt of its gateway, or by another request with its idempotency key. One that awaits
   * more copies is no repetition, nor is the step of another coordinator.
   */
  boolean joins(ClientRequest request, Operation.Write write) {
    AckRequirement required = awaited(request.mark(), write);
    if (required.early() || required.local() || required.copies() < majority()) return false;
    Optional<Waiters> sameWrite = pending.underWay().sameWrite(request.mark());
    Optional<Waiters> same =
        sameWrite.isPresent() || write instanceof Operation.Holding
            ? sameWrite
            : pending.underWay().sameRequest(request.mark());
    if (same.isEmpty() || same.get().isFull()) return false;
    if (required.copies() > same.get().copies()) return false;
    replica.meters().repetitionsJoined.add(1);
    same.get()
        .join(
            new Waiters.Waiter(request.requestId(), request.replyTo(), sameWrite.isEmpty()),
            replica.clients().deadline(request));
    return true;
  }

  private int majority() {
    return Configuration.majority(replica.configuration().size());
  }

  private void add(Proposal proposal) {
    if (waiting.isEmpty()) replica.context().getSelf().tell(new RaftReplica.AppendProposals());
    waiting.add(proposal);
    waitingBytes += proposal.command().length;
  }

  /**
   * Which copies a write awaits. Below a majority it is answered early, if what it comes to is
   * known without the log: what is known by its repetitions, and may have been done before, is not.
   */
  private AckRequirement awaited(Mark mark, Operation.Write write) {
    int voters = replica.configuration().size();
    WriteConcern concern = write.concern();
    boolean local = concern instanceof WriteConcern.LocalMajority;
    int copies =
        switch (concern) {
          case WriteConcern.All _ -> voters;
          case WriteConcern.Copies exactly -> exactly.count();
          case WriteConcern.UpTo most -> Math.min(most.count(), voters);
          case WriteConcern.ReachableMajority _ ->
              Configuration.majority(Math.min(heard.getAsInt(), voters));
          case WriteConcern.Majority _, WriteConcern.LocalMajority _ -> majority();
        };
    if (local) copies = Configuration.majority(replica.peers().localVoters().size());
    if (write instanceof Operation.Bundle && copies >= 1 && copies < majority())
      return AckRequirement.committed(majority());
    if (copies >= majority() || copies < 1 || !mayBeEarly(write))
      return new AckRequirement(copies, local, false);
    boolean mayRepeat = mark.turn().isPresent() || mark.key().isPresent();
    return mayRepeat
        ? AckRequirement.committed(majority())
        : new AckRequirement(copies, local, true);
  }

  private static boolean mayBeEarly(Operation.Write write) {
    return write instanceof Operation.Put
        || write instanceof Operation.PutFor
        || write instanceof Operation.PutAll;
  }

  private Optional<ClientReply> refusal(ClientRequest request, AckRequirement required) {
    int voters = replica.configuration().size();
    int copies = required.copies();
    if (copies > voters || copies < 1) {
      String reason =
          String.format(
              Locale.ROOT, "w=%d is not possible: w is 1 to %d, majority or all", copies, voters);
      return Optional.of(new ClientReply.Refused(request.requestId(), "invalid_w", reason));
    }
    if (copies < majority() && !required.early()) {
      String reason =
          String.format(
              Locale.ROOT,
              "w=%d is below a majority of %d: only a put and a batch are answered before the log"
                  + " has decided them",
              copies,
              voters);
      return Optional.of(new ClientReply.Refused(request.requestId(), "invalid_w", reason));
    }
    SessionToken others = request.mark().seen().without(replica.settings().group());
    if (!others.provisional().isEmpty()) {
      String reason =
          String.format(
              Locale.ROOT,
              "The session's last write in %s is not committed yet",
              others.provisional());
      return Optional.of(
          new ClientReply.Refused(request.requestId(), "unsettled_session_token", reason));
    }
    if (request.operation().releasesKeys()) return Optional.empty();
    if (pending.bytes() + waitingBytes >= replica.settings().limits().uncommittedBytes()) {
      return Optional.of(new ClientReply.Overloaded(request.requestId(), "uncommitted_bytes", 100));
    }
    if (replica.commitIndex() - replica.appliedIndex() > replica.settings().limits().applyLag()) {
      return Optional.of(new ClientReply.Overloaded(request.requestId(), "apply_lag", 200));
    }
    return Optional.empty();
  }

  /**
   * Whether what waits is to be appended now. While a batch is on its way to a majority the next
   * one gathers: what a batch costs, in syncs, messages and wake-ups, is shared by all that is in
   * it.
   */
  boolean isDue() {
    if (waiting.isEmpty()) return false;
    if (replica.commitIndex() >= batchEnd) return true;
    long sinceNanos = replica.clock().nanos() - batchNanos;
    return sinceNanos >= replica.settings().timing().batchDelay().toNanos();
  }

  /** Makes entries of all that waits and appends them to the log. */
  List<LogEntry> append() {
    if (waiting.isEmpty()) return List.of();
    List<Proposal> due = waiting;
    needAllFollowers = false;
    waiting = new ArrayList<>();
    waitingBytes = 0;
    long index = replica.log().lastIndex();
    long millis = logClock.millis();
    List<LogEntry> entries = new ArrayList<>(due.size());
    for (Proposal proposal : due) {
      LogEntry entry = entry(++index, millis, proposal);
      entries.add(entry);
      proposal.client().ifPresent(client -> await(entry, client));
    }
    replica.replicatedLog().append(0, entries);
    batchEnd = index;
    batchNanos = replica.clock().nanos();
    replica.stats().appended(index);
    return entries;
  }

  private LogEntry entry(long index, long millis, Proposal proposal) {
    Aged aged = proposal.client().flatMap(Client::aged).orElse(null);
    byte[] command =
        aged == null
            ? proposal.command()
            : command(lateAttempts.stamp(aged.late(), index, millis), aged.write(), aged.copies());
    return LogEntry.of(
        term,
        index,
        millis,
        proposal.kind(),
        proposal.client().map(Client::id).orElse(""),
        proposal.client().map(Client::requestId).orElse(0L),
        command);
  }

  private void await(LogEntry entry, Client client) {
    pending.add(
        entry.index(),
        new PendingWrites.Write(
            entry.term(),
            client.askers(),
            client.keys(),
            entry.encodedBytes(),
            replica.clock().nanos()));
  }

  /** Leadership is lost before these were appended: nothing of them happened. */
  void refuseAll() {
    for (Proposal proposal : waiting) {
      proposal.client().ifPresent(client -> client.askers().forEach(this::notLeader));
    }
    waiting = new ArrayList<>();
    waitingBytes = 0;
  }

  private void notLeader(Waiters.Waiter waiter) {
    replica.clients().notLeader(waiter.requestId(), waiter.replyTo());
  }
}
