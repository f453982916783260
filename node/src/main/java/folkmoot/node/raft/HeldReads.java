package folkmoot.node.raft;

import folkmoot.node.store.StateStore;
import folkmoot.protocol.backup.ExportRequest;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.hold.HoldId;
import folkmoot.protocol.hold.HoldRule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * Keeps the reads that have met a hold, whose transaction may already be answered. A read waits
 * only for the holds that it finds at first: later ones belong to transactions that run beside it.
 */
final class HeldReads {
  /** After so long a read is refused. Its gateway asks again, and so knows why it waits. */
  private static final long PATIENCE_NANOS = Duration.ofMillis(300).toNanos();

  /** The refusal must reach the gateway before its deadline. */
  private static final long MARGIN_NANOS = Duration.ofMillis(150).toNanos();

  private record Waiting(PendingRead read, List<HoldId> holds) {}

  private final HoldRule rule;
  private final KnownHolds known;
  private final List<Waiting> waiting = new ArrayList<>();

  HeldReads(HoldRule rule, KnownHolds known) {
    this.rule = rule;
    this.known = known;
  }

  int size() {
    return waiting.size();
  }

  /** Returns true if a read that has just run must wait, and then run again. */
  boolean keeps(PendingRead read) {
    if (!known.hasHolds() || !waits(read.query())) return false;
    List<HoldId> holds = read.query() instanceof Operation.ReadMany ? List.of() : of(read.query());
    return !holds.isEmpty() && waiting.add(new Waiting(read, holds));
  }

  private List<HoldId> of(Operation.Query query) {
    return switch (query) {
      case Operation.Read one -> known.of(one.key()).stream().toList();
      case Operation.ReadMany many ->
          many.keys().stream().flatMap(key -> known.of(key).stream()).toList();
      case Operation.Scan scan -> {
        ScanRange range = scan.range();
        yield ExportRequest.of(range).isEmpty() ? known.within(range) : List.of();
      }
    };
  }

  /**
   * Returns the time before which a read misses nothing that was committed, if that is known.
   *
   * @param ofState the same for the keys that are not held
   */
  OptionalLong freshSince(Operation.Query query, OptionalLong ofState) {
    OptionalLong since = ofState;
    if (known.hasHolds()) for (HoldId hold : of(query)) since = known.freshSince(hold, since);
    return since;
  }

  private boolean waits(Operation.Query query) {
    return rule.readWaits(
        query.level() == ReadLevel.EVENTUAL || query.level() == ReadLevel.CONSISTENT_PREFIX);
  }

  /** Ends a read of many keys before the first held one. The client sends the others alone. */
  StateStore.Page beforeHeldKey(Operation.Query query, StateStore.Page page) {
    if (!known.hasHolds()
        || !(query instanceof Operation.ReadMany && waits(query) && rule.stopsBundledRead()))
      return page;
    List<ScanRange.Item> free =
        page.items().stream().takeWhile(item -> known.of(item.key()).isEmpty()).toList();
    return new StateStore.Page(free, page.more() || free.size() < page.items().size());
  }

  /** Takes out the reads whose holds have ended. */
  List<PendingRead> released() {
    return takeOut(each -> each.holds().stream().noneMatch(known::isOpen));
  }

  /** Takes out the reads that have waited long enough. */
  List<PendingRead> overdue(long nowNanos) {
    return takeOut(each ->
        nowNanos - each.read().arrivedNanos() >= PATIENCE_NANOS
            || each.read().isExpired(nowNanos + MARGIN_NANOS));
  }

  private List<PendingRead> takeOut(Predicate<Waiting> which) {
    List<PendingRead> out = new ArrayList<>();
    waiting.removeIf(each -> which.test(each) && out.add(each.read()));
    return out;
  }
}
