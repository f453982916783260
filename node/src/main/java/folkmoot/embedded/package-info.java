/** Runs a node in the JVM of an application. Begin with {@link folkmoot.embedded.EmbeddedNode}. */
package folkmoot.embedded;
