package folkmoot.spring;

import folkmoot.embedded.EmbeddedNode;
import folkmoot.entity.ActivityWorker;
import folkmoot.entity.EntityType;
import folkmoot.workflow.WorkflowType;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.GenericApplicationListener;
import org.springframework.core.ResolvableType;

/** Lets the node run the types and the workers of the application while its beans are there. */
final class Hosting {
  private static final Logger LOG = LoggerFactory.getLogger(Hosting.class);

  /**
   * Higher phases stop first. The web server stops at 2048 below the default, and its last requests
   * may need handlers.
   */
  private static final int WITHDRAWAL_PHASE = SmartLifecycle.DEFAULT_PHASE - 4096;

  private final Optional<EmbeddedNode> node;
  private final List<EntityType<?, ?, ?>> types;
  private final List<WorkflowType<?, ?>> workflows;
  private final List<ActivityWorker<?, ?>> workers;
  private final Duration stopWait;
  private volatile boolean hasWaitedInVain;

  Hosting(
      Optional<EmbeddedNode> node,
      List<EntityType<?, ?, ?>> types,
      List<WorkflowType<?, ?>> workflows,
      List<ActivityWorker<?, ?>> workers,
      Duration stopWait) {
    types.forEach(EntityType::requireConsistent);
    this.node = node;
    this.types = types;
    this.workflows = workflows;
    this.workers = workers;
    this.stopWait = stopWait;
    if (node.isEmpty() && !workers.isEmpty())
      LOG.warn("the cluster is remote, so there is no node that would run these: {}", workers);
  }

  /** Returns the step that starts after those of all other phases, the web server included. */
  SmartLifecycle offer() {
    return new Step(
        SmartLifecycle.DEFAULT_PHASE,
        () -> node.ifPresent(it -> it.offer(types, workflows, workers)),
        () -> {});
  }

  /**
   * Drains and ends the activities of a context that closes. Spring tells of that before it stops
   * any bean, and its executors hear of it after this listener.
   */
  GenericApplicationListener handOver(ApplicationContext own) {
    return new GenericApplicationListener() {
      @Override
      public boolean supportsEventType(ResolvableType type) {
        return type.toClass() == ContextClosedEvent.class;
      }

      @Override
      public void onApplicationEvent(ApplicationEvent event) {
        if (own.equals(event.getSource())) node.ifPresent(it -> await(it::handOver));
      }

      @Override
      public boolean supportsAsyncExecution() {
        return false;
      }

      @Override
      public int getOrder() {
        return HIGHEST_PRECEDENCE;
      }
    };
  }

  SmartLifecycle withdrawal() {
    return new Step(WITHDRAWAL_PHASE, () -> {}, () -> node.ifPresent(it -> await(it::withdraw)));
  }

  private interface Ending {
    boolean within(Duration patience) throws InterruptedException;
  }

  /** Code that has outlasted one wait gets no second one. */
  private void await(Ending ending) {
    try {
      if (ending.within(hasWaitedInVain ? Duration.ZERO : stopWait) || hasWaitedInVain) return;
      hasWaitedInVain = true;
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
