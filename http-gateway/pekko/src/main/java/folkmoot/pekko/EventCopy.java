package folkmoot.pekko;

import static folkmoot.pekko.CopiedPart.require;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.Tagged;
import org.apache.pekko.serialization.Serialization;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.OptionConverters;

/**
 * Copies the events of a persistence id with their numbers, a page at a time. The target itself
 * shows how far a copy is, so one that was interrupted goes on.
 *
 * @param overEarlierCopy the target may have events that the source has deleted since
 */
record EventCopy(
    CopiedJournal source,
    CopiedJournal target,
    Serialization serialization,
    boolean overEarlierCopy)
    implements CopiedPart {

  /** Reads the events of one id in their order. */
  private static final class Events {
    private final CopiedJournal journal;
    private final String id;
    private final long highest;
    private final Deque<PersistentRepr> page = new ArrayDeque<>();
    private long next = 1;
    private long taken;

    Events(CopiedJournal journal, String id) {
      this.journal = journal;
      this.id = id;
      this.highest = journal.highest(id);
    }

    /** Returns the number of the next event, or the largest of all at the end. */
    long number() {
      if (page.isEmpty() && next <= highest)
        page.addAll(journal.read(id, next, CopiedJournal.PAGE_EVENTS));
      if (page.isEmpty()) next = Long.MAX_VALUE;
      return page.isEmpty() ? Long.MAX_VALUE : page.element().sequenceNr();
    }

    boolean hasNext() {
      return number() < Long.MAX_VALUE;
    }

    PersistentRepr take() {
      PersistentRepr event = page.remove();
      require(
          event.sequenceNr() >= next, "there are two events with the number " + event.sequenceNr());
      next = event.sequenceNr() + 1;
      taken++;
      return event;
    }

    /** Fails unless an entity would recover as many events as were taken. */
    void requireAllTaken(String side) {
      long recovered = journal.recoveredEvents(id).orElse(taken);
      require(
          recovered == taken,
          "the " + side + " replays " + recovered + " events at once, but " + taken + " in pages");
    }
  }

  @Override
  public void check(String id, LongConsumer counter) {
    Events wanted = new Events(source, id);
    Events found = new Events(target, id);
    require(
        found.highest <= wanted.highest,
        "the target has numbers up to "
            + found.highest
            + ", and the source only up to "
            + wanted.highest);
    // The copy will delete these.
    while (found.number() < wanted.number()) {
      PersistentRepr deleted = found.take();
      require(
          overEarlierCopy || deleted.writerUuid().equals(CopiedPlugin.PLACEHOLDER),
          onlyInTarget(deleted.sequenceNr()));
    }
    compareUpTo(found.highest, wanted, found, counter);
    for (; wanted.hasNext(); counter.accept(1)) target.requireFits(wanted.take());
    // Otherwise the copy could delete events from the target that the source still has.
    if (found.highest > 0) wanted.requireAllTaken("source");
  }

  @Override
  public void copy(String id, LongConsumer counter) {
    long highest = source.highest(id);
    long written = target.highest(id);
    boolean hadEvents = written > 0;
    while (written < highest) {
      List<PersistentRepr> page = source.read(id, written + 1, CopiedJournal.PAGE_EVENTS);
      if (page.isEmpty()) break;
      target.write(id, written, page);
      written = page.getLast().sequenceNr();
      counter.accept(page.size());
    }
    if (!hadEvents && written == highest) return;
    long firstKept = first(source, id).orElse(highest + 1);
    if (written < highest && (target.isFolkmoot() || firstKept > highest))
      target.raise(id, written, highest);
    if (first(target, id).orElse(firstKept) < firstKept) target.deleteTo(id, firstKept - 1);
  }

  private static Optional<Long> first(CopiedJournal journal, String id) {
    return journal.read(id, 1, 1).stream().findFirst().map(PersistentRepr::sequenceNr);
  }

  @Override
  public void compare(String id, LongConsumer counter) {
    Events wanted = new Events(source, id);
    Events found = new Events(target, id);
    // The numbers of rejected events at the end are free again in other journals.
    boolean mayEndEarlier = !target.isFolkmoot() && wanted.hasNext();
    compareUpTo(Long.MAX_VALUE - 1, wanted, found, counter);
    wanted.requireAllTaken("source");
    found.requireAllTaken("target");
    require(
        found.highest == wanted.highest || (mayEndEarlier && found.highest < wanted.highest),
        "the highest number is "
            + found.highest
            + " in the target, and "
            + wanted.highest
            + " in the source");
  }

  private void compareUpTo(long last, Events wanted, Events found, LongConsumer counter) {
    for (; Math.min(wanted.number(), found.number()) <= last; counter.accept(1)) {
      long number = Math.min(wanted.number(), found.number());
      require(wanted.number() == number, onlyInTarget(number));
      require(found.number() == number, "the target has passed over the event " + number);
      PersistentRepr original = wanted.take();
      PersistentRepr copy = found.take();
      require(isSame(original, copy), "the target has another event " + number);
      require(
          !target.isFolkmoot() || tags(original).equals(tags(copy)),
          "the event " + number + " has other tags in the target");
    }
  }

  private static String onlyInTarget(long number) {
    return "the target has an event " + number + ", which the source lacks";
  }

  private boolean isSame(PersistentRepr one, PersistentRepr other) {
    Optional<Object> metadata = OptionConverters.toJava(one.metadata());
    return one.writerUuid().equals(other.writerUuid())
        && one.manifest().equals(other.manifest())
        && CopiedPart.isSame(payload(one), payload(other), serialization)
        && metadata.isPresent() == other.metadata().isDefined()
        && (metadata.isEmpty()
            || CopiedPart.isSame(metadata.get(), other.metadata().get(), serialization));
  }

  private static Set<String> tags(PersistentRepr event) {
    return event.payload() instanceof Tagged tagged
        ? CollectionConverters.asJava(tagged.tags())
        : Set.of();
  }

  private static Object payload(PersistentRepr event) {
    return event.payload() instanceof Tagged tagged ? tagged.payload() : event.payload();
  }
}
