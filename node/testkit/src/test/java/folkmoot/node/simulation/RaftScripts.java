package folkmoot.node.simulation;

import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.testkit.Moot;
import folkmoot.testkit.PromiseBroken;
import folkmoot.testkit.TestCluster;
import folkmoot.testkit.TestNode;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/**
 * Brings about, step by step, what random faults meet too seldom. A script asserts nothing itself:
 * the invariants and {@link TestCluster#verify} judge it.
 */
final class RaftScripts {
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final WriteConcern MAJORITY = new WriteConcern.Majority();

  /** A snapshot with this value takes many round trips. */
  private static final String LARGE = '"' + "x".repeat(40_000) + '"';

  static final MutationTarget<Moot> FIGURE_8 =
      target(Moot.of(3).oneEntryInAMessage(), RaftScripts::figure8);
  static final MutationTarget<Moot> EARLY_READ = target(Moot.of(3), RaftScripts::earlyRead);
  static final MutationTarget<Moot> LATE_CANDIDATE = target(Moot.of(3), RaftScripts::lateCandidate);
  static final MutationTarget<Moot> DOUBLED_VOTES =
      target(Moot.of(5).withoutFrameOrdering(), RaftScripts::doubledVotes);
  static final MutationTarget<Moot> LONELY_LEADER = target(Moot.of(3), RaftScripts::lonelyLeader);
  static final MutationTarget<Moot> EARLY_HAND_OVER =
      target(Moot.of(3), RaftScripts::earlyHandOver);
  static final MutationTarget<Moot> HANGING_LEADER = target(Moot.of(5), RaftScripts::hangingLeader);
  static final MutationTarget<Moot> HANGING_FOLLOWER =
      target(Moot.of(3), RaftScripts::hangingFollower);
  static final MutationTarget<Moot> TWO_PAUSES = target(Moot.of(3), RaftScripts::twoPauses);
  static final MutationTarget<Moot> LATE_VOTE =
      target(Moot.of(3).withoutFrameOrdering(), RaftScripts::lateVote);
  static final MutationTarget<Moot> LONGER_LOG =
      target(Moot.of(3).spareEntries(0), RaftScripts::longerLog);
  static final MutationTarget<Moot> SHORT_LOG_WITHOUT_STATE =
      target(Moot.of(3).spareEntries(0), RaftScripts::shortLogWithoutState);
  static final MutationTarget<Moot> READ_WITHOUT_STATE =
      target(Moot.of(3), RaftScripts::readWithoutState);
  static final MutationTarget<Moot> LOST_TERM = target(Moot.of(3), RaftScripts::lostTerm);
  static final MutationTarget<Moot> EARLY_VOTE =
      target(Moot.of(3).oneEntryInAMessage(), RaftScripts::earlyVote);
  static final MutationTarget<Moot> NEEDLESS_SNAPSHOT =
      target(Moot.of(3).spareEntries(0).withoutFrameOrdering(), RaftScripts::needlessSnapshot);
  static final MutationTarget<Moot> SLOW_SNAPSHOT =
      target(Moot.of(3).spareEntries(0), RaftScripts::slowSnapshot);
  static final MutationTarget<Moot> EARLIER_CLOCK =
      target(Moot.of(3).spareEntries(0), RaftScripts::earlierClock);
  static final MutationTarget<Moot> LARGE_SUM = target(Moot.of(3), RaftScripts::largeSum);

  private RaftScripts() {}

  private static MutationTarget<Moot> target(Moot sound, Consumer<TestCluster> script) {
    return new MutationTarget<>(
        sound,
        (seed, moot) -> {
          try (TestCluster cluster = moot.seed(seed).start()) {
            script.accept(cluster);
            cluster.verify();
            return List.of();
          } catch (PromiseBroken broken) {
            return broken.violations();
          }
        });
  }

  /** Returns a leader whose first write all nodes know to be committed. */
  private static TestNode settledLeader(TestCluster cluster) {
    TestNode leader = cluster.awaitLeader();
    cluster.client("first").put("key", "0").at(leader).await();
    cluster.run(Duration.ofMillis(100));
    return leader;
  }

  /** Raft §5.4.2: old entries reach a majority, and a node with a later one is elected. */
  private static void figure8(TestCluster cluster) {
    TestNode first = settledLeader(cluster);
    long committed = first.commitIndex();
    cluster.isolate(first);
    for (int client = 1; client <= 20; client++)
      cluster.client("client-" + client).put("key-" + client, "1").at(first);
    TestNode second = cluster.awaitLeaderAmong(cluster.others(first));
    cluster.partition(cluster.others(second));
    cluster.runUntil(() -> first.commitIndex() > committed, SECOND.multipliedBy(5));
    cluster.crash(first);
    cluster.heal();
    cluster.awaitLeaderAmong(cluster.others(first));
  }

  /** A new leader is asked before it knows that the last write is committed. */
  private static void earlyRead(TestCluster cluster) {
    TestNode old = settledLeader(cluster);
    cluster.client("writer").put("key", "1").at(old).await();
    cluster.isolate(old);
    TestNode next = cluster.awaitLeaderAmong(cluster.others(old));
    cluster.hangDisk(next, Duration.ofMillis(500));
    cluster.client("reader").get("key").at(next).await();
  }

