/**
 * Keeps the catalog of keyspaces at one node. The catalog is a value in the Raft group {@code
 * system}: {@link folkmoot.node.catalog.Keyspaces} applies each new version of it, and a {@link
 * folkmoot.node.catalog.CatalogRequestHandler} handles one request to show or change it. One {@link
 * folkmoot.node.catalog.CatalogWriter} writes the changes of all requests. The rules for settings
 * and placement are in {@code folkmoot.protocol.catalog}.
 *
 * <table>
 * <caption>Messages</caption>
 * <tr><th>message</th><th>sender</th><th>receiver</th><th>purpose</th></tr>
 * <tr><td>CatalogRequest → CatalogReply</td><td>HTTP routes</td><td>Keyspaces, then a
 *     CatalogRequestHandler</td>
 *     <td>show, create or drop a keyspace; add, remove or replace a node</td></tr>
 * <tr><td>CatalogRequest.Recover</td><td>HTTP routes</td><td>Keyspaces, then a RecoveryHandler</td>
 *     <td>go on after a lost majority</td></tr>
 * <tr><td>FromEngine</td><td>engines, through the node</td><td>Keyspaces</td>
 *     <td>a group is closed, or has finished a step of its move</td></tr>
 * <tr><td>Announced, CaughtUp, Flushed</td><td>replica of {@code system}, through the node</td>
 *     <td>Keyspaces</td>
 *     <td>a new catalog; it is as new as the one that this disk had; it is on disk</td></tr>
 * <tr><td>LeaderIs, Seen, Heard</td><td>node</td><td>Keyspaces</td>
 *     <td>whether this node makes the changes that no client asks for; the location, the disk and
 *     the public key of a node</td></tr>
 * <tr><td>Submit, Expire → Outcome</td><td>CatalogRequestHandler</td><td>CatalogWriter</td>
 *     <td>write a change at its turn; give it up if it still waits</td></tr>
 * <tr><td>Gateway.Submit</td><td>CatalogRequestHandler, CatalogWriter</td><td>Gateway</td>
 *     <td>read the catalog; replace it if it has not changed; test whether a new group
 *     serves</td></tr>
 * <tr><td>Checked</td><td>MajorityCheck</td><td>Keyspaces</td>
 *     <td>whether all groups of a silent disk can do without it</td></tr>
 * <tr><td>WhenKnown → Known</td><td>CatalogRequestHandler</td><td>Keyspaces</td>
 *     <td>wait until this node has applied a version of the catalog</td></tr>
 * <tr><td>PlannerNow → CatalogPlanner</td><td>CatalogRequestHandler, CatalogWriter</td><td>Keyspaces</td>
 *     <td>plan with what other nodes have said meanwhile</td></tr>
 * <tr><td>Engine.SetGroups, DeleteGroups</td><td>LocalGroups</td><td>engines</td>
 *     <td>the groups to serve; the groups that were dropped</td></tr>
 * <tr><td>CatalogRecovered, Delete</td><td>LocalGroups</td><td>GroupStorage</td>
 *     <td>the groups that this disk had; the groups whose logs and states can be deleted</td></tr>
 * <tr><td>FromHeir, then ForHeirs</td><td>a child without a state, through the node</td>
 *     <td>Keyspaces, then GroupStorage</td>
 *     <td>replay, inspect or divide the copies of its ancestors</td></tr>
 * <tr><td>GroupIsGone</td><td>Keyspaces</td><td>Gateway, Watches</td>
 *     <td>a group was dropped: end what waits for it</td></tr>
 * </table>
 *
 * <h2>Deletion of dropped groups</h2>
 *
 * <p>The id of a group is never used twice, so the data of a dropped group is harmless and only
 * takes space. It is deleted when the disk itself has the catalog in which the group was dropped.
 * Otherwise a node that restarts with an older catalog would start the group again, without the
 * vote that it had given. A catalog that is behind cannot say that a group was dropped: it only
 * says so of groups with a number that it has already passed.
 *
 * <p>The copy of a partition that was split stays until its children on this node have their
 * states, see {@code KeptParents}. Its log goes earlier only if it has been applied to its state.
 *
 * <p>A damaged disk does not say which groups it had. Until the replica of the catalog has applied
 * everything that it had applied before, no group counts as new.
 */
package folkmoot.node.catalog;
