package folkmoot.pekko;

import folkmoot.client.KeyspaceClient;
import folkmoot.client.Txn;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.projection.ProjectionBehavior;
import org.apache.pekko.projection.scaladsl.SourceProvider;
import org.apache.pekko.stream.javadsl.Source;
import scala.Function1;
import scala.collection.immutable.Seq;
import scala.concurrent.Future;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.FutureConverters;
import scala.jdk.javaapi.OptionConverters;

/** Offers {@link FolkmootProjection} with the types of Scala. */
public final class ScalaProjection {
  private ScalaProjection() {}

  /** See {@link FolkmootProjection#exactlyOnce}. */
  public static <E> Behavior<ProjectionBehavior.Command> exactlyOnce(
      KeyspaceClient view,
      String offsetKey,
      SourceProvider<Offset, E> events,
      int batchSize,
      Function1<Seq<E>, Future<Txn>> handler) {
    return FolkmootProjection.exactlyOnce(
        view,
        offsetKey,
        forJava(events),
        batchSize,
        envelopes ->
            FutureConverters.asJava(
                handler.apply(CollectionConverters.asScala(envelopes).toList())));
  }

  private static <E> org.apache.pekko.projection.javadsl.SourceProvider<Offset, E> forJava(
      SourceProvider<Offset, E> events) {
    return new org.apache.pekko.projection.javadsl.SourceProvider<>() {
      @Override
      public CompletionStage<Source<E, NotUsed>> source(
          Supplier<CompletionStage<Optional<Offset>>> offset) {
        return FutureConverters.asJava(
                events.source(
                    () -> Stages.toScala(offset.get().thenApply(OptionConverters::toScala))))
            .thenApply(source -> source.asJava());
      }

      @Override
      public Offset extractOffset(E envelope) {
        return events.extractOffset(envelope);
      }

      @Override
      public long extractCreationTime(E envelope) {
        return events.extractCreationTime(envelope);
      }
    };
  }
}
