package folkmoot.gateway.routes.data;

import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Route;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.engine.Feature;
import java.util.List;
import java.util.Locale;

/** Which requests the engine of a keyspace offers; all others are refused. */
public final class Offers {
  private final EngineTypes types;

  public Offers(EngineTypes types) {
    this.types = types;
  }

  /** The strategy of a keyspace; refuses one that this release does not know. */
  public EngineType type(Keyspace keyspace) throws BadRequest {
    return types
        .of(keyspace)
        .orElseThrow(() ->
            new BadRequest(
                503,
                String.format(
                    Locale.ROOT,
                    "This node does not know the strategy \"%s\": install its plug-in, update the node, or ask another node",
                    keyspace.settings().strategy()),
                "unavailable"));
  }

  /** The feature that a request needs, if the engine offers it. */
  public static Feature require(EngineType type, Route route, String method) throws BadRequest {
    // A deletion of a range is a scan and a transaction.
    boolean deletesRange = route == Route.KEYS && method.equals("DELETE");
    if (deletesRange && type.features().containsAll(List.of(Feature.SCAN, Feature.TRANSACTION)))
      return Feature.TRANSACTION;
    for (Feature feature : Feature.values()) {
      boolean isAsked = route(feature) == route && method(feature).equals(method);
      if (isAsked && type.features().contains(feature)) return feature;
    }
    route.requireMethod(method);
    throw BadRequest.notOfferedBy(
        method + " " + route.template(),
        type.strategy(),
        type.features().stream()
            .map(feature -> method(feature) + " " + route(feature).template())
            .toList());
  }

  private static Route route(Feature feature) {
    return switch (feature) {
      case READ, PUT, DELETE -> Route.KEYSPACE_KEY;
      case INCREMENT -> Route.INCREMENT;
      case CRDT_OPERATION -> Route.OPS;
      case SCAN -> Route.KEYS;
      case REPLICAS -> Route.REPLICAS;
      case BATCH -> Route.BATCH;
      case TRANSACTION -> Route.TRANSACTION;
      case WATCH -> Route.WATCH;
    };
  }

  private static String method(Feature feature) {
    return switch (feature) {
      case READ, SCAN, REPLICAS, WATCH -> "GET";
      case PUT -> "PUT";
      case DELETE -> "DELETE";
      case INCREMENT, CRDT_OPERATION, BATCH, TRANSACTION -> "POST";
    };
  }
}
