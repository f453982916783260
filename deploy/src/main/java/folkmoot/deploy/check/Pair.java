package folkmoot.deploy.check;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import folkmoot.protocol.checker.Outcome;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A pair is two keys that one batch sets to the same value. A history has it as one key, so a read
 * that shows half of a batch has found what nobody wrote.
 *
 * @param name what both keys begin with
 * @param mainKey the key whose partition and versions the pair has in a history
 */
record Pair(String name, String mainKey) {
  private static final String TORN_SCAN = "mixed: ";
  private static final String TORN_TRANSACTION = "mixed in a transaction: ";
  private static final ObjectMapper JSON = new ObjectMapper();

  /** Returns a pair whose main key is the first of a page if the number is even, else the last. */
  static Pair of(String prefix, int number) {
    String name = prefix + "pair-" + number + "-";
    return new Pair(name, name + (number % 2 == 0 ? "a" : "b"));
  }

  List<String> keys() {
    return List.of(name + "a", name + "b");
  }

  /** Returns what a scan or a transaction has seen, from the keys that it has found. */
  Outcome seen(ArrayNode items, boolean isTransaction) {
    if (items.isEmpty()) return Outcome.ABSENT;
    JsonNode value = items.get(0).path("value");
    if (items.size() == 2 && value.equals(items.get(1).path("value")))
      return Outcome.saw(value.toString());
    return Outcome.saw((isTransaction ? TORN_TRANSACTION : TORN_SCAN) + items);
  }

  /**
   * Replaces the mixture that a scan has seen by what it has seen of the main key. Any other
   * outcome stays, and so does a page with a foreign or a repeated key.
   */
  Outcome withoutMixtureOfScan(Outcome outcome) {
    String seen = outcome instanceof Outcome.Saw saw ? saw.value().orElse("") : "";
    if (!seen.startsWith(TORN_SCAN)) return outcome;
    SortedMap<String, Outcome> byKey = new TreeMap<>();
    for (JsonNode item : parse(seen.substring(TORN_SCAN.length()))) {
      String key = item.path("key").asText();
      if (!keys().contains(key) || byKey.containsKey(key)) return outcome;
      byKey.put(key, Outcome.saw(item.path("value").toString()));
    }
    return byKey.getOrDefault(mainKey, Outcome.ABSENT);
  }

  private static JsonNode parse(String items) {
    try {
      return JSON.readTree(items);
    } catch (JsonProcessingException malformed) {
      throw new UncheckedIOException(malformed);
    }
  }
}
