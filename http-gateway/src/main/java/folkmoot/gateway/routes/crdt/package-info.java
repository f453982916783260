/** The routes of CRDT values. */
package folkmoot.gateway.routes.crdt;
