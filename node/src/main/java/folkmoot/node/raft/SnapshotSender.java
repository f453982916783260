package folkmoot.node.raft;

import folkmoot.node.statemachine.StateMachine;
import folkmoot.node.store.CatchUpPlaces;
import folkmoot.node.transport.Delivery;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.DiskUse;
import folkmoot.protocol.raft.SnapshotMessage;
import folkmoot.protocol.raft.SnapshotMessage.FetchSnapshot;
import folkmoot.protocol.raft.SnapshotMessage.SnapshotChunk;
import folkmoot.protocol.raft.Voter;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Sends snapshots of this replica's state to whoever asks, a few at a time, whatever the role of
 * the replica (Raft §7). It reads from the disk, and so wants a thread of its own; the state
 * machine only opens what it reads and goes on.
 *
 * <p>A receiver that says nothing for long is forgotten, and so is its snapshot; if it asks again
 * it gets a new one.
 */
final class SnapshotSender {
  sealed interface Command {}

  /** Another replica asks. */
  record Asked(FetchSnapshot request) implements Command {}

  /** Damage has stopped the state machine. */
  record StateStopped() implements Command {}

  private record Opened(StateMachine.SnapshotOpened opened) implements Command {}

  /**
   * The link has not sent a chunk.
   *
   * @param request that the chunk answered
   */
  private record Unsent(FetchSnapshot request, int chunk, Delivery.Refusal refusal)
      implements Command {}

  /** The node may have room for the snapshot of this receiver now. */
  private record Woken(Voter receiver) implements Command {}

  /** Look for receivers that say nothing any more. */
  private record Look() implements Command {}

  /** So often it is looked within the timeout. */
  private static final int LOOKS = 4;

  /** A receiver, and what it last asked for; the snapshot comes when it is opened. */
  private static final class Receiver {
    final CatchUpPlaces.Place place;
    FetchSnapshot request;
    boolean isWaiting = true;
    OutgoingSnapshot snapshot;
    int looksSinceAsked;

    Receiver(FetchSnapshot request, CatchUpPlaces.Place place) {
      this.request = request;
      this.place = place;
    }
  }

  private final ActorContext<Command> context;
  private final RaftSettings settings;
  private final ActorRef<StateMachine.Command> stateMachine;
  private final ActorRef<Transport.Command> transport;
  private final CatchUpPlaces places;
  private final RaftReplica.NodeFacts facts;
  private final SnapshotMeters meters;
  private final ActorRef<StateMachine.SnapshotOpened> opened;
  private final SortedMap<Voter, Receiver> receivers = new TreeMap<>();
  private boolean hasState = true;
  private boolean isLookDue;

  private SnapshotSender(
      ActorContext<Command> context,
      RaftSettings settings,
      ActorRef<StateMachine.Command> stateMachine,
      ActorRef<Transport.Command> transport,
      CatchUpPlaces places,
      RaftReplica.NodeFacts facts,
      SnapshotMeters meters) {
    this.context = context;
    this.settings = settings;
    this.stateMachine = stateMachine;
    this.transport = transport;
    this.places = places;
    this.facts = facts;
    this.meters = meters;
    this.opened = context.messageAdapter(StateMachine.SnapshotOpened.class, Opened::new);
  }

  static Behavior<Command> create(
      RaftSettings settings,
      ActorRef<StateMachine.Command> stateMachine,
      ActorRef<Transport.Command> transport,
      CatchUpPlaces places,
      RaftReplica.NodeFacts facts,
      SnapshotMeters meters) {
    return Behaviors.setup(context -> {
      ActorRef<Transport.Received> asked =
          context.messageAdapter(
              Transport.Received.class, received -> new Asked((FetchSnapshot) received.message()));
      String channel = SnapshotMessage.channelOfSource(settings.group());
      transport.tell(new Transport.Register(channel, asked));
      return new SnapshotSender(context, settings, stateMachine, transport, places, facts, meters)
          .serving();
    });
  }

  private Behavior<Command> serving() {
    return Behaviors.receive(Command.class)
        .onAnyMessage(command ->
            switch (command) {
              case Asked asked -> onAsked(asked.request());
              case Opened report -> onOpened(report.opened());
              case Unsent unsent -> onUnsent(unsent);
              case Woken woken -> onWoken(woken);
              case StateStopped _ -> onStateStopped();
              case Look _ -> onLook();
            })
        .onSignal(PostStop.class, stopped -> onPostStop())
        .build();
  }

  private Behavior<Command> onAsked(FetchSnapshot request) {
    Receiver receiver = receivers.get(request.from());
    if (receiver == null || receiver.request.transfer() < request.transfer()) {
      begin(request);
    } else if (receiver.request.transfer() == request.transfer()) {
      receiver.request = request;
      receiver.looksSinceAsked = 0;
      if (receiver.isWaiting) openOrDelay(receiver);
      else if (receiver.snapshot != null) send(receiver);
    }
    return Behaviors.same();
  }

  private void begin(FetchSnapshot request) {
    forget(request.from());
    if (!hasState) {
      refuse(request, "the state here is damaged");
    } else if (request.next() > 0) {
      refuse(request, "what was begun is forgotten");
    } else if (receivers.size() >= settings.snapshots().transfers()) {
      refuse(request, "enough snapshots are on their way");
    } else {
      ActorRef<Command> self = context.getSelf();
      Runnable wake = () -> self.tell(new Woken(request.from()));
      Receiver receiver = new Receiver(request, places.placeFor(settings.group(), wake));
      receivers.put(request.from(), receiver);
      lookLater();
      openOrDelay(receiver);
    }
  }

