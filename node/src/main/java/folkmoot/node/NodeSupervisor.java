package folkmoot.node;

import com.typesafe.config.Config;
import folkmoot.node.plugin.Plugins;
import folkmoot.node.settings.NodeSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a node until it is stopped or fails, and starts it again whenever that repairs it. */
public final class NodeSupervisor {
  private static final Logger LOG = LoggerFactory.getLogger(NodeSupervisor.class);

  /** Starts the node once. */
  interface Starter {
    RunningNode start(boolean isRestart) throws IOException;
  }

  private final Config config;
  private final Starter starter;
  private final Consumer<RunningNode> onStart;
  private volatile CompletableFuture<ExitReason> ending = new CompletableFuture<>();
  private volatile boolean isStopped;
  private boolean hasRunInCluster;

  /**
   * Creates a supervisor that has not started its node yet.
   *
   * @param addOwn adds the types and activities that it runs beside those of plug-ins
   * @param onStart is told of each start, when the HTTP server listens
   */
  public NodeSupervisor(
      Config config, UnaryOperator<Plugins> addOwn, Consumer<RunningNode> onStart) {
    this(
        isRestart ->
            RunningNode.start(
                config, NodeRules.STANDARD, addOwn.apply(Plugins.find(config)), isRestart),
        config,
        onStart);
  }

  NodeSupervisor(Starter starter, Config config, Consumer<RunningNode> onStart) {
    this.config = config;
    this.starter = starter;
    this.onStart = onStart;
  }

  /** Makes {@link #run} stop the node in good order. Any thread may call it. */
  public void stop() {
    isStopped = true;
    ending.complete(new ExitReason.Stopped());
  }

  /**
   * Runs the node on this thread, and returns when nothing of it is left.
   *
   * @throws folkmoot.gateway.RefusedSetting if a setting is not allowed
   * @throws IOException if its folder or a port cannot be used
   */
  public ExitReason run() throws IOException {
    NodeSettings settings = NodeSettings.read(config);
    String lastDamage = "";
    while (true) {
      ExitReason how = runOnce();
      switch (how) {
        case ExitReason.RestartEmpty empty -> startEmpty(settings.dataDir(), empty.reason());
        case ExitReason.RestartJoining joining -> {
          hasRunInCluster = false;
          startJoining(settings, joining.addresses());
        }
        case ExitReason.StateDamaged damaged -> {
          Set<String> toRebuild = damaged.toRebuild().get();
          // A tolerant start has not helped.
          if (toRebuild.isEmpty() && damaged.reason().equals(lastDamage))
            return new ExitReason.Failed("store", Optional.of(new IOException(lastDamage)));
          lastDamage = damaged.reason();
          DataDirectory.state(settings.dataDir()).putAside(toRebuild);
        }
        case ExitReason.StateDiffers _ -> DataDirectory.state(settings.dataDir()).replace();
        case ExitReason.Restart _ -> {}
        case ExitReason.Stopped _,
            ExitReason.Planned _,
            ExitReason.WrongDisk _,
            ExitReason.Failed _ -> {
          return how;
        }
      }
      if (isStopped) return new ExitReason.Stopped();
    }
  }

  private ExitReason runOnce() throws IOException {
    try {
      RunningNode node = starter.start(hasRunInCluster);
      hasRunInCluster = true;
      ending = node.ending();
      if (isStopped) stop();
      onStart.accept(node);
      ExitReason how = ending.join();
      close(node, how instanceof ExitReason.Stopped || how instanceof ExitReason.Planned);
      return how instanceof ExitReason.Planned planned ? planned.then() : how;
    } catch (RunningNode.EndedAtStart early) {
      return early.how() instanceof ExitReason.Planned planned ? planned.then() : early.how();
    }
  }

  /** Moves the data aside, because the node must not vote again under its former identity. */
  private static void startEmpty(Path folder, String reason) throws IOException {
    Path aside = DataDirectory.putAside(folder);
    LOG.error("{}; the node comes back as an observer, its former data is in {}", reason, aside);
  }

  private static void startJoining(NodeSettings settings, SortedSet<String> addresses)
      throws IOException {
    JoinFile.write(settings.dataDir(), addresses);
    startEmpty(
        settings.dataDir(),
        "this node has founded a cluster on an empty data folder, but it is a member of the cluster at "
            + String.join(", ", addresses)
            + ": give it JOIN, and run `moot node replace "
            + settings.where().nodeId()
            + "`");
  }

  private static void close(RunningNode node, boolean inGoodOrder) {
    try {
      if (inGoodOrder) node.stop();
      else node.release();
    } catch (IOException | RuntimeException failed) {
      LOG.error("the node did not close in good order", failed);
    }
  }
}
