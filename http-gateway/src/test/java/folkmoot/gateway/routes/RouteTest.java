package folkmoot.gateway.routes;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.routes.common.Right;
import folkmoot.gateway.routes.common.Route;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RouteTest {
  private static final Set<Route> ROUTES = EnumSet.complementOf(EnumSet.of(Route.OTHER));

  /** If a path matches two templates, each filled from the other gives the same such path. */
  @Test
  void eachTemplateMatchesItsOwnRouteAndNoPathMatchesTwo() {
    for (Route route : ROUTES)
      for (Route other : ROUTES) {
        String path = filled(route, other);
        assertThat(Route.of(route.methods().split(",", -1)[0], path)).as(path).isEqualTo(route);
      }
  }

  /** Returns a path of a route, whose variables have the words of another where it has some. */
  private static String filled(Route route, Route other) {
    String[] segments = route.template().split("/", -1);
    String[] words =
        other
            .template()
            .replaceAll("\\{\\w+}", "x")
            .split("/", route.has(Route.Trait.TAKES_REST) ? segments.length : -1);
    for (int i = 0; i < segments.length; i++)
      if (segments[i].startsWith("{"))
        segments[i] = i < words.length && !words[i].isEmpty() ? words[i] : "x";
    return String.join("/", segments);
  }

  @ParameterizedTest
  @CsvSource({
    "'', OTHER",
    "other, OTHER",
    "//, OTHER",
    "/status/, OTHER",
    "/statuses, OTHER",
    "/key, OTHER",
    "/key/, KEY",
    "/key/a/b, KEY",
    "/v1/faults/a/, FAULT",
    "/v1/keyspaces//keys/, KEYSPACE_KEY",
    "/v1/keyspaces/a/keys/b%2Fincrement, KEYSPACE_KEY",
    "/v1/keyspaces/a/keys/b/c, OTHER",
    "/v1/cluster/nodes/, OTHER",
    "/v1/cluster/nodes//disk, OTHER"
  })
  void anOddPathHasItsRoute(String path, Route route) {
    assertThat(Route.of(path)).isEqualTo(route);
  }

  @Test
  void whatOnlyAnAdministratorOfTheClusterMayDoIsNotForEveryWebPage() {
    assertThat(ROUTES)
        .filteredOn(
            route -> route.right() == Right.CLUSTER_ADMIN || route.right() == Right.MEMBERSHIP)
        .isNotEmpty()
        .allMatch(route -> route.has(Route.Trait.OPERATES_CLUSTER));
  }
}
