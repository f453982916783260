/**
 * Runs the actors of a node on few threads. On a machine with few cores, waking another thread
 * costs more than most messages do. {@code event-loop.conf} says which dispatchers use this
 * package.
 */
package folkmoot.node.dispatch;
