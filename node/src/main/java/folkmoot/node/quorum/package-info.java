/**
 * Runs quorum keyspaces. {@link folkmoot.node.quorum.QuorumEngine} is the engine. {@code
 * folkmoot.protocol.quorum} has the messages between nodes and the rules.
 *
 * <p>{@code QuorumReplica} is the only actor that changes a partition at its node. These classes do
 * its work:
 *
 * <ul>
 *   <li>{@code ClientCalls}, {@code WriteCoordinator} and {@code ReadCoordinator}: requests of
 *       clients;
 *   <li>{@code CatchUp}: what this copy lacks;
 *   <li>{@code MoveTracker}: when a step of a move is done;
 *   <li>{@code Partition}: the changes of the data, as batches for the disk; {@code
 *       PartitionReader}: what is on the disk; {@code Progress}: where the copy is.
 * </ul>
 *
 * <p>{@code QuorumDisk} writes the batches of all partitions of a node. {@code ConflictMonitor}
 * counts conflicts.
 */
package folkmoot.node.quorum;
