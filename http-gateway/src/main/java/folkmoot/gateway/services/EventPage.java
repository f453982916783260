package folkmoot.gateway.services;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.stream.StreamEvent;
import folkmoot.protocol.stream.StreamKeys;
import folkmoot.protocol.stream.TrimMarks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Holds the next events of one stream, or of all.
 *
 * @param marks the {@link TrimMarks} before, between and behind these events
 * @param end the next page begins after this number; 0 if nothing was found
 */
public record EventPage(List<StreamEvent> events, List<StreamEvent> marks, long end) {
  static final EventPage NONE = new EventPage(List.of(), List.of(), 0);

  private static final int MAX_BYTES = 64 << 10;

  /**
   * Returns the scan of a page. That of positions brings their events along.
   *
   * @param stream empty for all streams
   */
  public static ScanRange after(Optional<String> stream, long number, int limit) {
    ScanRange next = StreamKeys.after(prefix(stream), number, limit, MAX_BYTES);
    return stream.isEmpty()
        ? next.within(ScanRange.Bounds.NONE.with(ScanRange.Content.VALUES_AND_TARGETS))
        : next;
  }

  static String prefix(Optional<String> stream) {
    return stream.map(StreamKeys::events).orElse(StreamKeys.POSITIONS);
  }

  /**
   * Reads the result of that scan.
   *
   * @param since the marks that were written up to this version are left out
   */
  public static EventPage of(Optional<String> stream, ClientReply.Page page, long since) {
    List<StreamEvent> events = new ArrayList<>();
    List<StreamEvent> marks = new ArrayList<>();
    String prefix = prefix(stream);
    long end = 0;
    for (ScanRange.Item item : page.items()) {
      if (item.key().startsWith(prefix)) end = StreamKeys.numberOf(item.key());
      if (item.key().startsWith(StreamKeys.EVENTS)) events.add(StreamEvent.of(item));
      else if (item.key().startsWith(StreamKeys.MARKS) && item.version() > since)
        marks.add(StreamEvent.of(item));
    }
    return new EventPage(events, marks, end);
  }
}
