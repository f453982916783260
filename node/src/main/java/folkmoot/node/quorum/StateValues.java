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
    return switch (state) {
      case Fields fields ->
          fields.fields().entrySet().stream()
              .mapToInt(field -> field.getKey().length() + bytes(field.getValue()))
              .sum();
      case Siblings siblings ->
          siblings.versions().values().stream().mapToInt(each -> each.value().length).sum();
      case Latest latest -> latest.version().map(version -> version.value().length).orElse(0);
      case KeyState.Nothing _ -> 0;
    };
  }

  /** Returns a state of the same outline whose values have no bytes. It must not be merged. */
  static KeyState emptied(KeyState state) {
    return switch (state) {
      case Fields object -> {
        SortedMap<String, Siblings> fields = new TreeMap<>(object.fields());
        fields.replaceAll((name, field) -> (Siblings) emptied(field));
        yield new Fields(fields, object.past());
      }
      case Siblings siblings -> {
        SortedMap<Dot, Version> versions = new TreeMap<>(siblings.versions());
        versions.replaceAll((dot, version) -> emptied(version));
        yield new Siblings(versions, siblings.past());
      }
      case Latest latest ->
          new Latest(
              latest.timeMicros(),
              latest.dot(),
              latest.replaced(),
              latest.version().map(StateValues::emptied));
      case KeyState.Nothing _ -> state;
    };
  }

  private static Version emptied(Version version) {
    return new Version(version.timeMicros(), new byte[0], version.expiresMicros());
  }
}
