package folkmoot.pekko;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import folkmoot.embedded.EmbeddedNode;
import folkmoot.protocol.access.AccessTokens;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.testkit.javadsl.TestKit;

/** Runs one node for all tests of a JVM, and starts applications that use it. */
final class Fixture {
  static final Duration PATIENCE = Duration.ofMinutes(3);
  static final Path FOLDER = folder();
  static final EmbeddedNode NODE = start();

  private Fixture() {}

  private static Path folder() {
    try {
      return Files.createTempDirectory(Path.of("target"), "node-").toAbsolutePath();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** The token of each name is that name. */
  private static EmbeddedNode start() {
    try {
      Files.writeString(FOLDER.resolve("admin"), "\uFEFFadmin\r\n");
      Files.writeString(FOLDER.resolve("reader"), "reader");
      Path access =
          Files.writeString(
              FOLDER.resolve("access"),
              "admin admin * "
                  + AccessTokens.hash("admin")
                  + "\nreader read * "
                  + AccessTokens.hash("reader")
                  + "\n");
      EmbeddedNode node =
          EmbeddedNode.builder(FOLDER.resolve("data"))
              .timeout(PATIENCE)
              .settings(
                  ConfigFactory.parseMap(Map.of("folkmoot.gateway.access.file", access.toString())))
              .start();
      within(node.ready());
      Runtime.getRuntime().addShutdownHook(new Thread(node::close));
      return node;
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  static Config config(String keyspace, String more) {
    return ConfigFactory.parseString(more)
        .withFallback(
            ConfigFactory.parseMap(
                Map.of(
                    "folkmoot.pekko.urls",
                    List.of("http://127.0.0.1:" + NODE.httpPort()),
                    "folkmoot.pekko.token-file",
                    FOLDER.resolve("admin").toString(),
                    "folkmoot.pekko.keyspace",
                    keyspace)))
        .withFallback(
            ConfigFactory.parseString(
                """
                folkmoot.pekko.timeout = 3m
                folkmoot.pekko.journal.circuit-breaker.call-timeout = 3m
                folkmoot.pekko.snapshot-store.circuit-breaker.call-timeout = 3m
                pekko.persistence.journal-plugin-fallback.recovery-event-timeout = 3m
                pekko.persistence.journal.plugin = "folkmoot.pekko.journal"
                pekko.persistence.snapshot-store.plugin = "folkmoot.pekko.snapshot-store"
                pekko.persistence.state.plugin = "folkmoot.pekko.state"
                pekko.test.single-expect-default = 3m
                pekko.loglevel = OFF
                """))
        .withFallback(ConfigFactory.defaultReferenceUnresolved())
        .resolve();
  }

  static ActorSystem application(String keyspace, String more) {
    return ActorSystem.create("application", config(keyspace, more));
  }

  static FolkmootReadJournal queries(ActorSystem of) {
    return PersistenceQuery.get(of)
        .getReadJournalFor(FolkmootReadJournal.class, FolkmootReadJournal.IDENTIFIER);
  }

  @SuppressWarnings("unchecked")
  static FolkmootStateStore<Object> states(ActorSystem of, String id) {
    return DurableStateStoreRegistry.get(of).getDurableStateStoreFor(FolkmootStateStore.class, id);
  }

  /** Repeats an assertion until it holds. */
  static void eventually(ActorSystem system, Runnable assertion) {
    new TestKit(system)
        .awaitAssert(() -> {
          assertion.run();
          return null;
        });
  }

  static void stop(ActorSystem system) {
    system.terminate();
    within(system.getWhenTerminated());
  }

  static <T> T within(CompletionStage<T> stage) {
    return stage.toCompletableFuture().orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
  }

  static Throwable failure(CompletionStage<?> stage) {
    Throwable thrown = within(stage.handle((value, failure) -> failure));
    assertThat(thrown).as("the failure").isNotNull();
    return Stages.cause(thrown);
  }

  static <T> List<T> all(Source<T, ?> source, ActorSystem system) {
    return within(source.runWith(Sink.seq(), system));
  }
}
