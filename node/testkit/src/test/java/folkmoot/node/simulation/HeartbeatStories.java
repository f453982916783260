package folkmoot.node.simulation;

import static folkmoot.node.simulation.SplitStoryCluster.MAJORITY;
import static folkmoot.node.simulation.SplitStoryCluster.NAME;
import static folkmoot.node.simulation.SplitStoryCluster.OPTIONS;
import static folkmoot.node.simulation.SplitStoryCluster.TIMEOUT;
import static folkmoot.node.simulation.SplitStoryCluster.keyIn;
import static folkmoot.node.simulation.SplitStoryCluster.reply;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.simulation.ManyGroupsCluster.Scene;
import folkmoot.node.store.StateStore;
import folkmoot.protocol.catalog.KeyspaceChange;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.raft.RaftMessage;
import folkmoot.protocol.token.SessionToken;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Disturbs one of many groups, or its node. Most stories return how many milliseconds the cluster
 * needs to react.
 */
final class HeartbeatStories {
  private static final byte[] VALUE = {'1'};
  private static final int NO_NODE = -1;

  private HeartbeatStories() {}

  static long killedNode(ManyGroupsCluster cluster) {
    int leader = cluster.leader();
    cluster.machines().kill(cluster.machine(leader));
    return untilAllAreLedWithout(cluster, leader);
  }

  static long frozenNode(ManyGroupsCluster cluster) {
    int leader = cluster.leader();
    cluster.machines().pause(cluster.machine(leader), 60_000);
    return untilAllAreLedWithout(cluster, leader);
  }

  /** One of many groups has a short gap in its load. It must not get the grace of an idle one. */
  static long freezeInAGap(ManyGroupsCluster cluster) {
    int leader = cluster.leader();
    putSteadily(cluster, 500);
    cluster.pass(700);
    cluster.machines().pause(cluster.machine(leader), 60_000);
    return untilReplaced(cluster, leader);
  }

  /** Returns when a group that the load has woken sends slow heartbeats. */
  static long loadAfterARest(ManyGroupsCluster cluster) {
    long began = cluster.millis();
    while (cluster.heartbeatInterval().toMillis() != 250 && cluster.millis() - began < 5000)
      putSteadily(cluster, 1);
    return cluster.millis() - began;
  }

  static long writeAfterAFreeze(ManyGroupsCluster cluster) {
    int leader = cluster.leader();
    int asked = cluster.follower(1);
    cluster.machines().pause(cluster.machine(leader), 60_000);
    cluster.send(asked, new Operation.Put(cluster.key(0), VALUE, MAJORITY), OPTIONS, any -> {});
    return untilReplaced(cluster, leader);
  }

  /** No connection breaks, and the heartbeats of the new start come in time. */
  static long quickRestart(ManyGroupsCluster cluster) {
    int leader = cluster.leader();
    cluster.machines().crash(cluster.machine(leader), 20);
    return untilAllAreLedWithout(cluster, NO_NODE);
  }

  static long stoppedLeader(ManyGroupsCluster cluster) {
    int leader = cluster.leader();
    cluster.stopReplica(leader);
    return untilReplaced(cluster, leader);
  }

  /** A node that is not heard gets only the version of the new list. */
  static long stoppedLeaderBehindACut(ManyGroupsCluster cluster) {
    cluster.cut(cluster.follower(2), cluster.leader());
    cluster.pass(3000);
    return stoppedLeader(cluster);
  }

  /** The rest of the world runs on inside one step of the leader. */
  static long hangingLeader(ManyGroupsCluster cluster) {
    int leader = cluster.leader();
    AtomicLong millis = new AtomicLong(Long.MAX_VALUE);
    cluster.interrupt(leader, () -> millis.set(untilReplaced(cluster, leader)));
    return millis.get();
  }

