/**
 * Records which log entries a client has seen, so that its later reads can be held to them (Terry
 * et al. 1994). {@code folkmoot.gateway.SessionTokenSigner} signs the tokens for clients.
 *
 * <p>This package has no messages: tokens are parts of {@code protocol.client} and {@code
 * protocol.store}.
 */
@Internal
package folkmoot.protocol.token;

import folkmoot.protocol.Internal;
