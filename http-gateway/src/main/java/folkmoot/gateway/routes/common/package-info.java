/**
 * What the routes of all subjects share: the parsed request, parameters, refusals and responses.
 */
package folkmoot.gateway.routes.common;