  /** Its own requests for votes are lost, so the followers must notice it. */
  static long deposedLeader(ManyGroupsCluster cluster) {
    int leader = cluster.leader();
    cluster.loses =
        (from, send) -> from == leader && send.message() instanceof RaftMessage.RequestPreVote;
    cluster.raiseTerm(leader);
    return untilReplaced(cluster, leader);
  }

  static long stoppedFollower(ManyGroupsCluster cluster) {
    int leader = cluster.leader();
    cluster.stopReplica(cluster.follower(1));
    long millis = millisOfAPut(cluster, leader);
    cluster.settle();
    assertThat(cluster.preVotes).as("pre-votes").isZero();
    return millis;
  }

  static long stoppedFollowers(ManyGroupsCluster cluster) {
    int leader = cluster.leader();
    cluster.stopReplica(cluster.follower(1));
    cluster.stopReplica(cluster.follower(2));
    return untilItStepsDown(cluster, leader);
  }

  static long followerInALaterTerm(ManyGroupsCluster cluster) {
    int leader = cluster.leader();
    cluster.loses = (from, send) -> send.message() instanceof RaftMessage.RequestPreVote;
    cluster.raiseTerm(cluster.follower(1));
    return untilItStepsDown(cluster, leader);
  }

  static long muteLeader(ManyGroupsCluster cluster) {
    int leader = cluster.leader();
    cluster.cut(leader, cluster.follower(1));
    cluster.cut(leader, cluster.follower(2));
    return untilAllAreLedWithout(cluster, leader);
  }

  /** The leader hears the heartbeats of the other nodes, but not their elections. */
  static long muteLeaderAlone(ManyGroupsCluster cluster) {
    int leader = cluster.leader();
    cluster.cut(leader, cluster.follower(1));
    cluster.cut(leader, cluster.follower(2));
    cluster.deafen(leader, cluster.group(0));
    return untilItStepsDown(cluster, leader);
  }

  static long deafLeader(ManyGroupsCluster cluster) {
    int leader = cluster.leader();
    cluster.cut(cluster.follower(1), leader);
    cluster.cut(cluster.follower(2), leader);
    return untilAllAreLedWithout(cluster, leader);
  }

  /** The leader stays. Returns when the follower knows it again, without any request. */
  static long cutFollower(ManyGroupsCluster cluster) {
    int leader = cluster.leader();
    int follower = cluster.follower(1);
    cluster.cut(leader, follower);
    cluster.pass(3000);
    cluster.heal();
    long millis =
        cluster.millisUntil("the follower knows its leader", () -> cluster.knowsLeader(follower));
    assertThat(cluster.leader()).as("the leader").isEqualTo(leader);
    return millis;
  }

  /** A node returns without lists of replicas, and comes to lead some groups. Then it freezes. */
  static long rollback(ManyGroupsCluster cluster) {
    int leader = cluster.leader();
    int older = cluster.follower(1);
    cluster.older.add(older);
    cluster.machines().crash(cluster.machine(older), 20);
    cluster.pass(2000);
    cluster.machines().kill(cluster.machine(leader), 500);
    cluster.settle();
    assertThat(cluster.groups().map(group -> cluster.leads(older, group))).contains(true, false);
    cluster.preVotes = 0;
    cluster.pass(cluster.scene == Scene.BUSY ? 2000 : 8000);
    assertThat(cluster.preVotes).as("pre-votes").isZero();
    cluster.machines().pause(cluster.machine(older), 60_000);
    return untilAllAreLedWithout(cluster, older);
  }

  static long restartedFollower(ManyGroupsCluster cluster) {
    int follower = cluster.follower(1);
    cluster.machines().crash(cluster.machine(follower), 20);
    return cluster.millisUntil(
        "the follower knows its leader", () -> cluster.knowsLeader(follower));
  }

