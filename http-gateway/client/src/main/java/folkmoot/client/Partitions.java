package folkmoot.client;

import folkmoot.client.transport.Bundle;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Remembers the partitions of keyspaces, and their leaders. All of it is a hint: any node takes any
 * request, and each answer names the leader.
 */
final class Partitions {
  private static final long LIFETIME_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final long DOUBTED_LIFETIME_NANOS = TimeUnit.SECONDS.toNanos(2);
  private static final int MAX_KEYSPACES = 4096;

  private static final int SLICES = 1024;
  static final long ORIGIN_NANOS = System.nanoTime();

  /** The key of a place in a keyspace of streams is the name of its stream. */
  private record Layout(
      boolean isByTag,
      boolean hasStreams,
      AtomicReferenceArray<String> leaders,
      AtomicLongArray bundlesFromNanos) {
    Layout(boolean isByTag, boolean hasStreams, AtomicReferenceArray<String> leaders) {
      this(isByTag, hasStreams, leaders, new AtomicLongArray(leaders.length()));
      for (int at = 0; at < leaders.length(); at++) bundlesFromNanos.set(at, ORIGIN_NANOS);
    }
  }

  /** Holds what is known of one keyspace. */
  static final class Keyspace {
    private final AtomicBoolean isDescribed = new AtomicBoolean();
    private volatile long sinceNanos = System.nanoTime();
    private volatile Layout layout = new Layout(false, false, new AtomicReferenceArray<>(1));
    private volatile boolean refusesKeys;

    /** An answer has named an unexpected leader, which is the only sign of a split. */
    private volatile boolean isDoubted;

    private final Map<Bundle.Kind, BundleOffer> offers = new EnumMap<>(Bundle.Kind.class);

    Keyspace() {
      for (Bundle.Kind kind : Bundle.Kind.values()) offers.put(kind, new BundleOffer());
    }

    /** Returns an empty text if the leader is not known. */
    String leader(Optional<Call.Place> place) {
      Layout known = layout;
      int partition = partition(known, place);
      String leader = partition < 0 ? null : known.leaders().get(partition);
      return leader == null ? "" : leader;
    }

    /** Returns the same, or nothing while the calls of this partition go alone. */
    Optional<String> leaderForBundles(Bundle.Kind kind, Optional<Call.Place> place, long nowNanos) {
      Layout known = layout;
      int partition = partition(known, place);
      if (bundles(kind).isPaused(nowNanos)
          || nowNanos - known.bundlesFromNanos().get(partition) < 0) return Optional.empty();
      return Optional.of(Objects.requireNonNullElse(known.leaders().get(partition), ""));
    }

    /** Returns a name for the partition of a place, as far as that is known. */
    String nameOf(Optional<Call.Place> place) {
      return place.map(Call.Place::keyspace).orElse("") + '/' + partition(layout, place);
    }

    BundleOffer bundles(Bundle.Kind kind) {
      return offers.get(kind);
    }

    /** Lets the calls of a partition go alone for a moment. */
    void pauseBundles(Optional<Call.Place> place) {
      Layout known = layout;
      long until = System.nanoTime() + BundleOffer.SHORT_PAUSE_NANOS;
      known.bundlesFromNanos().set(partition(known, place), until);
    }

    void learn(Optional<Call.Place> place, String leader) {
      Layout known = layout;
      int partition = leader.isEmpty() ? -1 : partition(known, place);
      String expected = partition < 0 ? null : known.leaders().getAndSet(partition, leader);
      if (expected != null && !expected.isEmpty() && !expected.equals(leader)) isDoubted = true;
    }

    boolean isOutdated(long nowNanos) {
      return nowNanos - sinceNanos > (isDoubted ? DOUBTED_LIFETIME_NANOS : LIFETIME_NANOS);
    }

    boolean refusesKeys() {
      return refusesKeys;
    }

    void noteThatItRefusesKeys() {
      refusesKeys = true;
    }

    private static int partition(Layout layout, Optional<Call.Place> place) {
      int count = layout.leaders().length();
      if (count == 1) return 0;
      return place
          .flatMap(Call.Place::key)
          .map(key ->
              layout.hasStreams()
                  ? Math.abs(key.hashCode() % SLICES) * count / SLICES
                  : partitionOf(key, layout.isByTag(), count))
          .orElse(-1);
    }
  }

  private final Cluster cluster;
  private final Map<String, Keyspace> byName = new ConcurrentHashMap<>();

  Partitions(Cluster cluster) {
    this.cluster = cluster;
  }

  Keyspace of(Optional<Call.Place> place) {
    if (place.isEmpty()) return new Keyspace();
    if (byName.size() > MAX_KEYSPACES) byName.clear();
    String name = place.get().keyspace();
    Keyspace keyspace = byName.computeIfAbsent(name, unknown -> new Keyspace());
    // The name may belong to another keyspace by now.
    if (keyspace.isOutdated(System.nanoTime())) {
      keyspace.sinceNanos = System.nanoTime();
      keyspace.refusesKeys = false;
      keyspace.isDoubted = false;
      keyspace.isDescribed.set(false);
    }
    if (cluster.nodes().count() > 1
        && !place.equals(Call.SERVICES)
        && keyspace.isDescribed.compareAndSet(false, true)) describe(name, keyspace);
    return keyspace;
  }

  /** Forgets a keyspace that this client has created. */
  void forget(String name) {
    byName.remove(name);
  }

  @SuppressWarnings("FutureReturnValueIgnored") // Calls work without the answer.
  private void describe(String name, Keyspace keyspace) {
    cluster
        .run(Call.any("GET", "/v1/keyspaces/" + Text.escaped(name), ""))
        .thenAccept(response -> {
          Fields found = Fields.of(response.body());
          String[] leaders =
              found.objects("groups").stream()
                  .map(group -> group.text("leader"))
                  .toArray(String[]::new);
          keyspace.layout =
              new Layout(
                  found.text("partitionBy").equals("tag"),
                  found.text("content").equals("streams"),
                  new AtomicReferenceArray<>(leaders));
        });
  }

  /** Does what nodes do: FNV-1a of the key or its tag, and the finalizer of SplitMix64. */
  static int partitionOf(String key, boolean isByTag, int partitions) {
    int open = isByTag ? key.indexOf('{') : -1;
    int close = open < 0 ? -1 : key.indexOf('}', open);
    long hash = 0xcbf29ce484222325L;
    for (byte each :
        (close > open + 1 ? key.substring(open + 1, close) : key).getBytes(StandardCharsets.UTF_8))
      hash = (hash ^ (each & 0xff)) * 0x100000001b3L;
    hash = (hash ^ (hash >>> 30)) * 0xbf58476d1ce4e5b9L;
    hash = (hash ^ (hash >>> 27)) * 0x94d049bb133111ebL;
    return (int) Long.remainderUnsigned(hash ^ (hash >>> 31), partitions);
  }
}
