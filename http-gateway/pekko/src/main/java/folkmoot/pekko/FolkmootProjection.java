package folkmoot.pekko;

import folkmoot.client.KeyspaceClient;
import folkmoot.client.Txn;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.projection.ProjectionBehavior;
import org.apache.pekko.projection.javadsl.SourceProvider;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.RestartSettings;
import org.apache.pekko.stream.javadsl.RestartSource;

/** Runs projections whose view and offset are in a keyspace of Folkmoot. */
public final class FolkmootProjection {
  private static final RestartSettings RESTARTS =
      RestartSettings.create(Duration.ofMillis(200), Duration.ofSeconds(10), 0.2);

  private FolkmootProjection() {}

  /**
   * Returns an actor that applies each event once, and stops at {@link
   * ProjectionBehavior#stopMessage}. After any failure it logs the cause, and goes on from the
   * stored offset.
   *
   * @param view a keyspace of keys
   * @param offsetKey the key of the offset in the view. It may be in any partition, but
   *     transactions are fastest if all keys that the handler names are in the same one
   * @param events a source of Folkmoot, from the providers of Pekko Projections
   * @param batchSize the most envelopes for one transaction, unless an adapter has made more of one
   *     event
   * @param handler describes what envelopes do to the view, without steps for {@code otherwise}. It
   *     may be asked again if its transaction has not been applied, as when a condition fails
   */
  public static <E> Behavior<ProjectionBehavior.Command> exactlyOnce(
      KeyspaceClient view,
      String offsetKey,
      SourceProvider<Offset, E> events,
      int batchSize,
      Function<List<E>, CompletionStage<Txn>> handler) {
    if (batchSize < 1)
      throw new IllegalArgumentException("batchSize is " + batchSize + ": allowed is 1 or more");
    return Behaviors.setup(context -> {
      RestartSource.withBackoff(
              RESTARTS,
              () ->
                  Stages.later(
                      () -> new ProjectionRun<>(view, offsetKey, events, handler).start(batchSize)))
          .run(Materializer.createMaterializer(context));
      return Behaviors.receiveMessage(command ->
          command.equals(ProjectionBehavior.stopMessage())
              ? Behaviors.stopped()
              : Behaviors.unhandled());
    });
  }
}
