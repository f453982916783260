package folkmoot.gateway.routes.common;

import java.util.Arrays;
import java.util.Objects;

/**
 * Finds the route of a path in a tree of the segments of all templates. A match allocates nothing.
 * Of two templates that match a path, it finds the one whose branch was added first.
 */
final class RouteTree {
  /** Stands for one segment of the templates that begin alike. */
  private static final class Branch {
    /** The text that the segment must have, or null for a variable. */
    final String word;

    Branch[] children = {};

    /** The route whose template ends here. */
    Route route = Route.OTHER;

    boolean takesRest;

    Branch(String word) {
      this.word = word;
    }

    Branch child(String segment) {
      String wanted = segment.startsWith("{") ? null : segment;
      for (Branch child : children) if (Objects.equals(child.word, wanted)) return child;
      children = Arrays.copyOf(children, children.length + 1);
      children[children.length - 1] = new Branch(wanted);
      return children[children.length - 1];
    }
  }

  private final Branch root = new Branch("");

  RouteTree(Route... routes) {
    for (Route route : routes) {
      if (route == Route.OTHER) continue;
      Branch branch = root;
      for (String segment : route.template().substring(1).split("/", -1))
        branch = branch.child(segment);
      branch.route = route;
      branch.takesRest = route.has(Route.Trait.TAKES_REST);
    }
  }

  /** Returns {@link Route#OTHER} if no template matches. */
  Route match(String path) {
    Route route = path.startsWith("/") ? match(root, path, 1) : Route.OTHER;
    boolean lacksSegment =
        route.has(Route.Trait.NO_EMPTY_SEGMENT) && (path.endsWith("/") || path.contains("//"));
    return lacksSegment ? Route.OTHER : route;
  }

  /** Matches the segments from an index on. A word that leads nowhere may still be a variable. */
  private static Route match(Branch parent, String path, int from) {
    for (Branch branch : parent.children) {
      if (branch.takesRest) return branch.route;
      int end = branch.word == null ? endOfSegment(path, from) : from + branch.word.length();
      boolean isLast = end == path.length();
      if (!isLast && (end > path.length() || path.charAt(end) != '/')) continue;
      if (branch.word != null && !path.startsWith(branch.word, from)) continue;
      Route route = isLast ? branch.route : match(branch, path, end + 1);
      if (route != Route.OTHER) return route;
    }
    return Route.OTHER;
  }

  private static int endOfSegment(String path, int from) {
    int slash = path.indexOf('/', from);
    return slash < 0 ? path.length() : slash;
  }
}
