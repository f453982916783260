package folkmoot.protocol.entity;

import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.stream.StreamEvent;
import folkmoot.protocol.stream.StreamKeys;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A stored command: a message, a timer, or the result of a call.
 *
 * @param version of its key
 * @param position of a message or a call among all events of its partition; 0 for a timer
 * @param atMillis when a timer is due, or when a message or a call was stored
 */
public record Due(Message message, String key, long version, long position, long atMillis)
    implements Input {
  public static Due ofTimer(ScanRange.Item item) {
    String key = item.key();
    return new Due(
        Message.decode(item.value()),
        key,
        item.version(),
        0,
        StreamKeys.numberOf(key.substring(0, key.indexOf('\1'))));
  }

  /** Describes an event of a stream. {@code command} reads the message in its data. */
  public static Due ofEvent(ScanRange.Item item, Function<byte[], Message> command) {
    StreamEvent event = StreamEvent.of(item);
    if (event.position() < 1) throw new IllegalArgumentException("an event without a position");
    return new Due(
        command.apply(event.data()),
        item.key(),
        item.version(),
        event.position(),
        event.atMillis());
  }

  public Due with(Message other) {
    return new Due(other, key, version, position, atMillis);
  }

  /** Returns its name if it is a timer. */
  public Optional<String> timer() {
    return position == 0 ? Optional.of(key.substring(key.lastIndexOf('\1') + 1)) : Optional.empty();
  }

  public Comparison isThere() {
    return Comparison.ofVersion(key, Comparison.Relation.EQ, version);
  }

  public List<Step> deletion() {
    return position == 0
        ? List.of(new Step.Delete(key))
        : List.of(new Step.Delete(key), new Step.Delete(StreamKeys.position(position)));
  }
}
