package folkmoot.protocol.access;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Holds all grants of one token. They have the same name, hash and expiry. */
public record Bearer(List<AccessGrant> grants) {
  public Bearer {
    grants = List.copyOf(grants);
  }

  public String name() {
    return grants.get(0).name();
  }

  public String hash() {
    return grants.get(0).hash();
  }

  public Optional<Instant> until() {
    return grants.get(0).until();
  }

  public boolean isExpiredAt(Instant now) {
    return until().filter(end -> !now.isBefore(end)).isPresent();
  }

  /** Tells whether it has the role in a keyspace, or in all of them for {@link AccessGrant#ALL}. */
  public boolean has(AccessRole role, String keyspace) {
    for (AccessGrant grant : grants) if (grant.allows(role, keyspace)) return true;
    return false;
  }

  /** Tells whether it has the role in at least one keyspace. */
  public boolean hasAnywhere(AccessRole role) {
    return grants.stream()
        .anyMatch(grant -> grant.role().includes(role) && !grant.keyspaces().isEmpty());
  }
}
