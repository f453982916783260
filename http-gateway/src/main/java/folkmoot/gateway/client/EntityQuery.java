package folkmoot.gateway.client;

import folkmoot.gateway.Answer;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.IndexKeys;
import folkmoot.protocol.entity.IndexList;
import folkmoot.protocol.entity.IndexRule;
import folkmoot.protocol.entity.OfferedCode;
import folkmoot.protocol.entity.RolloutRule;
import folkmoot.protocol.entity.Stored;
import folkmoot.protocol.entity.StoredEntity;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Reads one page of the entities of a type, in the order of their ids. Its result comes on the
 * thread of the gateway.
 *
 * @param afterId the last id of the previous page
 */
public record EntityQuery(
    StoreClient store,
    Keyspace keyspace,
    String type,
    Optional<String> afterId,
    int limit,
    int mostBytes,
    RequestOptions options) {
  /** What a query has come to. */
  public sealed interface Result {}

  /** One entity with a state. */
  public record Entity(String id, StoredEntity stored, long version) {}

  /**
   * It may be empty although more follows.
   *
   * @param lastId after which the next page begins, if there is one
   */
  public record Page(List<Entity> entities, Optional<String> lastId, Answer.Merged scan)
      implements Result {}

  /**
   * A partition lacks entries of the index.
   *
   * @param isListed false if no partition knows the name
   */
  public record Incomplete(boolean isListed) implements Result {}

  public record Failed(Answer answer) implements Result {}

  @SuppressWarnings("ArrayRecordComponent") // Nobody calls equals.
  private record Key(long version, byte[] bytes) {}

  public void list(String idPrefix, ReadLevel level, Consumer<Result> then) {
    String records = EntityKeys.records(type);
    Operation.Scan scan =
        new Operation.Scan(
            new ScanRange(records + idPrefix, afterId.map(records::concat), limit, mostBytes),
            level);
    store.scan(
        keyspace.groupsWith(records + idPrefix),
        scan,
        options,
        answer -> then.accept(page(answer, records, stored -> true)));
  }

  /**
   * The index must be complete before the scan, and its list unchanged after it: newer code may
   * take the name off, and a restore may begin.
   */
  public void find(
      IndexRule rule,
      Collection<OfferedCode> code,
      String index,
      String value,
      Consumer<Result> then) {
    String entries = IndexKeys.entries(type, index, value);
    ScanRange range =
        new ScanRange(entries, afterId.map(entries::concat), limit, mostBytes)
            .within(ScanRange.Bounds.NONE.with(ScanRange.Content.VALUES_AND_TARGETS));
    Predicate<StoredEntity> matches = stored -> value.equals(stored.indexValues().get(index));
    readLists(
        then,
        before -> {
          if (!isComplete(rule, code, index, before)) then.accept(incomplete(index, before));
          else
            store.scan(
                keyspace.groups(),
                new Operation.Scan(range, ReadLevel.STRONG),
                options,
                answer -> {
                  if (!(answer instanceof Answer.Merged)) then.accept(new Failed(answer));
                  else
                    readLists(
                        then,
                        after ->
                            then.accept(
                                versions(after).equals(versions(before))
                                    ? page(answer, entries, matches)
                                    : new Incomplete(true)));
                });
        });
  }

  /** Reads the list and the mark of restores in each partition, in this order. */
  private void readLists(Consumer<Result> onFailure, Consumer<List<Key>> then) {
    List<String> keys = List.of(IndexKeys.list(type), EntityKeys.PAUSED);
    int count = keys.size() * keyspace.groups().size();
    if (!store.fanOut().tryEnter(keyspace.groups().size())) {
      onFailure.accept(new Failed(FanOutBudget.TOO_MANY));
      return;
    }
    SortedMap<Integer, Answer> answers = new TreeMap<>();
    for (int next = 0; next < count; next++) {
      int place = next;
      store.submit(
          keyspace.groups().get(place / 2).id(),
          new Operation.Read(keys.get(place % 2), ReadLevel.STRONG, 0),
          options,
          answer -> {
            if (place % 2 == 0) store.fanOut().leave();
            answers.put(place, answer);
            if (answers.size() < count) return;
            answers.values().stream()
                .filter(each -> key(each).isEmpty())
                .findFirst()
                .ifPresentOrElse(
                    failure -> onFailure.accept(new Failed(failure)),
                    () ->
                        then.accept(
                            answers.values().stream()
                                .flatMap(each -> key(each).stream())
                                .toList()));
          });
    }
  }

  private static Optional<Key> key(Answer answer) {
    ClientReply reply = answer.clientReply().orElse(null);
    if (reply instanceof ClientReply.Found found)
      return Optional.of(new Key(found.version(), found.value()));
    return reply instanceof ClientReply.Absent
        ? Optional.of(new Key(0, new byte[0]))
        : Optional.empty();
  }

  private static List<Long> versions(List<Key> keys) {
    return keys.stream().map(Key::version).toList();
  }

  private static IndexList listOf(List<Key> keys, int partition) {
    return Stored.read(() -> IndexList.decode(keys.get(2 * partition).bytes()))
        .orElse(IndexList.NONE);
  }

  /** Returns the code that hosts a partition, of that which the nodes offer. */
  private Optional<OfferedCode> hostCode(Collection<OfferedCode> offered, int partition) {
    return RolloutRule.STANDARD.hostCode(
        offered, Optional.ofNullable(keyspace.pins().get(type)), partition);
  }

  /** Returns the oldest code that hosts a partition. That of all others is compatible with it. */
  public Optional<OfferedCode> oldestHostCode(Collection<OfferedCode> offered) {
    return IntStream.range(0, keyspace.groups().size())
        .boxed()
        .flatMap(partition -> hostCode(offered, partition).stream())
        .min(Comparator.comparingInt(OfferedCode::version));
  }

  private boolean isComplete(
      IndexRule rule, Collection<OfferedCode> code, String index, List<Key> keys) {
    return IntStream.range(0, keys.size() / 2)
        .allMatch(
            partition ->
                rule.isComplete(
                        listOf(keys, partition), index, keys.get(2 * partition + 1).version())
                    && rule.isCurrent(
                        listOf(keys, partition), hostCode(code, partition).stream().toList()));
  }

  private static Incomplete incomplete(String index, List<Key> keys) {
    return new Incomplete(
        IntStream.range(0, keys.size() / 2)
            .anyMatch(partition -> listOf(keys, partition).names().contains(index)));
  }

  /** A member of a PBFT group that lies can store anything, so what cannot be read is left out. */
  private static Result page(Answer answer, String prefix, Predicate<StoredEntity> matches) {
    if (!(answer instanceof Answer.Merged scan)) return new Failed(answer);
    List<Entity> entities = new ArrayList<>();
    String id = "";
    for (ScanRange.Item item : scan.items()) {
      id = item.key().substring(prefix.length());
      Optional<StoredEntity> stored =
          Stored.read(() -> StoredEntity.decode(item.value()))
              .filter(StoredEntity::hasState)
              .filter(matches);
      if (stored.isPresent()) entities.add(new Entity(id, stored.get(), item.version()));
    }
    return new Page(entities, scan.more() ? Optional.of(id) : Optional.empty(), scan);
  }
}
