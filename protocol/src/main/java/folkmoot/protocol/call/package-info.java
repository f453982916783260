/**
 * Defines the calls of sagas to participants: services outside the cluster that the configuration
 * of a node names.
 */
package folkmoot.protocol.call;
