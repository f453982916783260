package folkmoot.node;

import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigResolveOptions;
import folkmoot.node.plugin.EnginePlugin;
import folkmoot.node.plugin.Plugins;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystemImpl;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.Assertions;

/**
 * Runs a whole node in the JVM of a test, under the supervisor that {@link Main} uses. A test needs
 * a process only if it is about a signal, an exit code, a limit of the heap or a full disk.
 *
 * <p>Settings have the names of {@code reference.conf}, or those of its environment variables. As
 * in tests with processes, nodes with an odd number run their actors on the event loop, and the
 * others on a thread pool.
 *
 * <p>The values of settings are strings, numbers or booleans. A node keeps the {@code PORT} and the
 * {@code DATA_DIR} with which it was created.
 *
 * <p>A {@code crash} hands nothing over and does not flush the state, but the node still ends its
 * open requests and its connections in an orderly way. So {@code NothingLostScenarios} also sends
 * SIGKILL. {@code LocalNodes} and {@code LocalClusterExtension.startInThisJvm} make a cluster of
 * such nodes.
 */
public final class InProcessNode {
  private static final Config REFERENCE = ConfigFactory.parseResources("reference.conf");
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private final Config settings;
  private final List<EnginePlugin> engines;
  private final NodeRules rules;
  private final NodeLog log;

  private NodeSupervisor supervisor;
  private CompletableFuture<ExitReason> end =
      CompletableFuture.completedFuture(new ExitReason.Stopped());
  private volatile CompletableFuture<RunningNode> firstStart;
  private volatile RunningNode running;
  private volatile boolean isCrashed;

  /**
   * Describes a node. The settings must have {@code NODE_ID}, {@code PORT} and {@code DATA_DIR}.
   */
  public InProcessNode(Map<String, ?> settings) {
    this(settings, List.of(), NodeRules.STANDARD);
  }

  InProcessNode(Map<String, ?> settings, List<EnginePlugin> engines, NodeRules rules) {
    Config given = ConfigFactory.parseMap(settings);
    boolean isOdd = given.getString("NODE_ID").matches(".*[13579]");
    this.settings =
        given.withFallback(ConfigFactory.parseMap(Map.of("folkmoot.event-loop", isOdd)));
    this.engines = engines;
    this.rules = rules;
    this.log = new NodeLog(id());
  }

  public String id() {
    return settings.getString("NODE_ID");
  }

  public int port() {
    return settings.getInt("PORT");
  }

  /** Returns the address at which other nodes reach this one. */
  public String address() {
    return "127.0.0.1:" + (port() + FreePorts.REMOTE_OFFSET);
  }

  public Path data() {
    return Path.of(settings.getString("DATA_DIR"));
  }

  /** Returns the actor system of the latest start. */
  public ActorSystem<?> system() {
    return running.system();
  }

  /** Starts the node, and does not wait for it. */
  public InProcessNode start() {
    return start(Map.of());
  }

  /** Starts the node with changes to its settings, which hold until it ends. */
  public InProcessNode start(Map<String, ?> changes) {
    assertThat(lives()).as("%s runs already", id()).isFalse();
    Config config =
        ConfigFactory.parseMap(changes)
            .withFallback(settings)
            .withFallback(REFERENCE)
            .resolve(ConfigResolveOptions.noSystem());
    NodeSupervisor.Starter starter =
        isRestart ->
            RunningNode.start(
                config, rules, Plugins.of(config, engines, Assertions::fail), isRestart);
    isCrashed = false;
    running = null;
    firstStart = new CompletableFuture<>();
    supervisor = new NodeSupervisor(starter, config, this::onStart);
    end = CompletableFuture.supplyAsync(this::run, task -> new Thread(task, id()).start());
    return this;
  }

  private ExitReason run() {
    log.collectFromThisThread();
    try {
      return supervisor.run();
    } catch (IOException refused) {
      throw new UncheckedIOException(refused.getMessage(), refused);
    }
  }

  private void onStart(RunningNode node) {
    running = node;
    firstStart.complete(node);
    if (isCrashed) abort(node);
  }

  /** Waits until the node answers requests, ready or not. Returns false if it ends before. */
  public boolean awaitStart() {
    Poll.until(this::log, () -> firstStart.isDone() || !lives());
    return firstStart.isDone();
  }

