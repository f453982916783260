package folkmoot.gateway.routes.common;

import folkmoot.gateway.KeyspaceCache;
import folkmoot.gateway.SessionTokenSigner;
import folkmoot.protocol.token.SessionToken;
import java.util.Optional;
import org.apache.pekko.http.javadsl.model.HttpHeader;

/** The header {@code X-Session-Token}: what a client has seen, as this cluster told it. */
public final class SessionTokens {
  public static final String HEADER = "X-Session-Token";

  private final KeyspaceCache keyspaces;

  SessionTokens(KeyspaceCache keyspaces) {
    this.keyspaces = keyspaces;
  }

  /** What the client of a request has seen; nothing if it bears no token. */
  SessionToken of(RequestInfo request) throws BadRequest {
    if (request.sessionToken().isEmpty()) return SessionToken.EMPTY;
    if (request.sessionToken().get().equals(RequestInfo.TWICE))
      throw BadRequest.bad(HEADER + " comes twice", "invalid_session_token");
    SessionTokenSigner seal =
        keyspaces
            .seal()
            .orElseThrow(
                () -> new BadRequest(503, "Session tokens are not known here yet", "unavailable"));
    return seal.open(request.sessionToken().get())
        .orElseThrow(() ->
            BadRequest.bad(
                HEADER + " is not one that this cluster has told", "invalid_session_token"));
  }

  /** What the client has seen by now, if there is anything. */
  Optional<HttpHeader> header(SessionToken seen) {
    return seen.isEmpty()
        ? Optional.empty()
        : keyspaces.seal().map(seal -> Responses.header(HEADER, seal.seal(seen)));
  }

  /**
   * Returns a token with all that two say. If one is not valid, it returns that one to be refused.
   */
  public String join(String one, String other) {
    Optional<SessionTokenSigner> seal = keyspaces.seal();
    Optional<SessionToken> first = seal.flatMap(signer -> signer.open(one));
    if (first.isEmpty()) return one;
    return seal.get()
        .open(other)
        .map(second -> seal.get().seal(first.get().and(second)))
        .orElse(other);
  }
}
