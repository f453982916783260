package folkmoot.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import folkmoot.client.transport.Bundle;
import folkmoot.gateway.CountedHeap;
import folkmoot.gateway.Exposure;
import folkmoot.gateway.FileReloader;
import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.PekkoStages;
import folkmoot.gateway.access.AccessFile;
import folkmoot.gateway.metrics.PrometheusMeters;
import folkmoot.gateway.routes.common.Backends;
import folkmoot.gateway.server.EventLoop;
import folkmoot.gateway.server.GatewayServer;
import folkmoot.node.archive.Archive;
import folkmoot.node.archive.ArchiveTargets;
import folkmoot.node.engine.Engine;
import folkmoot.node.entity.Entities;
import folkmoot.node.journal.MeteredDisk;
import folkmoot.node.journal.QuotaDisk;
import folkmoot.node.journal.SyncRefusedException;
import folkmoot.node.journal.WatchedDisk;
import folkmoot.node.logs.StandardStreams;
import folkmoot.node.pbft.FaultyMember;
import folkmoot.node.plugin.Plugins;
import folkmoot.node.settings.NodeAddresses;
import folkmoot.node.settings.NodeSettings;
import folkmoot.node.settings.Resources;
import folkmoot.node.settings.TlsSettings;
import folkmoot.node.settings.UnusedSettings;
import folkmoot.node.time.Clock;
import folkmoot.node.time.PreciseTimer;
import folkmoot.node.tls.NodeTls;
import folkmoot.protocol.raft.RaftRules;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.eventstream.EventStream;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.remote.artery.tcp.SSLEngineProviderSetup;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one start of a node in this process: opens its files, starts its actor system and its HTTP
 * server, and stops them. {@link Main} may start a node several times.
 */
public final class RunningNode {
  /** The node came to its end before it was started, for a reason of its own. */
  static final class EndedAtStart extends IOException {
    private static final long serialVersionUID = 1;

    private final transient ExitReason how;

    EndedAtStart(ExitReason how, Throwable cause) {
      super("the node ended while it was started", cause);
      this.how = how;
    }

    ExitReason how() {
      return how;
    }
  }

  /** Every node's actor system bears this name: it is part of the address of its links. */
  static final String SYSTEM = "folkmoot";

  private static final Logger LOG = LoggerFactory.getLogger(RunningNode.class);
  private static final Duration LAST_ROUND = Duration.ofSeconds(5);
  private static final Duration HAND_OVER = Duration.ofSeconds(2);
  private static final Duration FLUSH = Duration.ofSeconds(10);
  private static final Duration PROGRESS = Duration.ofSeconds(5);

  private final ActorSystem<Node.Command> system;
  private final GatewayServer server;
  private final Duration drainTimeout;
  private final CompletableFuture<ExitReason> ending;
  private final Entities entities;
  private final DataDirectory data;
  private final PrometheusMeters meters;
  private final Optional<ArchiveThreads> archive;
  private final String url;

  private RunningNode(
      ActorSystem<Node.Command> system,
      GatewayServer server,
      NodeAddresses where,
      Duration drainTimeout,
      Node.StartupHandles handles,
      DataDirectory data,
      PrometheusMeters meters,
      Optional<ArchiveThreads> archive) {
    this.system = system;
    this.server = server;
    this.url = where.urlOf(where.host(), server.address().getPort());
    this.drainTimeout = drainTimeout;
    this.ending = handles.ending();
    this.entities = handles.entities().join();
    this.data = data;
    this.meters = meters;
    this.archive = archive;
  }

  /**
   * Starts a node; returns when its HTTP server listens, which is before it belongs to a cluster.
   *
   * @param config all that it is told, {@code reference.conf} included and resolved
   * @throws folkmoot.gateway.RefusedSetting if a setting is not allowed
   * @throws IOException if its folder cannot be used
   */
  public static RunningNode start(Config config) throws IOException {
    return start(config, RaftRules.paper(), Plugins.find(config));
  }

  /**
   * Starts a node with these plug-ins, and looks for no others. Tests pass broken rules, to see
   * that the checks of nodes find them.
   */
  public static RunningNode start(Config config, RaftRules rules, Plugins plugins)
      throws IOException {
    return start(config, NodeRules.STANDARD.with(rules), plugins, false);
  }

  /**
   * @param isRestart true if the node has run in this cluster, and only starts again by itself
   */
  static RunningNode start(Config config, NodeRules rules, Plugins plugins, boolean isRestart)
      throws IOException {
    try (Progress progress = progress("checks its settings")) {
      return start(config, rules, plugins, isRestart, progress);
    }
  }

