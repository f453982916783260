/**
 * Formats the log output of a node: as text, or as one JSON object per line, with the id of the
 * node. Queues keep a blocked output from blocking the node.
 */
package folkmoot.node.logs;
