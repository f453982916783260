/** The routes of metrics, alerts, advice, copies and the dashboard. */
package folkmoot.gateway.routes.monitor;