  private static RunningNode start(
      Config config, NodeRules rules, Plugins plugins, boolean isRestart, Progress progress)
      throws IOException {
    NodeSettings settings = NodeSettings.read(config);
    Resources resources = Resources.read(config);
    Config complete = ActorSystemConfig.of(config, settings);
    Exposure exposure =
        ExposureRule.require(
            settings,
            complete.getString("folkmoot.gateway.interface"),
            !complete.getString("folkmoot.gateway.access.file").isBlank());
    GatewaySettings gateway =
        GatewaySettings.read(
            complete,
            new GatewaySettings.Identity(
                settings.where().nodeId(), settings.region(), settings.datacenter(), exposure));
    UnusedSettings.requireUsed(config, complete);
    gateway.access().ifPresent(access -> AccessFile.requireUsable(access.file()));
    requireFree(gateway.address().host(), gateway.address().port());
    requireFree(settings.where().bindHost(), settings.where().remotePort());
    PrometheusMeters meters = new PrometheusMeters();
    StandardStreams.countIn(meters);
    DataDirectory data = null;
    ActorSystem<Node.Command> system = null;
    Node.StartupHandles handles = Node.StartupHandles.closed();
    EventLoop loop = new EventLoop();
    var archive = settings.archiveTarget().map(ArchiveTargets::open).map(ArchiveThreads::new);
    boolean isAccepted = false;
    try {
      Optional<NodeTls> tls = tls(config, meters);
      progress.step("opens its data folder");
      data =
          DataDirectory.open(
              settings.dataDir(), settings.where().nodeId(), resources.store(), meters);
      isAccepted = true;
      LOG.info(
          "the node has {}, {}",
          resources,
          settings.eventLoop() ? "actors on the event loop" : "actors on a thread pool");
      QuotaDisk quota = new QuotaDisk(data.journal(), settings.journal().reserveBytes());
      ServerEnvironment environment =
          new ServerEnvironment(
              settings,
              gateway,
              data,
              new MeteredDisk(new WatchedDisk(quota, data.calls()), Clock.system(), meters),
              quota,
              rules,
              meters,
              new CountedHeap(resources.heap()),
              plugins,
              Clock.system(),
              new SecureRandom(),
              new FaultyMember(new PreciseTimer("late-messages")),
              archive.map(threads -> threads.start(settings.archive())),
              new TokenCheck(
                  settings.where().nodeId(),
                  gateway.access().isPresent(),
                  settings.insecure() || isRestart));
      progress.step("starts its actor system");
      system =
          ActorSystem.create(
              Node.create(environment, handles), SYSTEM, setup(complete, tls).withSetup(loop));
      if (tls.isPresent())
        FileReloader.start(system, tls.get().reloadInterval(), tls.get()::reload);
      endWith(system, handles.ending());
      progress.step("starts its actors");
      Backends backends = await(handles.gateway(), handles.ending());
      progress.step("starts its HTTP server");
      GatewayServer server =
          await(
              GatewayServer.bind(
                  system, gateway, backends, tls.map(each -> each::createHttpEngine)),
              handles.ending());
      return new RunningNode(
          system,
          server,
          settings.where(),
          gateway.server().drainTimeout(),
          handles,
          data,
          meters,
          archive);
    } catch (IOException | RuntimeException failed) {
      ExitReason ended = handles.ending().getNow(null);
      progress.step("stops its actor system");
      if (system != null) terminate(system);
      archive.ifPresent(ArchiveThreads::close);
      loop.close();
      if (data != null) data.close();
      meters.close();
      Optional<SyncRefusedException> unsynced = SyncRefusedException.within(failed);
      if (unsynced.isPresent()) throw unsynced.get();
      // The journal opens while the HTTP server does: if it cannot, the server fails as well.
      if (ended != null) throw new EndedAtStart(ended, failed);
      Optional<DataFolderRefused> refused = DataFolderRefused.within(failed, settings.dataDir());
      if (refused.isPresent()) throw refused.get();
      if (isAccepted && !isForTheUser(failed))
        throw new EndedAtStart(new ExitReason.Failed("the start", Optional.of(failed)), failed);
      throw failed;
    }
  }

