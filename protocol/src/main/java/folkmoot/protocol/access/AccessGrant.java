package folkmoot.protocol.access;

import folkmoot.protocol.TextRule;
import folkmoot.protocol.catalog.Keyspace;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Gives a token a role in some keyspaces.
 *
 * @param keyspaces names, or beginnings of names followed by {@code *}
 * @param hash of the token
 * @param until the first moment at which the token is refused
 */
public record AccessGrant(
    String name, AccessRole role, List<String> keyspaces, String hash, Optional<Instant> until) {
  /** Matches every keyspace. As a name, it is matched only by itself. */
  public static final String ALL = "*";

  /** Stands for an empty list of keyspaces. */
  public static final String NONE = "-";

  private static final TextRule NAME = new TextRule("[A-Za-z0-9]", "[A-Za-z0-9._@-]", 64);
  private static final Pattern KEYSPACE =
      Pattern.compile("\\*|" + Keyspace.SERVICES + "|[a-z][a-z0-9_-]{0,62}\\*?");
  private static final Pattern HASH = Pattern.compile("[0-9a-fA-F]{64}");

  public AccessGrant {
    keyspaces = List.copyOf(keyspaces);
  }

  /**
   * Reads the fields of a line.
   *
   * @throws IllegalArgumentException with a text that repeats no field, since one may be a token
   */
  public static AccessGrant of(
      String name, String role, String keyspaces, String hash, Optional<String> until) {
    if (name.startsWith(AccessTokens.PREFIX))
      throw new IllegalArgumentException(
          "the name must not begin with " + AccessTokens.PREFIX + ", as a token does");
    Optional<String> fault = NAME.fault(name);
    if (fault.isPresent())
      throw new IllegalArgumentException(
          "the name must have 1 to 64 ASCII letters, digits, '.', '_', '@' and '-', and begin with a letter or digit, but it "
              + fault.get());
    List<String> patterns = keyspaces.equals(NONE) ? List.of() : List.of(keyspaces.split(",", -1));
    for (int i = 0; i < patterns.size(); i++)
      if (!KEYSPACE.matcher(patterns.get(i)).matches())
        throw new IllegalArgumentException(
            "the keyspaces must be names such as orders, orders*, _services or *, with commas and no"
                + " spaces between, or - for none, but number "
                + (i + 1)
                + " is not");
    if (!HASH.matcher(hash).matches())
      throw new IllegalArgumentException(
          "the hash must be the SHA-256 of the token as 64 hexadecimal digits, not the token");
    return new AccessGrant(
        name,
        AccessRole.parse(role),
        patterns,
        hash.toLowerCase(Locale.ROOT),
        until.map(AccessGrant::moment));
  }

  static AccessGrant parse(String line) {
    String[] fields = line.split("\\s+");
    if (fields.length < 4 || fields.length > 5)
      throw new IllegalArgumentException(
          "a line must have the fields NAME ROLE KEYSPACES SHA256 [UNTIL], as moot token prints it, but this one has "
              + fields.length);
    return of(
        fields[0],
        fields[1],
        fields[2],
        fields[3],
        fields.length == 5 ? Optional.of(fields[4]) : Optional.empty());
  }

  private static Instant moment(String text) {
    try {
      return text.contains("T")
          ? OffsetDateTime.parse(text).toInstant()
          : LocalDate.parse(text).atStartOfDay().toInstant(ZoneOffset.UTC);
    } catch (DateTimeParseException invalid) {
      throw new IllegalArgumentException(
          "the expiry must be a date such as 2030-01-31, or a time such as 2030-01-31T12:00:00Z");
    }
  }

  /** Returns the line for an access file. */
  public String line() {
    String patterns = keyspaces.isEmpty() ? NONE : String.join(",", keyspaces);
    return String.join(" ", name, role.label(), patterns, hash)
        + until.map(end -> " " + end).orElse("");
  }

  boolean allows(AccessRole needed, String keyspace) {
    if (!role.includes(needed)) return false;
    for (String pattern : keyspaces) {
      boolean matches =
          pattern.endsWith(ALL)
              ? keyspace.regionMatches(0, pattern, 0, pattern.length() - 1)
              : keyspace.equals(pattern);
      if (matches) return true;
    }
    return false;
  }
}
