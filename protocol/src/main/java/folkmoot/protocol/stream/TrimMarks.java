package folkmoot.protocol.stream;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Makes the trims that tell readers by position what they have missed. Of the trimmed events of a
 * stream, the last one of each kind leaves a <em>mark</em> at its position. A kind is a type with
 * its tags, and a mark is the event without all else. So a reader that has missed an event meets a
 * mark of its kind before it gets a later event of that stream.
 */
public final class TrimMarks {
  /** A mark with this type stands for events of all kinds, and so for all earlier marks. */
  public static final String ANY_TYPE = "";

  private static final int MAX_MARKS = 16;
  private static final int MAX_TAG_BYTES = 512;
  private static final int MAX_VALUE_BYTES = 1024;
  private static final byte[] NO_TAGS = "null".getBytes(UTF_8);

  private TrimMarks() {}

  /** Returns the scan of all marks of a stream. */
  public static ScanRange of(String stream) {
    return StreamKeys.after(
        StreamKeys.marks(stream), 0, MAX_MARKS, 2 * MAX_MARKS * MAX_VALUE_BYTES);
  }

  /**
   * Deletes the oldest events of a stream. It fails if another trim or an erasure has come first.
   *
   * @param events is not empty
   * @param marks those of the stream, read after the events
   * @param tagsOf returns the data of an event without all but its tags
   */
  public static Transaction trim(
      List<ScanRange.Item> events, List<ScanRange.Item> marks, UnaryOperator<byte[]> tagsOf) {
    List<Step> steps = new ArrayList<>();
    Set<List<String>> kinds = new HashSet<>();
    boolean hasMarkOfAll = false;
    for (ScanRange.Item item : Stream.concat(marks.stream(), events.stream()).toList().reversed()) {
      StreamEvent event = StreamEvent.of(item);
      byte[] tags = tagsOf.apply(event.data());
      if (hasMarkOfAll || !kinds.add(List.of(event.type(), new String(tags, UTF_8)))) {
        steps.add(new Step.Delete(item.key()));
        steps.add(new Step.Delete(StreamKeys.position(event.position())));
        continue;
      }
      hasMarkOfAll =
          event.type().equals(ANY_TYPE) || kinds.size() == MAX_MARKS || tags.length > MAX_TAG_BYTES;
      String type = hasMarkOfAll ? ANY_TYPE : event.type();
      boolean isMark = item.key().startsWith(StreamKeys.MARKS);
      if (!isMark) steps.add(new Step.Delete(item.key()));
      if (!isMark || !type.equals(event.type()))
        steps.addAll(mark(event, StreamEvent.proposed(type, hasMarkOfAll ? NO_TAGS : tags)));
    }
    ScanRange.Item first = events.getFirst();
    Comparison isThere = Comparison.ofVersion(first.key(), Comparison.Relation.EQ, first.version());
    return new Transaction(List.of(isThere), steps, List.of(), 0);
  }

  private static List<Step> mark(StreamEvent event, byte[] kind) {
    String key = StreamKeys.mark(event.stream(), event.version());
    return List.of(
        new Step.Put(key, StreamEvent.stored(event.position(), event.atMillis(), kind)),
        new Step.Put(StreamKeys.position(event.position()), key.getBytes(UTF_8)));
  }

  /** Tells whether a transaction deletes an event, and stores no more than the marks of a trim. */
  public static boolean isTrim(Transaction transaction) {
    List<Step> steps = transaction.then();
    List<Step> writes = steps.stream().filter(step -> !(step instanceof Step.Delete)).toList();
    return transaction.otherwise().isEmpty()
        && !steps.isEmpty()
        && steps.getFirst() instanceof Step.Delete first
        && first.key().startsWith(StreamKeys.EVENTS)
        && writes.size() <= 2 * MAX_MARKS
        && writes.stream().allMatch(TrimMarks::isOfMark);
  }

  private static boolean isOfMark(Step step) {
    return step instanceof Step.Put put
        && put.value().length <= MAX_VALUE_BYTES
        && (put.key().startsWith(StreamKeys.MARKS) || put.key().startsWith(StreamKeys.POSITIONS));
  }
}
