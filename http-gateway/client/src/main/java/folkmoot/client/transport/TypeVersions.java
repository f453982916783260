package folkmoot.client.transport;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes and reads the header in which a client names its versions of entity types, as in {@code
 * seat=3:2,show=1}. The number after a colon is the lowest compatible version. The header is no
 * part of a digest.
 */
public final class TypeVersions {
  public static final String HEADER = "X-Type-Versions";

  /** They take less than 2 KiB, which proxies allow. */
  private static final int MAX_TYPES = 22;

  private static final Pattern ENTRY =
      Pattern.compile("\\s*([a-z0-9-]{1,64})=([1-9][0-9]{0,9})(?::([1-9][0-9]{0,9}))?\\s*");

  /** Names the code of one type. */
  public record Version(int number, int compatibleWith) {}

  private TypeVersions() {}

  public static String entry(String type, int version, int compatibleWith) {
    return type + "=" + version + (compatibleWith < version ? ":" + compatibleWith : "");
  }

  /** Joins the entries of several calls. It skips empty ones, and types with two versions. */
  public static String join(Stream<String> entries) {
    Map<String, String> byType = new LinkedHashMap<>();
    entries
        .filter(entry -> !entry.isEmpty())
        .distinct()
        .forEach(entry ->
            byType.merge(entry.substring(0, entry.indexOf('=')), entry, (one, other) -> ""));
    return byType.values().stream()
        .filter(entry -> !entry.isEmpty())
        .limit(MAX_TYPES)
        .collect(Collectors.joining(","));
  }

  /**
   * Returns the versions by the names of their types.
   *
   * @throws IllegalArgumentException if an entry is malformed
   */
  public static Map<String, Version> read(String header) {
    if (header.isEmpty()) return Map.of();
    Map<String, Version> versions = new HashMap<>();
    for (String entry : header.split(",", -1)) {
      Matcher fields = ENTRY.matcher(entry);
      if (!fields.matches()) throw new IllegalArgumentException("a malformed entry");
      int number = Integer.parseInt(fields.group(2));
      versions.put(
          fields.group(1),
          new Version(
              number, fields.group(3) == null ? number : Integer.parseInt(fields.group(3))));
    }
    return Map.copyOf(versions);
  }
}
