package folkmoot.gateway.routes.common;

import static folkmoot.gateway.routes.common.Responses.header;

import folkmoot.gateway.KeyspaceCache;
import folkmoot.protocol.TextRule;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * The parameter {@code region}: replicas there are preferred, and nothing depends on them. Whoever
 * names a region is told which one served, and is warned if no member is there.
 */
public record Regions(KeyspaceCache directory) {
  /** Of the region of each node that served. */
  static final String HEADER = "X-Served-Region";

  private static final TextRule NAME = new TextRule("[A-Za-z0-9]", "[A-Za-z0-9._-]", 64);

  static String parse(String text) throws BadRequest {
    Optional<String> fault = NAME.fault(text);
    if (fault.isEmpty()) return text;
    throw BadRequest.bad(
        "region must be letters, digits, '.', '_' and '-', at most 64, beginning with a letter or"
            + " a digit, but it "
            + fault.get(),
        "invalid_region");
  }

  /** The answer with where it was given, if a region was wanted. */
  public HttpResponse told(Optional<String> wanted, HttpResponse response) {
    Optional<String> nodes = response.getHeader("X-Served-By").map(HttpHeader::value);
    if (wanted.isEmpty() || nodes.isEmpty()) return response;
    Set<String> regions = new TreeSet<>();
    for (String node : nodes.get().split(", ", -1))
      directory.regionOf(node).ifPresent(regions::add);
    HttpResponse told =
        regions.isEmpty()
            ? response
            : response.addHeader(header(HEADER, String.join(", ", regions)));
    return regions.contains(wanted.get()) || mayHaveMember(wanted.get())
        ? told
        : Warning.add(told, "No member is in the region " + wanted.get());
  }

  /** A member that this node has not heard yet may be there. */
  private boolean mayHaveMember(String region) {
    Set<String> members =
        directory
            .catalog()
            .flatMap(Catalog::topology)
            .<Set<String>>map(topology -> topology.nodes().keySet())
            .or(() ->
                directory
                    .find(Keyspace.DEFAULT)
                    .map(everywhere -> everywhere.groups().get(0).nodes()))
            .orElse(Set.of());
    return members.isEmpty()
        || members.stream()
            .anyMatch(node -> directory.regionOf(node).map(region::equals).orElse(true));
  }
}
