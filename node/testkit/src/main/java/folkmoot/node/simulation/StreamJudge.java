package folkmoot.node.simulation;

import folkmoot.gateway.services.ServiceClient;
import folkmoot.gateway.services.StreamSubscription;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.stream.StreamEvent;
import folkmoot.protocol.stream.StreamKeys;
import folkmoot.protocol.stream.StreamRule;
import folkmoot.protocol.stream.SubscriptionRule;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Lets writers compete on two streams, while subscribers change their nodes. Numbers have no gaps,
 * each acknowledged event exists once where it was expected, and each subscriber gets each event
 * once, in order. After a recovery, no position comes twice, and the only gaps are the skipped
 * ranges.
 */
final class StreamJudge implements Workload {
  private static final List<String> STREAMS = List.of("a", "ab");

  private final ServicesWorld world;
  private final StreamRule rule;
  private final SubscriptionRule subscriptions;

  /** By the type of an event, which no other has: the version that it must have if it exists. */
  private final SortedMap<String, Long> versions = new TreeMap<>();

  private final SortedSet<String> acknowledged = new TreeSet<>();
  private final List<Subscriber> subscribers =
      List.of(new Subscriber(Optional.of(STREAMS.get(0))), new Subscriber(Optional.empty()));

  /** The type of the event that a writer or a subscriber has seen at each position. */
  private final SortedMap<Long, String> seen = new TreeMap<>();

  private int names;
  private int appendsAfterRecovery;

  StreamJudge(ServicesWorld world, ServiceRules rules) {
    this.world = world;
    this.rule = rules.streams();
    this.subscriptions = rules.subscriptions();
  }

  @Override
  public void start() {
    for (int writer = 0; writer < 3; writer++) append(STREAMS.get(writer % 2), 0);
    subscribers.forEach(Subscriber::connect);
  }

  private void append(String stream, long known) {
    if (world.isHealed() && (!isAfterLoss() || appendsAfterRecovery >= 6)) return;
    Optional<Long> expected = world.chance().nextInt(3) > 0 ? Optional.of(known) : Optional.empty();
    List<String> types =
        Stream.generate(() -> "event-" + ++names).limit(1 + world.chance().nextInt(3)).toList();
    expected.ifPresent(version -> expect(types, version));
    List<byte[]> events =
        types.stream().map(type -> StreamEvent.proposed(type, Counters.encode(1))).toList();
    world.write(
        Keyspace.SERVICES,
        rule.append(stream, expected, events),
        ran -> {
          long version =
              ran.map(done -> Counters.decode(done.results().get(0).value())).orElse(known);
          if (ran.filter(ClientReply.Ran::succeeded).isPresent()) {
            acknowledged.addAll(types);
            expect(types, version - types.size());
            world.count("append");
            judgePositions(types, ran.get());
          }
          world.within(world.chance().nextBoolean() ? 5 : 800, () -> append(stream, version));
        });
  }

  private boolean isAfterLoss() {
    return world.cluster().hasLostMajority();
  }

  private void judgePositions(List<String> types, ClientReply.Ran ran) {
    long position = Counters.decode(ran.results().get(1).value()) - types.size();
    for (String type : types) see(++position, type);
    if (world.isHealed()) appendsAfterRecovery++;
  }

  private void see(long position, String type) {
    String first = seen.computeIfAbsent(position, any -> type);
    if (isAfterLoss())
      world.log().check(first.equals(type), "recovery: %s has the position of %s", type, first);
  }

  private void expect(List<String> types, long after) {
    for (int at = 0; at < types.size(); at++) versions.putIfAbsent(types.get(at), after + at + 1);
  }

  /** Returns the committed events of a stream, or of all, in their order. */
  private List<StreamEvent> events(Optional<String> stream) {
    return stream.map(List::of).orElse(STREAMS).stream()
        .flatMap(name -> world.content(Keyspace.SERVICES, StreamKeys.events(name)).stream())
        .map(StreamEvent::of)
        .sorted(Comparator.comparingLong(StreamEvent::position))
        .toList();
  }

  @Override
  public List<String> unfinished() {
    return subscribers.stream()
        .filter(each -> each.received.size() < events(each.stream).size())
        .map(each -> "the subscriber of " + each.stream.orElse("all") + " lags")
        .toList();
  }

  @Override
  public void judge() {
    SortedMap<String, Long> lastVersions = new TreeMap<>();
    SortedSet<String> found = new TreeSet<>();
    for (StreamEvent event : events(Optional.empty())) {
      long version = lastVersions.merge(event.stream(), 1L, Long::sum);
      world
          .log()
          .check(
              found.add(event.type())
                  && event.position() == found.size()
                  && event.version() == version,
              "stream: %s is there twice, or after a gap",
              event.type());
      world
          .log()
          .check(
              versions.getOrDefault(event.type(), version) == version,
              "stream: %s has version %s, not %s",
              event.type(),
              version,
              versions.get(event.type()));
    }
    world.log().check(found.containsAll(acknowledged), "stream: an acknowledged event is lost");
    for (Subscriber each : subscribers)
      world
          .log()
          .check(
              each.received.equals(events(each.stream).stream().map(StreamEvent::type).toList()),
              "subscription: it got other events than the log has");
  }

  private final class Subscriber {
    private final Optional<String> stream;
    private final List<String> received = new ArrayList<>();
    private Optional<ActorRef<StreamSubscription.Command>> open = Optional.empty();

    private int connections;
    private long last;

    Subscriber(Optional<String> stream) {
      this.stream = stream;
    }

    void connect() {
      open.ifPresent(last -> last.tell(new StreamSubscription.Close()));
      open =
          world
              .anyClient()
              .map(client ->
                  world
                      .system()
                      .spawn(
                          StreamSubscription.create(
                              inAnyMode(client),
                              subscriptions,
                              stream,
                              new StreamSubscription.Start(last, 0, true, 0)),
                          "subscription-" + ++names));
      open.ifPresent(subscription ->
          subscription.tell(
              new StreamSubscription.Next(
                  world.system().spawn(reader(subscription), "subscriber-" + ++names))));
      world.within(3000, this::connect);
    }

    /** In a keyspace of streams, one scan reads positions and events. Both ways take turns. */
    private ServiceClient inAnyMode(ServiceClient client) {
      return ++connections % 2 == 0
          ? client
          : new ServiceClient(
              client.store(),
              client.watches(),
              client.keyspaces().group(world.group(Keyspace.SERVICES)));
    }

    private Behavior<StreamSubscription.Batch> reader(
        ActorRef<StreamSubscription.Command> subscription) {
      return Behaviors.receive((context, batch) -> {
        if (!open.equals(Optional.of(subscription))) return Behaviors.same();
        for (StreamEvent event : batch.events()) {
          received.add(event.type());
          long number = stream.isPresent() ? event.version() : event.position();
          see(event.position(), event.type());
          boolean skips =
              isAfterLoss()
                  && batch.skipped().stream()
                      .anyMatch(range ->
                          range.end() == number - 1
                              && (range.last() == last || range.isLost(last)));
          if (skips) world.count("positions_skipped");
          world
              .log()
              .check(
                  number == last + 1 || skips,
                  "%s: event %s comes as number %s",
                  isAfterLoss() ? "recovery" : "subscription",
                  number,
                  last + 1);
          last = number;
        }
        subscription.tell(new StreamSubscription.Next(context.getSelf()));
        return Behaviors.same();
      });
    }
  }
}
