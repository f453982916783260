package folkmoot.deploy.check;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.client.RetryingClient;
import folkmoot.deploy.client.Verdict;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.cluster.NodeProcess;
import folkmoot.deploy.terminal.Failure;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;

/** Runs a workload that judges by itself, without a history of keys. */
public interface JudgedClients extends Check.Clients {
  /** A promise, and whether it has held. */
  record Finding(String promise, boolean held, String text) {
    static Finding of(String promise, List<String> wrong) {
      return new Finding(
          promise,
          wrong.isEmpty(),
          wrong.isEmpty()
              ? "holds"
              : "VIOLATED " + wrong.size() + " times, first by " + wrong.get(0));
    }
  }

  /** The names of the workloads that {@link #of} knows. */
  List<String> NAMES = List.of("transactions", "streams", "locks", "counters");

  /** Returns the workload with one of the {@link #NAMES}. */
  static JudgedClients of(String name, List<ClusterNode> nodes, Workload workload) {
    return switch (name) {
      case "transactions" -> new Transactions(nodes, workload);
      case "streams" -> new Streams(nodes, workload);
      case "locks" -> new Locks(nodes, workload);
      case "counters" -> new Counters(nodes, workload);
      default -> throw new IllegalArgumentException("there is no workload " + name);
    };
  }

  /** Returns a connection that repeats a request for longer than any fault lasts. */
  static RetryingClient connect(List<ClusterNode> nodes, int first) {
    return new RetryingClient(nodes, first, Duration.ofMinutes(2), "check", perhapsApplied -> {});
  }

  /** Returns the body of an answer, and ends the check at a refusal. */
  static JsonNode requireOk(HttpAnswer answer) {
    if (answer.ok()) return answer.json();
    throw Failure.of(Verdict.of(answer, true), "a request was refused: " + answer.error());
  }

  /** Returns a client that acts and rests in turn, until the check is over. */
  static Runnable loop(
      Workload workload,
      int number,
      BooleanSupplier over,
      IntFunction<RetryingClient> connect,
      BiConsumer<RetryingClient, Random> act) {
    return () -> {
      Random chance = new Random(workload.seed() * 1000 + number);
      try (RetryingClient client = connect.apply(number)) {
        while (!over.getAsBoolean()) {
          act.accept(client, chance);
          NodeProcess.rest(Duration.ofMillis(chance.nextLong(workload.pause().toMillis() + 1)));
        }
      }
    };
  }

  @Override
  long operations();

  /** Returns the verdicts, once the check has ended. */
  List<Finding> findings();
}
