/** The routes of exports and imports. */
package folkmoot.gateway.routes.backup;
