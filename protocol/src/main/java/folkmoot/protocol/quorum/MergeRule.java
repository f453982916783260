package folkmoot.protocol.quorum;

import folkmoot.protocol.quorum.KeyState.Fields;
import folkmoot.protocol.quorum.KeyState.Latest;
import folkmoot.protocol.quorum.KeyState.Nothing;
import folkmoot.protocol.quorum.KeyState.Siblings;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Decides what a replica keeps of a key when it is told the state of another one. */
@FunctionalInterface
public interface MergeRule {
  /**
   * @param own the state until now; empty if the replica keeps nothing of the key
   * @param seen the writes that the replica has seen, of any key
   * @return the state from now on
   */
  Optional<KeyState> merge(Optional<KeyState> own, KeyState other, SeenWrites seen);

  /** Drops the versions that either replica has replaced, and those that were seen before. */
  static MergeRule join() {
    return (own, other, seen) -> {
      KeyState mine = own.orElseGet(() -> new Nothing(VersionVector.EMPTY));
      if (mine instanceof Latest || other instanceof Latest) return latest(mine, other, seen);
      if (mine instanceof Fields || other instanceof Fields) {
        Fields merged = fields(fields(mine), fields(other), seen);
        boolean isOld =
            own.isEmpty()
                && merged.isDeleted()
                && (other instanceof Nothing || seen.prefix().covers(merged.reach()));
        return isOld ? Optional.empty() : Optional.of(merged);
      }
      Siblings merged = siblings(siblings(mine), siblings(other), seen);
      boolean isOld =
          own.isEmpty()
              && merged.isDeleted()
              && (other instanceof Nothing || seen.prefix().covers(merged.past()));
      return isOld ? Optional.empty() : Optional.of(merged);
    };
  }

  private static Optional<KeyState> latest(KeyState mine, KeyState other, SeenWrites seen) {
    if (other instanceof Latest theirs) {
      if (mine instanceof Latest own) return Optional.of(own.compareTo(theirs) < 0 ? theirs : own);
      return seen.has(theirs.dot()) ? Optional.empty() : Optional.of(theirs);
    }
    Latest own = (Latest) mine;
    boolean isReplaced = !own.isDeleted() && ((Nothing) other).seen().covers(own.dot());
    return isReplaced ? Optional.empty() : Optional.of(own);
  }

  private static Fields fields(KeyState state) {
    return state instanceof Nothing nothing ? Fields.empty(nothing.seen()) : (Fields) state;
  }

  private static Fields fields(Fields mine, Fields theirs, SeenWrites seen) {
    SortedMap<String, Siblings> fields = new TreeMap<>(mine.fields());
    fields.putAll(theirs.fields());
    fields.replaceAll((name, either) -> siblings(mine.field(name), theirs.field(name), seen));
    return new Fields(fields, mine.past().with(theirs.past()));
  }

  private static Siblings siblings(KeyState state) {
    return state instanceof Nothing nothing
        ? new Siblings(new TreeMap<>(), nothing.seen())
        : (Siblings) state;
  }

  private static Siblings siblings(Siblings mine, Siblings theirs, SeenWrites seen) {
    SortedMap<Dot, Version> versions = new TreeMap<>(mine.versions());
    versions
        .keySet()
        .removeIf(dot -> !theirs.versions().containsKey(dot) && theirs.past().covers(dot));
    theirs
        .versions()
        .forEach((dot, version) -> {
          if (!mine.past().covers(dot) && !seen.has(dot)) versions.put(dot, version);
        });
    return new Siblings(versions, mine.past().with(theirs.past()));
  }
}
