package folkmoot.embedded;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import folkmoot.client.Clients;
import folkmoot.client.FolkmootClient;
import folkmoot.entity.ActivityWorker;
import folkmoot.entity.EntityType;
import folkmoot.entity.json.ValueJson;
import folkmoot.gateway.metrics.PrometheusMeters;
import folkmoot.node.ExitReason;
import folkmoot.node.NodeSupervisor;
import folkmoot.node.RunningNode;
import folkmoot.node.entity.EntityCode;
import folkmoot.node.plugin.Plugins;
import folkmoot.workflow.WorkflowType;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.typed.ActorSystem;
import org.rocksdb.RocksDB;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a full node in this JVM, alone or as a member of a cluster.
 *
 * <p>The node has an actor system of its own, and takes nothing from the configuration or the
 * environment of the application. It repairs itself as a server does, and never ends the JVM. Its
 * threads keep the JVM alive until {@link #close}.
 */
public final class EmbeddedNode implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(EmbeddedNode.class);

  private final LocalTransport transport = new LocalTransport();
  private final Offers offers = new Offers();

  /** Its lock also guards the meters. */
  private final List<MeterRegistry> registries = new ArrayList<>();

  private PrometheusMeters meters;
  private volatile RunningNode running;
  private final FolkmootClient client;
  private final CompletableFuture<Integer> started = new CompletableFuture<>();
  private final CompletableFuture<Void> ready = new CompletableFuture<>();
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private final NodeSupervisor supervisor;
  private final Thread thread = new Thread(this::run, "folkmoot-supervisor");

  private EmbeddedNode(
      Config config, UnaryOperator<Plugins> addOwn, Duration timeout, ObjectMapper mapper) {
    this.client = Clients.over(transport, timeout, mapper);
    this.supervisor = new NodeSupervisor(config, addOwn, this::onStart);
    thread.setDaemon(false);
    thread.setContextClassLoader(EmbeddedNode.class.getClassLoader());
  }

  /** Begins to describe a node that keeps its data in this folder, which is created if need be. */
  public static Builder builder(Path dataDir) {
    Clients.requireJackson(Libraries.LEAST_JACKSON_MINOR);
    return new Builder(dataDir);
  }

  /**
   * Completes when the node serves for the first time. A founder needs all its peers for that. It
   * fails if the node ends before.
   */
  public CompletableFuture<Void> ready() {
    return ready.copy();
  }

  /**
   * Completes when the node has ended. It fails with the reason if the node has ended by itself.
   */
  public CompletableFuture<Void> ended() {
    return ended.copy();
  }

  /** Returns a client with all rights, which uses no socket. It is closed when the node ends. */
  public FolkmootClient client() {
    return client;
  }

  /** Returns the port of the HTTP API. */
  public int httpPort() {
    return started.join();
  }

  /**
   * Begins to run further types and workers, and again those that were withdrawn. That suits code
   * which needs parts of an application that start after the node.
   *
   * @throws IllegalArgumentException if the node has another type or worker of such a name, or an
   *     empty state does not survive JSON. Nothing has changed then
   */
  public void offer(
      Collection<? extends EntityType<?, ?, ?>> types,
      Collection<? extends ActivityWorker<?, ?>> workers) {
    offer(types, List.of(), workers);
  }

  /** Does the same, and also for types of workflows. */
  public void offer(
      Collection<? extends EntityType<?, ?, ?>> types,
      Collection<? extends WorkflowType<?, ?>> workflows,
      Collection<? extends ActivityWorker<?, ?>> workers) {
    List<EntityType<?, ?, ?>> all = new ArrayList<>(types);
    workflows.forEach(type -> all.add(type.runs()));
    offers.offer(all, workers);
  }

  /**
   * Stops running what {@link #offer} has given, so that other nodes take over. It first waits for
   * the {@linkplain ActivityWorker#drain(Duration) drain} of those activities, which {@code
   * patience} does not limit. Then it interrupts them, and waits for them and for the handlers.
   *
   * <p>Until the next offer, this node answers a command of a type that no node runs with {@code
   * no_entity_host}, which clients repeat. So call it also at the start, if an offer will follow.
   *
   * @return false if some of that code still runs after {@code patience}
   */
  public boolean withdraw(Duration patience) throws InterruptedException {
    running.drainActivities(false);
    return offers.withdraw().await(patience.toMillis(), TimeUnit.MILLISECONDS);
  }

  /**
   * Begins to {@link #withdraw}: it drains and interrupts the activities, waits for them, and
   * leaves the types to other nodes. The handlers of a type that no other node runs go on, so that
   * the last requests of the application are served.
   *
   * @return false if an activity still runs after {@code patience}
   */
  public boolean handOver(Duration patience) throws InterruptedException {
    running.drainActivities(false);
    return offers.handOver().await(patience.toMillis(), TimeUnit.MILLISECONDS);
  }

  /**
   * Shows the meters of the node in a registry, until the node ends. Those of the JVM are left out,
   * and a histogram has only its count and its sum.
   */
  public void bindTo(MeterRegistry registry) {
    synchronized (registries) {
      registries.add(registry);
      meters.showIn(registry);
    }
  }

  /**
   * Drains the activities, hands leaderships over, flushes the data, and waits until the node has
   * ended.
   */
  @Override
  public void close() {
    supervisor.stop();
    boolean isInterrupted = false;
    while (thread.isAlive() && !Thread.currentThread().equals(thread)) {
      try {
        thread.join();
      } catch (InterruptedException interrupted) {
        isInterrupted = true;
      }
    }
    if (isInterrupted) Thread.currentThread().interrupt();
  }

  /** Returns the present actor system of the node, for tests. */
  ActorSystem<?> system() {
    return transport.system();
  }

  private void onStart(RunningNode node) {
    running = node;
    offers.connect(node.entities());
    synchronized (registries) {
      meters = node.meters();
      registries.forEach(meters::showIn);
    }
    transport.connect(node);
    if (!started.isDone()) {
      LOG.info("the node has its dashboard and HTTP API at {}", node.url());
      Offers.logTypes(node.entities().table().own().keySet());
    }
    if (started.complete(node.httpPort())) Clients.awaitReady(client, ready);
  }

  private void run() {
    Throwable failure;
    try {
      failure = failureOf(supervisor.run());
    } catch (IOException refused) {
      failure = new UncheckedIOException(refused.getMessage(), refused);
    } catch (RuntimeException | Error broken) {
      failure = broken;
    }
    client.close();
    Throwable early = failure != null ? failure : new IllegalStateException("the node was closed");
    started.completeExceptionally(early);
    if (failure == null) ended.complete(null);
    else ended.completeExceptionally(failure);
    ready.completeExceptionally(early);
  }

  private static Throwable failureOf(ExitReason reason) {
    if (reason instanceof ExitReason.WrongDisk wrong)
      return new IllegalStateException(wrong.reason());
    if (!(reason instanceof ExitReason.Failed failed)) return null;
    return new IllegalStateException(
        failed.part()
            + " failed, and the node has stopped: "
            + failed.cause().map(Throwable::toString).orElse("it ended"),
        failed.cause().orElse(null));
  }

  /** Describes a node. */
  public static final class Builder {
    private final TreeMap<String, Object> given = new TreeMap<>();
    private final TreeMap<String, EntityCode<?, ?, ?>> entities = new TreeMap<>();
    private final TreeMap<String, ActivityWorker<?, ?>> activities = new TreeMap<>();
    private Config settings = ConfigFactory.empty();
    private Duration timeout = Duration.ofSeconds(5);
    private Optional<ObjectMapper> mapper = Optional.empty();

    private Builder(Path dataDir) {
      given.put("folkmoot.data-dir", dataDir.toAbsolutePath().toString());
    }

    /** Names the node. It must keep this name and its folder. A node without peers needs none. */
    public Builder nodeId(String nodeId) {
      given.put("folkmoot.node-id", Objects.requireNonNull(nodeId, "nodeId"));
      return this;
    }

    /**
     * Sets the ports for clients and for other nodes. Without them, a node without peers takes free
     * ones.
     */
    public Builder ports(int http, int remote) {
      given.put("folkmoot.http-port", http);
      given.put("folkmoot.remote-port", remote);
      return this;
    }

    /**
     * Names the nodes that found a cluster together, as {@code host:httpPort/remotePort}. The list
     * may have this node, too. Without a remote port it is the HTTP port plus 10 000.
     */
    public Builder peers(String... addresses) {
      return nodes("peers", addresses);
    }

    /**
     * Names members of a running cluster, as in {@link #peers}. The node waits until it is added.
     */
    public Builder join(String... addresses) {
      return nodes("join", addresses);
    }

    private Builder nodes(String key, String... addresses) {
      String list = String.join(",", addresses);
      Object earlier = given.getOrDefault("folkmoot." + key, "");
      if (!earlier.equals("") && !earlier.equals(list))
        throw new IllegalArgumentException(
            key
                + " has "
                + earlier
                + " already, and cannot also have "
                + list
                + ": name all nodes in one call");
      given.put("folkmoot." + key, list);
      return this;
    }

    /**
     * Adds settings with the keys of {@code reference.conf}, such as {@code folkmoot.host}. The
     * start fails if one cannot take effect, or contradicts another method of this builder.
     */
    public Builder settings(Config more) {
      settings = more.withFallback(settings);
      return this;
    }

    /**
     * Adds types of entities that this node runs.
     *
     * @throws IllegalArgumentException if two have one name, or an empty state does not survive
     *     JSON
     */
    public Builder entities(EntityType<?, ?, ?>... types) {
      for (EntityType<?, ?, ?> type : types)
        if (entities.putIfAbsent(type.name(), EntityCode.checked(type)) != null)
          throw new IllegalArgumentException("two entity types have the name " + type.name());
      return this;
    }

    /**
     * Adds types of workflows that this node runs.
     *
     * @throws IllegalArgumentException if two types of workflows or entities have one name
     */
    public Builder workflows(WorkflowType<?, ?>... types) {
      for (WorkflowType<?, ?> type : types) entities(type.runs());
      return this;
    }

    /**
     * Adds workers for the activities that the types of this node run.
     *
     * @throws IllegalArgumentException if two are for one activity
     */
    public Builder activities(ActivityWorker<?, ?>... workers) {
      for (ActivityWorker<?, ?> worker : workers)
        if (activities.putIfAbsent(worker.activity().name(), worker) != null)
          throw new IllegalArgumentException("the " + worker.activity() + " has two workers");
      return this;
    }

    /** Limits a call of {@link EmbeddedNode#client} with all its attempts. The default is 5 s. */
    public Builder timeout(Duration timeout) {
      this.timeout = timeout;
      return this;
    }

    /** Sets what maps the values of {@link EmbeddedNode#client} to JSON and back. */
    public Builder mapper(ObjectMapper mapper) {
      this.mapper = Optional.of(mapper);
      return this;
    }

    /**
     * Starts the node, and returns when its HTTP server listens.
     *
     * @throws UncheckedIOException if the folder or a port cannot be used
     * @throws IllegalStateException if the native library of RocksDB cannot be loaded
     * @throws RuntimeException if a setting is not allowed; it says what is
     */
    public EmbeddedNode start() {
      requireNativeLibrary();
      List<EntityCode<?, ?, ?>> types = List.copyOf(entities.values());
      List<ActivityWorker<?, ?>> workers = List.copyOf(activities.values());
      EmbeddedNode node =
          new EmbeddedNode(
              EmbeddedConfig.of(ConfigFactory.parseMap(given), settings),
              found -> found.with(types).withActivities(workers),
              timeout,
              mapper.orElseGet(() -> ValueJson.MAPPER));
      node.thread.start();
      try {
        node.started.join();
        return node;
      } catch (CompletionException failed) {
        node.close();
        if (failed.getCause() instanceof RuntimeException refused) throw refused;
        throw Libraries.cannotRun(failed.getCause());
      }
    }

    private static void requireNativeLibrary() {
      try {
        RocksDB.loadLibrary();
      } catch (RuntimeException | LinkageError missing) {
        throw new IllegalStateException(
            "the native library of RocksDB cannot be loaded: use org.rocksdb:rocksdbjni from Maven, and a"
                + " java.io.tmpdir in which code may run ("
                + missing
                + ")",
            missing);
      }
    }
  }
}
