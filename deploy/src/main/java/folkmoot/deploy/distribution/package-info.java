/**
 * Builds {@code target/folkmoot} when the module is packaged: the jars of a node and of the
 * command, and the RocksDB library of this platform. Later it writes the AOT caches, which shorten
 * a start.
 */
package folkmoot.deploy.distribution;
