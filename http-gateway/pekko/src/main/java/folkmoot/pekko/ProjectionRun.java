package folkmoot.pekko;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.client.KeyspaceClient;
import folkmoot.client.Txn;
import folkmoot.client.Versioned;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.japi.pf.PFBuilder;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.projection.javadsl.SourceProvider;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Runs a projection from its stored offset until its first failure. Each transaction compares the
 * version of the offset, so of two runs only one goes on.
 *
 * <p>The key has a position, and how many envelopes of it are done. So they count once also if a
 * source has delivered them apart. A plain number stands for all envelopes up to that position.
 */
final class ProjectionRun<E> {
  private final KeyspaceClient view;
  private final String key;
  private final SourceProvider<Offset, E> provider;
  private final Function<List<E>, CompletionStage<Txn>> handler;
  private long version;
  private long position;
  private long done;
  private Optional<Throwable> failure = Optional.empty();

  ProjectionRun(
      KeyspaceClient view,
      String key,
      SourceProvider<Offset, E> provider,
      Function<List<E>, CompletionStage<Txn>> handler) {
    this.view = view;
    this.key = key;
    this.provider = provider;
    this.handler = handler;
  }

  CompletionStage<Source<Done, NotUsed>> start(int batchSize) {
    return view.get(key, JsonNode.class)
        .thenCompose(stored -> {
          stored.ifPresent(this::load);
          Offset after = Offset.sequence(done > 0 ? position - 1 : position);
          return provider.source(() -> CompletableFuture.completedFuture(Optional.of(after)));
        })
        .thenApply(envelopes ->
            withoutDone(envelopes)
                .recoverWithRetries(
                    1, new PFBuilder<Throwable, Source<E, NotUsed>>().matchAny(this::endAt).build())
                .via(new WholeEvents<>(provider::extractOffset))
                .batchWeighted(
                    batchSize, event -> (long) event.size(), event -> event, ProjectionRun::joined)
                .mapAsync(1, this::commit)
                .concatLazy(
                    Source.lazySource(
                        () -> failure.map(Source::<Done>failed).orElse(Source.empty()))));
  }

  /** A failure of the source would drop the sound events before it, so it is told after them. */
  private Source<E, NotUsed> endAt(Throwable cause) {
    failure = Optional.of(cause);
    return Source.empty();
  }

  private static <E> List<E> joined(List<E> first, List<E> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  private void load(Versioned<JsonNode> stored) {
    JsonNode number = stored.value().isObject() ? stored.value().path("position") : stored.value();
    if (!number.isIntegralNumber())
      throw new IllegalStateException(
          "The key " + key + " holds no offset: delete it, or set it to a whole number");
    version = stored.version();
    position = number.asLong();
    done = stored.value().path("done").asLong();
  }

  private Source<E, NotUsed> withoutDone(Source<E, NotUsed> envelopes) {
    long ofStored = position;
    AtomicLong left = new AtomicLong(done);
    return envelopes.dropWhile(
        envelope -> positionOf(envelope) == ofStored && left.getAndDecrement() > 0);
  }

  private long positionOf(E envelope) {
    return PartitionQueries.position(provider.extractOffset(envelope));
  }

  private CompletionStage<Done> commit(List<E> envelopes) {
    for (E envelope : envelopes) {
      done = positionOf(envelope) == position ? done + 1 : 1;
      position = positionOf(envelope);
    }
    Txn.Step offset = Txn.put(key, Map.of("position", position, "done", done));
    return handler
        .apply(envelopes)
        .thenCompose(txn -> view.transact(txn.onlyIf(Txn.version(key, version)).then(offset)))
        .thenApply(result -> {
          if (!result.succeeded())
            throw new IllegalStateException(
                "The offset "
                    + key
                    + " has been moved meanwhile, or a condition of the handler has failed");
          version = result.version(result.steps() - 1);
          return Done.done();
        });
  }
}