  private Behavior<Command> onWoken(Woken woken) {
    Receiver receiver = receivers.get(woken.receiver());
    if (receiver != null && receiver.isWaiting) openOrDelay(receiver);
    return Behaviors.same();
  }

  private void openOrDelay(Receiver receiver) {
    FetchSnapshot request = receiver.request;
    receiver.isWaiting = !receiver.place.take(request.from().nodeId());
    if (receiver.isWaiting) tellDelayed(request, Math.max(1, request.leastIndex()));
    else stateMachine.tell(new StateMachine.OpenSnapshot(request.transfer(), opened));
  }

  private Behavior<Command> onOpened(StateMachine.SnapshotOpened report) {
    for (Receiver receiver : receivers.values()) {
      boolean waits =
          !receiver.isWaiting
              && receiver.snapshot == null
              && receiver.request.transfer() == report.token();
      if (!waits) continue;
      take(receiver, report);
      return Behaviors.same();
    }
    report.snapshot().close();
    return Behaviors.same();
  }

  private void take(Receiver receiver, StateMachine.SnapshotOpened report) {
    FetchSnapshot request = receiver.request;
    if (report.snapshot().point().index() < request.leastIndex()) {
      report.snapshot().close();
      forget(request.from());
      refuse(request, "the state here is not as far");
      return;
    }
    boolean readsSize = !facts.diskOf(request.from().nodeId()).equals(DiskUse.UNKNOWN);
    receiver.snapshot =
        new OutgoingSnapshot(settings, request.transfer(), report.snapshot(), readsSize);
    context
        .getLog()
        .info(
            "{}: sends a snapshot through {} to {}",
            settings.group(),
            receiver.snapshot.lastIndex(),
            request.from());
    send(receiver);
  }

  private void send(Receiver receiver) {
    FetchSnapshot request = receiver.request;
    ActorRef<Command> self = context.getSelf();
    for (SnapshotChunk chunk : receiver.snapshot.answer(request)) {
      int number = chunk.number();
      Delivery delivery =
          Delivery.once(List.of(request.transfer(), number))
              .whenRefused(refusal -> self.tell(new Unsent(request, number, refusal)));
      meters.sentBytes.add(chunk.bytes().length);
      transport.tell(new Transport.Send(request.from().nodeId(), chunk, delivery));
    }
    if (receiver.snapshot.isWholeThere()) meters.sent.add(1);
    if (receiver.snapshot.isDone()) forget(request.from());
  }

  /** A receiver that waits for its next chunk is told that it is late, or it would give up. */
  private Behavior<Command> onUnsent(Unsent unsent) {
    FetchSnapshot request = unsent.request();
    Receiver receiver = receivers.get(request.from());
    if (receiver == null
        || receiver.snapshot == null
        || receiver.request.transfer() != request.transfer()) return Behaviors.same();
    if (unsent.refusal() == Delivery.Refusal.NO_ROOM) receiver.snapshot.unsent(unsent.chunk());
    if (unsent.chunk() == request.next()) tellDelayed(request, receiver.snapshot.lastIndex());
    return Behaviors.same();
  }

  private void tellDelayed(FetchSnapshot request, long lastIndex) {
    transport.tell(
        new Transport.Send(
            request.from().nodeId(),
            new SnapshotMessage.SnapshotDelayed(
                settings.group(), settings.self(), request.transfer(), lastIndex)));
  }

  private void refuse(FetchSnapshot request, String reason) {
    context.getLog().info("{}: no snapshot for {}: {}", settings.group(), request.from(), reason);
    transport.tell(
        new Transport.Send(
            request.from().nodeId(),
            new SnapshotMessage.SnapshotRefused(
                settings.group(), settings.self(), request.transfer(), reason)));
  }

  private void lookLater() {
    if (isLookDue || receivers.isEmpty()) return;
    isLookDue = true;
    context.scheduleOnce(
        settings.snapshots().timeout().dividedBy(LOOKS), context.getSelf(), new Look());
  }

  private Behavior<Command> onLook() {
    isLookDue = false;
    lookLater();
    for (Voter peer : new TreeSet<>(receivers.keySet())) {
      Receiver receiver = receivers.get(peer);
      receiver.looksSinceAsked++;
      if (receiver.looksSinceAsked <= LOOKS) continue;
      context.getLog().info("{}: {} asks for its snapshot no more", settings.group(), peer);
      forget(peer);
    }
    return Behaviors.same();
  }

  private void forget(Voter peer) {
    Receiver receiver = receivers.remove(peer);
    if (receiver == null) return;
    receiver.place.release();
    if (receiver.snapshot != null) receiver.snapshot.close();
  }

  private Behavior<Command> onStateStopped() {
    hasState = false;
    new TreeSet<>(receivers.keySet()).forEach(this::forget);
    return Behaviors.same();
  }

  private Behavior<Command> onPostStop() {
    new TreeSet<>(receivers.keySet()).forEach(this::forget);
    return Behaviors.same();
  }
}
