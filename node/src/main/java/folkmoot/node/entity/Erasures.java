package folkmoot.node.entity;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.protocol.Format;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.entity.Attachment;
import folkmoot.protocol.entity.Call;
import folkmoot.protocol.entity.CodeVersion;
import folkmoot.protocol.entity.Due;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.EventKeys;
import folkmoot.protocol.entity.IdKeys;
import folkmoot.protocol.entity.Parked;
import folkmoot.protocol.entity.Stored;
import folkmoot.protocol.entity.StoredEntity;
import folkmoot.protocol.entity.StoredEvent;
import folkmoot.protocol.entity.Turn;
import folkmoot.protocol.entity.TurnBuilder;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.stream.StreamEvent;
import folkmoot.protocol.stream.StreamKeys;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finishes the erasures of a type. It deletes the parked items, calls and events of each entity,
 * and after the quarantine replaces its tombstone by a mark without its id. All erasures of a page
 * share one search of the queues. Each deletion compares the key of its erasure, so a late one
 * cannot harm a new entity of that id.
 */
final class Erasures implements Cleanup.Job {
  /** The time in the key of an erasure whose quarantine has not begun. */
  private static final long CLEANED = 1;

  /** The events of so many entities are deleted at a time. */
  private static final int LANES = 16;

  private final Cleanup cleanup;
  private final String type;

  Erasures(Cleanup cleanup) {
    this.cleanup = cleanup;
    this.type = cleanup.subject.type();
  }

  @Override
  public void begin(boolean isFresh) {
    String later = EventKeys.erasures(type, cleanup.node.clock().wallMillis() + 1);
    ScanRange due =
        cleanup
            .page(EventKeys.erasures(type), Optional.empty())
            .within(new ScanRange.Bounds("", Optional.of(later), false, ScanRange.Content.VALUES));
    cleanup.scan(due, isFresh, this::onDue);
  }

  private void onDue(ClientReply.Page page) {
    Map<EntityId, Comparison> begun = new LinkedHashMap<>();
    for (ScanRange.Item item : page.items())
      if (item.key().startsWith(EventKeys.erasures(type, 0)))
        begun.put(EventKeys.erasedBy(item.key()), Cleanup.unchanged(item.key(), item.version()));
    if (!begun.isEmpty()) search(cleanup.rule().erasedQueues(type), Optional.empty(), begun);
    else if (!page.items().isEmpty())
      cleanup.read(
          List.of(EntityKeys.SUSPENDED),
          true,
          pause -> {
            if (pause.get(0).version() == 0) onCleaned(page.items());
          });
  }

  /** No quarantine begins or ends in a pause, which holds back the answers that it must reject. */
  private void onCleaned(List<ScanRange.Item> due) {
    long endMillis =
        cleanup.node.clock().wallMillis()
            + cleanup.node.clock().doubtMillis()
            + cleanup.rule().quarantine().toMillis();
    List<Comparison> conditions = new ArrayList<>();
    List<Step> steps = new ArrayList<>();
    for (ScanRange.Item item : due) {
      if (!item.key().startsWith(EventKeys.erasures(type, CLEANED))) break;
      conditions.add(Cleanup.unchanged(item.key(), item.version()));
      steps.addAll(move(item.key(), endMillis, erasedAt(item)));
    }
    if (steps.isEmpty()) endQuarantines(due);
    else cleanup.write(conditions, steps, List.of(), () -> begin(true));
  }

  private void search(
      List<String> queues, Optional<String> after, Map<EntityId, Comparison> begun) {
    if (queues.isEmpty()) {
      Iterator<Map.Entry<EntityId, Comparison>> entities = begun.entrySet().iterator();
      for (int lane = 0; lane < LANES; lane++) deleteEventsOfNext(entities);
      return;
    }
    cleanup.scan(
        cleanup.page(StreamKeys.events(queues.get(0)), after),
        true,
        page ->
            deleteItems(
                page,
                begun,
                () ->
                    search(queues.subList(page.more() ? 0 : 1, queues.size()), rest(page), begun)));
  }

  private static Optional<String> rest(ClientReply.Page page) {
    return page.more() ? Optional.of(page.items().getLast().key()) : Optional.empty();
  }

  /** The sender of a parked ask gets its answer in the same transaction. */
  private void deleteItems(ClientReply.Page page, Map<EntityId, Comparison> begun, Runnable then) {
    String group = cleanup.subject.group();
    Optional<Keyspace> keyspace = cleanup.node.keyspace(group);
    if (keyspace.isEmpty()) return;
    List<Comparison> conditions = new ArrayList<>();
    List<Step> steps = new ArrayList<>();
    for (ScanRange.Item item : page.items()) {
      Due due = Stored.read(() -> decode(item)).orElse(null);
      if (due == null || !begun.containsKey(due.message().to())) continue;
      conditions.addAll(List.of(begun.get(due.message().to()), due.isThere()));
      steps.addAll(due.deletion());
      due.message()
          .attached(Attachment.Question.class)
          .map(question -> question.answered(EntityCode.ERASED))
          .map(answer ->
              TurnBuilder.append(
                  EntityKeys.streamTo(answer.to(), keyspace.get(), group), answer.encode()))
          .ifPresent(steps::add);
    }
    cleanup.write(conditions, steps, List.of(), then);
  }