  /** A follower has an entry, and misses each heartbeat that commits it before the rest. */
  static long lostCommit(ManyGroupsCluster cluster) {
    int leader = cluster.leader();
    int follower = cluster.follower(1);
    long before = cluster.state(leader, cluster.group(0)).appliedIndex();
    cluster.loses =
        (from, send) ->
            cluster.indexOf(send.toNode()) == follower
                && send.message() instanceof RaftMessage.AppendEntries append
                && append.group().equals(cluster.group(0))
                && append.entries().isEmpty()
                && append.commitIndex() > before;
    millisOfAPut(cluster, leader);
    cluster.pass(cluster.scene == Scene.MANY_REST ? 400 : 1200);
    cluster.loses = (from, send) -> false;
    return untilItHasAll(cluster, follower);
  }

  /** Returns when the follower has been told of the rest again. It must not miss its leader. */
  static long lostLastHeartbeat(ManyGroupsCluster cluster) {
    int follower = cluster.follower(1);
    millisOfAPut(cluster, cluster.leader());
    AtomicLong told = new AtomicLong();
    cluster.loses =
        (from, send) ->
            cluster.indexOf(send.toNode()) == follower
                && send.message() instanceof RaftMessage.AppendEntries append
                && append.group().equals(cluster.group(0))
                && append.rests()
                && told.incrementAndGet() == 1;
    cluster.until("the group rests", () -> told.get() > 0);
    long millis = cluster.millisUntil("the follower is told", () -> told.get() > 1);
    cluster.settle();
    assertThat(cluster.preVotes).as("pre-votes").isZero();
    return millis;
  }

  /** Returns the number of requests for pre-votes. */
  static long warnedPause(ManyGroupsCluster cluster) {
    cluster.warnsOfPauses = true;
    cluster.pass(100);
    cluster.machines().pause(cluster.machine(cluster.leader()), 450);
    cluster.settle();
    return cluster.preVotes;
  }

  static long warnedFreeze(ManyGroupsCluster cluster) {
    cluster.warnsOfPauses = true;
    cluster.pass(100);
    return frozenNode(cluster);
  }

  static long warnedKill(ManyGroupsCluster cluster) {
    cluster.warnsOfPauses = true;
    cluster.pass(100);
    return killedNode(cluster);
  }

  static long followerBehind(ManyGroupsCluster cluster) {
    int leader = cluster.leader();
    int follower = cluster.follower(1);
    cluster.machines().kill(cluster.machine(follower));
    millisOfAPut(cluster, leader);
    cluster.settle();
    cluster.machines().start(cluster.machine(follower));
    return untilItHasAll(cluster, follower);
  }

  /** After its pause the leader hears nothing of its group, and must not serve the old value. */
  static long pausedLeader(ManyGroupsCluster cluster) {
    int leader = cluster.leader();
    int other = cluster.follower(1);
    String key = keyIn(0, cluster.scene.partitions, "paused");
    cluster.put(leader, key, "1", MAJORITY);
    cluster.settle();
    cluster.deafen(leader, cluster.group(0));
    cluster.machines().pause(cluster.machine(leader), 4000);
    long end = cluster.millis() + 4000;
    untilReplaced(cluster, leader);
    cluster.put(other, key, "2", MAJORITY);
    cluster.pass((int) (end - cluster.millis()));
    long millis = untilItStepsDown(cluster, leader);
    cluster.heal();
    assertThat(
            reply(
                    cluster.read(leader, key, ReadLevel.STRONG, SessionToken.EMPTY),
                    ClientReply.Found.class)
                .value())
        .asString()
        .isEqualTo("2");
    return millis;
  }

  /** Returns how late a key expires that nobody reads. */
  static long expiry(ManyGroupsCluster cluster) {
    int leader = cluster.leader();
    String key = keyIn(0, cluster.scene.partitions, "brief");
    reply(
        cluster.execute(leader, new Operation.PutFor(key, VALUE, 5000, MAJORITY), OPTIONS),
        ClientReply.Written.class);
    StateStore state = cluster.state(cluster.follower(1), cluster.group(0));
    cluster.pass(4900);
    assertThat(state.get(key)).isPresent();
    return cluster.millisUntil("the key expires", () -> state.get(key).isEmpty()) - 100;
  }

