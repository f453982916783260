package folkmoot.embedded;

import static folkmoot.embedded.Nodes.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import folkmoot.client.Change;
import folkmoot.client.KeyspaceClient;
import folkmoot.node.FreePorts;
import folkmoot.node.Poll;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.eventstream.EventStream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

@Tag("slow")
@Tag("long")
class EmbeddedNodeTest {
  @TempDir private Path folder;

  @Test
  void aNodeServesAndClosesWhileTheApplicationBlocksTheCommonPool() {
    Semaphore gate = new Semaphore(0);
    Thread holder = Thread.ofPlatform().start(gate::acquireUninterruptibly);
    ForkJoinPool pool = ForkJoinPool.commonPool();
    // It may have more threads than its parallelism, so some of these tasks stay in its queue.
    for (int task = 0; task < 1000; task++)
      pool.execute(() -> {
        // The pool sees most other ways to wait, and adds a thread for each.
        try {
          holder.join();
        } catch (InterruptedException interrupted) {
          Thread.currentThread().interrupt();
        }
      });
    try {
      assertTimeoutPreemptively(
          Poll.PATIENCE,
          () -> {
            try (EmbeddedNode node = Nodes.ready(folder, "")) {
              within(node.client().createKeyspace("watched", Map.of()));
              KeyspaceClient keys = node.client().keyspace("watched");
              try (var changes = new Collector<>(keys.watch("", String.class))) {
                changes.next(any -> true);
                within(keys.put("a", "b"));
                assertThat(changes.next(change -> change.kind() == Change.Kind.PUT).key())
                    .isEqualTo("a");
              }
            }
          });
    } finally {
      gate.release();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void restartsKeepTheDataAndLeaveNoThread(boolean onEventLoop) {
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    for (long start = 1; start <= 5; start++) {
      EmbeddedNode node = Nodes.ready(folder, "folkmoot.event-loop = " + onEventLoop);
      try (node) {
        if (start == 1) within(node.client().createKeyspace("crdt", Map.of("strategy", "crdt")));
        within(node.client().keyspace("crdt").counter("starts").increment(1));
        assertThat(within(node.client().keyspace("default").increment("starts", 1)))
            .isEqualTo(start);
      }
      assertThat(node.ended()).isCompleted();
    }
    Set<Thread> left = new HashSet<>();
    Poll.until(
        left::toString,
        () -> {
          left.clear();
          left.addAll(Thread.getAllStackTraces().keySet());
          left.removeAll(before);
          // These belong to the JDK, and to the HTTP clients of other tests.
          left.removeIf(thread ->
              thread
                  .getName()
                  .matches("CompletableFutureDelay.*|ForkJoinPool.commonPool.*|HttpClient.*"));
          return left.isEmpty();
        });
  }

  @Test
  void whatIsInUseIsNamed() throws IOException {
    try (EmbeddedNode first = Nodes.ready(folder.resolve("first"), "");
        ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertThatThrownBy(() -> EmbeddedNode.builder(folder.resolve("first")).start())
          .isInstanceOf(UncheckedIOException.class)
          .hasMessageContaining("in use");
      assertThatThrownBy(() ->
              EmbeddedNode.builder(folder.resolve("second"))
                  .ports(first.httpPort(), taken.getLocalPort())
                  .start())
          .isInstanceOf(UncheckedIOException.class)
          .hasMessageContaining("cannot listen on 127.0.0.1:" + first.httpPort());
      assertThatThrownBy(() -> EmbeddedNode.builder(folder.resolve("second")).nodeId("a b").start())
          .hasMessageContaining("allowed are letters");
      assertThatThrownBy(() ->
              Nodes.builder(folder.resolve("second"), "folkmoot.gateway.interface = \"0.0.0.0\"")
                  .start())
          .hasMessageContaining("INSECURE");
      assertThat(folder.resolve("second")).doesNotExist();
      within(first.client().keyspace("default").put("a", 1));
    }
  }

  @Test
  void theSameClientWorksAfterARepairAndTheLogOfTheApplicationTellsOfIt() {
    Logger logger = (Logger) LoggerFactory.getLogger("folkmoot.node");
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.start();
    logger.addAppender(lines);
    try (EmbeddedNode node = Nodes.ready(folder, "")) {
      KeyspaceClient keys = node.client().keyspace("default");
      within(keys.increment("count", 1));
      node.system()
          .eventStream()
          .tell(new EventStream.Publish<>(new folkmoot.node.statemachine.CopyDiffers(1)));
      long count = 1;
      while (!Files.exists(folder.resolve("state.replaced")) && count < 100_000)
        assertThat(within(keys.increment("count", 1))).isEqualTo(++count);
      assertThat(within(keys.increment("count", 1))).isEqualTo(count + 1);
      assertThat(node.ended()).isNotDone();
    } finally {
      logger.detachAppender(lines);
    }
    assertThat(lines.list)
        .anyMatch(line -> line.getFormattedMessage().contains("starts again to repair"));
  }

  /** Runs a node beside an actor system, settings and variables that would harm it. */
  @Test
  void anApplicationAndItsNodeLeaveEachOtherAlone() throws IOException, InterruptedException {
    Files.writeString(
        folder.resolve("application.conf"),
        "pekko.cluster.min-nr-of-members = 3\nfolkmoot.write-quorum = 9");
    Files.writeString(
        folder.resolve("cluster.conf"), "pekko.cluster.downing-provider-class = no.Such");
    assertThat(
            run(
                folder + File.pathSeparator + System.getProperty("java.class.path"),
                "-Dfolkmoot.datacenter=a b"))
        .contains("counted 1 in default", "the node has ended", "the application goes on");
  }

  @Test
  void aMissingNativeLibraryIsNamed() throws IOException, InterruptedException {
    assertThat(
            run(
                System.getProperty("java.class.path"),
                "-Djava.io.tmpdir=" + folder.resolve("none")))
        .contains("the native library of RocksDB cannot be loaded", "the application goes on");
    assertThat(folder.resolve("data")).doesNotExist();
  }

  private String run(String classPath, String option) throws IOException, InterruptedException {
    Path output = folder.resolve("output");
    ProcessBuilder builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            option,
            "-cp",
            classPath,
            Application.class.getName(),
            folder.resolve("data").toString());
    builder.environment().putAll(Map.of("PORT", "none", "REGION", "mars", "PEERS", "?"));
    Process process = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    try {
      assertThat(process.waitFor(3, TimeUnit.MINUTES)).as("it ends by itself").isTrue();
      assertThat(process.exitValue()).as(Files.readString(output)).isZero();
      return Files.readString(output);
    } finally {
      process.destroyForcibly();
    }
  }

  static final class Application {
    private Application() {}

    public static void main(String[] arguments) {
      ActorSystem<Void> own = ActorSystem.create(Behaviors.empty(), "application");
      try (EmbeddedNode node = Nodes.ready(Path.of(arguments[0]), "folkmoot.event-loop = false")) {
        within(node.client().createKeyspace("crdt", Map.of("strategy", "crdt")));
        var counter = node.client().keyspace("crdt").counter("a");
        within(counter.increment(1));
        System.out.println(
            "counted "
                + within(counter.get())
                + " in "
                + within(node.client().call("GET", "/status", "")).path("region").asText());
        var _ =
            node.system()
                .systemActorOf(
                    Behaviors.setup(context -> {
                      throw new LinkageError("fatal");
                    }),
                    "fatal",
                    org.apache.pekko.actor.typed.Props.empty());
        within(
            node.ended()
                .exceptionally(failure -> {
                  System.out.println("the node has ended: " + failure);
                  return null;
                }));
      } catch (IllegalStateException refused) {
        System.out.println(refused.getMessage());
      }
      System.out.println("the application goes on");
      own.terminate();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"gateway.client-rate = 0.5", "archive.keep = 30d", "gateway.port = 1"})
  void aSettingThatCannotTakeEffectStopsTheStartBeforeAnythingIsWritten(String line) {
    assertThatThrownBy(() -> Nodes.builder(folder, "folkmoot." + line).start().close())
        .hasMessageContaining("folkmoot." + line.substring(0, line.indexOf(' ')));
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void aNodeClosesItsFoldersAndOlderOnesButNoneThatAllUsersShare() throws IOException {
    Path data = folder.resolve("data");
    Nodes.builder(data, "").start().close();
    List<Path> all = Stream.of("", "journal", "state", "crdt").map(data::resolve).toList();
    assertThat(all).map(EmbeddedNodeTest::mode).containsOnly("700");

    for (Path each : all) Files.setAttribute(each, "unix:mode", 0755);
    Nodes.builder(data, "").start().close();
    assertThat(all).map(EmbeddedNodeTest::mode).containsOnly("700");

    for (Path each : all)
      Files.setAttribute(each, "unix:mode", each.equals(all.get(0)) ? 01777 : 0755);
    Nodes.builder(data, "").start().close();
    assertThat(all).map(EmbeddedNodeTest::mode).containsExactly("1777", "700", "700", "700");
  }

  private static String mode(Path file) throws IOException {
    return Integer.toOctalString((int) Files.getAttribute(file, "unix:mode") & 07777);
  }

  @Test
  void aNodeWithoutTokensDoesNotStartBesideMembersThatAllHaveThem() throws IOException {
    int port = FreePorts.row(2);
    String tokens =
        "folkmoot.gateway.access.file = \"" + Files.createFile(folder.resolve("access")) + "\"";
    IntFunction<EmbeddedNode.Builder> member =
        number ->
            Nodes.builder(folder.resolve("n" + number), number == 0 ? tokens : "")
                .nodeId("n" + number)
                .ports(port + number, port + number + FreePorts.REMOTE_OFFSET)
                .peers("127.0.0.1:" + port, "127.0.0.1:" + (port + 1));
    try (EmbeddedNode guarded = member.apply(0).start()) {
      // It is refused as a founder, and then as a member.
      for (int start = 0; start < 2; start++)
        try (EmbeddedNode open = member.apply(1).start()) {
          assertThatThrownBy(() -> within(open.ready()))
              .hasMessageContainingAll("ACCESS_FILE", "INSECURE=true");
        }
      Config allowed = ConfigFactory.parseString("folkmoot.insecure = true");
      try (EmbeddedNode open = member.apply(1).settings(allowed).start()) {
        within(open.ready());
        within(guarded.ready());
      }
    }
  }
}
