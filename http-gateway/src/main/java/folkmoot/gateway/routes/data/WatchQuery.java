package folkmoot.gateway.routes.data;

import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Keys;
import folkmoot.gateway.routes.common.Parameters;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.protocol.watch.Position;
import folkmoot.protocol.watch.WatchId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * What a request to watch asks for.
 *
 * @param seen what its client has seen; empty if it only wants what comes
 * @param deletions false if a watch of CRDT keys omits them
 */
record WatchQuery(String prefix, Optional<WatchId> seen, Duration timeout, boolean deletions) {
  private static final List<String> KNOWN = List.of("prefix", "from", "timeout", "deletions");
  private static final List<String> MERGING = List.of("prefix", "from", "timeout", "deletions");
  private static final String INVALID_FROM = "invalid_from";

  /**
   * @param groups those that keep the keyspace's data
   */
  static WatchQuery of(
      RequestInfo request,
      boolean isOfEntities,
      Set<String> groups,
      EventIds ids,
      GatewaySettings settings)
      throws BadRequest {
    String prefix = "";
    Optional<WatchId> from = Optional.empty();
    Duration timeout = settings.waits().defaultTimeout();
    for (Map.Entry<String, String> parameter : request.target().parameters().entrySet()) {
      if (isOfEntities && parameter.getKey().equals("entityType")) continue;
      Parameters.requireKnown(parameter.getKey(), KNOWN);
      String value = parameter.getValue();
      switch (parameter.getKey()) {
        case "prefix" -> prefix = value.isEmpty() ? value : Keys.requireIn("prefix", value);
        case "from" -> from = Optional.of(from(value, groups, ids));
        case "deletions" -> requireDeletions(value);
        default -> timeout = Parameters.timeout(value, settings.waits().maxTimeout());
      }
    }
    // A browser sends it to the address with which it began.
    if (request.lastEventId().isPresent())
      from =
          Optional.of(
              ids.read(request.lastEventId().get(), "Last-Event-ID", "invalid_last_event_id"));
    return new WatchQuery(prefix, from, timeout, true);
  }

  /** Reads a watch of CRDT keys. They have no log, so {@link #seen} only says that it resumes. */
  static WatchQuery ofMerging(RequestInfo request, GatewaySettings settings) throws BadRequest {
    String prefix = "";
    Duration timeout = settings.waits().defaultTimeout();
    boolean deletions = true;
    Optional<WatchId> seen = Optional.empty();
    if (request.lastEventId().isPresent())
      seen = resumed("Last-Event-ID", request.lastEventId().get());
    for (Map.Entry<String, String> parameter : request.target().parameters().entrySet()) {
      String name = parameter.getKey();
      if (!MERGING.contains(name))
        throw BadRequest.unknown("parameter \"" + name + "\"", "unknown_parameter", MERGING);
      String value = parameter.getValue();
      if (name.equals("prefix")) prefix = value.isEmpty() ? value : Keys.requireIn("prefix", value);
      else if (name.equals("from")) seen = resumed("from", value);
      else if (name.equals("deletions")) deletions = flag(value);
      else timeout = Parameters.timeout(value, settings.waits().maxTimeout());
    }
    return new WatchQuery(prefix, seen, timeout, deletions);
  }

  private static Optional<WatchId> resumed(String name, String id) throws BadRequest {
    if (id.equals(CrdtEvents.ID)) return Optional.of(WatchId.NOTHING);
    throw BadRequest.notOfferedBy(
        "A position in "
            + name
            + ", which needs a log (send the id "
            + CrdtEvents.ID
            + " or none),",
        "crdt",
        List.of());
  }

  private static boolean flag(String value) throws BadRequest {
    if (value.equals("true") || value.equals("false")) return value.equals("true");
    throw BadRequest.bad("deletions must be true or false", "invalid_parameter");
  }

  private static void requireDeletions(String value) throws BadRequest {
    if (!flag(value))
      throw BadRequest.bad(
          "deletions must be true: only a watch of CRDT keys can omit them", "invalid_parameter");
  }

  private static WatchId from(String text, Set<String> groups, EventIds ids) throws BadRequest {
    if (!text.matches("[0-9]{1,18}")) return ids.read(text, "from", INVALID_FROM);
    if (groups.size() > 1)
      throw BadRequest.bad(
          "from must be the id of an event: there are several partitions", INVALID_FROM);
    Position index = Position.behind(Long.parseLong(text));
    return new WatchId(new TreeMap<>(Map.of(groups.iterator().next(), index)));
  }
}
