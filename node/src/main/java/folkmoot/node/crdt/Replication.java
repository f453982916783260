package folkmoot.node.crdt;

import com.typesafe.config.Config;
import folkmoot.node.time.Clock;
import java.time.Duration;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.ddata.Replicator;
import org.apache.pekko.cluster.ddata.ReplicatorSettings;
import scala.concurrent.duration.FiniteDuration;
import scala.jdk.javaapi.DurationConverters;

/** How the replicator of this project is set up, whatever the configuration of Pekko says. */
final class Replication {
  /** Below zero is never: what is pruned of a node that comes back would be lost. */
  private static final FiniteDuration NEVER = DurationConverters.toScala(Duration.ofMillis(-1));

  private Replication() {}

  static Props props(ActorSystem<?> system, CrdtSettings settings, Props durableStore) {
    ReplicatorSettings own =
        ReplicatorSettings.apply(config(system))
            .withDurableStoreProps(durableStore)
            .withDurableKeys(Set.of("*"))
            .withGossipInterval(DurationConverters.toScala(settings.gossip()))
            // The store asks for the notices, and only while it has a group.
            .withNotifySubscribersInterval(DurationConverters.toScala(Duration.ofDays(1)))
            .withMaxDeltaElements(settings.gossipEntries())
            .withDeltaCrdtEnabled(true)
            .withPruning(NEVER, DurationConverters.toScala(Duration.ofMinutes(5)))
            // An entry as large as a bucket is no news.
            .withLogDataSizeExceeding(160 << 10);
    return Replicator.props(own).withMailbox(ReplicatorMailbox.ID);
  }

  /** The pacer runs on the dispatcher of the replicator, so injected faults reach it, too. */
  static Props pacerProps(
      ActorSystem<?> system,
      CrdtSettings settings,
      ActorRef replicator,
      Clock clock,
      RandomGenerator random) {
    return GossipPacer.props(replicator, settings.gossip(), clock, random)
        .withDispatcher(ReplicatorSettings.apply(config(system)).dispatcher());
  }

  private static Config config(ActorSystem<?> system) {
    return system.settings().config().getConfig("pekko.cluster.distributed-data");
  }
}
