package folkmoot.gateway.routes.common;

import folkmoot.protocol.access.AccessGrant;
import folkmoot.protocol.access.AccessRole;
import folkmoot.protocol.access.Bearer;
import java.util.Locale;
import java.util.Optional;

/**
 * Holds what one request may do, and for the audit log what it has asked for. It allows nothing
 * until the guard has seen the request. The steps of a request use it one after the other.
 */
public final class Clearance {
  private boolean isUnrestricted;
  private boolean isAdministrative;
  private Optional<Bearer> bearer = Optional.empty();
  private Optional<String> keyspace = Optional.empty();
  private Optional<AccessRefusal> refusal = Optional.empty();
  private String bodyFields = "";

  /** Allows everything, since the node has no access file or the request is its own. */
  public void allowAll() {
    isUnrestricted = true;
  }

  public boolean isUnrestricted() {
    return isUnrestricted;
  }

  public void identify(Bearer known) {
    bearer = Optional.of(known);
  }

  public Optional<Bearer> bearer() {
    return bearer;
  }

  /** Tells whether the node asks for tokens and knows none of this request. */
  public boolean isAnonymous() {
    return !isUnrestricted && bearer.isEmpty();
  }

  /** Returns the keyspace of the last {@link #require}. */
  public Optional<String> keyspace() {
    return keyspace;
  }

  public Optional<AccessRefusal> refusal() {
    return refusal;
  }

  /** Tells whether the request has needed the role {@code admin}. */
  public boolean isAdministrative() {
    return isAdministrative;
  }

  /** Keeps what the audit log says of the body, which is gone when the answer is ready. */
  public void noteBodyFields(String fields) {
    bodyFields = fields;
  }

  public String bodyFields() {
    return bodyFields;
  }

  public boolean mayRead(String name) {
    return has(AccessRole.READ, name);
  }

  public boolean mayWrite(String name) {
    return has(AccessRole.WRITE, name);
  }

  private boolean has(AccessRole role, String name) {
    return isUnrestricted || bearer.isPresent() && bearer.get().has(role, name);
  }

  /** Refuses the request unless it has the role in a keyspace, which need not exist. */
  public void require(AccessRole role, String name) throws BadRequest {
    keyspace = Optional.of(name);
    isAdministrative |= role == AccessRole.ADMIN;
    if (has(role, name)) return;
    throw forbidden(
        role,
        name.equals(AccessGrant.ALL)
            ? "all keyspaces (*)"
            : "the keyspace \"" + BadRequest.brief(name) + "\"");
  }

  /** Does the same for a second keyspace, which the audit log names only in a refusal. */
  public void requireAlso(AccessRole role, String name) throws BadRequest {
    if (!has(role, name)) require(role, name);
  }

  /** Refuses the request unless it has the role in some keyspace. */
  public void requireAnywhere(AccessRole role) throws BadRequest {
    if (!isUnrestricted && bearer.filter(known -> known.hasAnywhere(role)).isEmpty())
      throw forbidden(role, "the keyspace");
  }

  private BadRequest forbidden(AccessRole role, String where) {
    String error =
        String.format(
            Locale.ROOT,
            "The token \"%s\" may not do this: it needs the role %s in %s",
            bearer.map(Bearer::name).orElse(""),
            role.label(),
            where);
    return refuse(AccessRefusal.FORBIDDEN, new BadRequest(403, error, "forbidden"));
  }

  /** Notes why the request gets this answer, and returns the answer. */
  public BadRequest refuse(AccessRefusal reason, BadRequest answer) {
    refusal = Optional.of(reason);
    return answer;
  }
}
