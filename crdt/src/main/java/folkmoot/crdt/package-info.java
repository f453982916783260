/**
 * CRDTs: replicated data types as immutable values, on the interfaces of Pekko's Distributed Data
 * ({@link org.apache.pekko.cluster.ddata.DeltaReplicatedData}), which can replicate them as they
 * are. The module knows no cluster, clock, chance or disk: {@code folkmoot.node} sends the values.
 *
 * <pre>{@code
 * ReplicaId virginia = new ReplicaId("disk-virginia", 1);
 * ReplicaId ireland = new ReplicaId("disk-ireland", 1);
 * GCounter here = GCounter.EMPTY.increment(virginia, 150);
 * GCounter there = GCounter.EMPTY.increment(ireland, 200);
 * here.mergeData(there).value(); // 350, in whatever order and however often they are merged
 * }</pre>
 *
 * <p>All types have in common:
 *
 * <ul>
 *   <li>A {@link folkmoot.crdt.ReplicaId} names a disk, not an address. A node keeps it over a
 *       restart, and the membership of the cluster changes no value. Pekko's pruning finds nothing
 *       to remove: it would drop what a node wrote after it was counted as removed.
 *   <li>Equal values have equal bytes, and only they ({@link folkmoot.crdt.Codec}). Other bytes are
 *       refused, without taking much more memory than their size.
 *   <li>A delta is a small value of the same type. Deltas may arrive in any order, twice, or merged
 *       with each other; none needs causal delivery.
 * </ul>
 *
 * <p>{@link folkmoot.crdt.DotStore} is the base of the set, the map and the register of several
 * values. {@code docs/protocol-crdt.md} says why Pekko's own types are not used for these, and how
 * the types are tested.
 *
 * <p>Sources:
 *
 * <ul>
 *   <li>Shapiro, Preguiça, Baquero, Zawirski: A comprehensive study of Convergent and Commutative
 *       Replicated Data Types, 2011. Counters §3.1, registers §3.2, sets §3.3.
 *   <li>Almeida, Shoker, Baquero: Delta State Replicated Data Types, 2018. Deltas; dots and causal
 *       contexts.
 *   <li>Bieniusa et al.: An Optimized Conflict-free Replicated Set, 2012. Removal without
 *       tombstones.
 *   <li>Balegas et al.: Extending Eventually Consistent Cloud Databases for Enforcing Numeric
 *       Invariants, 2015. The bounded counter.
 * </ul>
 */
package folkmoot.crdt;
