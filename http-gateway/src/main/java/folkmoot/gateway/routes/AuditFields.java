package folkmoot.gateway.routes;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.gateway.json.InvalidJson;
import folkmoot.gateway.json.JsonReader;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.Route;
import folkmoot.protocol.access.AccessTokens;
import java.net.URLEncoder;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Writes the fields by which a line of the audit log names an act and its target. Only the
 * parameters and fields that are listed here are written with their values, since others may hold
 * data.
 */
final class AuditFields {
  private static final Pattern PARAMETERS =
      Pattern.compile(
          "partition|mode|versions|purpose|cut|step|name|load|page|node|records|hash|force"
              + "|keyspace|deep|erase|stateVersion|positions|formerPartitions|inherited|reset");

  /** A name of another form may be a secret that a client has put into the query by mistake. */
  private static final Pattern OTHER_PARAMETER = Pattern.compile("[a-z][a-zA-Z_-]{0,19}");

  private static final Pattern BODY_FIELDS =
      Pattern.compile(
          "strategy|content|replicas|partitions|partitionBy|members|w|r|conflicts|nodeId|diskId"
              + "|lost|preview|kind|groups|oneWay|durationSeconds|probability|delayMs|jitterMs"
              + "|mode|bitsPerSecond|as|cut|version|except|keepPositions");

  /** The bodies of these routes are no data, like those of the routes about the system. */
  private static final Set<Route> WITH_PLAIN_BODY =
      Set.of(Route.SAGA_RESOLVE, Route.CUT_RENEWAL, Route.CUT_END, Route.ENTITY_PIN);

  private static final int MAX_OTHER_PARAMETERS = 4;
  private static final int HASH_DIGITS = 32;

  private AuditFields() {}

  /** Keeps what the line of a request must say of its body. */
  static void noteBody(RequestInfo request, Body body, int maxDepth) {
    Route route = request.route();
    if (request.clearance().bearer().isEmpty()
        || (route.isAboutData() && !WITH_PLAIN_BODY.contains(route))
        || !(body instanceof Body.Whole whole)) return;
    StringBuilder fields = new StringBuilder();
    listedFields(whole.bytes(), maxDepth)
        .forEach((name, value) -> fields.append(" body.").append(name).append('=').append(value));
    request.clearance().noteBodyFields(fields.toString());
  }

  /** Returns none of a body that is no JSON object: its route refuses it. */
  private static Map<String, String> listedFields(byte[] text, int maxDepth) {
    Map<String, String> fields = new TreeMap<>();
    try {
      JsonReader.requireValue(text, maxDepth);
      JsonReader reader = new JsonReader(text, maxDepth);
      reader.require('{');
      do {
        String name = reader.string();
        reader.require(':');
        String value = value(reader, text);
        if (BODY_FIELDS.matcher(name).matches())
          fields.put(name, word(value).replace("%2C", ",").replace("%5B", "[").replace("%5D", "]"));
      } while (reader.skipIf(','));
      return fields;
    } catch (InvalidJson invalid) {
      return Map.of();
    }
  }

  private static String value(JsonReader reader, byte[] text) throws InvalidJson {
    int start = reader.offset();
    if (text[start] == '"') return reader.string();
    reader.skipValue();
    return new String(text, start, reader.offset() - start, UTF_8).replaceAll("[\\s\"]", "");
  }

  /** Shortens each segment by itself, so that a long id does not cut off what follows it. */
  static String path(RequestInfo request) {
    String[] template = request.route().template().split("/", -1);
    String[] segments = request.target().path().split("/", template.length);
    for (int at = 0; at < segments.length; at++)
      segments[at] = template[at].equals("{key}") ? "-" : word(segments[at]);
    return " path=" + String.join("/", segments);
  }

  /** Returns the fields for the query and the body, each after a space. */
  static String details(RequestInfo request) {
    StringBuilder fields = new StringBuilder();
    Map<String, String> parameters = parameters(request);
    int others = 0;
    for (Map.Entry<String, String> each : parameters.entrySet()) {
      String name = each.getKey();
      if (PARAMETERS.matcher(name).matches())
        fields.append(" query.").append(name).append('=').append(word(each.getValue()));
      else if (OTHER_PARAMETER.matcher(name).matches()
          && !name.equals("timeout")
          && !name.equals("internal")
          && ++others <= MAX_OTHER_PARAMETERS) fields.append(" query.").append(name).append("=-");
    }
    fields.append(request.clearance().bodyFields());
    // A command is audited only as an internal one.
    if (request.route() == Route.ENTITY_COMMAND) fields.append(" internal=true");
    return fields.toString();
  }

  static Map<String, String> parameters(RequestInfo request) {
    try {
      return request.target().parameters();
    } catch (BadRequest refusedByItsRoute) {
      return Map.of();
    }
  }

  /**
   * Encodes the text of a client, so that it can forge neither a line nor a field. A long one ends
   * in a tilde, which no encoded text has, and a hash of the whole.
   */
  static String word(String text) {
    String start = BadRequest.brief(text);
    String encoded = URLEncoder.encode(start, UTF_8).replace("%2F", "/");
    return start.equals(text)
        ? encoded
        : encoded + "~" + AccessTokens.hash(text).substring(0, HASH_DIGITS);
  }
}
