/**
 * Coordinates transactions and cuts across partitions, and finishes those that other nodes have
 * left. It knows no HTTP, and reaches the partitions through {@link
 * folkmoot.gateway.client.StoreClient}. The rules are in {@code folkmoot.protocol.hold}.
 */
package folkmoot.gateway.hold;
