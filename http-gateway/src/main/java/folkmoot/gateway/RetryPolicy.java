package folkmoot.gateway;

import folkmoot.protocol.Invariants;
import folkmoot.protocol.backup.DamagedCopy;
import folkmoot.protocol.backup.ExportRequest;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientReply.DiskFull;
import folkmoot.protocol.client.ClientReply.NotLeader;
import folkmoot.protocol.client.ClientReply.Overloaded;
import folkmoot.protocol.client.ClientReply.Refused;
import folkmoot.protocol.client.ClientReply.SeenLost;
import folkmoot.protocol.client.ClientReply.Served;
import folkmoot.protocol.client.ClientReply.SessionLost;
import folkmoot.protocol.client.ClientReply.Unavailable;
import folkmoot.protocol.client.ClientReply.Unknown;
import folkmoot.protocol.client.HangingDisk;
import folkmoot.protocol.client.NodeStatus;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.entity.EntityRefusals;
import folkmoot.protocol.hold.HoldReplies;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/**
 * Decides the next step of one operation: send it to a node, wait, or answer the client. It is a
 * pure function; the time is a parameter.
 *
 * <p>Safety depends on two rules. A write without a sequence number is repeated only if the answer
 * to its last attempt says that nothing was applied. And if any attempt has no such answer, the
 * client is never told that the write was not applied.
 */
final class RetryPolicy {
  /** A held key is tried up to the deadline, but not so late that no answer could come. */
  static final long LAST_ATTEMPT_NANOS = Duration.ofMillis(150).toNanos();

  private final String self;
  private final GatewaySettings.Waits waits;
  private final RoundTrips roundTrips;

  RetryPolicy(String self, GatewaySettings.Waits waits, RoundTrips roundTrips) {
    this.self = self;
    this.waits = waits;
    this.roundTrips = roundTrips;
  }

  /**
   * The first attempt of a write goes to the leader, if it is known; all else begins at the engine
   * of this node.
   */
  NextAction begin(RequestState state, Optional<String> leader, long now) {
    return state.isWrite() && leader.isPresent()
        ? beginAt(state, leader.get(), now)
        : askHere(state, now);
  }

  /**
   * The first attempt goes to the engine of that node, if it may be asked; the next to this one.
   */
  NextAction beginAt(RequestState state, String first, long now) {
    boolean here = first.equals(self) || !state.mayForward();
    return here ? askHere(state, now) : askThere(state, first, now);
  }

  /**
   * Returns the state of a read that leaves for the only node that can answer it. It is due again
   * before its deadline if it may get lost: a link drops messages, and a node that has just started
   * drops those that are meant for its earlier start.
   */
  RequestState sentOnlyTo(RequestState state, String nodeId, long now) {
    // Each request of a check reads further, and a second order to discard would hit the new state.
    boolean isSentOnce =
        state.operation() instanceof Operation.Scan scan
            && ExportRequest.of(scan.range())
                .map(ExportRequest::purpose)
                .filter(purpose ->
                    purpose == ExportRequest.Purpose.CHECK
                        || purpose == ExportRequest.Purpose.DISCARD)
                .isPresent();
    if (nodeId.equals(self) || isSentOnce) return state.sent(state.deadline());
    long patience = roundTrips.forAttemptAt(nodeId, waits.readPatience()).toNanos();
    return state.sent(due(state, patience, false, now));
  }

