package folkmoot.node.simulation;

import static folkmoot.node.simulation.SplitStoryCluster.OPTIONS;
import static folkmoot.node.simulation.SplitStoryCluster.keyIn;
import static folkmoot.node.simulation.SplitStoryCluster.reply;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityType;
import folkmoot.gateway.Answer;
import folkmoot.gateway.client.BundlePart;
import folkmoot.gateway.client.CommandSplit;
import folkmoot.gateway.client.Origins;
import folkmoot.node.entity.EntityCode;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceContent;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.entity.Call;
import folkmoot.protocol.entity.CommandBundle;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.EntityLimits;
import folkmoot.protocol.entity.Parked;
import folkmoot.protocol.once.Stamps;
import folkmoot.protocol.stream.StreamEvent;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Plays messages, commands and calls of entities across splits. */
final class SplitEntityStories {
  enum Verb {
    NOTE,
    SEND,
    CALL_AND_PARK,
    FAIL
  }

  record Order(Verb verb, int number) {}

  static final EntityType<Order, String, String> CLERK = type("clerk");
  static final EntityType<Order, String, String> SINK = type("sink");
  private static final String RECEIVER = idIn(3, SINK, "");

  private SplitEntityStories() {}

  private static EntityType<Order, String, String> type(String name) {
    return EntityType.of(
        name, Order.class, String.class, String.class, "", SplitEntityStories::handle);
  }

  /** The state and the reply list the numbers of all orders so far. */
  private static Effect<String, String> handle(
      EntityContext<Order> context, String state, Order order) {
    Order note = new Order(Verb.NOTE, order.number());
    if (order.verb() == Verb.FAIL) throw new IllegalStateException("it is meant to be parked");
    if (order.verb() == Verb.SEND) context.send(SINK, RECEIVER, note);
    if (order.verb() == Verb.CALL_AND_PARK) {
      context.call("payments", "/charges", "", note, note);
      context.send(CLERK, context.id(), new Order(Verb.FAIL, 0));
    }
    String next = state + order.number() + ";";
    return Effect.persist(next, next);
  }

  /** No node runs the receiver until the split is over, so its inbox stays full. */
  static void fullInbox(SplitStoryCluster cluster) {
    String sent = fillOutbox(cluster);
    cluster.split(4);
    cluster.install(List.of(new EntityCode<>(CLERK), new EntityCode<>(SINK)));
    cluster.members().forEach(cluster.machines()::crash);
    cluster.members().forEach(cluster.machines()::start);
    cluster.awaitAllCopies();
    requireReceived(cluster, sent);
  }

  /** The only survivor has the last messages in the outbox of a parent. */
  static void outboxOfAMissedSplit(SplitStoryCluster cluster) {
    String sent = fillOutbox(cluster);
    MissedSwitchStories story = new MissedSwitchStories(cluster);
    cluster.install(List.of(new EntityCode<>(CLERK), new EntityCode<>(SINK)));
    story.missSplit(4);
    story.recover();
    requireReceived(cluster, sent);
  }

  /** Returns the numbers of the sent orders. */
  private static String fillOutbox(SplitStoryCluster cluster) {
    start(cluster, 2);
    StringBuilder sent = new StringBuilder();
    for (int number = 1; number <= SplitStoryCluster.MAX_BACKLOG + 5; number++) {
      ask(cluster, CLERK, idIn(0, CLERK, ""), new Order(Verb.SEND, number));
      sent.append(number).append(';');
      cluster.pass(50);
    }
    cluster.pass(500);
    assertThat(cluster.scan(cluster.group(0), "e/" + EntityKeys.OUTBOXES))
        .as("the outbox")
        .isNotEmpty();
    return sent.toString();
  }

  private static void requireReceived(SplitStoryCluster cluster, String sent) {
    cluster.poll("the inbox is empty", () -> cluster.scan(cluster.group(3), "e/").isEmpty());
    assertThat(ask(cluster, SINK, RECEIVER, new Order(Verb.NOTE, 0)))
        .contains("\"" + sent + "0;\"");
  }

  /** The bundle has two parts. Its first command is alone in its child. */
  static void repeatedCommands(SplitStoryCluster cluster) {
    start(cluster, 1);
    List<String> ids =
        IntStream.range(0, EntityLimits.TURN_COMMANDS + 6)
            .mapToObj(call -> idIn(call == 0 ? 0 : 1 + 2 * (call % 2), CLERK, call + "-"))
            .toList();
    IdempotencyKey once = cluster.stampedKey("bundle");
    Map<Integer, String> first = askTogether(cluster, ids, once);
    assertThat(first).hasSameSizeAs(ids);
    for (int partitions : List.of(2, 4)) {
      cluster.split(partitions);
      Map<Integer, String> again = askTogether(cluster, ids, once);
      first.forEach((position, answer) ->
          assertThat(again.get(position))
              .as("the answer to command %d", position)
              .isEqualTo(answer));
    }
  }

