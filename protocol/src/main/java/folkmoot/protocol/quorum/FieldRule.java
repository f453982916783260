package folkmoot.protocol.quorum;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.protocol.data.JsonValue;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.quorum.KeyState.Fields;
import folkmoot.protocol.quorum.KeyState.Siblings;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Decides what a write makes of a JSON object whose fields merge.
 *
 * <p>A write joins its context only into the fields that it changes or removes. The coordinator may
 * lack a field that the client has read and left as it was; with the context in its past, that
 * field would be deleted everywhere.
 *
 * <p>The <em>past</em> of a field is a version vector of the writes that it has seen. The context
 * of a read is what all pasts have in common, plus a hash of each field, which shows later what the
 * client has changed.
 */
public interface FieldRule {
  FieldRule STANDARD = new FieldRule() {};

  /** The most fields of a request, and of an object after a write without a context. */
  int MAX_FIELDS = 128;

  /** The most fields after any write, and the most hashes in a context: it must fit a header. */
  int MAX_MERGED_FIELDS = 512;

  /** Returns the fields of a JSON object in canonical form; empty for any other value. */
  static Optional<SortedMap<String, byte[]>> parse(byte[] json) {
    return JsonValue.canonicalFields(json)
        .map(texts -> {
          SortedMap<String, byte[]> fields = new TreeMap<>();
          texts.forEach(
              (name, value) -> fields.put(new JsonValue.Text(name).text(), value.getBytes(UTF_8)));
          return fields;
        });
  }

  static byte[] object(SortedMap<String, byte[]> fields) {
    StringJoiner json = new StringJoiner(",", "{", "}");
    fields.forEach((name, value) -> json.add(name + ":" + new String(value, UTF_8)));
    return json.toString().getBytes(UTF_8);
  }

  /** Names a field with its value. */
  static long hash(String name, byte[] value) {
    return Digest.of(name.getBytes(UTF_8), value).high();
  }

  static List<Long> hashes(SortedMap<String, byte[]> fields) {
    return fields.entrySet().stream()
        .limit(MAX_MERGED_FIELDS)
        .map(field -> hash(field.getKey(), field.getValue()))
        .toList();
  }

  /** Tells whether a put changes a field, by the hashes of the fields that its client has read. */
  default boolean changes(String name, byte[] value, Set<Long> read) {
    return !read.contains(hash(name, value));
  }

  /** Returns the past of a field that a write changes or removes. */
  default VersionVector pastOfTouched(VersionVector own, VersionVector read) {
    return own.with(read);
  }

  /** Returns the past of a field that a write leaves alone. */
  default VersionVector pastOfUntouched(VersionVector own, VersionVector read) {
    return own;
  }

  /**
   * Returns the state after a write.
   *
   * @param own the state until now; empty if the coordinator keeps nothing of the key
   * @param seen the writes that the coordinator has seen, of any key
   */
  default Fields apply(Optional<KeyState> own, SeenWrites seen, Write write) {
    Fields stored = own.map(Fields.class::cast).orElseGet(() -> Fields.empty(seen.prefix()));
    Fields before = stored.at(write.wallMicros());
    // Each field has the effects of all that was seen, so removed fields need no entry for long.
    VersionVector here = seen.prefix().with(write.dot());
    if (write.value().isEmpty() && write.context().isEmpty())
      return Fields.empty(before.reach().with(here));
    VersionVector read = write.context().map(ReadContext::past).orElseGet(before::known);
    SortedMap<String, byte[]> sent =
        write.value().flatMap(FieldRule::parse).orElseGet(TreeMap::new);
    // The fields that the client has read are gone with the key, so it writes them all again.
    boolean isGone =
        stored.expiresMicros() <= write.wallMicros()
            || (before.isDeleted() && before.known().covers(read));
    Set<Long> asRead =
        new TreeSet<>(
            isGone || write.isPatch()
                ? List.of()
                : write.context().map(ReadContext::fields).orElseGet(() -> hashes(before.shown())));
    SortedSet<String> names = new TreeSet<>(before.fields().keySet());
    names.addAll(sent.keySet());
    SortedMap<String, Siblings> fields = new TreeMap<>();
    for (String name : names) {
      Siblings field = before.field(name);
      byte[] value = sent.get(name);
      boolean isTouched = value == null ? !write.isPatch() : changes(name, value, asRead);
      boolean isSet =
          isTouched
              && value != null
              && !(write.isPatch() && Arrays.equals(value, "null".getBytes(UTF_8)));
      SortedMap<Dot, Version> versions = new TreeMap<>(field.versions());
      // The new version is later than all here, and readers see only the latest.
      if (isTouched) versions.keySet().removeIf(dot -> isSet || read.covers(dot));
      if (isSet) versions.put(write.dot(), new Version(write.timeMicros(), value));
      VersionVector past =
          isTouched ? pastOfTouched(field.past(), read) : pastOfUntouched(field.past(), read);
      fields.put(name, new Siblings(versions, past.with(here)));
    }
    // Without the context, a write that is not here yet keeps its lifetime beside its fields.
    if (write.value().isPresent())
      fields.put(
          Fields.WHOLE,
          new Siblings(
              new TreeMap<>(
                  Map.of(
                      write.dot(),
                      new Version(write.timeMicros(), new byte[0], write.expiresMicros()))),
              before.field(Fields.WHOLE).past().with(here)));
    VersionVector others = write.isPatch() ? before.past() : pastOfTouched(before.past(), read);
    return new Fields(fields, others.with(here));
  }
}
