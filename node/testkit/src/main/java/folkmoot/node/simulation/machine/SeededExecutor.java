package folkmoot.node.simulation.machine;

import com.typesafe.config.Config;
import folkmoot.node.simulation.machine.VirtualTime.Place;
import java.util.List;
import java.util.Map;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorTags;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.dispatch.DispatcherPrerequisites;
import org.apache.pekko.dispatch.ExecutorServiceConfigurator;
import org.apache.pekko.dispatch.ExecutorServiceFactory;
import org.apache.pekko.dispatch.Mailbox;

/**
 * The executor of every dispatcher of a simulated system: a mailbox that has work becomes something
 * that {@link VirtualTime} may run, on behalf of the life of the node whose actor it is.
 */
public final class SeededExecutor extends ExecutorServiceConfigurator {
  private static final String DISK = "disk";
  private static final String STATES = "states";

  /** Of an actor that writes to the disk of its node: each of its steps waits for that disk. */
  public static final Props USES_DISK = ActorTags.create(DISK);

  /** The same for an actor that also stops while the store of the states hangs. */
  public static final Props USES_STATES = ActorTags.create(DISK, STATES);

  private final VirtualTime time;
  private final Place nowhere;

  /** Asked for by key only, so its order is no matter; two threads while the system comes up. */
  private final Map<Mailbox, Place> places = new ConcurrentHashMap<>();

  /** Called by Pekko. */
  public SeededExecutor(Config config, DispatcherPrerequisites prerequisites) {
    super(config, prerequisites);
    this.time = SimulatedSystem.timeOf(prerequisites.settings().config());
    this.nowhere = new Place(time.lifeOf(VirtualTime.NOBODY), false);
  }

  @Override
  public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory threads) {
    return this::executor;
  }

  private ExecutorService executor() {
    return new AbstractExecutorService() {
      @Override
      public void execute(Runnable task) {
        time.ready(placeOf(task), task);
      }

      @Override
      public void shutdown() {
        // Its threads are nobody's.
      }

      @Override
      public List<Runnable> shutdownNow() {
        return List.of();
      }

      @Override
      public boolean isShutdown() {
        return false;
      }

      @Override
      public boolean isTerminated() {
        return false;
      }

      @Override
      public boolean awaitTermination(long timeout, TimeUnit unit) {
        return true;
      }
    };
  }

  private Place placeOf(Runnable task) {
    if (!(task instanceof Mailbox mailbox) || mailbox.actor() == null) return nowhere;
    Place known = places.get(mailbox);
    if (known != null) return known;
    String path = mailbox.actor().self().path().toStringWithoutAddress();
    boolean usesDisk = mailbox.actor().props().deploy().tags().contains(DISK);
    Place place = new Place(time.lifeOf(SimulatedSystem.ownerOf(path)), usesDisk);
    place.usesStates = mailbox.actor().props().deploy().tags().contains(STATES);
    places.put(mailbox, place);
    return place;
  }
}
