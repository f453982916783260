/**
 * The typed client, for a remote cluster and for an embedded node. Begin with {@link
 * folkmoot.client.FolkmootClient}.
 */
package folkmoot.client;
