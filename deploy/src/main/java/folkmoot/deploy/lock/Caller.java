package folkmoot.deploy.lock;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the caller has given to {@code moot}, as the launcher has kept it on Linux.
 *
 * @param environment the entries {@code NAME=value}, with one character for each byte
 * @param descriptors the numbers of the open files
 */
record Caller(List<String> environment, Set<Integer> descriptors) {
  private static final String PREFIX = "MOOT_CALLER_";

  static Optional<Caller> of(Map<String, String> variables) {
    String numbers = variables.getOrDefault(PREFIX + "FDS", "").strip();
    if (numbers.isEmpty()) return Optional.empty();
    StringBuilder base64 = new StringBuilder();
    for (int part = 1; variables.containsKey(PREFIX + part); part++)
      base64.append(variables.get(PREFIX + part));
    String entries = new String(Base64.getDecoder().decode(base64.toString()), ISO_8859_1);
    return Optional.of(
        new Caller(
            Stream.of(entries.split("\0")).filter(entry -> !entry.isEmpty()).toList(),
            Stream.of(numbers.split(" ")).map(Integer::valueOf).collect(Collectors.toSet())));
  }

  /** Returns the same with one more variable. */
  Caller with(String name, String value) {
    List<String> entries = new ArrayList<>(environment);
    entries.removeIf(entry -> entry.startsWith(name + "="));
    entries.add(name + "=" + value);
    return new Caller(entries, descriptors);
  }
}
