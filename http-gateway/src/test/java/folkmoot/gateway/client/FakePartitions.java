package folkmoot.gateway.client;

import folkmoot.gateway.Answer;
import folkmoot.gateway.CountedHeap;
import folkmoot.gateway.FakeCatalog;
import folkmoot.gateway.Gateway;
import folkmoot.gateway.KeyspaceCache;
import folkmoot.gateway.RoundTrips;
import folkmoot.gateway.hold.Coordinator;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.ScanRange.Item;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.hold.HoldRules;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.split.SplitRules;
import folkmoot.protocol.token.Point;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;

/** Stands in for the gateway and the partitions of one keyspace, with a manual clock. */
final class FakePartitions {
  private static final ClientReply.Served SERVED =
      new ClientReply.Served("node-1", Role.LEADER, Optional.empty());

  final Keyspace keyspace;
  final StoreClient store;
  Duration now = Duration.ZERO;
  int steps;
  int mostInFlight;

  /** Selects the operations that wait until the test changes this field. */
  Predicate<Gateway.Submit> hangs = any -> false;

  private final TestInbox<Gateway.Command> gateway = TestInbox.create();
  private final Map<String, SortedMap<String, Item>> groups = new HashMap<>();
  private long index;

  FakePartitions(int partitions, int budget) {
    var voters = new TreeSet<>(List.of(new Voter("node-1", "d")));
    keyspace =
        new Keyspace(
            "wide",
            1,
            new KeyspaceSettings("raft", 1, partitions, new TreeSet<>()),
            IntStream.range(0, partitions)
                .mapToObj(number -> new Keyspace.Group("wide.1." + number, voters))
                .toList());
    store =
        new StoreClient(
            "node-1",
            gateway.getRef(),
            new KeyspaceCache(FakeCatalog.TYPES),
            new FanOutBudget(budget, CountedHeap.smallest()),
            new Coordinator(
                HoldRules.STANDARD, SplitRules.STANDARD, () -> now.toNanos(), RoundTrips.NONE, 1));
  }

  SortedMap<String, Item> keys(String group) {
    return groups.computeIfAbsent(group, first -> new TreeMap<>());
  }

  void put(String group, String key, byte[] value) {
    keys(group).put(key, new Item(key, ++index, value));
  }

  void putEverywhere(String key, byte[] value) {
    keyspace.groups().forEach(group -> put(group.id(), key, value));
  }

  void answerAll(Duration latency) {
    while (gateway.hasMessages()) answerRound(latency);
  }

  /** Answers the requests so far. A request times out if it has less time than the latency. */
  void answerRound(Duration latency) {
    Duration began = now;
    List<Gateway.Command> round = gateway.getAllReceived();
    mostInFlight = Math.max(mostInFlight, round.size());
    for (Gateway.Command command : round) {
      if (command instanceof Gateway.Run run) run.task().run();
      else if (hangs.test((Gateway.Submit) command)) gateway.getRef().tell(command);
      else answer((Gateway.Submit) command, began, latency);
    }
  }

  private void answer(Gateway.Submit asked, Duration began, Duration latency) {
    steps++;
    boolean isLate = asked.timeout().compareTo(latency) < 0;
    now = began.plus(isLate ? asked.timeout() : latency);
    asked.answer().accept(isLate ? new Answer.Timeout() : new Answer.Replied(reply(asked)));
  }

  private ClientReply reply(Gateway.Submit asked) {
    String group = asked.group();
    return switch (asked.operation()) {
      case Operation.Read read when !keys(group).containsKey(read.key()) ->
          new ClientReply.Absent(0, SERVED);
      case Operation.Read read -> {
        Item item = item(group, read.key());
        yield new ClientReply.Found(0, item.value(), item.version(), ReadLevel.STRONG, SERVED);
      }
      case Operation.Scan scan -> page(scan(group, scan.range()));
      case Operation.Transact all ->
          new ClientReply.Ran(
              0,
              run(group, all.transaction()),
              List.of(),
              index,
              1,
              Point.NONE,
              SERVED,
              Optional.empty());
      default -> throw new IllegalArgumentException(asked.toString());
    };
  }

  private ClientReply page(List<Item> items) {
    return new ClientReply.Page(0, items, false, index, ReadLevel.STRONG, SERVED);
  }

  private List<Item> scan(String group, ScanRange range) {
    return keys(group).tailMap(range.from()).values().stream()
        .takeWhile(item -> item.key().startsWith(range.prefix()))
        .toList();
  }

  private Item item(String group, String key) {
    return keys(group).getOrDefault(key, new Item(key, 0, new byte[0]));
  }

  private boolean run(String group, Transaction transaction) {
    if (!transaction.compare().stream().allMatch(each -> holds(each, item(group, each.key()))))
      return false;
    for (Step step : transaction.then())
      switch (step) {
        case Step.Put put -> put(group, put.key(), put.value());
        case Step.Increment add -> {
          long sum = Counters.decode(item(group, add.key()).value()) + add.by();
          put(group, add.key(), Counters.encode(sum));
        }
        default -> throw new IllegalArgumentException(step.toString());
      }
    return true;
  }

  private static boolean holds(Comparison comparison, Item item) {
    boolean exists = item.version() > 0;
    if (comparison.value().isPresent() && !exists)
      return comparison.relation() == Comparison.Relation.NE;
    long order =
        comparison
            .value()
            .map(value -> Counters.decode(item.value()) - Counters.decode(value))
            .orElse(item.version() - comparison.version().orElse(0L));
    return switch (comparison.relation()) {
      case EQ -> order == 0;
      case NE -> order != 0;
      case LT -> order < 0;
      case LE -> order <= 0;
      case GT -> order > 0;
      case GE -> order >= 0;
      case EXISTS -> exists;
      case ABSENT -> !exists;
    };
  }
}
