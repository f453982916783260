/** Reads the access file of a node, and follows its changes. */
package folkmoot.gateway.access;
