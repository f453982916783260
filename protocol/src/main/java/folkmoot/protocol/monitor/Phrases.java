package folkmoot.protocol.monitor;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Writes the parts of sentences that alerts, summaries and runbooks share. */
final class Phrases {
  private static final int MAX_NAMED = 5;

  private Phrases() {}

  /** Writes "a", "a and b", "a, b and c", or the first five and the number of the others. */
  static String list(Collection<String> items) {
    List<String> named = new ArrayList<>(items.stream().limit(MAX_NAMED).toList());
    if (items.size() > MAX_NAMED) named.add((items.size() - MAX_NAMED) + " more");
    if (named.size() < 2) return String.join("", named);
    String last = named.removeLast();
    return String.join(", ", named) + " and " + last;
  }

  /** Writes a number, with one decimal if it is below ten. */
  static String number(double value) {
    return value >= 10 || value == Math.rint(value)
        ? Long.toString(Math.round(value))
        : Double.toString(Math.round(value * 10) / 10.0);
  }

  static String yetToMove(int groups) {
    return groups + (groups == 1 ? " group has" : " groups have") + " yet to move.";
  }

  static String cannotMove(List<String> groups) {
    return "Too few copies or nodes are left to move " + list(groups) + ".";
  }
}
