/**
 * Carries the requests of the HTTP API between the client and a node. {@code moot} reads and checks
 * its answers with these classes, too. It is no published API.
 */
package folkmoot.client.transport;
