package folkmoot.gateway.routes.common;

import folkmoot.gateway.GatewaySettings;
import folkmoot.protocol.heap.Heap;
import folkmoot.protocol.heap.HeapAccount;
import folkmoot.protocol.heap.Share;
import folkmoot.protocol.metrics.Counter;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.metrics.Metric;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * What the door lets in: so many requests about data at a time, and so many bytes of their bodies.
 * Who does not get in is refused before its body is read, so that refusing costs little and memory
 * stays flat however many come. Safe to use from any thread.
 */
public final class AdmissionControl {
  /** The name of the limit of requests that wait for an answer. */
  static final String REQUESTS = "requests_in_flight";

  /** The name of the limit of bytes of bodies that are read or held. */
  public static final String BYTES = "held_bytes";

  private static final Metric REFUSALS =
      Metric.counter(
          "folkmoot_gateway_door_refusals_total",
          "Requests refused before their body was read, by limit.",
          "limit");

  private static final int LARGE_BODY_BYTES = 16 << 10;

  /** A body is in the heap about five times on its way to the disk. */
  private static final int COPIES_OF_A_BODY = 5;

  private final GatewaySettings.Limits limits;
  private final SortedMap<String, Counter> refusals = new TreeMap<>();
  private final AtomicInteger requests = new AtomicInteger();
  private final AtomicLong bytes = new AtomicLong();
  private final HeapAccount heap;

  public AdmissionControl(GatewaySettings.Limits limits, Heap heap, Meters meters) {
    this.heap = heap.account(Share.REQUEST_BODIES);
    this.limits = limits;
    for (String limit : List.of(REQUESTS, BYTES, RateLimiter.LIMIT)) {
      refusals.put(limit, meters.counter(REFUSALS, limit));
    }
  }

  /** A request is kept out by this limit. */
  public void refused(String limit) {
    refusals.get(limit).add(1);
  }

  /**
   * Lets a request in; it leaves by {@link #leave} with the same number.
   *
   * @param size bytes of its body, or the most that are kept of one whose size is not told
   * @return the name of the limit that keeps it out
   */
  public Optional<String> enter(long size) {
    if (requests.incrementAndGet() > limits.maxInFlight()) {
      requests.decrementAndGet();
      return Optional.of(REQUESTS);
    }
    if (size <= 0) return Optional.empty();
    boolean fitsHeap = size <= LARGE_BODY_BYTES || heap.hasRoom();
    heap.add(COPIES_OF_A_BODY * size);
    if (bytes.addAndGet(size) > limits.maxHeldBytes() || !fitsHeap) {
      leave(size);
      return Optional.of(BYTES);
    }
    return Optional.empty();
  }

  /** Counts more bytes, or fewer, for a request that stays after it has left. */
  public void hold(long more) {
    bytes.addAndGet(more);
    heap.add(COPIES_OF_A_BODY * more);
  }

  /** Returns the bytes of the bodies that are let in. */
  public long heldBytes() {
    return bytes.get();
  }

  public void leave(long size) {
    requests.decrementAndGet();
    if (size > 0) hold(-size);
  }
}
