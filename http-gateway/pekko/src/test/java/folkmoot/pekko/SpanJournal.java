package folkmoot.pekko;

import com.typesafe.config.Config;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.dispatch.Futures;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.japi.AsyncWriteJournal;
import scala.concurrent.Future;

/**
 * Stands in for the journals of R2DBC and Cassandra. It takes the maximum of a replay as a span of
 * numbers, and finds its settings by its id. The id {@code 3-5} has the events 3 to 5.
 */
final class SpanJournal extends AsyncWriteJournal {
  private final boolean losesPages;

  SpanJournal(Config own, String id) {
    Config shared =
        context().system().settings().config().getConfig(id.replaceAll("\\.journal$", ""));
    this.losesPages = shared.getBoolean("loses-pages");
  }

  private static long first(String id) {
    return Long.parseLong(id.substring(0, id.indexOf('-')));
  }

  private static long last(String id) {
    return Long.parseLong(id.substring(id.indexOf('-') + 1));
  }

  @Override
  public Future<Void> doAsyncReplayMessages(
      String id, long from, long to, long max, Consumer<PersistentRepr> onEvent) {
    long end = max == Long.MAX_VALUE ? to : Math.min(to, from + max - 1);
    if (losesPages && max < Long.MAX_VALUE) end = 0;
    for (long number = Math.max(from, first(id)); number <= Math.min(end, last(id)); number++)
      onEvent.accept(PersistentRepr.apply("e" + number, number, id, "", false, null, "writer"));
    return Futures.successful(null);
  }

  @Override
  public Future<Long> doAsyncReadHighestSequenceNr(String id, long from) {
    return Futures.successful(last(id));
  }

  @Override
  public Future<Iterable<Optional<Exception>>> doAsyncWriteMessages(Iterable<AtomicWrite> writes) {
    return Futures.successful(List.of(Optional.of(new UnsupportedOperationException())));
  }

  @Override
  public Future<Void> doAsyncDeleteMessagesTo(String id, long to) {
    return Futures.failed(new UnsupportedOperationException());
  }
}
