/** Serves the routes of keyspaces of entities. */
package folkmoot.gateway.routes.entities;
