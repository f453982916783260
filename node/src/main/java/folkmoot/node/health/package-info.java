/**
 * Keeps what a node knows of its own health. The parts that use the disk tell {@link
 * folkmoot.node.health.NodeHealth} what they see. Elections, readiness and the monitor read it.
 */
package folkmoot.node.health;
