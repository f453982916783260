package folkmoot.node.simulation;

import static folkmoot.node.simulation.SplitStoryCluster.MAJORITY;
import static folkmoot.node.simulation.SplitStoryCluster.OPTIONS;
import static folkmoot.node.simulation.SplitStoryCluster.TIMEOUT;
import static folkmoot.node.simulation.SplitStoryCluster.keyIn;
import static folkmoot.node.simulation.SplitStoryCluster.reply;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.StoreClient;
import folkmoot.gateway.services.ServiceClient;
import folkmoot.protocol.call.CallResult;
import folkmoot.protocol.catalog.Ancestry;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceContent;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.StepResult;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.saga.Saga;
import folkmoot.protocol.saga.SagaCodec;
import folkmoot.protocol.saga.SagaRules;
import folkmoot.protocol.saga.SagaStep;
import folkmoot.protocol.saga.SagaStore;
import folkmoot.protocol.saga.StepMarkerRule;
import folkmoot.protocol.stream.Slices;
import folkmoot.protocol.stream.StreamEvent;
import folkmoot.protocol.stream.StreamKeys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Plays sagas and streams across splits. */
final class SplitServiceStories {
  private SplitServiceStories() {}

  /** Three sagas have done one step in the parent, and wait for a participant during two splits. */
  static void sagas(SplitStoryCluster cluster) {
    cluster.start(1);
    cluster.ask(cluster.catalogLeader(), to -> new CatalogRequest.CreateServices(TIMEOUT, to));
    String paid = keyIn(3, 4, "paid-");
    String refused = keyIn(2, 4, "refused-");
    String separated = keyIn(1, 4, "separated-");
    String refund = keyIn(0, 4, "refund-");
    begin(cluster, paid, paid);
    begin(cluster, refused, refused);
    begin(cluster, separated, refund);
    cluster.until("all wait", () -> cluster.openCalls.size() == 3);
    cluster.split(2);
    cluster.split(4);
    cluster.openCalls.forEach((path, result) ->
        result.accept(
            path.endsWith(paid) ? new CallResult.Succeeded() : new CallResult.Rejected("no")));
    cluster.poll(
        "the sagas end", () -> states(cluster).values().stream().noneMatch(Saga.State::isActive));
    assertThat(cluster.content())
        .isEqualTo(Map.of(paid, "11", refused, "0", separated, "1", refund, "-1"));
    assertThat(states(cluster))
        .isEqualTo(
            Map.of(
                paid,
                Saga.State.COMPLETED,
                refused,
                Saga.State.COMPENSATED,
                separated,
                Saga.State.COMPENSATED));
  }

  /** Steps whose keys a split separates run after it, and only those that ran are compensated. */
  static void separatedSteps(SplitStoryCluster cluster) {
    cluster.start(1);
    cluster.ask(cluster.catalogLeader(), to -> new CatalogRequest.CreateServices(TIMEOUT, to));
    String from = keyIn(2, 4, "a-");
    String to = keyIn(0, 4, "b-");
    String text = keyIn(3, 4, "c-");
    cluster.put(0, text, "\"no number\"", MAJORITY);
    SagaStep transfer = step(move(cluster, from, to, 1), move(cluster, to, from, 1));
    SagaStep impossible = step(move(cluster, from, text, 100), move(cluster, to, from, 100));
    begin(cluster, "completes", List.of(transfer, call("completes"), transfer));
    // Its marker is written after the split, so only the partition of the fee has it.
    String fee = keyIn(1, 4, "fee-");
    String refund = keyIn(3, 4, "refund-");
    SagaStep charge = step(add(cluster, fee, 5), add(cluster, refund, 5));
    begin(cluster, "fails", List.of(transfer, call("fails"), transfer, charge, impossible));
    cluster.until("both wait", () -> cluster.openCalls.size() == 2);
    cluster.split(4);
    cluster.openCalls.values().forEach(result -> result.accept(new CallResult.Succeeded()));
    cluster.poll(
        "the sagas end", () -> states(cluster).values().stream().noneMatch(Saga.State::isActive));
    assertThat(states(cluster))
        .isEqualTo(Map.of("completes", Saga.State.COMPLETED, "fails", Saga.State.COMPENSATED));
    assertThat(cluster.content())
        .isEqualTo(Map.of(from, "-2", to, "2", text, "\"no number\"", fee, "5", refund, "5"));
  }

