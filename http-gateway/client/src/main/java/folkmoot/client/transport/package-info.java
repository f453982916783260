/** Carries the requests of the HTTP API between the client and a node. It is no published API. */
package folkmoot.client.transport;
