package folkmoot.gateway;

import folkmoot.protocol.data.StepResult;
import folkmoot.protocol.once.Turn;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The session of a gateway in the replicated state (thesis §6.3), by which its second attempts are
 * known. A write has a place in it from its first attempt until nobody awaits it any more.
 *
 * <p>What the state remembers reaches from the lowest place that is awaited to the latest. So that
 * one write that waits for long does not make that grow, it loses its place once {@code span}
 * others, or a few MiB of results, have come behind it: it goes on waiting for its attempt, and is
 * not tried again.
 */
final class GatewaySession {
  /** Where a write stands. */
  record Place(long session, long sequence) {}

  private static final int MAX_RESULT_BYTES = 4 << 20;

  private final int span;
  private final TreeSet<Long> awaited = new TreeSet<>();
  private Optional<Long> number = Optional.empty();
  private long latest;

  /** The sizes of the results that the state keeps only because an earlier write is awaited. */
  private final TreeMap<Long, Integer> results = new TreeMap<>();

  private long resultBytes;

  /**
   * @param span how many places there are between the lowest and the latest, at most
   */
  GatewaySession(int span) {
    this.span = span;
  }

  boolean isOpen() {
    return number.isPresent();
  }

  /** One was opened by the entry of this index. */
  void opened(long index) {
    number = Optional.of(index);
    latest = 0;
    awaited.clear();
    results.clear();
    resultBytes = 0;
  }

  /** The group does not know it any more. */
  void lost(Place place) {
    if (number.filter(open -> open == place.session()).isPresent()) number = Optional.empty();
  }

  /** The next place; only of one that is open. */
  Place next() {
    latest++;
    awaited.add(latest);
    return new Place(number.orElseThrow(), latest);
  }

  /** Nobody awaits it any more. */
  void left(Place place) {
    if (isCurrent(place)) awaited.remove(place.sequence());
  }

  /** Notes the results of a transaction that has not left its place yet. */
  void remembers(Place place, List<StepResult> steps) {
    if (!isCurrent(place)
        || !awaited.contains(place.sequence())
        || awaited.first() == place.sequence()) return;
    int bytes = steps.stream().mapToInt(step -> step.value().length).sum();
    results.put(place.sequence(), bytes);
    resultBytes += bytes;
  }

  private boolean keepsTooMuchFor(long lowest) {
    while (!results.isEmpty() && results.firstKey() < lowest)
      resultBytes -= results.pollFirstEntry().getValue();
    return lowest <= latest - span || resultBytes > MAX_RESULT_BYTES;
  }

  /** What an attempt bears; empty if the place is lost, and no attempt may be made. */
  Optional<Turn> turn(Place place) {
    if (!isCurrent(place)) return Optional.empty();
    while (!awaited.isEmpty() && keepsTooMuchFor(awaited.first())) awaited.pollFirst();
    return awaited.contains(place.sequence())
        ? Optional.of(new Turn(place.session(), place.sequence(), awaited.first()))
        : Optional.empty();
  }

  private boolean isCurrent(Place place) {
    return number.filter(open -> open == place.session()).isPresent();
  }
}
