/**
 * The only way to the gateway actor. It knows no HTTP: routes, sagas, the catalog and the simulator
 * all call {@link folkmoot.gateway.client.StoreClient}.
 */
package folkmoot.gateway.client;
