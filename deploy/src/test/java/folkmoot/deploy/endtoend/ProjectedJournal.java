package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import folkmoot.client.FolkmootClient;
import folkmoot.client.KeyspaceClient;
import folkmoot.client.Txn;
import folkmoot.client.Versioned;
import folkmoot.node.Poll;
import folkmoot.pekko.FolkmootProjection;
import folkmoot.pekko.FolkmootReadJournal;
import folkmoot.pekko.FolkmootSetup;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.persistence.AbstractPersistentActor;
import org.apache.pekko.projection.eventsourced.javadsl.EventSourcedProvider;

/** Runs a Pekko application whose projection adds up the events 1, 2, 3 and so on. */
final class ProjectedJournal implements AutoCloseable {
  private static final String SETTINGS =
      """
      folkmoot.pekko { keyspace = journal, timeout = 3m, journal.circuit-breaker.call-timeout = 3m }
      pekko.persistence.journal-plugin-fallback.recovery-event-timeout = 3m
      pekko.persistence.journal.plugin = "folkmoot.pekko.journal"
      pekko.loglevel = OFF
      """;

  private record Append(CompletableFuture<Long> number) {}

  private static final class Writer extends AbstractPersistentActor {
    @Override
    public String persistenceId() {
      return "number|1";
    }

    @Override
    public Receive createReceiveRecover() {
      return receiveBuilder().matchAny(event -> {}).build();
    }

    @Override
    public Receive createReceive() {
      return receiveBuilder()
          .match(
              Append.class,
              append ->
                  persist(lastSequenceNr() + 1, (Long event) -> append.number().complete(event)))
          .build();
    }
  }

  private final KeyspaceClient view;
  private final ActorSystem system;
  private final ActorRef writer;

  ProjectedJournal(FolkmootClient client) {
    view = client.keyspace("default");
    BootstrapSetup settings =
        BootstrapSetup.create(ConfigFactory.load(ConfigFactory.parseString(SETTINGS)));
    system =
        ActorSystem.create(
            "application", ActorSystemSetup.create(settings, FolkmootSetup.create(client)));
    writer = system.actorOf(Props.create(Writer.class, Writer::new));
    Adapter.spawnAnonymous(
        system,
        FolkmootProjection.exactlyOnce(
            view,
            "offset",
            EventSourcedProvider.<Long>eventsBySlices(
                Adapter.toTyped(system), FolkmootReadJournal.IDENTIFIER, "number", 0, 1023),
            50,
            events -> {
              long sum = events.stream().mapToLong(event -> event.getEvent()).sum();
              return CompletableFuture.completedFuture(Txn.when().then(Txn.increment("sum", sum)));
            }));
  }

  /** Stores the next event, and returns it. */
  long append() {
    CompletableFuture<Long> number = new CompletableFuture<>();
    writer.tell(new Append(number), ActorRef.noSender());
    return number.orTimeout(Poll.PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
  }

  void awaitEachEventOnce(long last) {
    Poll.untilAsserted(() ->
        assertThat(view.get("sum", Long.class).join().map(Versioned::value))
            .contains(last * (last + 1) / 2));
  }

  @Override
  public void close() {
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().join();
  }
}
