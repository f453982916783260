package folkmoot.node.watch;

import folkmoot.node.statemachine.StateMachine;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.Internal;
import folkmoot.protocol.client.HangingDisk;
import folkmoot.protocol.client.WatchReply;
import folkmoot.protocol.client.WatchReply.Reason;
import folkmoot.protocol.client.WatchRequest;
import folkmoot.protocol.heap.Heap;
import folkmoot.protocol.heap.Share;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.watch.WatchMessage;
import folkmoot.protocol.watch.WatchRules;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Supervises the watches of one node. Each client has a {@link Watch}. Each group has a {@link
 * ChangeFeed} if this node has a replica of it, else a {@link RemoteFeed}. The number of watches is
 * limited.
 *
 * <p>Every replica can serve a watch, whether it leads or not, because only committed entries are
 * applied.
 */
public final class Watches {
  /** What it is told. */
  public sealed interface Command {}

  /** What a gateway asks. */
  public record Asked(WatchRequest request) implements Command {}

  /** There is nothing to watch in this group any more: its keyspace was dropped. */
  public record GroupIsGone(String group) implements Command {}

  /** These nodes keep a group now. */
  public record GroupMoved(String group, SortedSet<String> nodes) implements Command {}

  /** This call to the disk of the node hangs, so its copies get no changes; empty if none does. */
  public record DiskHangs(Optional<String> call) implements Command {}

  private record Heard(Transport.Received received) implements Command {}

  private record StateMachineEnded(String group) implements Command {}

  /**
   * This is the state machine of a group from now on; when it ends, so do those who watch it.
   *
   * @param parentVersion a child of a split has no records before this version, so no watch begins
   *     there
   */
  public record Serves(
      String group, ActorRef<StateMachine.Command> stateMachine, @Internal long parentVersion)
      implements Command {
    @Internal
    public Serves {}

    public Serves(String group, ActorRef<StateMachine.Command> stateMachine) {
      this(group, stateMachine, 0);
    }
  }

  /** Who has the values that merge of this node; told once. */
  public record ServesMerging(Consumer<CrdtFeed.Request> feed) implements Command {}

  /** What there is of a group. */
  private record Source(
      ActorRef<StateMachine.Command> stateMachine, ActorRef<ChangeFeed.Command> feed) {}

  /**
   * What a node's watches are told once.
   *
   * @param nodeId of this node
   * @param firstNumber no number from there on was ever used by an earlier start of this node
   */
  public record Dependencies(
      String nodeId, long firstNumber, ActorRef<Transport.Command> transport, Heap heap) {}

  /** A watch, and what it is of. */
  private record Begun(
      ActorRef<Watch.Command> watch, ActorRef<WatchReply> client, SortedSet<String> groups) {
    void end(Reason reason) {
      watch.tell(new Watch.End(reason));
    }
  }

  private static final String NOT_YET = "This node does not have the data yet";
  private static final String WATCH = "watch-";
  private static final String READER = "reader-";

  /** Questions of other nodes that are answered at a time, for each watch that may be open here. */
  private static final int READERS = 4;

  private final ActorContext<Command> context;
  private final WatchSettings settings;
  private final WatchRules rules;
  private final WatchMeters meters;
  private final FairMemoryBudget roomOfClients;
  private final MemoryBudget heldOfGroups;
  private final Dependencies dependencies;
  private final SortedMap<String, Source> sources = new TreeMap<>();

  /** For groups that are kept elsewhere, as long as somebody watches them here. */
  private final SortedMap<String, ActorRef<RemoteFeed.Command>> remotes = new TreeMap<>();

  private final SortedMap<Long, Begun> watches = new TreeMap<>();
  private final AtomicLong numbers;
  private Optional<Consumer<CrdtFeed.Request>> merging = Optional.empty();
  private int readers;
  private boolean isStopping;
  private Optional<String> hangingCall = Optional.empty();

  private Watches(
      ActorContext<Command> context,
      Dependencies dependencies,
      WatchSettings settings,
      WatchRules rules,
      Meters meters) {
    this.context = context;
    this.dependencies = dependencies;
    this.numbers = new AtomicLong(dependencies.firstNumber());
    this.settings = settings;
    this.rules = rules;
    this.meters = new WatchMeters(meters);
    this.roomOfClients =
        new FairMemoryBudget(
            dependencies.heap().account(Share.UNSENT_CHANGES).limitTo(settings.heldBytes()));
    this.heldOfGroups =
        new MemoryBudget(
            dependencies.heap().account(Share.RECENT_CHANGES).limitTo(settings.heldBytes()));
  }

  /**
   * @param rules by which it is decided what a watcher is told
   */
  public static Behavior<Command> create(
      Dependencies dependencies, WatchSettings settings, WatchRules rules, Meters meters) {
    return Behaviors.setup(
        context -> new Watches(context, dependencies, settings, rules, meters).serving());
  }

