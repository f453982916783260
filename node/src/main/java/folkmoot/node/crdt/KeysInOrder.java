package folkmoot.node.crdt;

import folkmoot.crdt.bucket.Bucket;
import folkmoot.protocol.data.ScanRange;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Merges the keys of many buckets, in the order of their characters. Each bucket has its own in
 * that order, so a page costs one key of each bucket beside its own keys.
 */
final class KeysInOrder {
  /** Points at one of the keys of a bucket. */
  private record Next(List<String> keys, int at) {
    String key() {
      return keys.get(at);
    }
  }

  private KeysInOrder() {}

  /** Returns the first keys of a range, and one more if there is one. */
  static List<String> of(List<Bucket> buckets, ScanRange range, Predicate<String> exists) {
    ScanRange.Bounds bounds = range.bounds().orElse(ScanRange.Bounds.NONE);
    String start = range.reverse() ? range.prefix() : range.from();
    Optional<String> to =
        Stream.of(bounds.to(), range.after().filter(key -> range.reverse()))
            .flatMap(Optional::stream)
            .min(Comparator.naturalOrder());
    return of(
        buckets,
        range.prefix(),
        Collections.max(List.of(start, bounds.from())),
        to,
        range.reverse(),
        range.limit() + 1,
        exists);
  }

  /**
   * Returns the first keys with a prefix.
   *
   * @param from the least key; it is not below the prefix
   */
  static List<String> of(List<Bucket> buckets, String prefix, String from, int most) {
    return of(buckets, prefix, from, Optional.empty(), false, most, key -> true);
  }

  private static List<String> of(
      List<Bucket> buckets,
      String prefix,
      String from,
      Optional<String> to,
      boolean reverse,
      int most,
      Predicate<String> exists) {
    Comparator<Next> order = Comparator.comparing(Next::key);
    PriorityQueue<Next> queue = new PriorityQueue<>(reverse ? order.reversed() : order);
    for (Bucket bucket : buckets) {
      List<String> keys =
          takeWhile(
              bucket.keysFrom(from),
              key -> key.startsWith(prefix) && (to.isEmpty() || key.compareTo(to.get()) < 0));
      if (!keys.isEmpty()) queue.add(new Next(keys, reverse ? keys.size() - 1 : 0));
    }
    List<String> keys = new ArrayList<>();
    while (!queue.isEmpty() && keys.size() < most) {
      Next next = queue.remove();
      // Several buckets may have a key: those of its path, and of its types.
      if ((keys.isEmpty() || !keys.getLast().equals(next.key())) && exists.test(next.key()))
        keys.add(next.key());
      int at = next.at() + (reverse ? -1 : 1);
      if (at >= 0 && at < next.keys().size()) queue.add(new Next(next.keys(), at));
    }
    return keys;
  }

  private static List<String> takeWhile(List<String> sorted, Predicate<String> isWanted) {
    int end =
        -1 - Collections.binarySearch(sorted, "", (key, unused) -> isWanted.test(key) ? -1 : 1);
    return sorted.subList(0, end);
  }
}
