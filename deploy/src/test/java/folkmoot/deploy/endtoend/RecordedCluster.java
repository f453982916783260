package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigResolveOptions;
import folkmoot.node.FreePorts;
import folkmoot.node.NodeRules;
import folkmoot.node.NodeWithRules;
import folkmoot.node.Poll;
import folkmoot.node.entity.EntityCode;
import folkmoot.node.plugin.Plugins;
import folkmoot.pow.ProofOfWork;
import folkmoot.protocol.Format;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;

/** Runs today's nodes in this JVM, with the plug-ins of a {@link Recording} and without a pin. */
final class RecordedCluster implements AutoCloseable {
  private final Path folder;
  private final int count;
  private final int firstPort;
  private final EchoingParticipant participant = new EchoingParticipant();
  private final SortedMap<Integer, NodeWithRules> running = new TreeMap<>();

  /** Its folders are {@code node-1} and so on, and may be missing. */
  RecordedCluster(Path folder, int count) throws IOException {
    this.folder = folder;
    this.count = count;
    firstPort = FreePorts.row(count);
    participant.answer();
  }

  /** Unpacks the data folders of a recording. */
  static RecordedCluster of(Path file, Recording recording, Path folder) throws IOException {
    for (int number = 1; number <= recording.nodes(); number++)
      Recording.unpack(file, "node-" + number, folder);
    return new RecordedCluster(folder, recording.nodes());
  }

  List<Integer> all() {
    return IntStream.rangeClosed(1, count).boxed().toList();
  }

  int port(int number) {
    return firstPort + number - 1;
  }

  Path data(int number) {
    return folder.resolve("node-" + number);
  }

  /** Starts these nodes, and does not wait for them. */
  void start(List<Integer> numbers, NodeRules rules) {
    for (int number : numbers) {
      Map<String, String> settings = Recording.settings(folder, firstPort, count, number);
      settings.putAll(participant.settings());
      settings.put("folkmoot.placement.balance-after", "off");
      settings.put("folkmoot.raft.slow-disk-timeout", "10m");
      Config config =
          ConfigFactory.parseMap(settings)
              .withFallback(ConfigFactory.parseResources("reference.conf"))
              .resolve(ConfigResolveOptions.noSystem());
      running.put(number, new NodeWithRules(config, rules, () -> plugins(config)));
    }
  }

  private static Plugins plugins(Config config) {
    return Plugins.of(config, List.of(new ProofOfWork()), Assertions::fail)
        .with(
            Stream.of(
                    Tallies.TYPE,
                    Tickets.TYPE,
                    Chores.TYPE,
                    Payments.TYPE,
                    Diaries.TYPE,
                    Scales.TYPE)
                .<EntityCode<?, ?, ?>>map(EntityCode::checked)
                .toList())
        .withActivities(List.of(Chores.WORKER, new Scales().activities().getFirst()));
  }

  /** Waits until the nodes that run are ready, which they must not be below the oldest format. */
  void awaitReady() {
    for (int number : running.keySet()) {
      await("node-" + number + " is ready", () -> Http.ready(port(number)));
      assertThat(Http.get(port(number), "/status").json().at("/format/inUse").asInt())
          .as("the format at node-%d", number)
          .isGreaterThanOrEqualTo(Format.OLDEST.level());
    }
  }

  /** Waits for a condition, and fails at once if a node ends. */
  void await(String what, Callable<Boolean> condition) {
    Poll.until(
        what,
        () -> {
          running.values().forEach(NodeWithRules::assertLives);
          return condition.call();
        });
  }

  void crash() {
    running.values().stream()
        .map(node -> CompletableFuture.runAsync(node::crash, task -> new Thread(task).start()))
        .toList()
        .forEach(CompletableFuture::join);
    running.clear();
  }

  @Override
  public void close() {
    try (participant) {
      crash();
    }
  }
}
