package folkmoot.pekko;

import com.fasterxml.jackson.core.type.TypeReference;
import folkmoot.client.Change;
import folkmoot.client.EventFilter;
import folkmoot.client.EventStream;
import folkmoot.client.KeyspaceClient;
import folkmoot.client.Range;
import folkmoot.client.StoredEvent;
import folkmoot.client.Versioned;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.JavaFlowSupport;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Offers the publishers of the client as sources. Each run of a source begins anew, and reads no
 * faster than its stream asks.
 */
public final class FolkmootSources {
  private FolkmootSources() {}

  /** Emits the changes of the keys with a prefix. The first has the kind {@code PROGRESS}. */
  public static <T> Source<Change<T>, NotUsed> watch(
      KeyspaceClient keys, String prefix, Class<T> type) {
    return JavaFlowSupport.Source.fromPublisher(keys.watch(prefix, type));
  }

  public static <T> Source<Change<T>, NotUsed> watch(
      KeyspaceClient keys, String prefix, TypeReference<T> type) {
    return JavaFlowSupport.Source.fromPublisher(keys.watch(prefix, type));
  }

  /** Emits the changes after that with this id. */
  public static <T> Source<Change<T>, NotUsed> watch(
      KeyspaceClient keys, String prefix, Class<T> type, String afterId) {
    return JavaFlowSupport.Source.fromPublisher(keys.watch(prefix, type, afterId));
  }

  public static <T> Source<Change<T>, NotUsed> watch(
      KeyspaceClient keys, String prefix, TypeReference<T> type, String afterId) {
    return JavaFlowSupport.Source.fromPublisher(keys.watch(prefix, type, afterId));
  }

  /** Emits the keys with a prefix, and completes. */
  public static <T> Source<Versioned<T>, NotUsed> scan(
      KeyspaceClient keys, String prefix, Class<T> type) {
    return JavaFlowSupport.Source.fromPublisher(keys.scan(prefix, type));
  }

  public static <T> Source<Versioned<T>, NotUsed> scan(
      KeyspaceClient keys, String prefix, TypeReference<T> type) {
    return JavaFlowSupport.Source.fromPublisher(keys.scan(prefix, type));
  }

  /** Emits the keys of a range, and completes. */
  public static <T> Source<Versioned<T>, NotUsed> scan(
      KeyspaceClient keys, Range range, Class<T> type) {
    return JavaFlowSupport.Source.fromPublisher(keys.scan(range, type));
  }

  public static <T> Source<Versioned<T>, NotUsed> scan(
      KeyspaceClient keys, Range range, TypeReference<T> type) {
    return JavaFlowSupport.Source.fromPublisher(keys.scan(range, type));
  }

  /** Emits the events of a stream from a version on, and then each new one. */
  public static Source<StoredEvent, NotUsed> subscribe(EventStream stream, long from) {
    return JavaFlowSupport.Source.fromPublisher(stream.subscribe(from));
  }

  /** Emits the events of a partition after a position. */
  public static Source<StoredEvent, NotUsed> events(
      KeyspaceClient streams, EventFilter filter, long afterPosition) {
    return JavaFlowSupport.Source.fromPublisher(streams.events(filter, afterPosition));
  }
}
