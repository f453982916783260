package folkmoot.node.simulation;

import static folkmoot.node.simulation.SplitStoryCluster.MAJORITY;
import static folkmoot.node.simulation.SplitStoryCluster.keyIn;
import static folkmoot.node.simulation.SplitStoryCluster.reply;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.node.NodeRules;
import folkmoot.node.raft.RaftSettings;
import folkmoot.node.simulation.machine.NarrowLink;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.protocol.archive.ArchiveRule;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.RoundTripRule;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.hold.HoldCommand;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A slow link to the leader of one of four partitions makes work slower, but not impossible. */
@Tag("slow")
@Tag("long")
class FarNodeTest {
  private static final int PARTITIONS = 4;
  private static final int KEYS = 16;
  private static final RequestOptions OPTIONS = RequestOptions.of(Duration.ofSeconds(20));
  static final RaftSettings.Timing TIMING =
      new RaftSettings.Timing(
          Duration.ofMillis(50),
          Duration.ofSeconds(2),
          Duration.ofSeconds(4),
          Duration.ofSeconds(8),
          Duration.ofSeconds(16),
          Duration.ZERO);

  private static final RoundTripRule FIXED_TIMES =
      new RoundTripRule() {
        @Override
        public Duration extend(Duration usual, int roundTrips, long measuredNanos) {
          return usual;
        }
      };

  private static final ArchiveRule FIXED_LIMIT_OF_CUTS =
      new ArchiveRule() {
        @Override
        public Duration nextCutLimit(Duration limit, Duration pause, boolean hasFailed) {
          return limit;
        }
      };

  @ParameterizedTest
  @CsvSource({"true, CannotServe", "false, a complete point is stored"})
  void batchesCommitAndAreArchivedButNotWithFixedTimes(boolean isArchiverFar, String failure) {
    ArchivedCluster.Story story = archive -> batches(archive, isArchiverFar);
    assertThat(violations(story, RoundTripRule.STANDARD, 1)).isEmpty();
    NodeRules fixed = NodeRules.STANDARD.with(FIXED_TIMES).with(FIXED_LIMIT_OF_CUTS);
    // On some seeds, a batch with fixed times fails before the archive does.
    assertThat(ArchivedCluster.violations(story, 3, isArchiverFar ? 1 : 2, fixed))
        .singleElement()
        .asString()
        .contains(failure);
  }

  @Test
  void theArchiveLengthensTheLimitOfItsCutsUntilOneSucceeds() {
    // On some seeds, a batch with fixed times meets a cut, and fails by itself.
    assertThat(violations(archive -> batches(archive, false), FIXED_TIMES, 2)).isEmpty();
  }

  @Test
  void withAFixedTimeForAnAttemptARepeatedHoldStopsItsOwnTransaction() {
    RoundTripRule earlyRepetition =
        new RoundTripRule() {
          @Override
          public Duration extend(Duration usual, int roundTrips, long measuredNanos) {
            return roundTrips == OF_ATTEMPT && usual.equals(Duration.ofSeconds(1))
                ? usual
                : STANDARD.extend(usual, roundTrips, measuredNanos);
          }
        };
    assertThat(violations(FarNodeTest::rivals, RoundTripRule.STANDARD, 2)).isEmpty();
    assertThat(violations(FarNodeTest::rivals, earlyRepetition, 2)).isNotEmpty();
  }

  @Test
  void aFastNetworkKeepsTheUsualTimesWhateverTheElectionTimeouts() {
    List<Integer> limits = new ArrayList<>();
    ArchivedCluster.Story story =
        archive -> {
          start(archive);
          archive.hold(submit -> {
            if (submit.operation() instanceof Operation.Holding holding) {
              if (holding.command() instanceof HoldCommand.Hold hold)
                limits.add(hold.patienceMillis());
              if (holding.command() instanceof HoldCommand.Freeze freeze)
                limits.add(freeze.limitMillis());
            }
            return false;
          });
          reply(archive.cluster.execute(0, batch(), OPTIONS), ClientReply.Ran.class);
          archive.awaitPoint();
        };
    assertThat(violations(story, RoundTripRule.STANDARD, 1)).isEmpty();
    assertThat(limits).hasSize(2 * PARTITIONS).containsOnly(1000);
  }

