package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Holds what {@code docs/access.md} asks of one method of a route.
 *
 * @param need a cell of the table, such as "any token" or "write"
 */
record DocumentedRight(String method, String route, String need) {
  private static final List<String> ROLES = List.of("read", "write", "admin");

  /** Returns one for each method of each route that the gateway has. */
  static List<DocumentedRight> ofAllRoutes() throws IOException, ReflectiveOperationException {
    Map<String, String[]> rows = new TreeMap<>();
    for (String line : Files.readAllLines(Path.of("../docs/access.md"))) {
      if (!line.startsWith("| `/")) continue;
      String[] cells =
          line.replace("`", "").replace("…", "/v1/keyspaces/{keyspace}").split(" *\\| *", -1);
      for (String route : cells[1].split(", ")) rows.put(route, cells);
    }
    List<DocumentedRight> rights =
        new ArrayList<>(List.of(new DocumentedRight("GET", "/nowhere", "any token")));
    for (Object route : Class.forName("folkmoot.gateway.routes.common.Route").getEnumConstants()) {
      String template = text(route, "template");
      if (template.equals("other")) continue;
      assertThat(rows.keySet()).as("routes in docs/access.md").contains(template);
      for (String method : text(route, "methods").split(", "))
        rights.add(
            new DocumentedRight(
                method,
                template,
                method.equals("OPTIONS")
                    ? "no token"
                    : rows.get(template)[method.matches("GET|HEAD") ? 2 : 3]));
    }
    return rights;
  }

  private static String text(Object route, String name) throws ReflectiveOperationException {
    Field field = route.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return (String) field.get(route);
  }

  /** Returns a path of the route, in the keyspace {@code orders}. */
  String path() {
    return route
        .replace("{keyspace}", "orders")
        .replace("{file}", "app.js")
        .replaceAll("\\{\\w+}", "x");
  }

  /**
   * Returns the status that refuses a token, if one does. A valid token is {@code ROLE:KEYSPACE}.
   */
  Optional<Integer> refusalOf(String token) {
    if (need.equals("no token")) return Optional.empty();
    String[] grant = token.split(":");
    if (grant.length < 2) return Optional.of(401);
    if (need.equals("any token")) return Optional.empty();
    String role = need.replace(" in *", "");
    assertThat(role).isIn(ROLES);
    boolean hasKeyspace = grant[1].equals("*") || role.equals(need) && grant[1].equals(keyspace());
    return hasKeyspace && ROLES.indexOf(grant[0]) >= ROLES.indexOf(role)
        ? Optional.empty()
        : Optional.of(403);
  }

  private String keyspace() {
    if (route.startsWith("/key/")) return "default";
    return route.startsWith("/v1/keyspaces") ? "orders" : "_services";
  }
}
