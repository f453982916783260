/**
 * Decides what the bearer of a token may do. An {@link folkmoot.protocol.access.AccessList} is the
 * content of an access file, and a {@link folkmoot.protocol.access.AccessGrant} is one of its
 * lines.
 */
package folkmoot.protocol.access;
