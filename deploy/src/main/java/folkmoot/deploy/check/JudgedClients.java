package folkmoot.deploy.check;

import folkmoot.deploy.client.RetryingClient;
import folkmoot.deploy.cluster.NodeProcess;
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