  private static Map<Integer, String> askTogether(
      SplitStoryCluster cluster, List<String> ids, IdempotencyKey once) {
    CommandSplit bundle = new CommandSplit(new Origins(cluster.keyspace(), cluster.rule()));
    for (int position = 0; position < ids.size(); position++)
      bundle.add(
          groupOf(cluster, CLERK, ids.get(position)),
          CLERK.name(),
          Optional.of(
              new CommandBundle.Command(
                  position, ids.get(position), "Order", json(new Order(Verb.NOTE, position)))));
    Map<Integer, String> answers = new TreeMap<>();
    for (BundlePart part : bundle.parts(once, Stamps.millis(once.stamp().orElseThrow()))) {
      Answer answer = cluster.await(then -> part.submit(cluster.client(0), OPTIONS, then));
      for (CommandBundle.Answer each :
          CommandSplit.answers(part, reply(answer, ClientReply.EntityAnswer.class)))
        if (Arrays.binarySearch(part.positions(), each.position()) >= 0)
          answers.put(each.position(), new String(each.json(), UTF_8));
    }
    return answers;
  }

  /** An id is a partition and a number in a stream. They are given before, in and after a split. */
  static void idsOfAnOperator(SplitStoryCluster cluster) {
    start(cluster, 2);
    Map<String, EntityId> named = new TreeMap<>();
    callAndPark(cluster, 1, named);
    cluster.beginSplit(4);
    cluster.stallCatalog();
    cluster.pass(100);
    callAndPark(cluster, 2, named);
    cluster.heal();
    cluster.awaitSwap();
    cluster.awaitAllCopies();
    callAndPark(cluster, 3, named);
  }

  private static void callAndPark(
      SplitStoryCluster cluster, int round, Map<String, EntityId> named) {
    for (int child = 3; child >= 0; child--)
      ask(cluster, CLERK, idIn(child, CLERK, round + "-"), new Order(Verb.CALL_AND_PARK, round));
    cluster.poll(
        "all are parked",
        () ->
            cluster.keyspace().groups().stream()
                .allMatch(group -> cluster.scan(group.id(), "e/" + EntityKeys.INBOXES).isEmpty()));
    int found = 0;
    for (Keyspace.Group group : cluster.keyspace().groups())
      for (ScanRange.Item item : cluster.scan(group.id(), "e/")) {
        StreamEvent event = StreamEvent.of(item);
        EntityId entity =
            event.stream().equals(EntityKeys.PARKED)
                ? Parked.decode(event.data()).message().to()
                : Call.of(item).onFailure().to();
        String id =
            event.stream() + " " + EntityKeys.partitionOf(group.id()) + "-" + event.version();
        assertThat(entity).as(id).isEqualTo(named.computeIfAbsent(id, first -> entity));
        assertThat(group.id()).isEqualTo(groupOf(cluster, CLERK, entity.id()));
        found++;
      }
    assertThat(found).as("the calls and the parked commands").isEqualTo(8 * round);
  }

  private static void start(SplitStoryCluster cluster, int partitions) {
    cluster.install(List.of(new EntityCode<>(CLERK)));
    cluster.start(partitions, KeyspaceContent.ENTITIES);
  }

  static String ask(SplitStoryCluster cluster, EntityType<?, ?, ?> type, String id, Order order) {
    Operation ask =
        new Operation.Ask(
            type.name(),
            id,
            "Order",
            json(order),
            cluster.stampedKey(order.toString()),
            EntityLimits.LEAST_REMEMBER_MILLIS,
            cluster.millis());
    return new String(
        reply(
                cluster.submit(groupOf(cluster, type, id), ask, OPTIONS),
                ClientReply.EntityAnswer.class)
            .json(),
        UTF_8);
  }

  private static byte[] json(Order order) {
    return ("{\"verb\":\"" + order.verb() + "\",\"number\":" + order.number() + "}")
        .getBytes(UTF_8);
  }

  private static String groupOf(SplitStoryCluster cluster, EntityType<?, ?, ?> type, String id) {
    return cluster.keyspace().groupOf(new EntityId(type.name(), id).toString()).id();
  }

  /** Returns an id in one of four partitions. */
  static String idIn(int partition, EntityType<?, ?, ?> type, String prefix) {
    return keyIn(partition, 4, type.name() + "|" + prefix).substring(type.name().length() + 1);
  }
}
