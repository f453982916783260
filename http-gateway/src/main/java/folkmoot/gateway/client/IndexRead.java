package folkmoot.gateway.client;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.EntityQuery.Failed;
import folkmoot.gateway.client.EntityQuery.Incomplete;
import folkmoot.gateway.client.EntityQuery.Result;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.ScanRange.Item;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.IndexKeys;
import folkmoot.protocol.entity.IndexList;
import folkmoot.protocol.entity.IndexRule;
import folkmoot.protocol.entity.OfferedCode;
import folkmoot.protocol.entity.Stored;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Reads one page of an index, on the thread of the gateway. In each partition, the index must be
 * complete before the scan, and its list unchanged after it: newer code may take the name off, and
 * a restore may begin. A partition keeps one place of the {@link FanOutBudget} for these steps, and
 * waits for no other partition.
 */
final class IndexRead {
  /** Has the stored name of an index, and the start that all keys of a scan share. */
  record Scan(String index, String start, ScanRange range) {}

  private final EntityQuery query;
  private final StoreClient store;
  private final IndexRule rule;
  private final Collection<OfferedCode> code;
  private final Consumer<Result> caller;

  /** These are the list of the indexes, and the mark of restores. */
  private final List<String> keys;

  /** The first partition that answers sets both. */
  private Scan scan;

  private PartitionedScan merging;

  private Optional<Answer.Merged> merged = Optional.empty();
  private Optional<Answer> failure = Optional.empty();
  private boolean isComplete = true;
  private boolean isListed;
  private int open;

  IndexRead(
      EntityQuery query, IndexRule rule, Collection<OfferedCode> code, Consumer<Result> caller) {
    this.query = query;
    this.store = query.store();
    this.rule = rule;
    this.code = code;
    this.caller = caller;
    this.keys = List.of(IndexKeys.list(query.type()), EntityKeys.PAUSED);
  }

  /** Begins the read. Its index is incomplete unless all lists lead to the same scan. */
  void start(Function<IndexList, Scan> choice) {
    List<Keyspace.Group> groups = query.keyspace().groups();
    Optional<Answer> refusal = store.fanOut().enterScan(query.keyspace().name(), groups.size());
    if (refusal.isPresent()) {
      caller.accept(new Failed(refusal.get()));
      return;
    }
    open = groups.size();
    RequestOptions options = query.options().forSeveralSteps();
    Consumer<Answer> fail = this::note;
    for (Keyspace.Group group : groups) {
      PartitionCalls calls =
          new PartitionCalls(store, group.id(), options, fail.andThen(any -> endPartition()));
      calls.read(keys, before -> onList(calls, before, choice));
    }
  }

  private void onList(PartitionCalls calls, List<Item> before, Function<IndexList, Scan> choice) {
    IndexList list =
        Stored.read(() -> IndexList.decode(before.get(0).value())).orElse(IndexList.NONE);
    Scan own = choice.apply(list);
    if (scan == null) beginScan(own);
    isListed |= list.names().contains(own.index());
    isComplete &=
        own.index().equals(scan.index())
            && rule.isComplete(list, own.index(), before.get(1).version())
            && rule.isCurrent(
                list,
                query.hostCode(code, EntityKeys.partitionOf(calls.group())).stream().toList());
    if (isInVain()) endPartition();
    else
      store.submit(
          calls.group(), merging.share(), calls.options(), page -> onPage(calls, before, page));
  }

  private void beginScan(Scan first) {
    scan = first;
    Keyspace keyspace = query.keyspace();
    Operation.Scan whole = new Operation.Scan(first.range(), ReadLevel.STRONG);
    merging =
        new PartitionedScan(
            whole, keyspace.name(), keyspace.groups().size(), store.fanOut(), this::note);
  }

  private void onPage(PartitionCalls calls, List<Item> before, Answer page) {
    merging.add(page);
    if (isInVain()) endPartition();
    else
      calls.read(
          keys,
          after -> {
            isComplete &= versions(after).equals(versions(before));
            endPartition();
          });
  }

  private static List<Long> versions(List<Item> items) {
    return items.stream().map(Item::version).toList();
  }

  private void note(Answer answer) {
    if (answer instanceof Answer.Merged page) merged = Optional.of(page);
    else if (failure.isEmpty()) failure = Optional.of(answer);
  }

  /** Tells whether the read can no longer give a page. */
  private boolean isInVain() {
    return failure.isPresent() || !isComplete;
  }

  private void endPartition() {
    store.fanOut().leave();
    if (isInVain() && merging != null) merging.close();
    if (--open > 0) return;
    if (failure.isPresent()) caller.accept(new Failed(failure.get()));
    else if (!isComplete) caller.accept(new Incomplete(isListed));
    else caller.accept(query.page(merged.orElseThrow(), scan.start(), Optional.of(scan.index())));
  }
}
