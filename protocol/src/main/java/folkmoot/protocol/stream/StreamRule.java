package folkmoot.protocol.stream;

import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.Comparison.Relation;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Makes the transactions of streams and of their consumers. */
public interface StreamRule {
  StreamRule STANDARD = new StreamRule() {};

  /** Room for the counters that these transactions read. */
  int RESULT_BYTES = 64;

  /**
   * Appends events. The first result is the version of the stream afterwards, also if it fails. If
   * it succeeds, the second is the position of the last event. Both are {@link Counters}.
   *
   * @param expected the version that the stream must have when the entry is applied; 0 for no
   *     stream
   * @param events each as {@link StreamEvent#proposed} makes it
   */
  default Transaction append(String stream, Optional<Long> expected, List<byte[]> events) {
    String version = StreamKeys.version(stream);
    return new Transaction(
        expected.map(number -> Counters.is(version, number)).stream().toList(),
        List.of(new Step.Append(stream, events), new Step.Get(StreamKeys.LAST_POSITION)),
        List.of(new Step.Get(version)),
        RESULT_BYTES);
  }

  /**
   * Appends the first events of a stream, from any version on. Its last results are those of {@link
   * #append}.
   */
  default Transaction begin(String stream, long firstVersion, List<byte[]> events) {
    Transaction append = append(stream, Optional.of(0L), events);
    List<Step> steps = new ArrayList<>(append.then());
    steps.add(0, new Step.Put(StreamKeys.version(stream), Counters.encode(firstVersion - 1)));
    return new Transaction(append.compare(), steps, append.otherwise(), RESULT_BYTES);
  }

  /** Deletes events. The version of their stream stays. */
  default Transaction delete(List<StreamEvent> events) {
    List<Step> steps = new ArrayList<>();
    for (StreamEvent event : events) {
      steps.add(new Step.Delete(StreamKeys.event(event.stream(), event.version())));
      steps.add(new Step.Delete(StreamKeys.position(event.position())));
    }
    return new Transaction(List.of(), steps, List.of(), 0);
  }

  /**
   * Raises the position of a consumer, unless it is further. The last result is its position
   * afterwards.
   */
  default Transaction advance(String consumer, long position) {
    String key = StreamKeys.consumer(consumer);
    byte[] value = Counters.encode(position);
    return new Transaction(
        List.of(Comparison.ofValue(key, Relation.GE, value)),
        List.of(new Step.Get(key)),
        List.of(new Step.Put(key, value), new Step.Get(key)),
        RESULT_BYTES);
  }
}
