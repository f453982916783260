/** Keeps the log short: it sums up repeated warnings, and sets the level of routine lines. */
package folkmoot.node.logging;
