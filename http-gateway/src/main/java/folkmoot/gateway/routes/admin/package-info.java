/** The routes of nodes, keyspaces, health and injected faults. */
package folkmoot.gateway.routes.admin;
