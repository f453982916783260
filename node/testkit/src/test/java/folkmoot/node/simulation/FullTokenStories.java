package folkmoot.node.simulation;

import static folkmoot.node.simulation.SplitStoryCluster.MAJORITY;
import static folkmoot.node.simulation.SplitStoryCluster.OPTIONS;
import static folkmoot.node.simulation.SplitStoryCluster.reply;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.split.SplitStage;
import folkmoot.protocol.token.Point;
import folkmoot.protocol.token.SessionToken;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Plays sessions that have used more partitions than their tokens have room for. */
final class FullTokenStories {
  private static final ScanRange ALL_KEYS = new ScanRange("", Optional.empty(), 10, 1000);
  private static final RequestOptions BRIEF = RequestOptions.of(Duration.ofMillis(300));
  private static final Operation CAUSAL_NOTE = new Operation.Read("note", ReadLevel.CAUSAL, 0);

  /** A node that has the value "old" of a key, and the token of the session that wrote "new". */
  private record Overwritten(int staleNode, String group, SessionToken ofWriter) {}

  private FullTokenStories() {}

  static void scanOfManyPartitions(SplitStoryCluster cluster) {
    cluster.start(SessionToken.MOST);
    Overwritten key = overwrite(cluster, defaultGroup(cluster));
    Answer scanned =
        cluster.execute(
            cluster.catalogLeader(),
            new Operation.Scan(ALL_KEYS, ReadLevel.EVENTUAL),
            OPTIONS.withToken(key.ofWriter()));
    requireNoOldValue(cluster, key, read(ReadLevel.SESSION), ((Answer.Merged) scanned).seen());
  }

  /** An eventual read at the stale node puts an older point into the token. */
  static void everyLevelAndKindOfRead(SplitStoryCluster cluster) {
    cluster.start(1);
    Overwritten key = overwrite(cluster, cluster.group(0));
    SessionToken full = crowded(key.ofWriter());
    Answer eventual = cluster.read(key.staleNode(), "key", ReadLevel.EVENTUAL, full);
    assertThat(reply(eventual, ClientReply.Found.class).value()).asString(UTF_8).isEqualTo("old");
    for (ReadLevel level : ReadLevel.values()) {
      if (!level.awaitsToken()) continue;
      requireNoOldValue(cluster, key, read(level), seen(eventual));
      requireNoOldValue(cluster, key, new Operation.Scan(ALL_KEYS, level), full);
      requireNoOldValue(
          cluster, key, new Operation.ReadMany(List.of("key"), 1000, Optional.of(level)), full);
    }
    Answer other = cluster.submit(defaultGroup(cluster), read(ReadLevel.SESSION), with(full));
    assertThat(reply(other, ClientReply.Absent.class).given().level())
        .as("the level in a partition that is not forgotten")
        .isEqualTo(ReadLevel.SESSION);
    cluster.heal();
    Answer causal = cluster.read(key.staleNode(), "key", ReadLevel.CAUSAL, full);
    assertThat(reply(causal, ClientReply.Found.class).value()).asString(UTF_8).isEqualTo("new");
  }

  static void childOfAForgottenParent(SplitStoryCluster cluster) {
    cluster.start(1);
    SessionToken full = crowded(seen(put(cluster, cluster.group(0), "key", "new", OPTIONS)));
    cluster.split(2);
    Answer answer = cluster.read(0, "key", ReadLevel.SESSION, full);
    assertThat(reply(answer, ClientReply.Found.class).given().level()).isEqualTo(ReadLevel.STRONG);
  }

  /** The stale node knows that a split has begun, and still serves the parent. */
  static void parentOfAForgottenChild(SplitStoryCluster cluster) {
    cluster.start(1);
    String parent = cluster.group(0);
    int stale = cluster.followerBeside(cluster.leaderOf(cluster.put(0, "key", "old", MAJORITY)));
    cluster.beginSplit(2);
    cluster.awaitStage(stale, SplitStage.FILLING);
    cluster.deafen(stale, Keyspace.SYSTEM);
    cluster.deafen(stale, parent);
    cluster.awaitSwap();
    cluster.awaitCatalogAt(cluster.catalogLeader());
    SessionToken token = cluster.put(cluster.catalogLeader(), "key", "new", MAJORITY).seen();
    requireNoOldValue(
        cluster, new Overwritten(stale, parent, token), read(ReadLevel.SESSION), crowded(token));
  }