  private static Due decode(ScanRange.Item item) {
    boolean isParked = StreamKeys.isEvent(item.key(), EntityKeys.PARKED);
    return Due.ofEvent(
        item, data -> isParked ? Parked.decode(data).message() : Call.decode(data).onFailure());
  }

  private void deleteEventsOfNext(Iterator<Map.Entry<EntityId, Comparison>> begun) {
    if (begun.hasNext())
      deleteEvents(begun.next(), Optional.empty(), () -> deleteEventsOfNext(begun));
    else if (cleanup.isAlone()) begin(true);
  }

  /** The last page also marks the erasure as cleaned. */
  private void deleteEvents(
      Map.Entry<EntityId, Comparison> erasure, Optional<String> after, Runnable then) {
    String stream = EventKeys.stream(erasure.getKey());
    cleanup.scan(
        cleanup.page(StreamKeys.events(stream), after),
        true,
        page -> {
          List<Step> steps = new ArrayList<>();
          for (ScanRange.Item item : page.items())
            steps.addAll(
                Stored.read(() -> deletion(item)).orElse(List.of(new Step.Delete(item.key()))));
          if (page.more())
            cleanup.write(
                List.of(erasure.getValue()),
                steps,
                List.of(),
                () -> deleteEvents(erasure, rest(page), then));
          else
            cleanup.read(
                List.of(StreamKeys.version(stream)),
                true,
                counter -> {
                  long erasedAt = erasure.getValue().version().orElseThrow();
                  String last = StreamKeys.event(stream, Counters.decode(counter.get(0).bytes()));
                  boolean isAnnounced =
                      page.items().stream().anyMatch(item -> item.key().equals(last))
                          && !steps.contains(new Step.Delete(last));
                  if (counter.get(0).version() != 0 && !isAnnounced)
                    steps.add(announcement(stream, erasedAt));
                  steps.addAll(move(erasure.getValue().key(), CLEANED, erasedAt));
                  cleanup.write(List.of(erasure.getValue()), steps, List.of(), then);
                });
        });
  }

  /** After a rollback, code without events may erase an entity whose consumers must learn of it. */
  private Step announcement(String stream, long erasedAt) {
    Digest id = Digest.of(stream.getBytes(UTF_8), Counters.encode(erasedAt));
    int version = cleanup.node.hosts().own().get(type);
    return TurnBuilder.append(
        stream,
        new StoredEvent(
                StoredEvent.Kind.ERASED, id, CodeVersion.of(version), "erased", new byte[0], "")
            .encode());
  }

  private List<Step> deletion(ScanRange.Item item) {
    StreamEvent event = StreamEvent.of(item);
    return cleanup.rule().survivesErasure(StoredEvent.of(event))
        ? List.of()
        : Cleanup.deletion(event);
  }

  private static List<Step> move(String key, long millis, long erasedAt) {
    String next = EventKeys.erasure(EventKeys.erasedBy(key), millis);
    return List.of(new Step.Delete(key), new Step.Put(next, Counters.encode(erasedAt)));
  }

  /** A message from before an erasure could bring the data back, so the inbox must have none. */
  private void endQuarantines(List<ScanRange.Item> due) {
    cleanup.scan(
        EntityStore.keys(StreamKeys.events(EntityKeys.inbox(type)), Optional.empty(), 1),
        true,
        inbox -> {
          long oldest = inbox.items().isEmpty() ? Long.MAX_VALUE : inbox.items().get(0).version();
          List<ScanRange.Item> free =
              due.stream().filter(erasure -> erasure.version() < oldest).toList();
          if (!free.isEmpty())
            cleanup.read(
                List.of(EventKeys.historyStart(type)),
                true,
                start -> deleteTombstones(free, start.get(0)));
        });
  }

  private void deleteTombstones(List<ScanRange.Item> erasures, EntityStore.Value historyStart) {
    List<Comparison> conditions =
        new ArrayList<>(
            List.of(Cleanup.unchanged(EventKeys.historyStart(type), historyStart.version())));
    List<Step> steps = new ArrayList<>();
    List<Turn> turns = new ArrayList<>();
    long start = Counters.decode(historyStart.bytes());
    for (ScanRange.Item erasure : erasures) {
      EntityId entity = EventKeys.erasedBy(erasure.key());
      Transaction own =
          new Transaction(
              List.of(Cleanup.unchanged(erasure.key(), erasure.version())),
              List.of(new Step.Delete(EntityKeys.record(entity)), new Step.Delete(erasure.key())),
              List.of(),
              0);
      turns.add(new Turn(entity, StoredEntity.TOMBSTONE, StoredEntity.NONE, List.of(), own, true));
      conditions.addAll(own.compare());
      steps.addAll(own.then());
      if (cleanup.node.has(Format.SAFE_DEFAULTS))
        steps.add(
            new Step.PutFor(IdKeys.erased(entity), Counters.encode(0), IdKeys.KEPT.toMillis()));
      start = Math.max(start, erasedAt(erasure));
    }
    steps.add(new Step.Put(EventKeys.historyStart(type), Counters.encode(start)));
    cleanup.write(conditions, steps, turns, () -> begin(true));
  }

  /**
   * Returns the version of the erasing turn. After a restore, the stored one is of another cluster.
   */
  private static long erasedAt(ScanRange.Item erasure) {
    return Math.min(erasure.version(), Counters.decode(erasure.value()));
  }
}