  /**
   * An action has locked its marker and waits for another partition, when the next coordinator
   * compensates it. Then the action is repeated, and the compensation, too.
   */
  static void overtakenStep(SplitStoryCluster cluster) {
    cluster.start(2);
    String from = keyIn(0, 2, "a-");
    String to = keyIn(1, 2, "b-");
    cluster.put(0, from, "0", MAJORITY);
    cluster.put(0, to, "0", MAJORITY);
    Saga running = saga(cluster, "overtaken", 1);
    Saga aborted = SagaRules.STANDARD.states().abort(running, "cancelled");
    List<Answer> answers = new ArrayList<>();
    Runnable act = () -> attempt(cluster, running, move(cluster, from, to, 1), answers);
    // It shares no key with the action, so only the marker makes it wait.
    String refunded = keyIn(1, 2, "refund-");
    Runnable compensate = () -> attempt(cluster, aborted, add(cluster, refunded, 1), answers);
    cluster.nodes().forEach(node -> cluster.deafen(node, cluster.group(1)));
    act.run();
    cluster.pass(50);
    compensate.run();
    cluster.pass(50);
    cluster.heal();
    cluster.until("both end", () -> answers.size() == 2);
    act.run();
    compensate.run();
    cluster.until("both repetitions end", () -> answers.size() == 4);
    assertThat(cluster.content()).isEqualTo(Map.of(from, "-1", to, "1", refunded, "1"));
    for (Answer repeated : answers.subList(2, 4))
      assertThat(reply(repeated, ClientReply.Ran.class).results())
          .extracting(StepResult::version)
          .containsExactly(StepMarkerRule.UNDONE);
  }

  private static void attempt(
      SplitStoryCluster cluster, Saga saga, SagaStep.Txn txn, List<Answer> answers) {
    StoreClient store = cluster.client(0);
    Operation.Transact marked =
        new Operation.Transact(StepMarkerRule.STANDARD.marked(saga, txn.transaction()), MAJORITY);
    store
        .coordinator()
        .transact(store, cluster.keyspace(), marked, OptionalInt.of(0), OPTIONS, answers::add);
  }

  private static SagaStep step(SagaStep.Txn action, SagaStep.Txn compensation) {
    return new SagaStep("move", action, Optional.of(compensation), TIMEOUT, 0);
  }

  private static SagaStep call(String path) {
    return new SagaStep(
        "pay",
        new SagaStep.Call("payments", "POST", "/" + path, new byte[0]),
        Optional.empty(),
        Duration.ofMinutes(1),
        0);
  }

  private static SagaStep.Txn move(SplitStoryCluster cluster, String from, String to, int amount) {
    List<Step> steps = List.of(new Step.Increment(from, -amount), new Step.Increment(to, amount));
    return new SagaStep.Txn(cluster.group(0), new Transaction(List.of(), steps, List.of(), 0));
  }

  static void begin(SplitStoryCluster cluster, String key, String ofCompensation) {
    Duration timeout = Duration.ofMinutes(1);
    List<SagaStep> steps =
        List.of(
            new SagaStep(
                "reserve",
                add(cluster, key, 1),
                Optional.of(add(cluster, ofCompensation, -1)),
                timeout,
                0),
            call(key),
            new SagaStep("ship", add(cluster, key, 10), Optional.empty(), timeout, 0));
    begin(cluster, key, steps);
  }

  private static Saga saga(SplitStoryCluster cluster, String id, int steps) {
    return Saga.begin(
        new Saga.Header(
            id, "order", Digest.of(), steps, cluster.millis(), cluster.millis() + 60_000));
  }

  private static void begin(SplitStoryCluster cluster, String id, List<SagaStep> steps) {
    Saga saga = saga(cluster, id, steps.size());
    reply(
        cluster.submit(
            services(cluster),
            ServiceClient.write(SagaRules.STANDARD.store().create(saga, steps)),
            OPTIONS),
        ClientReply.Ran.class);
  }

  private static SagaStep.Txn add(SplitStoryCluster cluster, String key, int by) {
    return new SagaStep.Txn(
        cluster.group(0),
        new Transaction(List.of(), List.of(new Step.Increment(key, by)), List.of(), 0));
  }