  /** After the answer to the attempt that is out. */
  NextAction onReply(RequestState state, ClientReply reply, long now) {
    Invariants.check(state.asked(), "an answer meets an attempt that is out: %s", reply);
    switch (reply) {
      case NotLeader no -> {
        return turnedAway(state, no.served(), null, false, now);
      }
      case Unavailable no -> {
        return turnedAway(state, no.served(), no.reason(), false, now);
      }
      case DiskFull full -> {
        return turnedAway(state, full.served(), DiskFull.REASON, false, now);
      }
      // Nobody knows more of it in the time that is left.
      case Unknown no when !no.copies().isEmpty() -> {
        return new NextAction.Finish(new Answer.Replied(no));
      }
      // A read cannot be half applied, whatever the engine calls it.
      case Unknown no when state.isRepeatable() -> {
        return turnedAway(state, no.served(), no.reason(), state.isWrite(), now);
      }
      case SessionLost _ when !state.uncertain() -> {
        return new NextAction.NewSession(state);
      }
      case Overloaded over when state.uncertain() -> {
        return turnedAway(state, nobody(), "Limit reached: " + over.limit(), false, now);
      }
      case SeenLost _ when state.uncertain() -> {
        return new NextAction.Finish(new Answer.Timeout());
      }
      // The leader may not have heard yet of a type that this node has just begun to run.
      case Refused no
          when no.code().equals(EntityRefusals.UNKNOWN_TYPE) && state.tries().hops() == 1 -> {
        return askHere(state, now);
      }
      case Refused _ -> {
        Optional<Operation.Write> stronger = raised(state);
        if (stronger.isPresent()) return askHere(state.raised(stronger.get()), now);
        if (state.uncertain()) return new NextAction.Finish(new Answer.Timeout());
      }
      case ClientReply.Found _,
          ClientReply.Page _,
          ClientReply.Absent _,
          ClientReply.Written _,
          ClientReply.Counted _,
          ClientReply.Ran _,
          ClientReply.Undone _,
          ClientReply.Merged _,
          ClientReply.MergedPage _,
          ClientReply.Inspected _,
          ClientReply.EngineAnswer _,
          ClientReply.EntityAnswer _,
          Unknown _,
          Overloaded _,
          ClientReply.Conflict _,
          SessionLost _,
          SeenLost _,
          NodeStatus _ -> {}
    }
    return new NextAction.Finish(new Answer.Replied(reply));
  }

  /** When {@link RequestState#due()} has come. */
  NextAction onDue(RequestState state, long now) {
    if (now - state.deadline() >= 0) return new NextAction.Finish(atDeadline(state));
    if (!state.asked()) return askHere(state, now);
    Invariants.check(state.isRepeatable(), "a write without a place waits for its deadline");
    return askHere(state.repeated(), now);
  }

  /**
   * Gives up an attempt, and goes on as {@code next} says. A command may have ended or stalled its
   * host, so it goes to one more at most.
   *
   * @param asked the other node that has the attempt, if any has
   */
  NextAction leave(
      RequestState state, Optional<String> asked, Function<RequestState, NextAction> next) {
    if (asked.isEmpty() || !(state.operation() instanceof Operation.Ask)) return next.apply(state);
    RequestState left = state.leftBy(asked.get());
    return left.tries().silent().equals(asked)
        ? next.apply(left)
        : new NextAction.Finish(new Answer.Timeout());
  }

  /**
   * Another node leads than the one that was asked, which may be dead, or than was known: who leads
   * now is asked at once, if that does no harm.
   */
  NextAction onLeader(RequestState state, String leader, long now) {
    if (state.asked() && !state.isRepeatable()) return new NextAction.Backoff(state);
    RequestState again = state.asked() ? state.repeated() : state;
    return leader.equals(self) ? askHere(again, now) : askThere(again, leader, now);
  }

  private NextAction turnedAway(
      RequestState before, Served by, String reason, boolean isUncertain, long now) {
    boolean here = by.nodeId().equals(self);
    Served shown = here ? by : before.last().orElse(by);
    boolean isHeld = HoldReplies.KEY_HELD_REASON.equals(reason) && !before.uncertain();
    long giveUp =
        isHeld ? before.deadline() - LAST_ATTEMPT_NANOS : giveUp(before, isUncertain, now);
    Optional<String> hint = by.leaderId().filter(leader -> !leader.equals(by.nodeId()));
    // A node that only names the leader says nothing new about what the request waits for.
    Optional<String> awaited =
        reason == null && hint.isPresent() ? before.reason() : Optional.ofNullable(reason);
    RequestState state = before.turnedAway(shown, awaited, isUncertain, giveUp);
    if (!state.mayForward() && reason == null)
      return new NextAction.Finish(new Answer.NotTheLeader(by));
    boolean isDamaged = reason != null && DamagedCopy.isCauseOf(reason);
    if (isDamaged && (hint.isEmpty() || !state.mayForward()))
      return new NextAction.Finish(gaveUp(state));
    // The client can turn to another node at once, while this one would only ask its disk again.
    boolean hangs = reason != null && HangingDisk.isCauseOf(reason);
    if (hangs && !state.uncertain() && ((here && hint.isEmpty()) || !state.mayForward()))
      return new NextAction.Finish(gaveUp(state));
    if (hint.isPresent() && state.tries().hops() < waits.maxHops() && now - giveUp < 0) {
      if (hint.get().equals(self)) return askHere(state, now);
      if (state.mayForward()) return askThere(state, hint.get(), now);
    }
    return pauseOrGiveUp(state, now);
  }

