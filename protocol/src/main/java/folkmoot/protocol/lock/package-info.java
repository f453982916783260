/**
 * Defines locks with fencing tokens as transactions on the keyspace {@code _services} (Burrows:
 * <i>The Chubby lock service</i>, 2006, §2.4). A lock has no actor, and this package has no
 * messages.
 */
package folkmoot.protocol.lock;
