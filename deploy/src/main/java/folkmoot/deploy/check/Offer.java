package folkmoot.deploy.check;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.protocol.engine.Feature;
import java.util.List;

/**
 * Lists what the strategy of a keyspace lets clients do.
 *
 * @param levels the read levels, the strictest first
 * @param features the labels of its features; none if the node does not say, and then all are
 *     offered
 */
public record Offer(List<String> levels, List<String> features) {
  /** Returns the offer in the description of a keyspace. */
  static Offer of(JsonNode description) {
    return new Offer(texts(description.path("readLevels")), texts(description.path("features")));
  }

  private static List<String> texts(JsonNode array) {
    return array.valueStream().map(JsonNode::asText).toList();
  }

  /** Tells whether the keyspace takes this kind of request. */
  public boolean has(Feature feature) {
    return features.isEmpty() || features.contains(feature.label());
  }
}
