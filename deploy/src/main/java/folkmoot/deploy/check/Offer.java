package folkmoot.deploy.check;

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
  /** Tells whether the keyspace takes this kind of request. */
  public boolean has(Feature feature) {
    return features.isEmpty() || features.contains(feature.label());
  }
}
