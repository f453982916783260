/**
 * Finds engines in jars of their own. A jar implements {@link folkmoot.node.plugin.EnginePlugin}.
 * Its engine gets the messages of {@link folkmoot.node.engine}; this package adds none.
 */
package folkmoot.node.plugin;