  /** Once the settings and the data folder are accepted, the user can correct only these. */
  private static boolean isForTheUser(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof BindException || cause instanceof ConfigException) return true;
    }
    return false;
  }

  /** Pekko ends an actor system by itself if its remoting fails again and again. */
  private static void endWith(ActorSystem<?> system, CompletableFuture<ExitReason> ending) {
    PekkoStages.termination(system)
        .whenComplete((done, failure) ->
            ending.complete(
                new ExitReason.Failed("the actor system", Optional.ofNullable(failure))));
  }

  private static Progress progress(String firstStep) {
    return new Progress(firstStep, PROGRESS, LOG::info);
  }

  /** The files may be closed only after this, however long it takes: actors still use them. */
  private static void terminate(ActorSystem<?> system) {
    system.terminate();
    PekkoStages.termination(system).handle((done, failure) -> done).toCompletableFuture().join();
  }

  private static Optional<NodeTls> tls(Config config, PrometheusMeters meters) throws IOException {
    Optional<TlsSettings> settings = TlsSettings.read(config);
    return settings.isEmpty()
        ? Optional.empty()
        : Optional.of(new NodeTls(settings.get(), Clock.system(), meters));
  }

  private static ActorSystemSetup setup(Config config, Optional<NodeTls> tls) {
    ActorSystemSetup plain = ActorSystemSetup.create(BootstrapSetup.create(config));
    return tls.isEmpty()
        ? plain
        : plain.withSetup(SSLEngineProviderSetup.create(system -> tls.get()));
  }

  /**
   * Refuses a port that is taken before anything starts: a node that cannot serve must not vote.
   */
  private static void requireFree(String host, int port) throws IOException {
    try (ServerSocket probe = new ServerSocket()) {
      probe.bind(new InetSocketAddress(host, port));
    } catch (IOException taken) {
      throw new IOException(
          String.format(Locale.ROOT, "cannot listen on %s:%d: %s", host, port, taken.getMessage()),
          taken);
    }
  }

  /** Completed when the node has come to its end by itself. */
  CompletableFuture<ExitReason> ending() {
    return ending;
  }

  /** Reads the TLS files and the access file again, in the background. */
  void reloadFiles() {
    system.eventStream().tell(new EventStream.Publish<>(new FileReloader.Now()));
  }

  /** Returns the actor system, for tests. */
  public ActorSystem<?> system() {
    return system;
  }

  public Entities entities() {
    return entities;
  }

  public PrometheusMeters meters() {
    return meters;
  }

  /** Answers a request of this process as the HTTP server would. */
  public CompletionStage<HttpResponse> answer(HttpRequest request) {
    return server.answer(request);
  }

  /** Answers a bundle of this process. */
  public CompletionStage<HttpResponse> answer(
      Bundle.Attempt attempt, Consumer<Bundle.Results> onResults) {
    return server.answer(attempt, onResults);
  }

  /** Returns the address at which others reach its HTTP API. */
  public String url() {
    return url;
  }

  /** Where the HTTP server listens. */
  public int httpPort() {
    return server.address().getPort();
  }

  /**
   * Stops in good order: drains the activities, lets the archive take a point, hands leadership
   * over, answers what is under way, flushes and closes. Returns when the process may end.
   */
  public void stop() throws IOException {
    drainActivities(true);
    if (archive.isPresent()) awaitLastRound();
    CompletionStage<Engine.ReadyToStop> handedOver =
        PekkoStages.ask(system, Node.PrepareStop::new, HAND_OVER, system);
    waitQuietly(handedOver, HAND_OVER);
    waitQuietly(server.drain(drainTimeout), drainTimeout.plusSeconds(1));
    system.tell(new Node.Stop());
    release();
  }

  /** Each node waits for it, since the round needs a majority, and all nodes may be stopping. */
  private void awaitLastRound() {
    CompletableFuture<Void> ended = new CompletableFuture<>();
    system.tell(
        new Node.LastRound(
            LAST_ROUND,
            problem -> {
              problem.ifPresent(cause ->
                  LOG.warn("{}, unless the other nodes go on: {}", Archive.NO_LAST_POINT, cause));
              ended.complete(null);
            }));
    waitQuietly(
        CompletableFuture.anyOf(ended, PekkoStages.termination(system).toCompletableFuture()),
        LAST_ROUND.plusSeconds(1));
  }

  /**
   * Lets running attempts finish and commit, within the drain times of their workers. The log tells
   * of the wait, since whoever stops the process may allow it less time.
   *
   * @param ofAll false if only the workers stop that were offered after the start
   */
  public void drainActivities(boolean ofAll) {
    CompletableFuture<Void> drained = new CompletableFuture<>();
    Duration longest = entities.drain(ofAll, () -> drained.complete(null));
    if (drained.isDone()) return;
    LOG.info("the node drains its activities, for up to {} ms", longest.toMillis());
    try {
      CompletableFuture.anyOf(drained, PekkoStages.termination(system).toCompletableFuture())
          .get(longest.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException | InterruptedException cut) {
      LOG.warn("the drain ends early or has run out of time, so open attempts will be repeated");
      if (cut instanceof InterruptedException) Thread.currentThread().interrupt();
    }
  }

  /** Lets go of everything after the guardian has ended, or makes it end. */
  void release() throws IOException {
    try (Progress progress = progress("flushes its data")) {
      waitQuietly(PekkoStages.termination(system), FLUSH);
      progress.step("stops its actor system");
      terminate(system);
      archive.ifPresent(ArchiveThreads::close);
      system.settings().setup().get(EventLoop.class).ifPresent(EventLoop::close);
      progress.step("closes its data folder");
      data.close();
      meters.close();
    }
  }

  /** Waits for a step of the start, unless the node ends first. */
  private static <T> T await(CompletionStage<T> step, CompletableFuture<ExitReason> ending)
      throws IOException {
    CompletableFuture<T> result = step.toCompletableFuture();
    try {
      CompletableFuture.anyOf(result, ending).get();
      if (!result.isDone()) throw new IOException("the node ended while it was started");
      return result.get();
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof RuntimeException because) throw because;
      throw new IOException(failed.getCause());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", interrupted);
    }
  }

  private static void waitQuietly(CompletionStage<?> stage, Duration longest) {
    try {
      stage.toCompletableFuture().get(longest.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException failed) {
      LOG.warn(
          "the stop goes on without a step that may take {} s: {}",
          longest.toSeconds(),
          failed.toString());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
