/**
 * Carries the requests of the HTTP API between the client and a node, and decides with {@link
 * folkmoot.client.transport.RetryRule} which of them are sent again. {@code moot} reads and checks
 * its answers with these classes, too. It is no published API.
 */
package folkmoot.client.transport;