  private static List<String> violations(
      ArchivedCluster.Story story, RoundTripRule rule, long seed) {
    return ArchivedCluster.violations(story, 3, seed, NodeRules.STANDARD.with(rule));
  }

  private static void batches(ArchivedCluster archive, boolean isArchiverFar) throws IOException {
    SplitStoryCluster cluster = archive.cluster;
    start(archive);
    moveAway(cluster, isArchiverFar);
    for (int sent = 0; sent < 6; sent++)
      reply(cluster.execute(sent / 2, batch(), OPTIONS), ClientReply.Ran.class);

    // The round that is under way may have begun before the last batch.
    archive.awaitPoint();
    archive.put("news", "1");
    assertThat(archive.replay(archive.awaitPoint())).containsEntry(key(0), "6");
  }

  /** A hold of the second batch is refused at the far node, and then finds its keys free. */
  private static void rivals(ArchivedCluster archive) {
    SplitStoryCluster cluster = archive.cluster;
    start(archive);
    int far = moveAway(cluster, false);
    List<Long> resolved = new ArrayList<>();
    archive.hold(submit -> {
      if (submit.operation() instanceof Operation.Holding holding
          && holding.command() instanceof HoldCommand.Resolve) resolved.add(cluster.millis());
      return false;
    });
    List<Answer> answers = new ArrayList<>();
    for (int rival = 0; rival < 3; rival++)
      cluster.send(cluster.followerBeside(far), batch(), OPTIONS, answers::add);
    cluster.until("all are answered", () -> answers.size() == 3);
    assertThat(resolved).as("the times at which a hold was found abandoned").isEmpty();
    answers.forEach(answer -> reply(answer, ClientReply.Ran.class));
  }

  private static void start(ArchivedCluster archive) {
    archive.minute = Duration.ofMinutes(1);
    archive.every = Duration.ofSeconds(5);
    archive.cluster.timing = TIMING;
    archive.cluster.sendsFrames = true;
    archive.cluster.start(PARTITIONS);
    archive.cluster.pass(5000);
    archive.put("news", "0");
    archive.awaitPoint();
  }

  /** Slows the links of a node that leads one partition, and returns that node. */
  private static int moveAway(SplitStoryCluster cluster, boolean isArchiver) {
    List<Integer> leaders =
        IntStream.range(0, PARTITIONS)
            .mapToObj(at -> cluster.put(0, keyIn(at, PARTITIONS, "probe"), "1", MAJORITY))
            .map(cluster::leaderOf)
            .toList();
    int far =
        leaders.stream()
            .filter(node -> Collections.frequency(leaders, node) == 1)
            .filter(node -> (node == cluster.catalogLeader()) == isArchiver)
            .findFirst()
            .orElseThrow();
    SimulatedMachine machine = cluster.members().get(far);
    Duration delay = Duration.ofMillis(400);
    for (SimulatedMachine other : cluster.members()) {
      if (other.equals(machine)) continue;
      cluster
          .world
          .network()
          .narrow(other.address(), machine.address(), new NarrowLink(1L << 30, delay));
      cluster
          .world
          .network()
          .narrow(machine.address(), other.address(), new NarrowLink(1L << 30, delay));
    }
    cluster.pass(5000);
    return far;
  }

  private static String key(int number) {
    return keyIn(number % PARTITIONS, PARTITIONS, "key-" + number + "-");
  }

  private static Operation batch() {
    List<Step> steps =
        IntStream.range(0, KEYS).<Step>mapToObj(at -> new Step.Increment(key(at), 1)).toList();
    return new Operation.Transact(new Transaction(List.of(), steps, List.of(), 1 << 10), MAJORITY);
  }
}
