package shop;

import folkmoot.client.KeyspaceClient;
import folkmoot.client.Txn;
import folkmoot.pekko.FolkmootReadJournal;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.persistence.query.typed.EventEnvelope;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.RestartSettings;
import org.apache.pekko.stream.javadsl.RestartSource;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Projects the events of all carts into one numbered list. The list and the offset change in one
 * transaction, so each event counts once.
 */
public final class Sales {
  public record Sale(String cart, long sequenceNr, String item) {}

  private final KeyspaceClient view;
  private long offset;
  private long count;

  private Sales(KeyspaceClient view, long offset, long count) {
    this.view = view;
    this.offset = offset;
    this.count = count;
  }

  /** Runs the projection until the actor stops. */
  static Behavior<Done> create(KeyspaceClient view) {
    return Behaviors.setup(
        context -> {
          context.getLog().info("The projection starts");
          FolkmootReadJournal journal =
              PersistenceQuery.get(context.getSystem())
                  .getReadJournalFor(FolkmootReadJournal.class, FolkmootReadJournal.IDENTIFIER);
          RestartSource.withBackoff(
                  RestartSettings.create(Duration.ofMillis(200), Duration.ofSeconds(5), 0.2),
                  () ->
                      Source.completionStage(load(view))
                          .flatMapConcat(sales -> sales.follow(journal)))
              .run(Materializer.createMaterializer(context));
          return Behaviors.receiveMessage(stop -> Behaviors.stopped());
        });
  }

  /** An increment by zero reads a number, and creates it if it is missing. */
  private static CompletionStage<Sales> load(KeyspaceClient view) {
    return view.increment("sales/offset", 0)
        .thenCompose(
            offset ->
                view.increment("sales/count", 0)
                    .thenApply(count -> new Sales(view, offset, count)));
  }

  private Source<Done, ?> follow(FolkmootReadJournal journal) {
    return journal
        .<Cart.Added>eventsBySlices(Cart.TYPE.name(), 0, 1023, Offset.sequence(offset))
        .groupedWithin(50, Duration.ofMillis(20))
        .mapAsync(1, this::store);
  }

  private CompletionStage<Done> store(List<EventEnvelope<Cart.Added>> events) {
    Txn txn = Txn.when(Txn.value("sales/offset", Txn.Is.EQ, offset));
    for (EventEnvelope<Cart.Added> event : events) {
      offset = ((Sequence) event.offset()).value();
      txn =
          txn.then(
              Txn.put(
                  String.format(Locale.ROOT, "sale/%012d", ++count),
                  new Sale(event.persistenceId(), event.sequenceNr(), event.getEvent().item())));
    }
    return view.transact(txn.then(Txn.put("sales/offset", offset), Txn.put("sales/count", count)))
        .thenApply(
            result -> {
              if (!result.succeeded())
                throw new IllegalStateException("Another projection has moved the offset");
              return Done.done();
            });
  }
}
