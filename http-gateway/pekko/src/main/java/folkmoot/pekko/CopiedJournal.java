package folkmoot.pekko;

import java.util.List;
import java.util.OptionalLong;
import org.apache.pekko.persistence.PersistentRepr;

/**
 * Lets the copier read and write a journal as it is stored, without its event adapters. It blocks.
 */
interface CopiedJournal {
  /** It reads and writes so many events at a time. */
  int PAGE_EVENTS = 256;

  long highest(String id);

  /**
   * Returns the next events from a number on, or none at the end. Those with tags are {@code
   * Tagged}.
   */
  List<PersistentRepr> read(String id, long from, int max);

  /**
   * Counts the events of one replay without bounds, as an entity asks for it. That checks the pages
   * of {@link #read}. It is empty if entities read the same pages.
   */
  default OptionalLong recoveredEvents(String id) {
    return OptionalLong.empty();
  }

  /** Fails if an event is beyond the limits. */
  void requireFits(PersistentRepr event);

  /** Writes events after the highest number so far. They may have gaps. */
  void write(String id, long highest, List<PersistentRepr> events);

  /** Only Folkmoot shows tags, and has fillers for the numbers after the last event. */
  boolean isFolkmoot();

  /** Raises the highest number. Without fillers that takes an event, which must then be deleted. */
  void raise(String id, long highest, long to);

  void deleteTo(String id, long number);
}