  /** A write is committed between the pre-vote of a candidate and its request for votes. */
  private static void lateCandidate(TestCluster cluster) {
    TestNode leader = settledLeader(cluster);
    List<TestNode> followers = cluster.others(leader);
    cluster.isolate(leader);
    TestNode candidate = awaitCandidate(cluster, followers, leader.term() + 1);
    cluster.partition(cluster.others(candidate));
    cluster.client("writer").put("key", "1").at(leader).await();
    cluster.kill(leader);
    cluster.heal();
    cluster.run(SECOND);
  }

  /** Returns the first of these nodes that begins the term. */
  private static TestNode awaitCandidate(TestCluster cluster, List<TestNode> nodes, long term) {
    cluster.runUntil(() -> nodes.stream().anyMatch(node -> node.term() == term), SECOND);
    return nodes.stream().max(Comparator.comparingLong(TestNode::term)).orElseThrow();
  }

  /** Both sides of a partition hold their first election, and every message comes twice. */
  private static void doubledVotes(TestCluster cluster) {
    cluster.partition(cluster.nodes().subList(0, 2), cluster.nodes().subList(2, 5));
    cluster.duplicate(1);
    cluster.run(SECOND);
  }

  /** A vote of the first term reaches its candidate in the second, which another node wins. */
  private static void lateVote(TestCluster cluster) {
    TestNode third = cluster.node(3);
    cluster.isolate(third);
    TestNode candidate = awaitCandidate(cluster, cluster.others(third), 1);
    TestNode voter = cluster.others(candidate, third).get(0);
    cluster.runUntil(() -> voter.term() == 1, SECOND);
    cluster.cutOneWay(candidate, voter);
    cluster.reorder(1);
    cluster.delay(Duration.ofMillis(600));
    cluster.run(Duration.ofMillis(20));
    cluster.delay(Duration.ofMillis(1));
    cluster.run(Duration.ofMillis(280));
    cluster.partition(List.of(candidate, voter), List.of(candidate, third));
    cluster.cutOneWay(candidate, voter);
    cluster.runUntil(() -> candidate.term() == 2, SECOND);
    cluster.cutOneWay(candidate, third);
    cluster.runUntil(candidate::leads, Duration.ofMillis(300));
    cluster.isolate(candidate);
    cluster.run(SECOND);
  }

  /** A former leader needs a snapshot, and has other entries at its index and behind it. */
  private static void longerLog(TestCluster cluster) {
    TestNode old = settledLeader(cluster);
    cluster.isolate(old);
    for (int client = 1; client <= 10; client++)
      cluster.client("client-" + client).put("key-" + client, "1").at(old);
    TestNode next = cluster.awaitLeaderAmong(cluster.others(old));
    cluster.client("writer").put("key", "2").at(next).await();
    cluster.run(SECOND.multipliedBy(2));
    cluster.heal();
    cluster.run(SECOND);
    cluster.client("writer").put("key", "3").at(next).await();
  }

  /** The entry that a follower lacks comes late, while it fetches a snapshot instead. */
  private static void needlessSnapshot(TestCluster cluster) {
    TestNode leader = settledLeader(cluster);
    cluster.client("writer").put("large", LARGE).at(leader).await();
    cluster.run(SECOND);
    cluster.isolate(cluster.others(leader).get(0));
    cluster.reorder(1);
    cluster.duplicate(1);
    cluster.delay(SECOND.multipliedBy(3));
    cluster.client("writer").put("key", "1").at(leader);
    cluster.run(Duration.ofMillis(10));
    cluster.reorder(0);
    cluster.duplicate(0);
    cluster.delay(Duration.ofMillis(1));
    cluster.run(SECOND);
    cluster.heal();
    cluster.delay(Duration.ofMillis(50));
    cluster.run(SECOND.multipliedBy(2));
  }

  /** A follower without a state gets a snapshot that ends behind its log. */
  private static void shortLogWithoutState(TestCluster cluster) {
    TestNode leader = settledLeader(cluster);
    TestNode follower = cluster.others(leader).get(0);
    cluster.run(SECOND.multipliedBy(2));
    cluster.corruptState(follower);
    cluster.crash(follower);
    cluster.client("writer").put("key", "1").at(leader).await();
    cluster.run(SECOND.multipliedBy(2));
    cluster.restart(follower);
    cluster.run(SECOND);
  }

  /** A follower without a state is asked before it has replayed its log. */
  private static void readWithoutState(TestCluster cluster) {
    TestNode leader = settledLeader(cluster);
    TestNode follower = cluster.others(leader).get(0);
    write(cluster, leader, 10);
    cluster.run(SECOND);
    cluster.corruptState(follower);
    cluster.crash(follower);
    cluster.isolate(follower);
    cluster.restart(follower);
    cluster.run(SECOND);
    cluster.client("reader").getEventual("key").at(follower).await();
  }

