/**
 * Runs one node. {@link folkmoot.node.NodeSupervisor} starts it again if its {@link
 * folkmoot.node.ExitReason} says so. {@link folkmoot.node.RunningNode} is one start: it opens the
 * {@link folkmoot.node.DataDirectory}, starts the actor system and the HTTP server, and stops them.
 *
 * <p>The guardian of the actors is {@link folkmoot.node.Node}. Its parts start in {@link
 * folkmoot.node.NodeActors} and {@link folkmoot.node.ServerActors}. {@link
 * folkmoot.node.PeerListener} tells them what happens to other nodes, and {@link
 * folkmoot.node.NodeShutdown} ends them.
 */
package folkmoot.node;
