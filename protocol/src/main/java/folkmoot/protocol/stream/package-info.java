/**
 * Defines event streams as keys and transactions of the keyspace {@code _services}. Events get
 * their numbers when the log is applied, so the numbers have no gaps and appear in order. This
 * package has no messages.
 */
package folkmoot.protocol.stream;