  /** Waits until the node serves, and fails at once if it ends before. */
  public InProcessNode awaitReady() {
    // Until the node listens, another program may have its port.
    if (awaitStart()) Poll.until(this::toString, () -> !lives() || isReady());
    assertThat(lives()).as(this::toString).isTrue();
    return this;
  }

  public boolean lives() {
    return !end.isDone();
  }

  /** Stops the node in good order, as SIGTERM does, and fails if it ends in any other way. */
  public void stop() {
    stopAll(List.of(this));
  }

  /** Makes a node that lives stop in good order, and does not wait for it. */
  public void askToStop() {
    if (lives()) supervisor.stop();
  }

  /** Stops those of the nodes that live, all at the same time. */
  public static void stopAll(List<InProcessNode> nodes) {
    List<InProcessNode> living = nodes.stream().filter(InProcessNode::lives).toList();
    living.forEach(InProcessNode::askToStop);
    assertThat(living.stream().map(InProcessNode::awaitEnd).toList())
        .as("the ends of %s", living.stream().map(InProcessNode::id).toList())
        .allMatch(ExitReason.Stopped.class::isInstance);
  }

  /**
   * Ends the node without a handover, without leaving the Pekko Cluster, and without a flush of its
   * state. This is still gentler than SIGKILL: each actor finishes its current message, the gateway
   * answers its open requests with an error, and remoting tells the peers that it ends.
   */
  public void crash() {
    if (!lives()) return;
    isCrashed = true;
    RunningNode node = running;
    if (node != null) abort(node);
    awaitEnd();
  }

  /** Pekko skips its coordinated shutdown, and stops the actors without a message to them. */
  private static void abort(RunningNode node) {
    ((ActorSystemImpl) node.system().classicSystem()).abort();
  }

  /**
   * Waits until the node has ended, and returns why.
   *
   * @throws java.util.concurrent.CompletionException if its settings or its folder were refused
   */
  public ExitReason awaitEnd() {
    Poll.until(() -> "the end of " + id() + ":\n" + log(), end::isDone);
    return end.join();
  }

  /** Waits until the node wants to start again, returns why, and keeps it down. */
  ExitReason awaitRestartAndStop() {
    ExitReason reason =
        firstStart
            .thenCompose(RunningNode::ending)
            .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
            .join();
    stop();
    return reason;
  }

  /** Removes the data and the log lines of a node that has ended. */
  public void wipe() {
    assertThat(lives()).as("%s runs", id()).isFalse();
    log.clear();
    if (!Files.exists(data())) return;
    try (Stream<Path> files = Files.walk(data())) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) Files.delete(file);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** Returns the log lines of all starts. */
  public String log() {
    return log.text();
  }

  public boolean isReady() {
    try {
      return send("GET", "/health/ready", "").statusCode() == 200;
    } catch (UncheckedIOException silent) {
      return false;
    }
  }

  /** Returns why the node is not ready, or nothing if it is ready or does not answer. */
  public String reason() {
    return field("/health/ready", "reason", "");
  }

  public String role() {
    return field("/status", "role", "offline");
  }

  /** Waits until exactly one of the nodes says that it leads {@code default}, and returns it. */
  public static InProcessNode awaitLeader(List<InProcessNode> nodes) {
    List<InProcessNode> leaders = new ArrayList<>();
    Poll.until(
        () -> "one leader among " + nodes,
        () -> {
          leaders.clear();
          nodes.stream().filter(node -> node.role().equals("leader")).forEach(leaders::add);
          return leaders.size() == 1;
        });
    return leaders.get(0);
  }

  private String field(String path, String name, String ifSilent) {
    try {
      return json(path).path(name).asText(ifSilent);
    } catch (UncheckedIOException silent) {
      return ifSilent;
    }
  }

  JsonNode json(String path) {
    try {
      return JSON.readTree(send("GET", path, "").body());
    } catch (IOException invalid) {
      throw new UncheckedIOException(invalid);
    }
  }

  HttpResponse<String> send(String method, String path, String body, String... headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port() + path))
            .method(
                method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body))
            .timeout(PATIENCE);
    if (headers.length > 0) request.headers(headers);
    try {
      return HTTP.send(request.build(), BodyHandlers.ofString());
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(interrupted);
    }
  }

  @Override
  public String toString() {
    if (lives()) return id() + ": " + role() + ", " + reason();
    return id()
        + " has ended: "
        + end.handle((reason, refused) -> refused == null ? reason : refused).join();
  }
}
