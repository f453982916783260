package folkmoot.node.crdt;

import folkmoot.crdt.ReplicaId;
import java.util.Locale;
import java.util.function.ToLongBiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Which chunk of a text: each is an entry of Distributed Data by itself, written by its author
 * alone, the last of each author's until it is full.
 *
 * @param generation of the key; Distributed Data never uses the name of a deleted entry again
 * @param index from 0
 */
record ChunkName(String group, String document, long generation, ReplicaId author, int index) {
  private static final String KIND = "chunk";
  private static final Pattern ID =
      Pattern.compile(KIND + "/([^/]+)/(.+)/[^/]+/-?\\d+/\\d+(?:/g(\\d+))?", Pattern.DOTALL);

  /**
   * Tells whether an entry is a chunk of a text that was deleted.
   *
   * @param generations gives the present generation by group and key
   */
  static boolean isDeleted(String id, ToLongBiFunction<String, String> generations) {
    Matcher parts = ID.matcher(id);
    if (!parts.matches()) return false;
    long generation = parts.group(3) == null ? 0 : Long.parseLong(parts.group(3));
    return generation < generations.applyAsLong(parts.group(1), parts.group(2));
  }

  /** With how all keys of Distributed Data begin that are chunks of texts of this group. */
  static String beginningOf(String group) {
    return KIND + "/" + group + "/";
  }

  /** Its key in Distributed Data. */
  String id() {
    return String.format(
        Locale.ROOT,
        "%s%s/%s/%d/%d%s",
        beginningOf(group),
        document,
        author.diskId(),
        author.incarnation(),
        index,
        generation == 0 ? "" : "/g" + generation);
  }
}
