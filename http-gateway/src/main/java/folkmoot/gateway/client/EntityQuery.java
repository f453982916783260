package folkmoot.gateway.client;

import folkmoot.gateway.Answer;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.IndexKeys;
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
    String sorted = IndexKeys.sorted(name);
    ScanRange.Bounds all = ScanRange.Bounds.NONE.with(ScanRange.Content.VALUES_AND_TARGETS);
    new IndexRead(this, rule, code, then)
        .start(list -> {
          String index = list.names().contains(sorted) ? sorted : name;
          String entries = IndexKeys.entries(type, index, value);
          return new IndexRead.Scan(index, entries, range(entries, "", all, after));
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
    new IndexRead(this, rule, code, then).start(list -> new IndexRead.Scan(index, entries, range));
  }

  /** Returns the code that hosts a partition, of that which the nodes offer. */
  Optional<OfferedCode> hostCode(Collection<OfferedCode> offered, int partition) {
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

  /** A member of a PBFT group that lies can store anything, so what cannot be read is left out. */
  Result page(Answer answer, String start, Optional<String> index) {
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
