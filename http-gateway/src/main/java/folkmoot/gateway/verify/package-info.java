/** Compares the copies of groups with a log while they serve. It knows no HTTP. */
package folkmoot.gateway.verify;