  private Behavior<Command> serving() {
    ActorRef<Transport.Received> ear = context.messageAdapter(Transport.Received.class, Heard::new);
    dependencies.transport().tell(new Transport.Register(WatchMessage.CHANNEL, ear));
    return Behaviors.receive(Command.class)
        .onAnyMessage(command ->
            switch (command) {
              case Asked asked -> onAsked(asked);
              case Serves serves -> onServes(serves);
              case ServesMerging merging -> onServesMerging(merging);
              case GroupMoved moved -> onMoved(moved);
              case GroupIsGone gone -> onGone(gone);
              case DiskHangs hangs -> onDiskHangs(hangs);
              case Heard heard -> onHeard(heard.received());
              case StateMachineEnded ended -> onStateMachineEnded(ended);
            })
        .onSignal(ChildFailed.class, Watches::onFailed)
        .onSignal(Terminated.class, this::onEnded)
        .build();
  }

  private Behavior<Command> onAsked(Asked asked) {
    switch (asked.request()) {
      case WatchRequest.Open open ->
          outOfService()
              .or(() -> refusal(open))
              .ifPresentOrElse(why -> refuse(open.replyTo(), why), () -> begin(open));
      case WatchRequest.OpenMerging open ->
          outOfService()
              .or(this::refusal)
              .ifPresentOrElse(why -> refuse(open.replyTo(), why), () -> begin(open));
      case WatchRequest.Abandon abandon -> {
        for (Begun begun : watches.values())
          if (begun.client().equals(abandon.replyTo()))
            begun.watch().tell(new Watch.Asked(new WatchRequest.Close()));
      }
      case WatchRequest.EndAll _ -> {
        isStopping = true;
        watches.values().forEach(begun -> begun.end(Reason.STOPPING));
      }
    }
    return Behaviors.same();
  }

  private void refuse(ActorRef<WatchReply> client, WatchReply.Refused why) {
    meters.refused(why);
    client.tell(why);
  }

  /** Clients would take the silence for a time without changes, and stay with this node. */
  private Behavior<Command> onDiskHangs(DiskHangs news) {
    hangingCall = news.call();
    if (hangingCall.isPresent()) watches.values().forEach(begun -> begun.end(Reason.CLOSED));
    return Behaviors.same();
  }

  private Optional<WatchReply.Refused> outOfService() {
    Optional<String> reason =
        isStopping
            ? Optional.of("This node is about to stop")
            : hangingCall.map(HangingDisk::reason);
    return reason.map(WatchReply.Unavailable::new);
  }

  private Optional<WatchReply.Refused> refusal() {
    if (merging.isEmpty()) return Optional.of(new WatchReply.Unavailable(NOT_YET));
    return tooMany();
  }

  private Optional<WatchReply.Refused> tooMany() {
    return watches.size() >= settings.most()
        ? Optional.of(new WatchReply.TooMany(settings.most()))
        : Optional.empty();
  }

  private Optional<WatchReply.Refused> refusal(WatchRequest.Open open) {
    boolean isOther =
        open.seen()
            .filter(seen -> !seen.groups().keySet().equals(open.groups().keySet()))
            .isPresent();
    if (isOther) return Optional.of(new WatchReply.OfAnother());
    if (open.groups().keySet().stream().anyMatch(group -> isNowhere(group, open)))
      return Optional.of(new WatchReply.Unavailable(NOT_YET));
    return tooMany();
  }

  private boolean isNowhere(String group, WatchRequest.Open open) {
    return !sources.containsKey(group) && elsewhere(group, open).isEmpty();
  }

  private SortedSet<String> elsewhere(String group, WatchRequest.Open open) {
    SortedSet<String> nodes = new TreeSet<>(open.groups().get(group));
    nodes.remove(dependencies.nodeId());
    return nodes;
  }

  private void begin(WatchRequest.Open open) {
    SortedMap<String, ActorRef<Feed.Request>> feeds = new TreeMap<>();
    for (String group : open.groups().keySet()) feeds.put(group, feed(group, open));
    begin(place -> RaftWatch.create(place, open, feeds), open.replyTo(), open.groups().keySet());
  }

  private void begin(WatchRequest.OpenMerging open) {
    begin(
        place -> CrdtWatch.create(place, open, merging.get()),
        open.replyTo(),
        Collections.singleton(open.group()));
  }

  private void begin(
      Function<Watch.Dependencies, Behavior<Watch.Command>> create,
      ActorRef<WatchReply> client,
      Collection<String> groups) {
    long number = numbers.incrementAndGet();
    Watch.Dependencies place = new Watch.Dependencies(number, settings, meters, roomOfClients);
    ActorRef<Watch.Command> watch = context.spawn(create.apply(place), WATCH + number);
    context.watch(watch);
    watches.put(number, new Begun(watch, client, new TreeSet<>(groups)));
    meters.open(watches.size());
  }

