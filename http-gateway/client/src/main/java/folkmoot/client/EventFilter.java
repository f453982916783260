package folkmoot.client;

import java.util.Map;
import java.util.TreeMap;

/**
 * Says which events of a keyspace of streams a subscriber wants. All of them must be in one
 * partition. A method throws an {@link IllegalArgumentException} if the filter has another value of
 * its kind already.
 */
public final class EventFilter {
  /** All events of a keyspace with one partition. */
  public static final EventFilter ALL = new EventFilter(Map.of());

  private final Map<String, String> parameters;

  private EventFilter(Map<String, String> parameters) {
    this.parameters = parameters;
  }

  private EventFilter with(String name, String value) {
    Map<String, String> more = new TreeMap<>(parameters);
    String earlier = more.put(name, value);
    if (earlier != null && !earlier.equals(value))
      throw new IllegalArgumentException(
          "The filter has the " + name + " " + earlier + " already, and cannot also have " + value);
    return new EventFilter(more);
  }

  /**
   * Keeps the events of one partition, counted from 0. A keyspace that was split needs {@link
   * #slices} instead.
   */
  public EventFilter partition(int number) {
    return with("partition", Integer.toString(number));
  }

  /**
   * Keeps the streams whose slice, {@code abs(name.hashCode() % 1024)}, is in this inclusive range.
   */
  public EventFilter slices(int min, int max) {
    return with("slices", min + "-" + max);
  }

  /** Keeps the streams whose names begin so. */
  public EventFilter prefix(String prefix) {
    return with("prefix", prefix);
  }

  /** Keeps the events of these types. */
  public EventFilter types(String... types) {
    return with("types", String.join(",", types));
  }

  /** Keeps the events whose data is an object with this text in its list "tags". */
  public EventFilter tag(String tag) {
    return with("tag", tag);
  }

  /** Selects the last {@linkplain WriteOptions#change change} of each stream instead of events. */
  public EventFilter changes() {
    return with("changes", "true");
  }

  /** Lets the publisher complete after the events that are stored when it begins. */
  public EventFilter current() {
    return with("follow", "false");
  }

  /**
   * Lets a subscription fail with {@code compacted} if an event that this filter keeps is trimmed
   * before the subscription has got it, which is the default. For one that begins at 0, earlier
   * trims do not count.
   */
  public EventFilter withoutGaps() {
    return with("gaps", "refuse");
  }

  /** Lets a subscription pass over trimmed events. */
  public EventFilter withGaps() {
    return with("gaps", "skip");
  }

  String addTo(String path) {
    String all = path;
    for (Map.Entry<String, String> each : parameters.entrySet())
      all = Text.withParameter(all, each.getKey(), Text.escaped(each.getValue()));
    return all;
  }
}
