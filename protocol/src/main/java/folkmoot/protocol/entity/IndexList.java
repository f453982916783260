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
 * @param code that has last replaced the list
 * @param built the names whose entries are complete
 * @param isWalked true if a walk has seen all records since the names have changed
 * @param restoreVersion that of {@link EntityKeys#PAUSED} at the end of that walk. A restore
 *     changes it, and may bring records without entries
 */
public record IndexList(
    CodeVersion code,
    SortedSet<String> names,
    SortedSet<String> built,
    boolean isWalked,
    long restoreVersion) {
  public static final IndexList NONE =
      new IndexList(CodeVersion.of(0), new TreeSet<>(), new TreeSet<>(), true, 0);

  public IndexList {
    names = Collections.unmodifiableSortedSet(new TreeSet<>(names));
    built = Collections.unmodifiableSortedSet(new TreeSet<>(built));
  }

  /**
   * Tells whether some code would give each state the values that it has. A migration may change
   * them, and older code cannot know whether newer code had one, unless that is compatible.
   */
  public boolean fits(OfferedCode offered) {
    return names.isEmpty()
        || (offered.lastMigrated() <= version() && code.compatibleWith() <= offered.version());
  }

  public int version() {
    return code.number();
  }

  /** Returns the list with other names. The indexes that stay serve on, if their values fit. */
  public IndexList with(OfferedCode code, Set<String> others) {
    SortedSet<String> stillBuilt = fits(code) ? new TreeSet<>(built) : new TreeSet<>();
    stillBuilt.retainAll(others);
    return new IndexList(code.code(), new TreeSet<>(others), stillBuilt, false, restoreVersion);
  }

  /** Returns the list without the names that some code lacks. */
  public IndexList within(OfferedCode code) {
    SortedSet<String> common = new TreeSet<>(names);
    common.retainAll(code.indexes());
    return with(code, common);
  }

  /** Returns the list whose entries are all in doubt, so that no index serves before a walk. */
  public IndexList unbuilt() {
    return new IndexList(code, names, new TreeSet<>(), false, restoreVersion);
  }

  public boolean needsWalk(long pausedVersion) {
    return !isWalked || (!names.isEmpty() && pausedVersion != restoreVersion);
  }

  public IndexList walked(long pausedVersion) {
    return new IndexList(code, names, names, true, pausedVersion);
  }

  public byte[] encode() {
    ByteWriter into = new ByteWriter().number(code.encode()).number(names.size());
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
                    CodeVersion.read(from),
                    new TreeSet<>(from.list(from::text)),
                    new TreeSet<>(from.list(from::text)),
                    from.flag(),
                    from.number()));
  }
}
