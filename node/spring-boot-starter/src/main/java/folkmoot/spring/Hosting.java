package folkmoot.spring;

import folkmoot.embedded.EmbeddedNode;
import folkmoot.entity.ActivityWorker;
import folkmoot.entity.EntityType;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/** Lets the node run the types and the workers of the application while its beans are there. */
final class Hosting {
  private static final Logger LOG = LoggerFactory.getLogger(Hosting.class);

  /**
   * Higher phases stop first. The web server stops at 2048 below the default, and its last requests
   * may need handlers. Executors, which activities may need, stop at half of the default.
   */
  private static final int WITHDRAWAL_PHASE = SmartLifecycle.DEFAULT_PHASE - 4096;

  private final Optional<EmbeddedNode> node;
  private final List<EntityType<?, ?, ?>> types;
  private final List<ActivityWorker<?, ?>> workers;
  private final Duration stopWait;

  Hosting(
      Optional<EmbeddedNode> node,
      List<EntityType<?, ?, ?>> types,
      List<ActivityWorker<?, ?>> workers,
      Duration stopWait) {
    this.node = node;
    this.types = types;
    this.workers = workers;
    this.stopWait = stopWait;
    if (node.isEmpty() && !workers.isEmpty())
      LOG.warn("folkmoot.urls is set, so there is no node that would run these: {}", workers);
  }

  /** Returns the step that starts after those of all other phases, the web server included. */
  SmartLifecycle offer() {
    return new Step(
        SmartLifecycle.DEFAULT_PHASE,
        () -> node.ifPresent(it -> it.offer(types, workers)),
        () -> {});
  }

  SmartLifecycle withdrawal() {
    return new Step(WITHDRAWAL_PHASE, () -> {}, () -> node.ifPresent(this::withdraw));
  }

  private void withdraw(EmbeddedNode from) {
    try {
      if (!from.withdraw(stopWait))
        LOG.warn(
            "an activity or a handler still runs after folkmoot.stop-wait ({} ms), and the"
                + " application closes its beans nevertheless",
            stopWait.toMillis());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private static final class Step implements SmartLifecycle {
    private final int phase;
    private final Runnable onStart;
    private final Runnable onStop;
    private volatile boolean isRunning;

    Step(int phase, Runnable onStart, Runnable onStop) {
      this.phase = phase;
      this.onStart = onStart;
      this.onStop = onStop;
    }

    @Override
    public void start() {
      onStart.run();
      isRunning = true;
    }

    @Override
    public void stop() {
      isRunning = false;
      onStop.run();
    }

    @Override
    public boolean isRunning() {
      return isRunning;
    }

    @Override
    public int getPhase() {
      return phase;
    }
  }
}