  /** The reader has forgotten the partition of the note, which depends on the key. */
  static void causalReaderWithAFullToken(SplitStoryCluster cluster) {
    cluster.start(1);
    Overwritten key = overwrite(cluster, cluster.group(0));
    Answer noted = put(cluster, defaultGroup(cluster), "note", "1", with(key.ofWriter()));
    SessionToken full = crowded(seen(noted).without(key.group()));
    // The dependency gets a place of its own, so that no mark stands in for it.
    requireCausalRead(cluster, key, full.without("zone.1.62").without("zone.1.63"));
  }

  static void causalWriterWithAFullToken(SplitStoryCluster cluster) {
    cluster.start(1);
    Overwritten key = overwrite(cluster, cluster.group(0));
    put(cluster, defaultGroup(cluster), "note", "1", with(crowded(key.ofWriter())));
    requireCausalRead(cluster, key, SessionToken.EMPTY);
  }

  /** No token is too full, but the state of the note's partition has no room for both. */
  static void causalWritersThatFillAState(SplitStoryCluster cluster) {
    cluster.start(1);
    Overwritten key = overwrite(cluster, cluster.group(0));
    put(cluster, defaultGroup(cluster), "note", "1", with(key.ofWriter()));
    put(cluster, defaultGroup(cluster), "other", "1", with(crowded(SessionToken.EMPTY)));
    requireCausalRead(cluster, key, SessionToken.EMPTY);
  }

  private static void requireCausalRead(
      SplitStoryCluster cluster, Overwritten key, SessionToken ofReader) {
    cluster.pass(500);
    Answer note = cluster.submit(defaultGroup(cluster), CAUSAL_NOTE, with(ofReader));
    reply(note, ClientReply.Found.class);
    requireNoOldValue(cluster, key, read(ReadLevel.CAUSAL), seen(note));
  }

  private static Overwritten overwrite(SplitStoryCluster cluster, String group) {
    int stale =
        cluster.followerBeside(cluster.leaderOf(put(cluster, group, "key", "old", OPTIONS)));
    cluster.until(
        "the follower has the key", () -> cluster.state(stale, group).get("key").isPresent());
    cluster.deafen(stale, group);
    return new Overwritten(stale, group, seen(put(cluster, group, "key", "new", OPTIONS)));
  }

  /** The read may fail, or be served by another node. */
  private static void requireNoOldValue(
      SplitStoryCluster cluster, Overwritten key, Operation read, SessionToken token) {
    Answer answer =
        cluster.await(then ->
            cluster
                .client(key.staleNode())
                .submit(key.group(), read, BRIEF.withToken(token), then));
    ClientReply reply = answer.clientReply().orElse(null);
    if (reply instanceof ClientReply.Found found)
      assertThat(found.value()).asString(UTF_8).as("%s", read).isEqualTo("new");
    if (reply instanceof ClientReply.Page page)
      assertThat(page.items().get(0).value()).asString(UTF_8).as("%s", read).isEqualTo("new");
  }

  /** Adds as many groups as a token has room for. Their names sort after those of the cluster. */
  private static SessionToken crowded(SessionToken token) {
    SessionToken full = token;
    for (int group = 0; group < SessionToken.MOST; group++)
      full = full.and("zone.1." + group, new Point(1, 1));
    return full;
  }

  private static Answer put(
      SplitStoryCluster cluster, String group, String key, String value, RequestOptions options) {
    Answer answer =
        cluster.submit(group, new Operation.Put(key, value.getBytes(UTF_8), MAJORITY), options);
    reply(answer, ClientReply.Written.class);
    return answer;
  }

  private static Operation read(ReadLevel level) {
    return new Operation.Read("key", level, 0);
  }

  private static RequestOptions with(SessionToken token) {
    return OPTIONS.withToken(token);
  }

  private static String defaultGroup(SplitStoryCluster cluster) {
    return cluster.catalog().find(Keyspace.DEFAULT).orElseThrow().groups().get(0).id();
  }

  private static SessionToken seen(Answer answer) {
    return ((Answer.Replied) answer).seen();
  }
}
