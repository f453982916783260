package folkmoot.deploy.command;

import folkmoot.client.transport.RetryRule;
import folkmoot.deploy.terminal.Failure;
import folkmoot.protocol.TextRule;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Lets a write of {@code moot} be repeated by a later command, after an unknown outcome. */
final class KeyOption {
  private static final TextRule KEY = new TextRule("[!-~]", "[!-~]", 255);

  @Option(
      names = "--key",
      paramLabel = "NAME",
      description =
          "The Idempotency-Key: a command with the same one gets the first answer, and changes nothing.")
  String key;

  /** Returns the headers with that of the key, if there is one. */
  Map<String, String> addTo(Map<String, String> headers) {
    if (key == null) return headers;
    Map<String, String> all = new HashMap<>(headers);
    all.put(RetryRule.KEY_HEADER, checked(key));
    return all;
  }

  static String checked(String key) {
    Optional<String> fault = KEY.fault(key);
    if (fault.isPresent())
      throw Failure.usage(
          "--key " + fault.get() + ": 1 to 255 visible ASCII characters are allowed");
    return key;
  }
}
