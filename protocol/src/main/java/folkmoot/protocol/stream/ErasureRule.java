package folkmoot.protocol.stream;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.Comparison.Relation;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/**
 * Makes the transactions that erase a stream. The first one replaces its version with a mark. From
 * then on the stream has the version 0, and every write to it fails. The mark begins to expire only
 * when all is deleted, so no new event meets an old one, even if an erasure is given up.
 */
public interface ErasureRule {
  ErasureRule STANDARD = new ErasureRule() {};

  /** For so long after its end, an erasure refuses the writes that were still on their way. */
  Duration QUARANTINE = Duration.ofMinutes(10);

  private static byte[] mark() {
    return "\"erased\"".getBytes(UTF_8);
  }

  /** Tells whether the stored version of a stream is the mark. */
  static boolean isMark(byte[] version) {
    return Arrays.equals(version, mark());
  }

  /** Returns what a write compares, unless it expects a version of the stream. */
  default List<Comparison> guard(String stream) {
    return List.of(Comparison.ofValue(StreamKeys.version(stream), Relation.NE, mark()));
  }

  default Transaction begin(String stream) {
    return new Transaction(
        List.of(), List.of(new Step.Put(StreamKeys.version(stream), mark())), List.of(), 0);
  }

  /** Lets deletions run only under the mark, so a late one cannot harm a new stream of the name. */
  default Transaction underMark(String stream, List<Step> steps) {
    return new Transaction(
        List.of(Comparison.ofValue(StreamKeys.version(stream), Relation.EQ, mark())),
        steps,
        List.of(),
        0);
  }

  default Transaction end(String stream) {
    return underMark(
        stream,
        List.of(
            new Step.Delete(StreamKeys.version(StreamKeys.changesOf(stream))),
            new Step.PutFor(StreamKeys.version(stream), mark(), QUARANTINE.toMillis())));
  }
}
