package folkmoot.node.membership;

import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.InternalClusterAction;

/**
 * Adds rounds of gossip to the Pekko Cluster for some seconds after each change. Pekko has only one
 * interval: a long one delays a join, and a short one takes a twentieth of an idle node's time.
 */
public final class QuickGossip {
  private static final Duration INTERVAL = Duration.ofMillis(100);
  static final int ROUNDS = 50;

  private record Tick() {}

  private QuickGossip() {}

  public static Behavior<Object> create() {
    return Behaviors.setup(context -> {
      Cluster cluster = Cluster.get(context.getSystem());
      cluster.subscribe(
          Adapter.toClassic(context.getSelf()), ClusterEvent.ClusterDomainEvent.class);
      return Behaviors.withTimers(
          timers -> gossiping(Adapter.toTyped(cluster.clusterCore()), timers, 0));
    });
  }

  static Behavior<Object> gossiping(
      ActorRef<Object> core, TimerScheduler<Object> timers, int roundsLeft) {
    return Behaviors.receiveMessage(message -> {
      int left = message instanceof Tick ? roundsLeft - 1 : ROUNDS;
      if (left > 0 && !timers.isTimerActive(new Tick())) {
        core.tell(InternalClusterAction.GossipTick$.MODULE$);
        timers.startSingleTimer(new Tick(), INTERVAL);
      }
      return gossiping(core, timers, left);
    });
  }
}
