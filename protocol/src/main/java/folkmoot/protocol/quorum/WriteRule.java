package folkmoot.protocol.quorum;

import folkmoot.protocol.quorum.KeyState.Latest;
import folkmoot.protocol.quorum.KeyState.Siblings;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Decides what a write makes of the state of its key at the coordinator. */
@FunctionalInterface
public interface WriteRule {
  /**
   * @param own the state until now; empty if the coordinator keeps nothing of the key
   * @param seen the writes that the coordinator has seen, of any key
   */
  KeyState apply(ConflictPolicy policy, Optional<KeyState> own, SeenWrites seen, Write write);

  /** A version goes if the client has read that very version. */
  static WriteRule exact() {
    return (policy, own, seen, write) -> {
      Optional<Version> version =
          write.value().map(value -> new Version(write.timeMicros(), value, write.expiresMicros()));
      if (policy == ConflictPolicy.LWW) {
        Optional<Dot> replaced = own.map(state -> ((Latest) state).dot());
        return new Latest(write.timeMicros(), write.dot(), replaced, version);
      }
      Siblings before =
          own.map(Siblings.class::cast)
              .orElseGet(() -> new Siblings(new TreeMap<>(), seen.prefix()));
      VersionVector read = write.context().map(ReadContext::past).orElse(before.past());
      SortedMap<Dot, Version> versions = new TreeMap<>(before.versions());
      versions.keySet().removeIf(read::covers);
      // A repetition takes the place of the first attempt: no value is lost by that.
      version.ifPresent(next -> versions.values().removeIf(next::hasValueOf));
      version.ifPresent(next -> versions.put(write.dot(), next));
      return new Siblings(versions, before.past().with(read).with(write.dot()));
    };
  }
}
