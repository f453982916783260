package shop;

import folkmoot.client.KeyspaceClient;
import folkmoot.client.Txn;
import folkmoot.client.Versioned;
import folkmoot.pekko.FolkmootProjection;
import folkmoot.pekko.FolkmootReadJournal;
import java.util.List;
import java.util.Locale;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.query.typed.EventEnvelope;
import org.apache.pekko.projection.ProjectionBehavior;
import org.apache.pekko.projection.eventsourced.javadsl.EventSourcedProvider;

/** Projects the events of all carts into one numbered list, in which each event counts once. */
public final class Sales {
  public record Sale(String cart, long sequenceNr, String item) {}

  private Sales() {}

  static Behavior<ProjectionBehavior.Command> create(KeyspaceClient view) {
    return Behaviors.setup(
        context -> {
          context.getLog().info("The projection starts");
          return FolkmootProjection.exactlyOnce(
              view,
              "sales/offset",
              EventSourcedProvider.<Cart.Added>eventsBySlices(
                  context.getSystem(), FolkmootReadJournal.IDENTIFIER, Cart.TYPE.name(), 0, 1023),
              50,
              events ->
                  view.get("sales/count", Long.class)
                      .thenApply(count -> listed(events, count.map(Versioned::value).orElse(0L))));
        });
  }

  private static Txn listed(List<EventEnvelope<Cart.Added>> events, long before) {
    Txn txn = Txn.when();
    long count = before;
    for (EventEnvelope<Cart.Added> event : events)
      txn =
          txn.then(
              Txn.put(
                  String.format(Locale.ROOT, "sale/%012d", ++count),
                  new Sale(event.persistenceId(), event.sequenceNr(), event.getEvent().item())));
    return txn.then(Txn.put("sales/count", count));
  }
}
