package folkmoot.pekko;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.DeleteMessagesFailure;
import org.apache.pekko.persistence.JournalProtocol;
import org.apache.pekko.persistence.PersistentEnvelope;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.Tagged;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Gives the copier any journal, through the protocol of Pekko.
 *
 * @param tags gives those of a stored event, since the protocol replays none
 */
record CopiedPlugin(PluginActor journal, BiFunction<String, Object, Set<String>> tags)
    implements CopiedJournal {
  /** Marks the event that only keeps a number, and that is deleted at once. */
  static final String PLACEHOLDER = "folkmoot-copier";

  /** Gives each event to {@code onEvent}, on another thread, and returns the highest number. */
  private long replay(String id, long from, long to, long max, Consumer<PersistentRepr> onEvent) {
    Object last =
        journal.until(
            self -> new JournalProtocol.ReplayMessages(from, to, max, id, self),
            reply -> {
              if (!(reply instanceof JournalProtocol.ReplayedMessage event)) return true;
              onEvent.accept(event.persistent());
              return false;
            });
    if (last instanceof JournalProtocol.ReplayMessagesFailure failure)
      throw new CompletionException(failure.cause());
    return ((JournalProtocol.RecoverySuccess) last).highestSequenceNr();
  }

  @Override
  public long highest(String id) {
    return replay(id, 1, 0, 0, event -> {});
  }

  /**
   * The plug-in for R2DBC takes the maximum as a span of numbers, so an empty page is not the end.
   * The span doubles until it reaches an event, or the highest number.
   */
  @Override
  public List<PersistentRepr> read(String id, long from, int max) {
    List<PersistentRepr> page = new ArrayList<>();
    Consumer<PersistentRepr> keepFirst =
        event -> {
          if (page.size() < max) page.add(event);
        };
    for (long next = from, span = max; ; next += span, span *= 2) {
      long highest = replay(id, next, Long.MAX_VALUE, span, keepFirst);
      if (!page.isEmpty() || highest - next < span)
        return page.stream().map(this::withTags).toList();
    }
  }

  @Override
  public OptionalLong recoveredEvents(String id) {
    AtomicLong events = new AtomicLong();
    replay(id, 1, Long.MAX_VALUE, Long.MAX_VALUE, event -> events.incrementAndGet());
    return OptionalLong.of(events.get());
  }

  private PersistentRepr withTags(PersistentRepr event) {
    Set<String> ofEvent = tags.apply(event.persistenceId(), event.payload());
    return ofEvent.isEmpty() ? event : event.withPayload(new Tagged(event.payload(), ofEvent));
  }

  /** Pekko has no way to ask for the limits of a journal. */
  @Override
  public void requireFits(PersistentRepr event) {}

  @Override
  public void write(String id, long highest, List<PersistentRepr> events) {
    List<PersistentEnvelope> writes =
        events.stream().<PersistentEnvelope>map(AtomicWrite::apply).toList();
    for (Object reply :
        journal.exchange(
            self ->
                new JournalProtocol.WriteMessages(
                    CollectionConverters.asScala(writes).toList(), self, 1),
            events.size() + 1)) {
      if (reply instanceof JournalProtocol.WriteMessageRejected rejected)
        throw new CompletionException(rejected.cause());
      if (reply instanceof JournalProtocol.WriteMessageFailure failed)
        throw new CompletionException(failed.cause());
    }
  }

  @Override
  public boolean isFolkmoot() {
    return false;
  }

  @Override
  public void raise(String id, long highest, long to) {
    write(
        id,
        highest,
        List.of(
            PersistentRepr.apply(
                PLACEHOLDER, to, id, "", false, ActorRef.noSender(), PLACEHOLDER)));
  }

  @Override
  public void deleteTo(String id, long number) {
    if (journal.ask(self -> new JournalProtocol.DeleteMessagesTo(id, number, self))
        instanceof DeleteMessagesFailure failure) throw new CompletionException(failure.cause());
  }
}
