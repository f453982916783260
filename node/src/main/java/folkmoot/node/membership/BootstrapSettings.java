package folkmoot.node.membership;

import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.membership.RepairOffer;
import folkmoot.protocol.membership.Speaks;
import folkmoot.protocol.membership.TypeDetails;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Where a node looks for the others.
 *
 * @param address where this node's links listen, {@code host:remotePort}
 * @param configured the addresses of all configured nodes, this one's included
 * @param expectedIds node ids by address, for the addresses that were configured with one
 * @param helloWhileAlone time between two Hellos until this node belongs to a cluster
 * @param helloWhenSettled time between two Hellos afterwards
 * @param region where this node stands
 * @param datacenter within the region
 * @param mergingSince in which incarnation the values that merge here were begun; 0 for none
 * @param disks on which disks nodes are, as it is on this one
 * @param publicKey of this node, in hexadecimal
 * @param httpPort of this node
 * @param joins true if this node must never found a cluster
 * @param plugins the strategies that plug-ins add to this node
 * @param entities gives the versions of the types of entities at this node
 * @param entityDetails of those types
 * @param hold adds to what this node says that it holds the format, if it does, its free space and
 *     its fitness
 */
public record BootstrapSettings(
    String address,
    SortedSet<String> configured,
    SortedMap<String, String> expectedIds,
    Duration helloWhileAlone,
    Duration helloWhenSettled,
    String region,
    String datacenter,
    long mergingSince,
    DiskAssignments disks,
    Optional<String> publicKey,
    Optional<Integer> httpPort,
    boolean joins,
    List<String> plugins,
    Supplier<SortedMap<String, Integer>> entities,
    Supplier<SortedMap<String, TypeDetails>> entityDetails,
    UnaryOperator<Speaks> hold,
    RepairOffer repair) {
  public BootstrapSettings {
    configured = Collections.unmodifiableSortedSet(new TreeSet<>(configured));
    expectedIds = Collections.unmodifiableSortedMap(new TreeMap<>(expectedIds));
  }
}
