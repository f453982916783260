/** The routes of keys, scans, batches, transactions and watches. */
package folkmoot.gateway.routes.data;
