package folkmoot.protocol.entity;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import java.util.Collections;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Names the indexes that every turn of a type must write in one partition.
 *
 * @param version of the code that has last added a name or taken one off
 * @param built the names whose entries are complete
 * @param isWalked true if a walk has seen all records since the names have changed
 * @param restoreVersion that of {@link EntityKeys#PAUSED} at the end of that walk. A restore
 *     changes it, and may bring records without entries
 */
public record IndexList(
    int version,
    SortedSet<String> names,
    SortedSet<String> built,
    boolean isWalked,
    long restoreVersion) {
  public static final IndexList NONE = new IndexList(0, new TreeSet<>(), new TreeSet<>(), true, 0);

  public IndexList {
    names = Collections.unmodifiableSortedSet(new TreeSet<>(names));
    built = Collections.unmodifiableSortedSet(new TreeSet<>(built));
  }

  /** Returns the list with other names. The indexes that stay serve on. */
  public IndexList with(int codeVersion, Set<String> others) {
    SortedSet<String> stillBuilt = new TreeSet<>(built);
    stillBuilt.retainAll(others);
    return new IndexList(codeVersion, new TreeSet<>(others), stillBuilt, false, restoreVersion);
  }

  /** Returns the list without the names that some code lacks. */
  public IndexList within(int codeVersion, Set<String> ofCode) {
    SortedSet<String> common = new TreeSet<>(names);
    common.retainAll(ofCode);
    return with(codeVersion, common);
  }

  public boolean needsWalk(long pausedVersion) {
    return !isWalked || (!names.isEmpty() && pausedVersion != restoreVersion);
  }

  public IndexList walked(long pausedVersion) {
    return new IndexList(version, names, names, true, pausedVersion);
  }

  public byte[] encode() {
    ByteWriter into = new ByteWriter().number(version).number(names.size());
    names.forEach(into::text);
    into.number(built.size());
    built.forEach(into::text);
    return into.flag(isWalked).number(restoreVersion).toBytes();
  }

  /** Takes no bytes for a key that is absent. */
  public static IndexList decode(byte[] bytes) {
    return bytes.length == 0
        ? NONE
        : ByteReader.readAll(
            bytes,
            from ->
                new IndexList(
                    from.smallNumber(),
                    new TreeSet<>(from.list(from::text)),
                    new TreeSet<>(from.list(from::text)),
                    from.flag(),
                    from.number()));
  }
}