  static long fullDisk(ManyGroupsCluster cluster) {
    int leader = cluster.leader();
    cluster.machines().fillDisk(cluster.machine(leader), 60_000);
    cluster.send(leader, new Operation.Put(cluster.key(0), VALUE, MAJORITY), OPTIONS, any -> {});
    return untilReplaced(cluster, leader);
  }

  /** The disk falls below its reserve, and no request tells the leader. */
  static long lowDisk(ManyGroupsCluster cluster) {
    int leader = cluster.leader();
    cluster.machine(leader).disk().showAtMost(0);
    return untilReplaced(cluster, leader);
  }

  static long split(ManyGroupsCluster cluster) {
    long began = cluster.millis();
    cluster.split(2 * cluster.scene.partitions);
    return cluster.millis() - began;
  }

  static long move(ManyGroupsCluster cluster) {
    KeyspaceChange change =
        new KeyspaceChange(
            Optional.empty(),
            Optional.of(new TreeSet<>(Set.of("node-2", "node-3", "node-4"))),
            Optional.empty(),
            new TreeMap<>());
    assertThat(cluster.ask(0, to -> new CatalogRequest.Alter(NAME, change, TIMEOUT, to)))
        .isInstanceOf(CatalogReply.Altered.class);
    long began = cluster.millis();
    cluster.poll(
        "all groups have moved",
        () -> cluster.keyspace().groups().stream().noneMatch(group -> group.isAt("node-1")));
    return cluster.millis() - began;
  }

  /** Returns the messages of a node in a second. A rest lasts beyond every limit of the lists. */
  static long calm(ManyGroupsCluster cluster) {
    int seconds = cluster.scene == Scene.BUSY ? 3 : 100;
    cluster.messages = 0;
    cluster.pass(1000 * seconds);
    assertThat(cluster.preVotes).as("pre-votes").isZero();
    return cluster.messages / 3 / seconds;
  }

  /** Groups fall asleep and wake up at all moments. Returns the time of the slowest put. */
  static long occasionalUse(ManyGroupsCluster cluster) {
    long slowest = 0;
    for (int pause = 100; pause < (cluster.scene == Scene.BUSY ? 500 : 5000); pause += pause / 4) {
      slowest = Math.max(slowest, millisOfAPut(cluster, pause % 3));
      cluster.pass(pause);
    }
    assertThat(cluster.preVotes).as("pre-votes").isZero();
    return slowest;
  }

  private static long untilAllAreLedWithout(ManyGroupsCluster cluster, int node) {
    return cluster.millisUntil(
        "all groups have leaders",
        () -> cluster.groups().allMatch(group -> cluster.isLedWithout(node, group)));
  }

  private static long untilReplaced(ManyGroupsCluster cluster, int leader) {
    return cluster.millisUntil(
        "another node leads", () -> cluster.isLedWithout(leader, cluster.group(0)));
  }

  private static long untilItStepsDown(ManyGroupsCluster cluster, int leader) {
    return cluster.millisUntil(
        "the leader steps down", () -> !cluster.leads(leader, cluster.group(0)));
  }

  private static long untilItHasAll(ManyGroupsCluster cluster, int follower) {
    String group = cluster.group(0);
    long index = cluster.state(cluster.leader(), group).appliedIndex();
    return cluster.millisUntil(
        "the follower has applied all",
        () ->
            cluster.state(follower, group) != null
                && cluster.state(follower, group).appliedIndex() >= index);
  }

  private static long millisOfAPut(ManyGroupsCluster cluster, int node) {
    long began = cluster.millis();
    cluster.put(node, cluster.key(0), "1", MAJORITY);
    return cluster.millis() - began;
  }

  private static void putSteadily(ManyGroupsCluster cluster, int puts) {
    int leader = cluster.leader();
    for (int sent = 0; sent < puts; sent++) {
      cluster.send(leader, new Operation.Put(cluster.key(0), VALUE, MAJORITY), OPTIONS, any -> {});
      cluster.pass(2);
    }
  }
}
