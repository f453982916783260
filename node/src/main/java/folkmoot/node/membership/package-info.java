/**
 * Keeps the identity of a node, finds the other nodes, founds a cluster or joins it, and forms the
 * Pekko Cluster. {@link folkmoot.node.membership.Bootstrap} and {@link
 * folkmoot.node.membership.Membership} collect the facts; the rules in {@code
 * folkmoot.protocol.membership} decide.
 *
 * <table>
 * <caption>Messages</caption>
 * <tr><th>message</th><th>sender</th><th>receiver</th><th>purpose</th></tr>
 * <tr><td>Hello, Speaks</td><td>Bootstrap</td><td>Bootstrap and guardian of another node</td>
 *     <td>identity and cluster of the sender; the messages that it understands, its public
 *     key</td></tr>
 * <tr><td>Transport.Register, Bind, Join</td><td>Bootstrap</td><td>Transport</td>
 *     <td>the channel {@code hello}; the address of a node; the cluster whose members may
 *     send</td></tr>
 * <tr><td>Bootstrap.Founded, Joined</td><td>Bootstrap</td><td>guardian</td>
 *     <td>the node belongs to a cluster, and this is on disk; one of them, once per start</td></tr>
 * <tr><td>Bootstrap.Waiting</td><td>Bootstrap</td><td>guardian</td>
 *     <td>why it does not yet belong to one, for {@code /health/ready}</td></tr>
 * <tr><td>Bootstrap.PeerSeen</td><td>Bootstrap</td><td>guardian</td>
 *     <td>another node, or a new incarnation of it</td></tr>
 * <tr><td>Bootstrap.PeerRefused, NotTheDisk, BelongsElsewhere</td><td>Bootstrap</td><td>guardian</td>
 *     <td>another node, or this one, has not the disk that the cluster has assigned to it</td></tr>
 * <tr><td>Bootstrap.MemberTooOld</td><td>Bootstrap</td><td>guardian</td>
 *     <td>a member is not admitted, which ends an upgrade that is not supported</td></tr>
 * <tr><td>Bootstrap.PeerGone, MembersChanged</td><td>Bootstrap</td><td>guardian, then Membership</td>
 *     <td>a node is forgotten; the members have changed</td></tr>
 * <tr><td>Bootstrap.Members</td><td>Keyspaces</td><td>Bootstrap</td>
 *     <td>the members by the catalog, and their addresses</td></tr>
 * <tr><td>Transport.Admit, Close</td><td>Bootstrap</td><td>Transport</td>
 *     <td>the disks that may send; an address that is no longer needed</td></tr>
 * <tr><td>Bootstrap.Knows</td><td>guardian</td><td>Bootstrap</td>
 *     <td>the disks that were replaced, for the next Hello</td></tr>
 * <tr><td>Membership.PeerSeen, Applied, LeaderIs</td><td>guardian</td><td>Membership</td>
 *     <td>the facts that decide about the Pekko Cluster</td></tr>
 * <tr><td>Bootstrap.InFormation</td><td>Membership</td><td>Bootstrap</td>
 *     <td>the Pekko Cluster that this node is in, for the next Hello</td></tr>
 * <tr><td>Membership.Propose</td><td>Membership</td><td>guardian</td>
 *     <td>commit a new Pekko Cluster, or the members that are downed</td></tr>
 * <tr><td>Membership.RestartSystem</td><td>Membership</td><td>guardian</td>
 *     <td>this actor system was removed, or can no longer join: start a new one</td></tr>
 * <tr><td>Membership.Joined</td><td>Membership</td><td>guardian</td>
 *     <td>why this node is not in the Pekko Cluster, for {@code /health/ready}; empty if it
 *     is</td></tr>
 * <tr><td>JoinBlocked</td><td>Membership</td><td>Membership of a node that waits to join</td>
 *     <td>the unreachable members that prevent it</td></tr>
 * <tr><td>Join</td><td>Membership</td><td>Pekko Cluster</td><td>join this node or a
 *     member</td></tr>
 * <tr><td>Down</td><td>Membership</td><td>Pekko Cluster</td>
 *     <td>remove a member that the log says is downed ({@code DowningRule})</td></tr>
 * </table>
 */
package folkmoot.node.membership;
