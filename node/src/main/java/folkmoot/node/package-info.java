/**
 * One node as a process. {@link folkmoot.node.Main} runs it, and starts it again if its {@link
 * folkmoot.node.ExitReason} says so. {@link folkmoot.node.RunningNode} is one start: it opens the
 * {@link folkmoot.node.DataDirectory}, starts the actor system and the HTTP server, and stops them.
 *
 * <p>The guardian of the actors is {@link folkmoot.node.Node}. Its parts start in {@link
 * folkmoot.node.NodeActors}, and in {@link folkmoot.node.ServerActors} once the node belongs to a
 * cluster. {@link folkmoot.node.PeerListener} and {@link folkmoot.node.RaftListener} tell the parts
 * what happens to other nodes and to Raft groups. {@link folkmoot.node.NodeShutdown} ends them.
 */
package folkmoot.node;
