/** Serves {@code POST /v1/multi}: many independent requests in one. */
package folkmoot.gateway.routes.multi;
