/**
 * The hook through which a client and a node report their work to a tracing library. See {@code
 * docs/tracing.md}.
 */
package folkmoot.client.tracing;
