package folkmoot.client;

import folkmoot.client.transport.Bundle;
import folkmoot.client.transport.BundleCodec;
import folkmoot.client.transport.Transport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicIntegerArray;

/** Gives each call that may go in a bundle to the lane of its keyspace, kind and node. */
final class Bundles {
  private static final int MAX_LANES = 4096;

  /** Each open bundle takes a connection and a thread. Further calls go as lines. */
  private static final int MAX_OPEN_AT_NODE = 64;

  /** A larger call gains nothing from a bundle. */
  private static final int MAX_CALL_BYTES = 16 << 10;

  private final Cluster cluster;
  private final Transport.Bundling bundling;
  private final Map<BundleLane.Address, BundleLane> lanes = new ConcurrentHashMap<>();

  private final Map<Map.Entry<String, Bundle.Kind>, LaneGroup> groups = new ConcurrentHashMap<>();
  private final AtomicIntegerArray openByNode;

  Bundles(Cluster cluster, Transport transport) {
    this.cluster = cluster;
    this.bundling = transport.bundling();
    this.openByNode = new AtomicIntegerArray(transport.nodes());
  }

  <T> CompletableFuture<T> run(Calls of, String name, Bundle.Item item, BundledCall.Form<T> form) {
    if (bundling == Transport.Bundling.NEVER || BundleCodec.mostBytes(item) > MAX_CALL_BYTES)
      return form.alone().apply(of, item);
    Optional<Call.Place> place =
        Optional.of(new Call.Place(name, Optional.of(item.partitionKey())));
    Partitions.Keyspace keyspace = cluster.partitions().of(place);
    long now = System.nanoTime();
    Optional<String> leader = keyspace.leaderForBundles(item.verb().kind(), place, now);
    if (leader.isEmpty()) return form.alone().apply(of, item);
    Optional<FolkmootException> refusal = cluster.refusalOf(BundledCall.bytes(item));
    if (refusal.isPresent()) {
      of.begun().ifPresent(trace -> trace.end(refusal.get()));
      return CompletableFuture.failedFuture(refusal.get());
    }
    // A lane that is forgotten still sends what it has.
    if (lanes.size() > MAX_LANES) {
      lanes.clear();
      groups.clear();
    }
    BundleLane.Address address =
        new BundleLane.Address(name, item.verb().kind(), cluster.nodes().choose(leader.get()));
    BundledCall<T> call = new BundledCall<>(of, place, item, form, now, new UserFuture<>());
    cluster.room().enter(BundledCall.bytes(item));
    lanes.computeIfAbsent(address, this::newLane).add(call);
    return call.result();
  }

  private BundleLane newLane(BundleLane.Address address) {
    LaneGroup group =
        groups.computeIfAbsent(
            Map.entry(address.keyspace(), address.kind()), first -> new LaneGroup());
    return new BundleLane(cluster, address, group, bundling == Transport.Bundling.ALWAYS);
  }

  /** Sends calls as a bundle, or else each alone. */
  void send(BundleLane.Address to, List<BundledCall<?>> some, Runnable onEnd) {
    Runnable end =
        () -> {
          openByNode.decrementAndGet(to.node());
          onEnd.run();
        };
    if (openByNode.incrementAndGet(to.node()) <= MAX_OPEN_AT_NODE && isOffered(to, some.get(0))) {
      new BundleAttempts(cluster, to, some, end).start();
      return;
    }
    for (BundledCall<?> call : some) call.sendAlone(() -> {});
    end.run();
  }

  /** A read can always go alone later, and the embedded client loses no refusal. */
  private boolean isOffered(BundleLane.Address to, BundledCall<?> call) {
    return to.kind() == Bundle.Kind.READS
        || bundling == Transport.Bundling.ALWAYS
        || cluster.partitions().of(call.place()).bundles(to.kind()).confirm(cluster, to);
  }
}
