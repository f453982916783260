/**
 * Makes a CA and the certificates of nodes. Only {@code moot certs} and {@code moot up --secure}
 * have the jars for it on their class path.
 */
package folkmoot.deploy.certs;
