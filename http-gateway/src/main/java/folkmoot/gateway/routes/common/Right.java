package folkmoot.gateway.routes.common;

import folkmoot.protocol.access.AccessRole;
import java.util.Optional;

/**
 * Says who may use a route at a node with an access file. The keyspace is that of {@link
 * Route#keyspace}.
 */
public enum Right {
  /** No token is needed. */
  PUBLIC,
  /** Every token may. The route must leave out keys that the token may not read. */
  ANY_TOKEN,
  /** GET needs {@code read} in the keyspace, and other methods need {@code write}. */
  DATA,
  /** All methods need {@code read} in the keyspace. */
  READING,
  /** GET needs {@code read} in the keyspace, and other methods need {@code admin}. */
  KEYSPACE_ADMIN,
  /**
   * Every token may GET. Other methods need {@code admin} somewhere, and the route must check the
   * keyspace in the body.
   */
  KEYSPACE_CREATION,
  /** Every token may GET. Other methods need {@code admin} in all keyspaces. */
  MEMBERSHIP,
  /** All methods need {@code admin} in all keyspaces. */
  CLUSTER_ADMIN;

  /** Returns the role that a method needs, if it needs one. */
  public Optional<AccessRole> role(String method) {
    boolean reads = method.equals("GET");
    return switch (this) {
      case PUBLIC, ANY_TOKEN -> Optional.empty();
      case DATA -> Optional.of(reads ? AccessRole.READ : AccessRole.WRITE);
      case READING -> Optional.of(AccessRole.READ);
      case KEYSPACE_ADMIN -> Optional.of(reads ? AccessRole.READ : AccessRole.ADMIN);
      case KEYSPACE_CREATION, MEMBERSHIP ->
          reads ? Optional.empty() : Optional.of(AccessRole.ADMIN);
      case CLUSTER_ADMIN -> Optional.of(AccessRole.ADMIN);
    };
  }
}
