package folkmoot.node.quorum;

import folkmoot.protocol.quorum.Dot;
import folkmoot.protocol.quorum.KeyState;
import folkmoot.protocol.quorum.KeyState.Fields;
import folkmoot.protocol.quorum.KeyState.Latest;
import folkmoot.protocol.quorum.KeyState.Siblings;
import folkmoot.protocol.quorum.Version;
import java.util.SortedMap;
import java.util.TreeMap;

/** Measures and removes the values in the state of a key. */
final class StateValues {
  private StateValues() {}

  static int bytes(KeyState state) {
    if (state instanceof Fields fields)
      return fields.fields().entrySet().stream()
          .mapToInt(field -> field.getKey().length() + bytes(field.getValue()))
          .sum();
    if (state instanceof Siblings siblings)
      return siblings.versions().values().stream().mapToInt(each -> each.value().length).sum();
    return state instanceof Latest latest
        ? latest.version().map(version -> version.value().length).orElse(0)
        : 0;
  }

  /** Returns a state of the same outline whose values have no bytes. It must not be merged. */
  static KeyState emptied(KeyState state) {
    if (state instanceof Fields object) {
      SortedMap<String, Siblings> fields = new TreeMap<>(object.fields());
      fields.replaceAll((name, field) -> (Siblings) emptied(field));
      return new Fields(fields, object.past());
    }
    if (state instanceof Siblings siblings) {
      SortedMap<Dot, Version> versions = new TreeMap<>(siblings.versions());
      versions.replaceAll((dot, version) -> emptied(version));
      return new Siblings(versions, siblings.past());
    }
    return state instanceof Latest latest
        ? new Latest(
            latest.timeMicros(),
            latest.dot(),
            latest.replaced(),
            latest.version().map(StateValues::emptied))
        : state;
  }

  private static Version emptied(Version version) {
    return new Version(version.timeMicros(), new byte[0], version.expiresMicros());
  }
}
