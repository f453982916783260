package folkmoot.deploy.docs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.yaml.snakeyaml.Yaml;

/** Adds the defaults of an OpenAPI file to requests, as a generated client does. */
final class OpenApiDefaults {
  private final JsonNode contract;
  private final SortedMap<String, List<JsonNode>> parameters = new TreeMap<>();
  private final SortedMap<String, JsonNode> bodies = new TreeMap<>();
  private final SortedSet<String> unsent = new TreeSet<>();

  OpenApiDefaults(String yaml) {
    contract = new ObjectMapper().valueToTree(new Yaml().load(yaml));
    for (Map.Entry<String, JsonNode> path : contract.get("paths").properties())
      for (Map.Entry<String, JsonNode> method : resolved(path.getValue()).properties())
        if (method.getValue().has("responses"))
          add(
              method.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey(),
              resolved(path.getValue()),
              method.getValue());
  }

  private void add(String operation, JsonNode ofPath, JsonNode ofMethod) {
    List<JsonNode> withDefault = new ArrayList<>();
    for (JsonNode owner : List.of(ofPath, ofMethod))
      for (JsonNode parameter : owner.path("parameters"))
        if (resolved(resolved(parameter).path("schema")).has("default"))
          withDefault.add(resolved(parameter));
    parameters.put(operation, withDefault);
    withDefault.forEach(parameter -> unsent.add(operation + " ?" + parameter.get("name").asText()));
    bodies.put(
        operation, resolved(ofMethod.path("requestBody")).at("/content/application~1json/schema"));
    list(operation + " ", bodies.get(operation));
  }

  private void list(String place, JsonNode given) {
    JsonNode schema = resolved(given);
    if (schema.has("default")) unsent.add(place);
    for (Map.Entry<String, JsonNode> field : schema.path("properties").properties())
      list(place + "/" + field.getKey(), field.getValue());
    if (schema.has("items")) list(place, schema.get("items"));
    for (String choice : List.of("oneOf", "anyOf", "allOf"))
      schema.path(choice).forEach(part -> list(place, part));
  }

  private JsonNode resolved(JsonNode node) {
    return node.has("$ref") ? resolved(contract.at(node.get("$ref").asText().substring(1))) : node;
  }

  /** Returns the defaults that no request has got yet, each with its operation. */
  List<String> unsent() {
    return List.copyOf(unsent);
  }

  /** Returns the operation of a request such as {@code GET /key/a?w=1}. */
  String operationOf(String request) {
    return parameters.keySet().stream()
        .filter(each -> request.matches(each.replaceAll("\\{\\w+}", "[^/?]+") + "(\\?.*)?"))
        .min(Comparator.comparing(each -> each.replaceAll("[^{]", "")))
        .orElseThrow(() -> new AssertionError("no operation is " + request));
  }

  String withQuery(String request) {
    String operation = operationOf(request);
    StringBuilder full = new StringBuilder(request);
    for (JsonNode parameter : parameters.get(operation)) {
      String name = parameter.get("name").asText();
      if (request.contains("?" + name + "=") || request.contains("&" + name + "=")) continue;
      full.append(full.indexOf("?") < 0 ? '?' : '&').append(name).append('=');
      full.append(resolved(parameter.get("schema")).get("default").asText());
      unsent.remove(operation + " ?" + name);
    }
    return full.toString();
  }

  JsonNode withFields(String request, JsonNode body) {
    JsonNode full = body.deepCopy();
    fill(operationOf(request) + " ", bodies.get(operationOf(request)), full);
    return full;
  }

  private void fill(String place, JsonNode given, JsonNode value) {
    JsonNode schema = resolved(given);
    if (value.isArray()) value.forEach(item -> fill(place, schema.path("items"), item));
    if (!(value instanceof ObjectNode object)) return;
    for (Map.Entry<String, JsonNode> field : schema.path("properties").properties()) {
      String name = field.getKey();
      if (object.has(name)) fill(place + "/" + name, field.getValue(), object.get(name));
      else if (resolved(field.getValue()).has("default")) {
        object.set(name, resolved(field.getValue()).get("default"));
        unsent.remove(place + "/" + name);
      }
    }
  }
}
