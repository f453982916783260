package folkmoot.gateway.routes.common;

import folkmoot.client.tracing.Tracing;
import folkmoot.gateway.KeyspaceCache;
import folkmoot.gateway.MonitorRequest;
import folkmoot.gateway.client.StoreClient;
import folkmoot.gateway.metrics.PrometheusMeters;
import folkmoot.protocol.FormatHolds;
import folkmoot.protocol.backup.ArchiveStatus;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.FaultRequest;
import folkmoot.protocol.client.WatchRequest;
import folkmoot.protocol.entity.OfferedCode;
import folkmoot.protocol.heap.Heap;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Holds the parts of a node that answer the requests of the routes.
 *
 * @param catalog of the node: asked for what the directory has not, and to change it
 * @param watches of the node
 * @param faults the fault injector of the node, if it has one
 * @param monitor of the node, unless it is turned off
 * @param peerUrls the HTTP addresses of the other nodes, to which the dashboard may connect
 * @param notMember says how to add this node while it is no member of its cluster
 * @param entityTypes gives the code at the nodes that answer, by type and then by node
 * @param formatHolds gives the members that hold the format, as far as this node has heard
 * @param wallMillis the time of the node, which ignores short jumps of the machine's clock
 * @param doubtMillis by how much a lifetime that begins now must be longer
 * @param meters where the parts of the node report
 */
public record Backends(
    StoreClient store,
    ActorRef<CatalogRequest> catalog,
    ActorRef<WatchRequest> watches,
    Optional<ActorRef<FaultRequest>> faults,
    Optional<Consumer<MonitorRequest>> monitor,
    Supplier<List<String>> peerUrls,
    Supplier<Optional<String>> notMember,
    Supplier<SortedMap<String, SortedMap<String, OfferedCode>>> entityTypes,
    Supplier<FormatHolds> formatHolds,
    Supplier<Optional<ArchiveStatus>> archive,
    LongSupplier wallMillis,
    LongSupplier doubtMillis,
    Heap heap,
    PrometheusMeters meters,
    Tracing tracing) {
  public KeyspaceCache keyspaces() {
    return store.keyspaces();
  }
}
