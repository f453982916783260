package folkmoot.pekko;

import folkmoot.client.EventStream;
import folkmoot.client.StoredEvent;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.Tagged;

/**
 * Gives the copier the journal of Folkmoot. Unlike Pekko's interface it shows tags, and takes gaps.
 *
 * @param expectedTags must agree with the stored ones
 */
record CopiedStreams(
    Connection connection,
    EventCodec codec,
    long maxWriteBytes,
    Optional<BiFunction<String, Object, Set<String>>> expectedTags)
    implements CopiedJournal {
  private EventStream stream(String id) {
    return Stages.await(connection.stream(id));
  }

  @Override
  public long highest(String id) {
    return Stages.await(stream(id).version());
  }

  @Override
  public List<PersistentRepr> read(String id, long from, int max) {
    for (long next = from; ; ) {
      List<StoredEvent> page =
          Stages.await(stream(id).page(next, next == from ? max : PAGE_EVENTS));
      List<PersistentRepr> events =
          page.stream().filter(event -> !EventCodec.isFiller(event)).map(this::withTags).toList();
      if (page.isEmpty() || !events.isEmpty()) return events;
      next = page.getLast().version() + 1;
    }
  }

  private PersistentRepr withTags(StoredEvent stored) {
    PersistentRepr event = codec.decode(stored);
    Set<String> tags = EventCodec.tags(stored);
    Set<String> expected =
        expectedTags.map(given -> given.apply(stored.stream(), event.payload())).orElse(tags);
    if (!expected.equals(tags))
      throw new IllegalStateException(
          String.format(
              Locale.ROOT,
              "the event %s has the tags %s, but JournalCopier.tags gives %s",
              stored.version(),
              tags,
              expected));
    return tags.isEmpty() ? event : event.withPayload(new Tagged(event.payload(), tags));
  }

  @Override
  public void requireFits(PersistentRepr event) {
    batchOf(List.of(event));
  }

  private WriteBatch batchOf(List<PersistentRepr> events) {
    WriteBatch batch = new WriteBatch(codec, maxWriteBytes);
    for (PersistentRepr event : events)
      batch
          .add(AtomicWrite.apply(event))
          .ifPresent(cause -> {
            throw new IllegalStateException(
                "the event " + event.sequenceNr() + " does not fit: " + cause.getMessage(), cause);
          });
    return batch;
  }

  @Override
  public void write(String id, long highest, List<PersistentRepr> events) {
    Stages.await(batchOf(events).appendOverGaps(stream(id), highest));
  }

  @Override
  public boolean isFolkmoot() {
    return true;
  }

  @Override
  public void raise(String id, long highest, long to) {
    Stages.await(WriteBatch.appendOverGap(stream(id), highest, to - 1, List.of(EventCodec.FILLER)));
  }

  @Override
  public void deleteTo(String id, long number) {
    Stages.await(stream(id).trim(number + 1));
  }
}
