package folkmoot.node.simulation;

import static folkmoot.node.simulation.SplitStoryCluster.MAJORITY;
import static folkmoot.node.simulation.SplitStoryCluster.OPTIONS;
import static folkmoot.node.simulation.SplitStoryCluster.keyIn;
import static folkmoot.node.simulation.SplitStoryCluster.reply;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.BundlePart;
import folkmoot.gateway.client.BundleRule;
import folkmoot.gateway.client.BundleSplit;
import folkmoot.gateway.client.Origins;
import folkmoot.gateway.client.RangeDeletion;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.node.simulation.machine.SimulatedNetwork;
import folkmoot.protocol.catalog.KeyspaceContent;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.once.Keyed;
import folkmoot.protocol.stream.StreamKeys;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Plays writes that are under way during a split, or are repeated after it. */
final class SplitWriteStories {
  private SplitWriteStories() {}

  static void stampedWrites(SplitStoryCluster cluster) {
    cluster.start(1);
    SplitStoryWriters writers = new SplitStoryWriters(cluster);
    writers.increment(15);
    cluster.until(
        "the table of keys is full", () -> writers.written() > SplitStoryCluster.REMEMBERED_KEYS);
    cluster.split(2);
    cluster.split(4);
    requireEachOnce(cluster, writers.stop());
  }

  /** No leader fails, so even these writes must stay. */
  static void writesAtOneCopy(SplitStoryCluster cluster) {
    cluster.start(1);
    cluster.world.network().weather(new SimulatedNetwork.Weather(0, 0, 0, 20));
    SplitStoryWriters writers = new SplitStoryWriters(cluster);
    writers.putAtOneCopy(1);
    cluster.split(2);
    requireEachOnce(cluster, writers.stop());
  }

  private static void requireEachOnce(SplitStoryCluster cluster, Set<String> keys) {
    cluster.pass(200);
    Map<String, String> content = cluster.content();
    assertThat(keys.stream().filter(key -> !"1".equals(content.get(key))))
        .as("lost or doubled writes")
        .isEmpty();
  }

  /** Each key is incremented twice, so the bundle has two entries in each partition. */
  static void repeatedBundle(SplitStoryCluster cluster) {
    cluster.start(1);
    IdempotencyKey once = cluster.stampedKey("bundle");
    for (int partitions : List.of(1, 2, 4)) {
      if (partitions > 1) cluster.split(partitions);
      BundleSplit bundle = bundle(cluster);
      for (int call = 0; call < 8; call++) {
        String key = keyIn(call % 4, 4, "key-");
        bundle.addWrite(
            cluster.keyspace().groupOf(key).id(),
            key,
            false,
            Optional.of(new Operation.Increment(key, 1, MAJORITY)));
      }
      send(cluster, bundle, once);
      assertThat(cluster.content().values()).containsExactly("2", "2", "2", "2");
    }
  }

  /**
   * Only the second entry of the first attempt arrives. Its append is the first one of its child.
   */
  static void repeatedAppends(SplitStoryCluster cluster) {
    cluster.start(1, KeyspaceContent.STREAMS);
    IdempotencyKey once = cluster.stampedKey("bundle");
    BundlePart second = appends(cluster).writes(once, MAJORITY).get(1);
    reply(
        cluster.await(then -> second.submit(cluster.client(0), OPTIONS, then)),
        ClientReply.Ran.class);
    for (int partitions : List.of(2, 4)) {
      cluster.split(partitions);
      send(cluster, appends(cluster), once);
      assertThat(
              cluster.keyspace().groups().stream()
                  .flatMap(group -> cluster.scan(group.id(), "e/").stream())
                  .map(item -> StreamKeys.numberOf(item.key())))
          .as("the versions of the events of two streams")
          .containsExactly(1L, 1L);
    }
  }

