package folkmoot.testkit.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import folkmoot.client.FolkmootException;
import folkmoot.client.Publishers;
import folkmoot.entity.Activity;
import folkmoot.entity.ActivityRejected;
import folkmoot.entity.ActivityWorker;
import folkmoot.testkit.EntityCluster;
import folkmoot.workflow.HistoryEntry;
import folkmoot.workflow.RunInfo;
import folkmoot.workflow.WorkflowRef;
import folkmoot.workflow.WorkflowType;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;

/** Has a cluster with workers that note their effects once for each idempotency key. */
abstract class Flows {
  record Go(int number) implements Order {}

  record Stop() implements Order {}

  sealed interface Order {}

  static final Duration DAY = Duration.ofDays(1);
  static final Duration SOON = Duration.ofSeconds(30);

  /** Returns its input in upper case. It rejects "no", and fails while its input is broken. */
  static final Activity<String, String> WORK = Activity.of("work", String.class, String.class);

  final Map<String, String> effectsByKey = new LinkedHashMap<>();
  final Set<String> broken = new HashSet<>();
  final List<Integer> failedAttempts = new ArrayList<>();
  EntityCluster cluster;

  ActivityWorker<String, String> worker() {
    return WORK.with((attempt, input) -> {
      if (broken.contains(input)) {
        failedAttempts.add(attempt.number());
        throw new IOException("503");
      }
      if (input.startsWith("no")) throw new ActivityRejected("declined", "It says " + input);
      effectsByKey.put(attempt.idempotencyKey(), input);
      return input.toUpperCase(Locale.ROOT);
    });
  }

  static WorkflowType<String, String> type(WorkflowType.Code<String, String> code) {
    return WorkflowType.of("flow", String.class, String.class, code).signals(Order.class);
  }

  EntityCluster.Builder builder(WorkflowType<?, ?>... types) {
    return EntityCluster.of(3).partitions(2).workflows(types);
  }

  /** Starts a cluster, and a run of the first type with the input "in". */
  WorkflowRef<String, String> start(
      WorkflowType<String, String> type, WorkflowType<?, ?>... others) {
    cluster = builder(type).workflows(others).activities(worker()).start();
    return start(type, "r");
  }

  WorkflowRef<String, String> start(WorkflowType<String, String> type, String id) {
    WorkflowRef<String, String> run = cluster.workflow(type, id);
    cluster.await(run.start("in"));
    settle();
    return run;
  }

  void settle() {
    cluster.run(Duration.ofSeconds(2));
  }

  <R> R result(WorkflowRef<?, R> run) {
    return cluster.await(run.result(SOON));
  }

  RunInfo info(WorkflowRef<?, ?> run) {
    return cluster.await(run.info());
  }

  RunInfo.Problem stuck(WorkflowRef<?, ?> run, String reason) {
    RunInfo info = info(run);
    assertThat(info.phase()).as("%s", info).isEqualTo(RunInfo.Phase.STUCK);
    assertThat(info.problem().orElseThrow().reason()).as("%s", info).isEqualTo(reason);
    return info.problem().orElseThrow();
  }

  FolkmootException failure(CompletableFuture<?> call) {
    return assertThrows(FolkmootException.class, () -> cluster.await(call));
  }

  List<String> effects() {
    return List.copyOf(effectsByKey.values());
  }

  List<HistoryEntry> history(WorkflowRef<?, ?> run) {
    return cluster.await(Publishers.list(run.history()));
  }

  @AfterEach
  void close() {
    if (cluster != null) cluster.close();
  }
}
