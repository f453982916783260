package folkmoot.deploy.check;

import folkmoot.deploy.client.ClusterSnapshot;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.client.HttpConnection;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.cluster.NodeProcess;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import folkmoot.protocol.checker.Action;
import folkmoot.protocol.checker.HistoryRecorder;
import folkmoot.protocol.checker.Outcome;
import folkmoot.protocol.checker.Served;
import folkmoot.protocol.checker.Target;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Reads every key when all faults are repaired. It reads at the strictest level first, which shows
 * lost writes, and then at each member of its partition, until they say the same or their time is
 * up.
 */
final class FinalReads {
  private static final Duration COME_BACK = Duration.ofSeconds(60);
  private static final Duration CONVERGE = Duration.ofSeconds(15);
  private static final Duration STEP = Duration.ofMillis(200);
  private static final Duration ANSWER = Duration.ofSeconds(6);

  private final CheckedKeyspace keyspace;
  private final Workload workload;
  private final HistoryRecorder recorder;
  private final LongSupplier clock;
  private Placement placement;

  FinalReads(
      CheckedKeyspace keyspace, Workload workload, HistoryRecorder recorder, LongSupplier clock) {
    this.keyspace = keyspace;
    this.workload = workload;
    this.recorder = recorder;
    this.clock = clock;
  }

  /**
   * Waits for the cluster, and reads.
   *
   * @throws Failure if it does not come back
   */
  void say(Terminal terminal) {
    terminal.progress("waiting until all nodes agree on a leader", "");
    long begun = System.nanoTime();
    while (!ClusterSnapshot.of(keyspace.cluster()).agreed()) {
      if (System.nanoTime() - begun > COME_BACK.toNanos()) {
        throw Failure.unavailable(
            String.format(
                Locale.ROOT,
                "all was put right, but after %d s the nodes do not agree on a leader",
                COME_BACK.toSeconds()));
      }
      NodeProcess.rest(STEP);
    }
    terminal.progress("reading all keys at all nodes", "");
    placement = awaitPlacement();
    List<PlannedOperation> strictReads = wishes(workload.strictestLevel());
    if (workload.hasTransactions())
      workload.allPairs().forEach(pair -> strictReads.add(PlannedOperation.transaction(pair)));
    for (PlannedOperation read : strictReads) {
      List<ClusterNode> members = placement.membersOf(read.mainKey());
      ClusterNode first = (members.isEmpty() ? keyspace.cluster().nodes() : members).get(0);
      record("last", readStrongly(first, read));
    }
    converge();
  }

  /** Returns where the keys were at the last reads. */
  Placement placement() {
    return placement;
  }

  /** The catalog may still be electing its leader. */
  private Placement awaitPlacement() {
    long begun = System.nanoTime();
    while (true) {
      try {
        return keyspace.placement();
      } catch (Failure failure) {
        if (failure.exitCode() != ExitCode.UNAVAILABLE
            || System.nanoTime() - begun > COME_BACK.toNanos()) throw failure;
        NodeProcess.rest(STEP);
      }
    }
  }

  /** A leader that has just been elected may not be able to serve at once. */
  private Reading readStrongly(ClusterNode node, PlannedOperation plannedOperation) {
    long begun = System.nanoTime();
    Reading reading = read(node, plannedOperation);
    while (!reading.told().outcome().isOk() && System.nanoTime() - begun < CONVERGE.toNanos()) {
      NodeProcess.rest(STEP);
      reading = read(node, plannedOperation);
    }
    return reading;
  }

  /** Copies may be moving, as after a split, so each round asks anew where they are. */
  private void converge() {
    long begun = System.nanoTime();
    while (true) {
      List<List<Reading>> round = new ArrayList<>();
      for (PlannedOperation wish : wishes(workload.weakestLevel()))
        round.add(
            placement.membersOf(wish.mainKey()).stream().map(node -> read(node, wish)).toList());
      if (round.stream().allMatch(FinalReads::agree)
          || System.nanoTime() - begun > CONVERGE.toNanos()) {
        for (List<Reading> ofKey : round)
          ofKey.forEach(each -> record("last-" + each.asked().node().orElseThrow(), each));
        return;
      }
      NodeProcess.rest(STEP);
      placement = awaitPlacement();
    }
  }

  /** Tells whether each member has answered from its own copy, and all have said the same. */
  private static boolean agree(List<Reading> ofKey) {
    return ofKey.stream()
        .allMatch(each ->
            each.told().outcome().isOk()
                && each.told().served().node().equals(each.asked().node())
                && each.told().outcome().equals(ofKey.get(0).told().outcome()));
  }

  /** A read that is done and may be written down. */
  private record Reading(String key, Served asked, long from, long until, Told told) {}

  private Reading read(ClusterNode node, PlannedOperation plannedOperation) {
    Served asked = Served.by(node.id(), plannedOperation.level().orElseThrow());
    long from = clock.getAsLong();
    try (HttpConnection connection = HttpConnection.open(node.endpoint(), ANSWER)) {
      HttpAnswer answer =
          connection.exchange(
              plannedOperation.method(),
              plannedOperation.path(workload),
              plannedOperation.body().getBytes(StandardCharsets.UTF_8),
              ANSWER);
      return new Reading(
          plannedOperation.name(),
          asked,
          from,
          clock.getAsLong(),
          plannedOperation.told(answer, asked, workload));
    } catch (IOException lost) {
      Told told = new Told(new Outcome.Failed("no answer: " + lost.getMessage()), asked);
      return new Reading(plannedOperation.name(), asked, from, clock.getAsLong(), told);
    }
  }

  /** Reads of every key and of every pair. */
  private List<PlannedOperation> wishes(String level) {
    List<PlannedOperation> wishes = new ArrayList<>();
    workload.allKeys().forEach(key -> wishes.add(PlannedOperation.read(key, level)));
    workload.allPairs().forEach(pair -> wishes.add(PlannedOperation.scan(pair, level)));
    return wishes;
  }

  private void record(String client, Reading reading) {
    recorder
        .invoke(client, Target.of(reading.key()), Action.READ, reading.from(), reading.asked())
        .end(reading.until(), reading.told().outcome(), reading.told().served());
  }

  /** The clients of {@link History#operations} whose reads are last words, by node. */
  static Optional<String> nodeOf(String client) {
    return client.startsWith("last-") ? Optional.of(client.substring(5)) : Optional.empty();
  }
}