  private static BundleSplit appends(SplitStoryCluster cluster) {
    BundleSplit bundle = bundle(cluster);
    for (int child = 0; child < 2; child++) {
      String stream = SplitServiceStories.streamIn(child, 2);
      bundle.addAppend(
          SplitServiceStories.groupOf(cluster, stream),
          100 << 10,
          Optional.of(SplitServiceStories.append(stream)));
    }
    return bundle;
  }

  private static BundleSplit bundle(SplitStoryCluster cluster) {
    return new BundleSplit(BundleRule.STANDARD, new Origins(cluster.keyspace(), cluster.rule()));
  }

  /** A part may end as unknown, but none may be called not applied. */
  private static void send(SplitStoryCluster cluster, BundleSplit bundle, IdempotencyKey once) {
    for (BundlePart part : bundle.writes(once, MAJORITY)) {
      Answer answer = cluster.await(then -> part.submit(cluster.client(0), OPTIONS, then));
      boolean isUnknown =
          answer.clientReply().orElse(null) instanceof ClientReply.Conflict conflict
              && conflict.code().equals(Keyed.FORGOTTEN);
      if (!isUnknown) reply(answer, ClientReply.Ran.class);
    }
  }

  /** The lowest partition of its keys is first 0 of 2, and then 1 of 4, a child of the other. */
  static void newHome(SplitStoryCluster cluster) {
    repeatTransfer(cluster, keyIn(6, 8, "from-"), keyIn(1, 8, "to-"));
  }

  static void separatedKeys(SplitStoryCluster cluster) {
    repeatTransfer(cluster, keyIn(0, 8, "from-"), keyIn(2, 8, "to-"));
  }

  private static void repeatTransfer(SplitStoryCluster cluster, String from, String to) {
    cluster.start(2);
    Operation transfer =
        new Operation.Transact(
            new Transaction(
                List.of(),
                List.of(new Step.Increment(from, -5), new Step.Increment(to, 5)),
                List.of(),
                100),
            MAJORITY);
    RequestOptions once = OPTIONS.withKey(Optional.of(cluster.stampedKey("transfer")));
    ClientReply.Ran first = reply(cluster.execute(0, transfer, once), ClientReply.Ran.class);
    for (int partitions : List.of(4, 8)) {
      cluster.split(partitions);
      ClientReply.Ran again = reply(cluster.execute(1, transfer, once), ClientReply.Ran.class);
      assertThat(cluster.content()).isEqualTo(Map.of(from, "-5", to, "5"));
      assertThat(again.results()).isEqualTo(first.results());
    }
  }

  static void repeatedRangeDeletion(SplitStoryCluster cluster) {
    cluster.start(2);
    for (int partition = 0; partition < 2; partition++)
      reply(
          cluster.submit(
              cluster.group(partition), new Operation.Rebase(5_000_000, MAJORITY), OPTIONS),
          ClientReply.Written.class);
    for (int key = 0; key < 8; key++) cluster.put(0, keyIn(key, 8, "old-"), "1", MAJORITY);
    IdempotencyKey once = cluster.stampedKey("first");
    assertThat(deleteAll(cluster, once)).isEqualTo(8);
    for (int key = 0; key < 5; key++) cluster.put(0, keyIn(key, 8, "new-"), "1", MAJORITY);
    cluster.split(4);
    assertThat(deleteAll(cluster, once)).isEqualTo(8);
    IdempotencyKey second = cluster.stampedKey("second");
    assertThat(deleteAll(cluster, second)).isEqualTo(5);
    cluster.split(8);
    assertThat(deleteAll(cluster, once)).isEqualTo(8);
    assertThat(deleteAll(cluster, second)).isEqualTo(5);
  }

  private static long deleteAll(SplitStoryCluster cluster, IdempotencyKey once) {
    RangeDeletion.Result result =
        cluster.await(then ->
            new RangeDeletion(cluster.client(0), MAJORITY, OPTIONS.withKey(Optional.of(once)), then)
                .start(cluster.keyspace(), "", ScanRange.Bounds.NONE));
    assertThat(result.failure()).isEmpty();
    return result.deleted();
  }
}
