package folkmoot.gateway.client;

import folkmoot.gateway.Answer;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.token.SessionToken;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * A scan of a keyspace of several groups: each is asked for a page of its own, and what all of them
 * have told is one page, in the order of the keys' bytes.
 */
final class PartitionedScan {
  /** So many more than its share a group may tell: keys are spread by chance. */
  private static final int SPARE_KEYS = 16;

  private static final int SPARE_BYTES = 64 * 1024;

  private static final Comparator<String> BY_BYTES =
      (one, other) -> Arrays.compareUnsigned(utf8(one), utf8(other));

  private final Operation.Scan scan;
  private final String keyspace;
  private final int groups;
  private final FanOutBudget budget;
  private final Consumer<Answer> caller;
  private final Comparator<String> order;
  private final List<ScanRange.Item> items = new ArrayList<>();
  private final SortedSet<String> nodes = new TreeSet<>();

  /** The last keys of the groups that have more. Nothing is known of a group after its last key. */
  private final SortedSet<String> ends;

  /** The first key that was left out. No later key can be in the page. */
  private Optional<String> firstLeftOut = Optional.empty();

  /** The age of the oldest state, if all are known. */
  private Optional<Long> stalenessMillis = Optional.of(0L);

  private SessionToken seen = SessionToken.EMPTY;
  private long heldBytes;
  private int answers;
  private boolean hasEnded;
  private boolean isCutOff;

  PartitionedScan(
      Operation.Scan scan,
      String keyspace,
      int groups,
      FanOutBudget budget,
      Consumer<Answer> caller) {
    this.scan = scan;
    this.keyspace = keyspace;
    this.groups = groups;
    this.budget = budget;
    this.caller = caller;
    this.order = orderOf(scan.range());
    this.ends = new TreeSet<>(order);
  }

  static Comparator<String> orderOf(ScanRange range) {
    return range.reverse() ? BY_BYTES.reversed() : BY_BYTES;
  }

  /**
   * Takes the answer of one group, on the thread of the gateway. The first failure ends the scan.
   */
  void add(Answer answer) {
    if (hasEnded) return;
    if (!(answer instanceof Answer.Replied replied
        && replied.reply() instanceof ClientReply.Page page)) {
      end(answer);
      return;
    }
    add(page);
    seen = seen.and(replied.seen());
    if (++answers == groups) {
      cutToOnePage();
      boolean more = !ends.isEmpty() || firstLeftOut.isPresent();
      end(new Answer.Merged(List.copyOf(items), more, nodes, stalenessMillis, isCutOff, seen));
      return;
    }
    // Each group tells its first value, however large that is.
    if (FanOutBudget.weight(items) > 2L * scan.range().mostBytes()) cutToOnePage();
    if (!tryReserve(FanOutBudget.weight(items))) end(FanOutBudget.NO_ROOM);
  }

  /**
   * Takes at once the room that all answers will probably need. Otherwise many scans would fill the
   * room together, and none of them would end.
   */
  private boolean tryReserve(long weight) {
    if (weight <= heldBytes) return true;
    long likely = Math.min(weight * groups / answers, 2L * scan.range().mostBytes());
    long more = Math.max(weight, likely) - heldBytes;
    if (!budget.tryHold(more)) return false;
    if (heldBytes == 0) budget.countLargeScans(keyspace, 1);
    heldBytes += more;
    return true;
  }

  private void add(ClientReply.Page page) {
    items.addAll(
        scan.range().content() == ScanRange.Content.VALUES_AND_TARGETS
            ? joined(page.items())
            : page.items());
    nodes.add(page.served().nodeId());
    isCutOff |= LostLeader.shows(page.served(), page.given());
    if (page.more()) ends.add(items.getLast().key());
    stalenessMillis =
        stalenessMillis.flatMap(
            oldest -> page.given().stalenessMillis().map(age -> Math.max(oldest, age)));
  }

  /**
   * Gives each key the version and the value of its target, so that no page ends between the two.
   * One without a target gets no bytes.
   */
  private List<ScanRange.Item> joined(List<ScanRange.Item> pairs) {
    List<ScanRange.Item> joined = new ArrayList<>();
    for (ScanRange.Item item : pairs) {
      if (item.key().startsWith(scan.range().prefix()))
        joined.add(new ScanRange.Item(item.key(), 0, new byte[0]));
      else if (!joined.isEmpty())
        joined.add(new ScanRange.Item(joined.removeLast().key(), item.version(), item.value()));
    }
    return joined;
  }

  private void end(Answer answer) {
    close();
    caller.accept(answer);
  }

  /** Gives back its room. A caller that does not ask all groups must call it. */
  void close() {
    if (hasEnded) return;
    hasEnded = true;
    items.clear();
    budget.release(heldBytes);
    if (heldBytes > 0) budget.countLargeScans(keyspace, -1);
  }

  /** What one of so many groups is asked: about twice its share, so that few are asked twice. */
  Operation.Scan share() {
    ScanRange range = scan.range();
    int keys = Math.min(range.limit(), 2 * range.limit() / groups + SPARE_KEYS);
    int bytes = Math.min(range.mostBytes(), 2 * (range.mostBytes() / groups) + SPARE_BYTES);
    return new Operation.Scan(
        new ScanRange(range.prefix(), range.after(), keys, bytes, range.bounds()),
        scan.level(),
        0,
        scan.bound());
  }

  /** Keeps the items that fit into a page. The order of the answers does not change the result. */
  private void cutToOnePage() {
    ScanRange range = scan.range();
    items.sort(Comparator.comparing(ScanRange.Item::key, order));
    long bytes = 0;
    for (int at = 0; at < items.size(); at++) {
      String key = items.get(at).key();
      bytes += utf8(key).length + items.get(at).value().length;
      if (firstLeftOut.isPresent() && order.compare(key, firstLeftOut.get()) > 0) {
        items.subList(at, items.size()).clear();
      } else if (at == range.limit()
          || (at > 0 && bytes > range.mostBytes())
          || (!ends.isEmpty() && order.compare(key, ends.first()) > 0)) {
        firstLeftOut = Optional.of(key);
        items.subList(at, items.size()).clear();
      }
    }
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