  private static Map<String, Saga.State> states(SplitStoryCluster cluster) {
    return cluster.scan(services(cluster), SagaStore.SAGAS).stream()
        .map(item -> SagaCodec.saga(item.value()))
        .collect(Collectors.toMap(Saga::id, Saga::state));
  }

  private static String services(SplitStoryCluster cluster) {
    return cluster.catalog().find(Keyspace.SERVICES).orElseThrow().groups().get(0).id();
  }

  private record Event(String stream, long version, long position) {}

  /** Eight streams get events before, in and after each of two splits. */
  static void streams(SplitStoryCluster cluster) {
    cluster.start(1, KeyspaceContent.STREAMS);
    List<Event> known = appendToAll(cluster, List.of());
    for (int partitions : List.of(4, 8)) {
      cluster.beginSplit(partitions);
      cluster.stallCatalog();
      known = appendToAll(cluster, known);
      List<Event> ofFirst = events(cluster, cluster.group(0));
      long offset = ofFirst.get(ofFirst.size() - 1).position();
      cluster.heal();
      cluster.awaitSwap();
      cluster.awaitAllCopies();
      known = appendToAll(cluster, known);
      for (Event event : events(cluster, cluster.group(1)))
        assertThat(event.position() > offset)
            .as("%s follows the offset of the parent", event)
            .isEqualTo(!ofFirst.contains(event));
      if (!cluster
          .rule()
          .refusesSubscription(true, false, new Ancestry(cluster.keyspace()).wasSplit()))
        assertThat(events(cluster, cluster.group(0)))
            .as("what a subscriber of partition 0 gets")
            .containsAll(ofFirst);
    }
  }

  /** Returns all events afterwards. The known ones must have kept their positions. */
  private static List<Event> appendToAll(SplitStoryCluster cluster, List<Event> known) {
    List<String> streams = IntStream.range(0, 8).mapToObj(child -> streamIn(child, 8)).toList();
    for (String stream : streams)
      reply(
          cluster.submit(groupOf(cluster, stream), append(stream), OPTIONS), ClientReply.Ran.class);
    List<Event> all =
        cluster.keyspace().groups().stream()
            .flatMap(group -> events(cluster, group.id()).stream())
            .toList();
    assertThat(known).isSubsetOf(all);
    for (String stream : streams)
      assertThat(all.stream().filter(event -> event.stream().equals(stream)).map(Event::version))
          .containsExactlyElementsOf(
              LongStream.rangeClosed(1, known.size() / 8 + 1L).boxed().toList());
    return all;
  }

  /** Returns the events of a partition in the order of their positions. */
  private static List<Event> events(SplitStoryCluster cluster, String group) {
    Map<String, StreamEvent> byKey =
        cluster.scan(group, "e/").stream()
            .collect(Collectors.toMap(ScanRange.Item::key, StreamEvent::of));
    List<Event> events = new ArrayList<>();
    for (ScanRange.Item item : cluster.scan(group, StreamKeys.POSITIONS)) {
      StreamEvent event = byKey.get(new String(item.value(), UTF_8));
      assertThat(event.position()).isEqualTo(StreamKeys.numberOf(item.key()));
      assertThat(groupOf(cluster, event.stream())).isEqualTo(group);
      events.add(new Event(event.stream(), event.version(), event.position()));
    }
    assertThat(events).hasSize(byKey.size());
    return events;
  }

  static Operation append(String stream) {
    Step append = new Step.Append(stream, List.of(StreamEvent.proposed("noted", new byte[] {'1'})));
    return new Operation.Transact(
        new Transaction(List.of(), List.of(append), List.of(), 100), MAJORITY);
  }

  static String groupOf(SplitStoryCluster cluster, String stream) {
    return cluster.group(Slices.partitionOf(Slices.of(stream), cluster.keyspace().groups().size()));
  }

  static String streamIn(int partition, int partitions) {
    return IntStream.iterate(0, number -> number + 1)
        .mapToObj(number -> "stream-" + number)
        .filter(stream -> Slices.partitionOf(Slices.of(stream), partitions) == partition)
        .findFirst()
        .orElseThrow();
  }
}
