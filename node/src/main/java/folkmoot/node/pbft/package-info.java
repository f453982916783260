/**
 * Runs PBFT groups (Castro and Liskov, "Practical Byzantine Fault Tolerance", 1999). {@link
 * folkmoot.node.pbft.PbftEngine} is the engine. {@code folkmoot.protocol.pbft} has the messages
 * between nodes and the rules.
 *
 * <p>For each group a node has at most two actors. {@code PbftClient} signs the operations of users
 * and believes what f + 1 members answer. {@code PbftReplica} is a member, if the node is one, with
 * these children:
 *
 * <ul>
 *   <li>{@code MessageVerifier}, one for each sender: a replica never sees a message that is not
 *       authentic;
 *   <li>{@code ConsensusInstance}, one for each number: pre-prepare, prepare, commit;
 *   <li>{@code CheckpointCollector}: stable checkpoints;
 *   <li>{@code StateFetcher} and {@code StateProvider}: state transfer;
 *   <li>the state machine, as other engines have it.
 * </ul>
 *
 * <p>{@code Promises} is all that a replica has said or proven. It changes only by records that are
 * written to the journal, so a restarted replica knows what it knew. {@code ReplicaJournal} holds
 * messages back until what they show is durable.
 *
 * <p>A replica lives for one {@link folkmoot.protocol.pbft.Epoch}. {@code Handover} ends the epoch
 * when a member is exchanged, and {@code LocalReplicas} starts the replica of the next one.
 */
package folkmoot.node.pbft;
