/**
 * Reads and checks the certificates of a node, and makes the TLS engines for both of its ports. It
 * has no actors and no messages.
 */
package folkmoot.node.tls;
