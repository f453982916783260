package folkmoot.client;

import folkmoot.client.transport.Bundle;
import folkmoot.client.transport.BundleCodec;
import folkmoot.client.transport.Transport;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Gives each call that may go in a bundle to the lane of its keyspace, kind and node. */
final class Bundles {
  private static final int MAX_LANES = 4096;

  /** A larger call gains nothing from a bundle. */
  private static final int MAX_CALL_BYTES = 16 << 10;

  private final Cluster cluster;
  private final Transport.Bundling bundling;
  private final Map<BundleLane.Address, BundleLane> lanes = new ConcurrentHashMap<>();
  private final AtomicInteger calls = new AtomicInteger();

  Bundles(Cluster cluster, Transport.Bundling bundling) {
    this.cluster = cluster;
    this.bundling = bundling;
  }

  /** Returns how many calls wait for a bundle or are in one. */
  int calls() {
    return calls.get();
  }

  <T> CompletableFuture<T> run(Calls of, String name, Bundle.Item item, BundledCall.Form<T> form) {
    if (bundling == Transport.Bundling.NEVER || BundleCodec.mostBytes(item) > MAX_CALL_BYTES)
      return form.alone().apply(of, item);
    Optional<Call.Place> place = Optional.of(new Call.Place(name, Optional.of(item.key())));
    Partitions.Keyspace keyspace = cluster.partitions().of(place);
    long now = System.nanoTime();
    Optional<String> leader = keyspace.leaderForBundles(place, now);
    // The usual way refuses a call beyond the limit.
    if (leader.isEmpty() || cluster.isFull()) return form.alone().apply(of, item);
    // A lane that is forgotten still sends what it has.
    if (lanes.size() > MAX_LANES) lanes.clear();
    BundleLane.Address address =
        new BundleLane.Address(name, item.verb().kind(), cluster.nodes().choose(leader.get()));
    BundledCall<T> call = new BundledCall<>(of, place, item, form, now, new CompletableFuture<>());
    calls.incrementAndGet();
    lanes
        .computeIfAbsent(
            address, first -> new BundleLane(cluster, first, bundling == Transport.Bundling.ALWAYS))
        .add(call);
    return call.result();
  }

  void onEnd() {
    calls.decrementAndGet();
  }
}
