package folkmoot.node.pbft;

import folkmoot.node.statemachine.WriteCommands;
import folkmoot.node.time.Clock;
import folkmoot.protocol.client.Mark;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.once.Outcome;
import folkmoot.protocol.once.Turn;
import folkmoot.protocol.pbft.ClientOperation;
import folkmoot.protocol.pbft.OperationResult;
import folkmoot.protocol.pbft.PbftLimits;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.store.StoreCommandCodec;
import folkmoot.protocol.token.SessionToken;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The session of a client in the replicated state. Every write has a place in it, so a request that
 * is executed twice changes nothing the second time (Ongaro 2014, §6.3).
 */
final class ClientSession {
  private final String group;
  private final String self;
  private final int copies;
  private final Clock clock;
  private final TreeSet<Long> awaited = new TreeSet<>();
  private final Map<PendingOperation, Long> places = new IdentityHashMap<>();
  private Optional<Long> number = Optional.empty();
  private boolean isOpening;
  private long latest;
  private long usedMillis;

  /**
   * @param copies how many members have a write that is answered
   */
  ClientSession(String group, String self, int copies, Clock clock) {
    this.group = group;
    this.self = self;
    this.copies = copies;
    this.clock = clock;
  }

  /** Whether a session must be opened before these operations. */
  boolean isNeeded(List<PendingOperation> operations) {
    // The group forgets a session that is not used; a new one is opened in good time.
    boolean isOld = clock.wallMillis() - usedMillis > PbftLimits.SESSIONS.millis() / 2;
    if (number.isPresent() && isOld && awaited.isEmpty()) number = Optional.empty();
    return number.isEmpty()
        && operations.stream()
            .anyMatch(each -> each.request().operation() instanceof Operation.Write);
  }

  boolean isOpening() {
    return isOpening;
  }

  /** The operation that opens a session of this client. */
  List<ClientOperation> open() {
    isOpening = true;
    return List.of(
        new ClientOperation.Write(
            StoreCommandCodec.encode(
                new StoreCommand.OpenSession(PbftLimits.SESSIONS, Optional.of(self)))));
  }

  /** The group has opened a session. */
  void opened(OperationResult result) {
    isOpening = false;
    if (!(result instanceof OperationResult.Written written)) return;
    number = Optional.of(written.outcome().version());
    latest = 0;
    awaited.clear();
    places.clear();
    usedMillis = clock.wallMillis();
  }

  /**
   * The operation as it is signed: a write gets the next place.
   *
   * @param primary whom a repetition with the same idempotency key is told as the leader
   */
  ClientOperation place(PendingOperation operation, String primary) {
    Operation asked = operation.request().operation();
    if (asked instanceof Operation.Read read) return new ClientOperation.Read(read.key());
    if (asked instanceof Operation.Scan scan) return new ClientOperation.Scan(scan.range());
    latest++;
    awaited.add(latest);
    places.put(operation, latest);
    usedMillis = clock.wallMillis();
    while (awaited.first() <= latest - PbftLimits.SESSION_WRITES) awaited.pollFirst();
    Mark mark =
        new Mark(
            Optional.of(new Turn(number.orElseThrow(), latest, awaited.first())),
            operation.request().mark().key(),
            SessionToken.EMPTY);
    WriteCommands commands =
        new WriteCommands(group, primary, PbftLimits.SESSIONS, PbftLimits.IDEMPOTENCY_KEYS);
    return new ClientOperation.Write(
        StoreCommandCodec.encode(commands.command(mark, (Operation.Write) asked, copies)));
  }

  /**
   * Nobody waits for this operation any more.
   *
   * @return true if it has a place in the present session
   */
  boolean givenUp(PendingOperation operation) {
    Long place = places.remove(operation);
    return place != null && awaited.remove(place);
  }

  /**
   * A write was executed.
   *
   * @return true if the group does not know the session, and so not the write
   */
  boolean isLost(PendingOperation operation, Outcome outcome) {
    boolean isPresent = givenUp(operation);
    boolean isLost =
        outcome.kind() == Outcome.Kind.NO_SESSION || outcome.kind() == Outcome.Kind.FORGOTTEN;
    if (isLost && isPresent) number = Optional.empty();
    return isLost;
  }
}