  /** A write that may be applied is retried until the deadline: its client cannot do it safely. */
  private long giveUp(RequestState state, boolean isUncertain, long now) {
    if (isUncertain || state.uncertain()) return state.deadline();
    return state
        .retryUntil()
        .orElseGet(() -> earlier(state.deadline(), now + waits.leaderWait().toNanos()));
  }

  private NextAction pauseOrGiveUp(RequestState state, long now) {
    long pause = doubled(waits.retryPauseMin().toNanos(), state.tries().pauses());
    long wake = now + Math.min(pause, waits.retryPauseMax().toNanos());
    if (wake - state.retryUntil().orElseThrow() >= 0) return new NextAction.Finish(gaveUp(state));
    return new NextAction.Backoff(state.pausedUntil(wake));
  }

  private Answer atDeadline(RequestState state) {
    return state.asked() ? new Answer.Timeout() : gaveUp(state);
  }

  private Answer gaveUp(RequestState state) {
    if (state.uncertain()) return new Answer.Timeout();
    Served last = state.last().orElseGet(this::nobody);
    return state
        .reason()
        .<Answer>map(reason -> new Answer.CannotServe(reason, last))
        .orElseGet(() -> new Answer.NoLeader(last));
  }

  private Served nobody() {
    return new Served(self, Role.RECOVERING, Optional.empty());
  }

  private NextAction askHere(RequestState state, long now) {
    return new NextAction.SendLocal(
        state.sent(due(state, waits.readPatience().toNanos(), true, now)));
  }

  /**
   * An attempt is not repeated while its answer can still be on its way. The repetition of a hold
   * that was refused could lock the keys for nobody, and its own transaction would wait for them.
   */
  private NextAction askThere(RequestState state, String nodeId, long now) {
    Duration usual = state.isWrite() ? waits.writePatience() : waits.readPatience();
    long patience = roundTrips.forAttemptAt(nodeId, usual).toNanos();
    return new NextAction.SendRemote(state.sent(due(state, patience, false, now)), nodeId);
  }

  /**
   * Loses patience before the deadline where a second attempt does no harm. The engine of this node
   * always says what became of a write; another's may be dead.
   */
  private long due(RequestState state, long patience, boolean here, long now) {
    boolean waits = state.isWrite() && (here || !state.isRepeatable());
    // Such a scan may read many MiB, and a second one would only wait behind it.
    boolean stillRuns =
        here
            && state.operation() instanceof Operation.Scan scan
            && scan.range().content() == ScanRange.Content.KEYS;
    if (waits || stillRuns) return state.deadline();
    return earlier(state.deadline(), now + doubled(patience, state.tries().repeats()));
  }

  /** A default concern that the voters cannot meet becomes a majority. */
  private static Optional<Operation.Write> raised(RequestState state) {
    boolean may =
        state.request().defaultConcern()
            && state.operation() instanceof Operation.Write write
            && !(write.concern() instanceof WriteConcern.Majority);
    return may
        ? Optional.of(((Operation.Write) state.operation()).awaiting(new WriteConcern.Majority()))
        : Optional.empty();
  }

  private static long doubled(long first, int times) {
    return first << Math.min(times, 10);
  }

  private static long earlier(long one, long other) {
    return one - other <= 0 ? one : other;
  }
}
