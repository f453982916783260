import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/**
 * Counters under Cluster Sharding, with their events in PostgreSQL. A command is the reference for
 * its reply. The reply is the process id of the host. The client is a member that hosts nothing.
 */
@SuppressWarnings("DefaultPackage")
public final class ShardedCounters extends EventSourcedBehavior<Object, Long, Long> {
  private static final EntityTypeKey<Object> TYPE = EntityTypeKey.create(Object.class, "counter");
  private static final long PROCESS = ProcessHandle.current().pid();

  private ShardedCounters(String id) {
    super(PersistenceId.of("counter", id));
  }

  @Override
  public Long emptyState() {
    return 0L;
  }

  @Override
  @SuppressWarnings("unchecked")
  public CommandHandler<Object, Long, Long> commandHandler() {
    return (count, replyTo) ->
        Effect().persist(1L).thenRun(next -> ((ActorRef<Long>) replyTo).tell(PROCESS));
  }

  @Override
  public EventHandler<Long, Long> eventHandler() {
    return Long::sum;
  }

  /**
   * Arguments: the ports of all nodes; for a node also its port. The journal is set by system
   * properties.
   */
  public static void main(String[] arguments) throws InterruptedException {
    boolean isClient = arguments.length == 1;
    String seeds =
        Stream.of(arguments[0].split(","))
            .map(port -> "\"pekko://bench@127.0.0.1:" + port + "\"")
            .collect(Collectors.joining(","));
    String settings =
        """
        pekko.actor.provider = cluster
        pekko.persistence.journal.plugin = jdbc-journal
        pekko.remote.artery.canonical { hostname = 127.0.0.1, port = %s }
        pekko.cluster {
          seed-nodes = [%s]
          roles = [%s]
          role.host.min-nr-of-members = 2
          downing-provider-class = org.apache.pekko.cluster.sbr.SplitBrainResolverProvider
        }
        """
            .formatted(isClient ? "0" : arguments[1], seeds, isClient ? "client" : "host");
    ActorSystem<Void> system =
        ActorSystem.create(
            Behaviors.empty(),
            "bench",
            ConfigFactory.parseString(settings).withFallback(ConfigFactory.load()));
    ClusterSharding sharding = ClusterSharding.get(system);
    sharding.init(
        Entity.of(TYPE, context -> new ShardedCounters(context.getEntityId())).withRole("host"));
    if (!isClient) return;
    CounterLoad.serve(
        (verb, counter, argument) ->
            sharding
                .entityRefFor(TYPE, Long.toString(counter))
                .<Long>ask(replyTo -> replyTo, Duration.ofSeconds(10))
                .thenAccept(
                    process -> {
                      if (verb.equals("where")) System.out.println("HOST " + process);
                    }));
  }
}