  private ActorRef<Feed.Request> feed(String group, WatchRequest.Open open) {
    Source here = sources.get(group);
    return here != null ? here.feed().narrow() : remote(group, elsewhere(group, open)).narrow();
  }

  private ActorRef<RemoteFeed.Command> remote(String group, SortedSet<String> nodes) {
    return remotes.computeIfAbsent(
        group,
        first -> {
          RemoteFeed.Dependencies others =
              new RemoteFeed.Dependencies(
                  group, nodes, dependencies.transport(), numbers::incrementAndGet);
          ActorRef<RemoteFeed.Command> remote =
              context.spawn(
                  RemoteFeed.create(others, rules), "remote-" + numbers.incrementAndGet());
          context.watch(remote);
          return remote;
        });
  }

  // ---- where the changes come from

  private Behavior<Command> onServes(Serves serves) {
    end(serves.group());
    context.watchWith(serves.stateMachine(), new StateMachineEnded(serves.group()));
    ActorRef<ChangeFeed.Command> feed =
        context.spawn(
            ChangeFeed.create(serves, rules, settings.batchBytes(), heldOfGroups),
            "feed-" + numbers.incrementAndGet());
    context.watch(feed);
    sources.put(serves.group(), new Source(serves.stateMachine(), feed));
    return Behaviors.same();
  }

  private Behavior<Command> onServesMerging(ServesMerging serves) {
    merging = Optional.of(serves.feed());
    return Behaviors.same();
  }

  private Behavior<Command> onMoved(GroupMoved moved) {
    ActorRef<RemoteFeed.Command> remote = remotes.get(moved.group());
    if (remote == null) return Behaviors.same();
    List<String> others = new ArrayList<>(moved.nodes());
    others.remove(dependencies.nodeId());
    if (others.isEmpty()) close(moved.group());
    else remote.tell(new RemoteFeed.Moved(others));
    return Behaviors.same();
  }

  private Behavior<Command> onStateMachineEnded(StateMachineEnded ended) {
    end(ended.group());
    return Behaviors.same();
  }

  private Behavior<Command> onGone(GroupIsGone gone) {
    close(gone.group());
    return Behaviors.same();
  }

  /** There is no more to come of this group, or what comes comes from elsewhere. */
  private void end(String group) {
    Source source = sources.remove(group);
    if (source == null) return;
    context.unwatch(source.stateMachine());
    context.stop(source.feed());
    close(group);
  }

  private void close(String group) {
    for (Begun begun : watches.values()) {
      if (begun.groups().contains(group)) begun.end(Reason.CLOSED);
    }
  }

  private Behavior<Command> onEnded(Terminated ended) {
    String name = ended.getRef().path().name();
    if (name.startsWith(READER)) readers--;
    if (name.startsWith(WATCH)) {
      watches.remove(Long.parseLong(name.substring(WATCH.length())));
      meters.open(watches.size());
      remotes.entrySet().removeIf(this::isUnused);
    }
    return Behaviors.same();
  }

  private boolean isUnused(Map.Entry<String, ActorRef<RemoteFeed.Command>> remote) {
    for (Begun begun : watches.values()) {
      if (begun.groups().contains(remote.getKey())) return false;
    }
    context.stop(remote.getValue());
    return true;
  }

  // ---- other nodes

  private Behavior<Command> onHeard(Transport.Received received) {
    if (received.message() instanceof WatchMessage.Answer answer) {
      ActorRef<RemoteFeed.Command> remote = remotes.get(answer.group());
      if (remote != null) remote.tell(new RemoteFeed.Heard(answer));
    } else if (received.message() instanceof WatchMessage.Question question) {
      answer(question, received.fromAddress());
    }
    return Behaviors.same();
  }

  private void answer(WatchMessage.Question question, String toAddress) {
    Source source = sources.get(question.group());
    if (source == null || outOfService().isPresent() || readers >= READERS * settings.most()) {
      WatchMessage refused = new WatchMessage.Refused(question.group(), question.number());
      dependencies.transport().tell(new Transport.SendTo(toAddress, refused));
      return;
    }
    long number = numbers.incrementAndGet();
    Reader.Asked asked =
        new Reader.Asked(
            number, question, toAddress, source.feed().narrow(), dependencies.transport());
    context.watch(context.spawn(Reader.create(asked), READER + number));
    readers++;
  }

  private static Behavior<Command> onFailed(ChildFailed failed) {
    throw new IllegalStateException(failed.getRef().path().name() + " failed", failed.cause());
  }
}
