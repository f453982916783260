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
import java.util.stream.IntStream;

/**
 * Reads one page of the entities of a type, in the order of their ids or of a sorted index. Its
 * result comes on the thread of the gateway.
 *
 * @param after the {@link Page#last} of the previous page
 */
public record EntityQuery(
    StoreClient store,
    Keyspace keyspace,
    String type,
    Optional<String> after,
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
   * @param last after which the next page begins, if there is one: an id, or else the value and the
   *     id of an entry in a range
   */
  public record Page(List<Entity> entities, Optional<String> last, Answer.Merged scan)
      implements Result {}

  /**
   * A partition lacks entries of the index.
   *
   * @param isListed false if no partition knows the name
   */
  public record Incomplete(boolean isListed) implements Result {}

  public record Failed(Answer answer) implements Result {}

  /** Has the stored name of an index, and the start that all keys of a scan share. */
  private record IndexScan(String index, String start, ScanRange range) {}

  @SuppressWarnings("ArrayRecordComponent") // Nobody calls equals.
  private record Key(long version, byte[] bytes) {}

  /** Lists by id. The bounds are ids, too. */
  public void list(
      String idPrefix, ScanRange.Bounds bounds, ReadLevel level, Consumer<Result> then) {
    String records = EntityKeys.records(type);
    Operation.Scan scan = new Operation.Scan(range(records, idPrefix, bounds, after), level);
    store.scan(
        keyspace.groupsWith(records + idPrefix),
        scan,
        options,
        answer -> then.accept(page(answer, records, Optional.empty())));
  }

  /** Puts a common start before the prefix, the bounds and the last key. */
  private ScanRange range(
      String start, String prefix, ScanRange.Bounds bounds, Optional<String> last) {
    String from = bounds.from().isEmpty() ? "" : start + bounds.from();
    return new ScanRange(start + prefix, last.map(start::concat), limit, mostBytes)
        .within(
            new ScanRange.Bounds(
                from, bounds.to().map(start::concat), bounds.reverse(), bounds.content()));
  }

  /** Finds the entities that have one value in an index of either kind. */
  public void find(
      IndexRule rule,
      Collection<OfferedCode> code,
      String name,
      String value,
      Consumer<Result> then) {
    readLists(
        then,
        before -> {
          String sorted = IndexKeys.sorted(name);
          boolean isSorted =
              IntStream.range(0, before.size() / 2)
                  .anyMatch(partition -> listOf(before, partition).names().contains(sorted));
          String index = isSorted ? sorted : name;
          String entries = IndexKeys.entries(type, index, value);
          ScanRange range =
              range(
                  entries,
                  "",
                  ScanRange.Bounds.NONE.with(ScanRange.Content.VALUES_AND_TARGETS),
                  after);
          scanIndex(rule, code, new IndexScan(index, entries, range), before, then);
        });
  }

  /** Finds the entities whose values in a sorted index have a prefix, and are within bounds. */
  public void findRange(
      IndexRule rule,
      Collection<OfferedCode> code,
      String name,
      String prefix,
      ScanRange.Bounds bounds,
      Consumer<Result> then) {
    String index = IndexKeys.sorted(name);
    String entries = IndexKeys.entries(type, index);
    ScanRange range =
        range(
            entries,
            prefix,
            bounds.with(ScanRange.Content.VALUES_AND_TARGETS),
            after.map(rule::resumesAfter));
    readLists(
        then, before -> scanIndex(rule, code, new IndexScan(index, entries, range), before, then));
  }

  /**
   * The index must be complete before the scan, and its list unchanged after it: newer code may
   * take the name off, and a restore may begin.
   */
  private void scanIndex(
      IndexRule rule,
      Collection<OfferedCode> code,
      IndexScan scan,
      List<Key> before,
      Consumer<Result> then) {
    if (!isComplete(rule, code, scan.index(), before))
      then.accept(incomplete(scan.index(), before));
    else
      store.scan(
          keyspace.groups(),
          new Operation.Scan(scan.range(), ReadLevel.STRONG),
          options,
          answer -> {
            if (!(answer instanceof Answer.Merged)) then.accept(new Failed(answer));
            else
              readLists(
                  then,
                  now ->
                      then.accept(
                          versions(now).equals(versions(before))
                              ? page(answer, scan.start(), Optional.of(scan.index()))
                              : new Incomplete(true)));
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

  /**
   * Returns the stored names of the indexes. One of other code than that of the hosts is not being
   * built.
   */
  public List<String> offeredIndexes(Collection<OfferedCode> offered) {
    Optional<Integer> hosting = oldestHostCode(offered).map(OfferedCode::version);
    return offered.stream()
        .filter(code -> hosting.isEmpty() || hosting.get() == code.version())
        .flatMap(code -> code.indexes().stream())
        .distinct()
        .sorted()
        .toList();
  }

  private boolean isComplete(
      IndexRule rule, Collection<OfferedCode> code, String index, List<Key> keys) {
    return IntStream.range(0, keys.size() / 2)
        .allMatch(partition ->
            rule.isComplete(listOf(keys, partition), index, keys.get(2 * partition + 1).version())
                && rule.isCurrent(
                    listOf(keys, partition), hostCode(code, partition).stream().toList()));
  }

  private static Incomplete incomplete(String index, List<Key> keys) {
    return new Incomplete(
        IntStream.range(0, keys.size() / 2)
            .anyMatch(partition -> listOf(keys, partition).names().contains(index)));
  }

  /** A member of a PBFT group that lies can store anything, so what cannot be read is left out. */
  private Result page(Answer answer, String start, Optional<String> index) {
    if (!(answer instanceof Answer.Merged scan)) return new Failed(answer);
    List<Entity> entities = new ArrayList<>();
    String last = "";
    for (ScanRange.Item item : scan.items()) {
      last = item.key().substring(start.length());
      String id = last.substring(last.indexOf(IndexKeys.END_OF_VALUE) + 1);
      Stored.read(() -> StoredEntity.decode(item.value()))
          .filter(stored ->
              stored.hasState()
                  && (index.isEmpty() || hasEntry(id, stored, index.get(), item.key())))
          .ifPresent(stored -> entities.add(new Entity(id, stored, item.version())));
    }
    return new Page(entities, scan.more() ? Optional.of(last) : Optional.empty(), scan);
  }

  private boolean hasEntry(String id, StoredEntity stored, String index, String key) {
    String value = stored.indexValues().get(index);
    return value != null && key.equals(IndexKeys.entries(type, index, value) + id);
  }
}