  /** A voter loses the end of its log with its vote, and then hears only the former leader. */
  private static void lostTerm(TestCluster cluster) {
    TestNode old = settledLeader(cluster);
    write(cluster, old, 10);
    cluster.isolate(old);
    TestNode next = cluster.awaitLeaderAmong(cluster.others(old));
    TestNode voter = cluster.others(old, next).get(0);
    cluster.run(Duration.ofMillis(20));
    cluster.corruptLog(voter);
    cluster.crash(voter);
    cluster.partition(List.of(old, voter));
    cluster.restart(voter);
    cluster.run(SECOND);
  }

  /** A leader is lost as soon as the damaged log that it repairs counts as whole. */
  private static void earlyVote(TestCluster cluster) {
    TestNode old = settledLeader(cluster);
    TestNode damaged = cluster.others(old).get(0);
    write(cluster, old, 40);
    cluster.corruptLog(damaged);
    cluster.crash(damaged);
    cluster.crash(old);
    cluster.restart(old);
    cluster.run(SECOND);
    TestNode next = cluster.awaitLeader();
    cluster.delay(Duration.ofMillis(20));
    cluster.restart(damaged);
    cluster.runUntil(() -> has(damaged, Role.RECOVERING), SECOND);
    cluster.runUntil(() -> has(damaged, Role.FOLLOWER), SECOND);
    cluster.crash(next);
    cluster.run(SECOND);
  }

  /** A leader whose clock is behind that of the last one sets a lifetime, and sends a snapshot. */
  private static void earlierClock(TestCluster cluster) {
    TestNode old = settledLeader(cluster);
    cluster.drift(old, 2);
    cluster.run(SECOND);
    cluster.drift(old, 1);
    write(cluster, old, 1);
    cluster.isolate(old);
    TestNode next = cluster.awaitLeaderAmong(cluster.others(old));
    Operation timed = new Operation.PutFor("timed", new byte[] {'1'}, 1500, MAJORITY);
    cluster.client("writer").ask(timed).at(next).await();
    cluster.run(SECOND);
    cluster.heal();
    cluster.run(SECOND.multipliedBy(3));
  }

  private static void largeSum(TestCluster cluster) {
    TestNode leader = settledLeader(cluster);
    Operation increment = new Operation.Increment("sum", Long.MAX_VALUE, MAJORITY);
    cluster.client("writer").ask(increment).at(leader).await();
    cluster.client("writer").ask(increment).at(leader).await();
  }

  private static boolean has(TestNode node, Role role) {
    return node.status().filter(view -> view.role() == role).isPresent();
  }

  private static void write(TestCluster cluster, TestNode leader, int times) {
    for (int value = 1; value <= times; value++)
      cluster.client("writer").put("key", String.valueOf(value)).at(leader).await();
  }

  /** Clients go on writing while a large snapshot is on its way. */
  private static void slowSnapshot(TestCluster cluster) {
    TestNode leader = settledLeader(cluster);
    cluster.isolate(cluster.others(leader).get(0));
    cluster.client("writer").put("large", LARGE).at(leader).await();
    cluster.run(SECOND.multipliedBy(2));
    cluster.heal();
    cluster.delay(Duration.ofMillis(50));
    write(cluster, leader, 20);
  }

  private static void lonelyLeader(TestCluster cluster) {
    cluster.isolate(settledLeader(cluster));
    cluster.run(SECOND.multipliedBy(2));
  }

  /** The leader is asked to hand over while no follower has its last entry. */
  private static void earlyHandOver(TestCluster cluster) {
    TestNode leader = settledLeader(cluster);
    cluster.isolate(leader);
    cluster.client("writer").put("key", "1").at(leader);
    cluster.run(Duration.ofMillis(10));
    cluster.handOver(leader);
    cluster.run(SECOND);
  }

  /** A majority, but not all the others, have what the disk of the leader keeps waiting. */
  private static void hangingLeader(TestCluster cluster) {
    TestNode leader = settledLeader(cluster);
    cluster.crash(cluster.others(leader).get(0));
    cluster.hangDisk(leader, SECOND.multipliedBy(4));
    cluster.client("writer").put("key", "1").at(leader);
    cluster.run(SECOND.multipliedBy(4));
  }

  /** The leader is lost when the disk of a follower has hung for long. */
  private static void hangingFollower(TestCluster cluster) {
    TestNode leader = settledLeader(cluster);
    cluster.hangDisk(cluster.others(leader).get(0), SECOND.multipliedBy(4));
    cluster.client("writer").put("key", "1").at(leader).await();
    cluster.run(SECOND.multipliedBy(2));
    cluster.crash(leader);
    cluster.run(SECOND);
  }

  /** A short pause makes the leader late, and the next one is just longer than check-quorum. */
  private static void twoPauses(TestCluster cluster) {
    settledLeader(cluster);
    cluster.nodes().forEach(node -> cluster.pause(node, Duration.ofMillis(250)));
    cluster.run(Duration.ofMillis(400));
    cluster.nodes().forEach(node -> cluster.pause(node, Duration.ofMillis(680)));
    cluster.run(SECOND);
  }
}
