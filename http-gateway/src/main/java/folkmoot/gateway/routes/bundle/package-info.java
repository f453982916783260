/** Serves bundles: many calls in one request, which stay together up to the state machine. */
package folkmoot.gateway.routes.bundle;
