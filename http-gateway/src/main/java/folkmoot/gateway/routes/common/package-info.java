/** Holds the code that all routes share: the parsed request, parameters, refusals and responses. */
package folkmoot.gateway.routes.common;
