package folkmoot.workflow.run;

/**
 * Reads the paths of entries. {@code 3} is the third call of a run, {@code 3.0/1} the first call in
 * the first branch of it, and {@code 3#17/1} the first call in its round 17.
 */
public final class Paths {
  private Paths() {}

  static String ofBranch(String parallel, int branch) {
    return parallel + "." + branch + "/";
  }

  static String ofRound(Entry loop) {
    return loop.path() + "#" + loop.round() + "/";
  }

  /** Tells whether a call is another one, or can only have been made after that has ended. */
  public static boolean isFrom(String first, String path) {
    String[] firsts = first.split("/", -1);
    String[] parts = path.split("/", -1);
    for (int depth = 0; depth < Math.min(firsts.length, parts.length); depth++) {
      if (firsts[depth].equals(parts[depth])) continue;
      int order = Integer.compare(position(parts[depth]), position(firsts[depth]));
      return order > 0 || (order == 0 && depth == firsts.length - 1);
    }
    return true;
  }

  private static int position(String part) {
    return Integer.parseInt(part.split("[.#]", -1)[0]);
  }
}
