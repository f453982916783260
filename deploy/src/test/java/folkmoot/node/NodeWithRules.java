package folkmoot.node;

import com.typesafe.config.Config;
import folkmoot.node.plugin.Plugins;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.apache.pekko.actor.ActorSystemImpl;

/** Runs a node in the JVM of a test, as {@link InProcessNode} does, but with any plug-ins. */
public final class NodeWithRules {
  private final CompletableFuture<RunningNode> started = new CompletableFuture<>();
  private final CompletableFuture<ExitReason> end;

  /** Starts the node, and does not wait for it. */
  public NodeWithRules(Config config, NodeRules rules, Supplier<Plugins> plugins) {
    NodeSupervisor supervisor =
        new NodeSupervisor(
            isRestart -> RunningNode.start(config, rules, plugins.get(), isRestart),
            config,
            started::complete);
    end = CompletableFuture.supplyAsync(() -> run(supervisor), task -> new Thread(task).start());
  }

  private static ExitReason run(NodeSupervisor supervisor) {
    try {
      return supervisor.run();
    } catch (IOException refused) {
      throw new UncheckedIOException(refused);
    }
  }

  /** Fails if the node has ended. */
  public void assertLives() {
    if (end.isDone()) throw new AssertionError("a node has ended: " + end.join());
  }

  /** Ends the node as {@link InProcessNode#crash} does. */
  public void crash() {
    Poll.until("the start of a node", () -> started.isDone() || end.isDone());
    if (started.state() == Future.State.SUCCESS)
      ((ActorSystemImpl) started.join().system().classicSystem()).abort();
    Poll.until("the end of a node", end::isDone);
  }
}
