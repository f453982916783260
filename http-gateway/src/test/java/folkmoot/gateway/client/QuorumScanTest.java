package folkmoot.gateway.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.Answer;
import folkmoot.gateway.CountedHeap;
import folkmoot.gateway.FakeCatalog;
import folkmoot.gateway.Gateway;
import folkmoot.gateway.KeyspaceCache;
import folkmoot.gateway.RoundTrips;
import folkmoot.gateway.hold.Coordinator;
import folkmoot.gateway.routes.common.QuorumItems;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.ScanRange.Item;
import folkmoot.protocol.engine.ScanQuorum;
import folkmoot.protocol.hold.HoldRules;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.split.SplitRules;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.junit.jupiter.api.Test;

/** Each write is on two of three replicas, and the replicas answer in any order. */
class QuorumScanTest {
  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private static final ScanQuorum QUORUM =
      new ScanQuorum("quorum", "quorum", reach -> reach.members().size() >= 2);

  private final TestInbox<Gateway.Command> gateway = TestInbox.create();
  private final StoreClient store =
      new StoreClient(
          "n1",
          gateway.getRef(),
          new KeyspaceCache(FakeCatalog.TYPES),
          new FanOutBudget(8, CountedHeap.smallest()),
          new Coordinator(HoldRules.STANDARD, SplitRules.STANDARD, () -> 0, RoundTrips.NONE, 1));
  private final Keyspace keyspace =
      new Keyspace(
          "users",
          1,
          new KeyspaceSettings("quorum", 3, 1, new TreeSet<>()),
          List.of(
              new Keyspace.Group(
                  "users.1.0",
                  new TreeSet<>(NODES.stream().map(node -> new Voter(node, "d")).toList()))));

  private final NavigableMap<String, Item> acknowledged = new TreeMap<>();
  private final Map<String, NavigableMap<String, Item>> replicas = new TreeMap<>();
  private List<String> silent = List.of();

  @Test
  void thePagesHaveExactlyTheAcknowledgedKeys() {
    for (int seed = 0; seed < 300; seed++) {
      Random random = new Random(seed);
      write(random);
      silent = NODES.subList(0, random.nextInt(2));
      boolean reverse = random.nextBoolean();
      int limit = 1 + random.nextInt(8);
      List<Item> found = new ArrayList<>();
      for (boolean more = true; more; ) {
        Optional<String> after =
            found.isEmpty() ? Optional.empty() : Optional.of(found.getLast().key());
        Answer.Merged page = (Answer.Merged) scan(range(after, limit, reverse), random);
        assertThat(page.items()).hasSizeBetween(page.more() ? 1 : 0, limit);
        found.addAll(page.items());
        more = page.more();
      }
      assertThat(found)
          .as("seed " + seed)
          .containsExactlyElementsOf((reverse ? acknowledged.reversed() : acknowledged).values());
    }
  }

  @Test
  void oneReplicaIsNotEnough() {
    write(new Random(1));
    silent = NODES.subList(1, 3);
    assertThat(scan(range(Optional.empty(), 5, false), new Random(1)))
        .isInstanceOf(Answer.CannotServe.class);
  }

  private void write(Random random) {
    acknowledged.clear();
    NODES.forEach(node -> replicas.put(node, new TreeMap<>()));
    for (long version = 1; version <= 60; version++) {
      Item item = new Item("k" + random.nextInt(20), version, Counters.encode(version));
      List<NavigableMap<String, Item>> copies = new ArrayList<>(replicas.values());
      if (random.nextBoolean()) copies.remove(random.nextInt(3));
      copies.add(acknowledged);
      boolean deletes = random.nextBoolean();
      for (NavigableMap<String, Item> copy : copies)
        if (deletes) copy.remove(item.key());
        else copy.put(item.key(), item);
    }
  }

  private static ScanRange range(Optional<String> after, int limit, boolean reverse) {
    return new ScanRange("", after, limit, 1 << 20)
        .within(new ScanRange.Bounds("", Optional.empty(), reverse, ScanRange.Content.VALUES));
  }

  private Answer scan(ScanRange range, Random random) {
    List<Answer> answers = new ArrayList<>();
    store.scanReplicas(
        keyspace,
        new Operation.Scan(range, ReadLevel.EVENTUAL),
        QUORUM,
        new QuorumItems(),
        RequestOptions.of(Duration.ofSeconds(5)),
        answers::add);
    while (gateway.hasMessages()) {
      List<Gateway.Command> round = new ArrayList<>(gateway.getAllReceived());
      Collections.shuffle(round, random);
      for (Gateway.Command command : round)
        if (command instanceof Gateway.SubmitAt scan) scan.answer().accept(page(scan));
        else if (command instanceof Gateway.Submit read) read.answer().accept(value(read));
    }
    assertThat(answers).hasSize(1);
    return answers.getFirst();
  }

  private Answer page(Gateway.SubmitAt scan) {
    if (silent.contains(scan.nodeId())) return new Answer.Timeout();
    ScanRange range = ((Operation.Scan) scan.read()).range();
    NavigableMap<String, Item> all = replicas.get(scan.nodeId());
    if (range.reverse()) all = all.reversed();
    if (range.after().isPresent()) all = all.tailMap(range.after().get(), false);
    List<Item> items = all.values().stream().limit(range.limit()).toList();
    return new Answer.Replied(
        new ClientReply.Page(
            0, items, all.size() > items.size(), 0, ReadLevel.EVENTUAL, served(scan.nodeId())));
  }

  private Answer value(Gateway.Submit read) {
    Item item = acknowledged.get(((Operation.EngineCall) read.operation()).key());
    String json =
        item == null
            ? "{}"
            : "{\"value\":" + item.version() + ",\"version\":" + item.version() + "}";
    return new Answer.Replied(
        new ClientReply.EngineAnswer(
            0, item == null ? 404 : 200, new TreeMap<>(), json.getBytes(UTF_8), served("n2")));
  }

  private static ClientReply.Served served(String node) {
    return new ClientReply.Served(node, Role.PEER, Optional.empty());
  }
}
