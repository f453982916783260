package folkmoot.node.settings;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Finds names that are nearly those of settings. A node would start without such a setting. */
public final class Misspellings {
  /** A node or its launcher reads these. */
  private static final List<String> VARIABLES =
      List.of(
          """
          ACCESS_FILE ARCHIVE AVOID_LEADING BIND_HOST DATACENTER DATA_DIR FAULTS_ENABLED
          FOLKMOOT_ENV_FILE HOST INSECURE JAVA_OPTS JOIN LOG_FORMAT MAX_FORMAT MEMORY_LIMIT NODE_ID
          PEERS PLUGINS_DIR PORT READ_QUORUM REGION REMOTE_PORT REPLACE_AFTER SMALL_NODE SPARE_AFTER
          TLS_DIR TLS_PEER_NAME WRITE_QUORUM AWS_ACCESS_KEY_ID AWS_CA_BUNDLE AWS_ENDPOINT_URL
          AWS_REGION AWS_SECRET_ACCESS_KEY AWS_SESSION_TOKEN\
          """
              .split("\\s"));

  /** Platforms, compilers and scripts set these for their own purposes. */
  private static final Pattern OF_OTHERS = Pattern.compile("NODE_IP|CHOST|HOSTS|PORTS|.*\\d.*");

  private Misspellings() {}

  /**
   * Checks the names of environment variables. One that is not close to ours may be for a plug-in.
   *
   * @throws IllegalArgumentException that names the variable, but not its value
   */
  public static void refuseIn(Map<String, String> environment) {
    new TreeMap<>(environment)
        .forEach((name, value) -> {
          // For the Service folkmoot, Kubernetes sets FOLKMOOT_PORT to such a URL.
          if (VARIABLES.contains(name)
              || OF_OTHERS.matcher(name).matches()
              || value.startsWith("tcp://")) return;
          for (String known : VARIABLES)
            if (name.equals("FOLKMOOT_" + known)
                || areClose(name, known)
                || differInCase(name, known))
              throw new IllegalArgumentException(
                  "the variable "
                      + name
                      + " is no setting of a node: correct it if you mean "
                      + known
                      + ", and otherwise rename or unset it");
        });
  }

  /** Other programs use single words and the names of AWS in lower case. */
  private static boolean differInCase(String name, String known) {
    return name.equalsIgnoreCase(known) && known.contains("_") && !known.startsWith("AWS_");
  }

  /** Tells whether two names differ by at most one letter, or by two that are swapped. */
  static boolean areClose(String one, String other) {
    int shorter = Math.min(one.length(), other.length());
    int start = 0;
    while (start < shorter && one.charAt(start) == other.charAt(start)) start++;
    int end = 0;
    while (start + end < shorter
        && one.charAt(one.length() - 1 - end) == other.charAt(other.length() - 1 - end)) end++;
    String first = one.substring(start, one.length() - end);
    String second = other.substring(start, other.length() - end);
    return (first.length() <= 1 && second.length() <= 1)
        || (first.length() == 2 && second.equals(first.substring(1) + first.charAt(0)));
  }
}
