package folkmoot.protocol.access;

import java.util.Locale;

/** Says what a token may do in a keyspace. Each role includes those before it. */
public enum AccessRole {
  READ,
  WRITE,
  ADMIN;

  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  boolean includes(AccessRole other) {
    return compareTo(other) >= 0;
  }

  static AccessRole parse(String label) {
    for (AccessRole role : values()) if (role.label().equals(label)) return role;
    throw new IllegalArgumentException("the role must be read, write or admin");
  }
}
