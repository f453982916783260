package folkmoot.gateway;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.heap.Share;
import folkmoot.protocol.hold.HoldReplies;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Holds writes back until they can set out: until the session of their group is open, and until
 * there is room for the results of a transaction that reads.
 */
final class WaitingWrites {
  private static final Answer NO_ROOM =
      new Answer.Replied(ClientReply.Overloaded.of(0, Share.TRANSACTION_RESULTS));

  /** A reader that sets out with less time left would only end with an unknown outcome. */
  private static final long LAST_START_NANOS = Duration.ofMillis(500).toNanos();

  private final Duration maxTimeout;
  private final int maxWaitingReaders;
  private final ResultRoom room;
  private final Flights flights;
  private final LongSupplier nanoClock;
  private final Runnable wakeLater;

  /** Over all groups. */
  private int waiting;

  WaitingWrites(
      GatewaySettings settings,
      ResultRoom room,
      Flights flights,
      LongSupplier nanoClock,
      Runnable wakeLater) {
    this.maxTimeout = settings.waits().maxTimeout();
    this.maxWaitingReaders = Math.max(1, settings.limits().maxInFlight() / 2);
    this.room = room;
    this.flights = flights;
    this.nanoClock = nanoClock;
    this.wakeLater = wakeLater;
  }

  int size() {
    return waiting;
  }

  /** Sets out when there is room for its results. The readers leave places for other requests. */
  void enterAsReader(RequestState state, PendingRequest.Client client, long now) {
    if (waiting >= maxWaitingReaders && !room.isFreeFor(client.group())) {
      flights.finish(client.answer(), NO_ROOM);
      return;
    }
    waiting++;
    room.add(new PendingRequest(state, client, Optional.empty()));
    startReaders(now);
    wakeLater.run();
  }

  void startReaders(long now) {
    for (var next = room.next(); next.isPresent(); next = room.next()) {
      waiting--;
      PendingRequest reader = next.get();
      PendingRequest.Client client = reader.client();
      enter(
          reader.journey(),
          new PendingRequest.Client(
              client.group(),
              client.key(),
              client.arrivedNanos(),
              client.seen(),
              client.trace(),
              answer -> onReaderEnded(reader, answer)),
          now);
    }
  }

  /** A reader whose key is held goes behind the others, which may need other keys. */
  private void onReaderEnded(PendingRequest reader, Answer answer) {
    ReadingTransactions readers = reader.client().group().readers();
    room.release(reader);
    if (answer instanceof Answer.CannotServe refusal
        && refusal.reason().equals(HoldReplies.KEY_HELD_REASON)
        && readers.hasWaiting()
        && reader.journey().deadline() - nanoClock.getAsLong() > RetryPolicy.LAST_ATTEMPT_NANOS) {
      waiting++;
      room.add(reader);
    } else {
      reader.client().answer().accept(answer);
    }
  }

  void refuseReaders(GroupState group, Predicate<PendingRequest> which, Answer answer) {
    for (PendingRequest refused : group.readers().remove(which)) {
      waiting--;
      flights.finish(refused.client().answer(), answer);
    }
  }

  /** Sets out, with a place in the session if it may be asked again, elsewhere. */
  void enter(RequestState state, PendingRequest.Client client, long now) {
    GroupState group = client.group();
    if (!isLogged(state) || !state.mayForward() || isProvisional(state, client)) {
      flights.begin(state, client, group.leader(), now);
    } else if (group.session().isOpen()) {
      RequestState placed = state.at(Optional.of(group.session().next()));
      flights.begin(placed, client, group.leader(), now);
    } else {
      waiting++;
      group.await(new PendingRequest(state, client, Optional.empty()));
      wakeLater.run();
      openSession(group, now);
    }
  }

  /** An update of a CRDT goes through no log, so it needs no session. */
  private static boolean isLogged(RequestState state) {
    return state.operation() instanceof Operation.Write;
  }

  /**
   * True if it may be answered before the log has decided it. It has no place in the session, so
   * there is no second attempt: what the first one came to is not remembered in time.
   */
  private static boolean isProvisional(RequestState state, PendingRequest.Client client) {
    Operation operation = state.operation();
    boolean sets =
        operation instanceof Operation.Put
            || operation instanceof Operation.PutFor
            || operation instanceof Operation.PutAll;
    return sets
        && client.key().isEmpty()
        && ((Operation.Write) operation).concern().mayBeProvisional();
  }

  private void openSession(GroupState group, long now) {
    if (!group.begins()) return;
    RequestState state =
        RequestState.begin(
            new Operation.OpenSession(new WriteConcern.Majority()),
            false,
            true,
            now + maxTimeout.toNanos());
    Consumer<Answer> opened = answer -> onSession(group, answer);
    PendingRequest.Client nobody = new PendingRequest.Client(group, opened);
    flights.begin(state, nobody, group.leader(), now);
  }

  /** If no node can open a session, the waiting writes get the same refusal. */
  private void onSession(GroupState group, Answer answer) {
    List<PendingRequest> due = takeOut(group);
    long now = nanoClock.getAsLong();
    ClientReply reply = answer instanceof Answer.Replied replied ? replied.reply() : null;
    boolean nobodyCan =
        reply instanceof ClientReply.Overloaded
            || answer instanceof Answer.NoLeader
            || answer instanceof Answer.CannotServe;
    if (reply instanceof ClientReply.Written opened) group.session().opened(opened.version());
    for (PendingRequest pending : due) {
      if (group.session().isOpen()) enter(pending.journey(), pending.client(), now);
      else if (nobodyCan) flights.finish(pending.client().answer(), answer);
      else flights.begin(pending.journey(), pending.client(), group.leader(), now);
    }
  }

  /** Takes out the writes that wait for a session. */
  List<PendingRequest> takeOut(GroupState group) {
    List<PendingRequest> due = group.ends();
    waiting -= due.size();
    return due;
  }

  /** Ends the waits whose time is over. */
  void endOverdue(List<GroupState> groups, long now) {
    for (GroupState group : groups) {
      refuseReaders(group, reader -> isTooLate(reader, now), NO_ROOM);
      List<PendingRequest> late = group.overdue(now);
      waiting -= late.size();
      for (PendingRequest pending : late) flights.onOverdue(pending, now);
    }
    startReaders(now);
  }

  private static boolean isTooLate(PendingRequest reader, long now) {
    long deadline = reader.journey().deadline();
    long timeout = deadline - reader.client().arrivedNanos();
    return deadline - now <= Math.min(LAST_START_NANOS, timeout / 4);
  }
}
