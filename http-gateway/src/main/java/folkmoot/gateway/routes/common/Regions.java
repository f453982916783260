package folkmoot.gateway.routes.common;

import static folkmoot.gateway.routes.common.Responses.header;

import folkmoot.gateway.KeyspaceCache;
import folkmoot.protocol.TextRule;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * The parameter {@code region}: replicas there are preferred, and nothing depends on them. Whoever
 * names a region is told which one served: nobody can say of a region where all is silent whether
 * it is misspelt or down.
 *
 * @param self the id of this node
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
    SortedSet<String> regions = new TreeSet<>();
    for (String node : nodes.get().split(", ")) directory.regionOf(node).ifPresent(regions::add);
    return regions.isEmpty()
        ? response
        : response.addHeader(header(HEADER, String.join(", ", regions)));
  }
}
