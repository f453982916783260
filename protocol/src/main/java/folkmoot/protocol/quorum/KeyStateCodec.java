package folkmoot.protocol.quorum;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.quorum.KeyState.Fields;
import folkmoot.protocol.quorum.KeyState.Latest;
import folkmoot.protocol.quorum.KeyState.Nothing;
import folkmoot.protocol.quorum.KeyState.Siblings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** The bytes of a {@link KeyState}, on disks and between nodes. */
public final class KeyStateCodec {
  private static final int SIBLINGS = 1;
  private static final int LATEST = 2;
  private static final int NOTHING = 3;
  private static final int FIELDS = 4;

  /** Goes before the kind of a state whose versions each end with their time of expiry. */
  private static final int EXPIRING = 5;

  private KeyStateCodec() {}

  public static byte[] encode(KeyState state) {
    ByteWriter into = new ByteWriter();
    write(state, into);
    return into.toBytes();
  }

  /**
   * @throws IllegalArgumentException if the bytes are no state
   */
  public static KeyState decode(byte[] bytes) {
    return ByteReader.readAll(bytes, KeyStateCodec::read);
  }

  /**
   * Names the writes in a state, without their values. States of equal outline are equal. Replicas
   * that have nothing of a key have the same outline, whatever they have seen.
   */
  public static byte[] outline(KeyState state) {
    ByteWriter into = new ByteWriter();
    switch (state) {
      case Siblings siblings -> {
        into.code(SIBLINGS)
            .list(List.copyOf(siblings.versions().keySet()), dot -> write(dot, into));
        write(siblings.past(), into);
      }
      case Latest latest -> {
        into.code(LATEST);
        write(latest.dot(), into);
      }
      case Fields fields ->
          write(
              fields,
              field -> into.list(List.copyOf(field.versions().keySet()), dot -> write(dot, into)),
              into);
      case Nothing _ -> into.code(NOTHING);
    }
    return into.toBytes();
  }

  static void write(KeyState state, ByteWriter into) {
    boolean expires =
        state instanceof Fields fields
            ? fields.field(Fields.WHOLE).expiresMicros() != Version.NEVER
            : state.expiresMicros() != Version.NEVER;
    if (expires) into.code(EXPIRING);
    switch (state) {
      case Siblings siblings -> {
        write(siblings.versions(), expires, into.code(SIBLINGS));
        write(siblings.past(), into);
      }
      case Latest latest -> {
        into.code(LATEST).number(latest.timeMicros());
        write(latest.dot(), into);
        into.flag(latest.replaced().isPresent());
        latest.replaced().ifPresent(dot -> write(dot, into));
        into.flag(latest.version().isPresent());
        latest.version().ifPresent(version -> writeValue(version, expires, into));
      }
      case Fields fields -> write(fields, field -> write(field.versions(), expires, into), into);
      case Nothing nothing -> write(nothing.seen(), into.code(NOTHING));
    }
  }

  /** Most fields have the past of the key, which is written once. */
  private static void write(Fields state, Consumer<Siblings> versions, ByteWriter into) {
    write(state.past(), into.code(FIELDS));
    into.list(
        List.copyOf(state.fields().entrySet()),
        field -> {
          into.text(field.getKey());
          versions.accept(field.getValue());
          boolean hasOwnPast = !field.getValue().past().equals(state.past());
          into.flag(hasOwnPast);
          if (hasOwnPast) write(field.getValue().past(), into);
        });
  }

  private static void write(SortedMap<Dot, Version> versions, boolean expires, ByteWriter into) {
    into.list(
        List.copyOf(versions.entrySet()),
        version -> {
          write(version.getKey(), into);
          writeValue(version.getValue(), expires, into.number(version.getValue().timeMicros()));
        });
  }

  private static void writeValue(Version version, boolean expires, ByteWriter into) {
    into.block(version.value());
    if (expires) into.bits(version.expiresMicros());
  }

  static KeyState read(ByteReader from) {
    int first = from.code();
    boolean expires = first == EXPIRING;
    int kind = expires ? from.code() : first;
    return switch (kind) {
      case SIBLINGS -> new Siblings(readVersions(expires, from), readVector(from));
      case LATEST -> {
        long timeMicros = from.number();
        Dot dot = readDot(from);
        Optional<Dot> replaced = from.flag() ? Optional.of(readDot(from)) : Optional.empty();
        Optional<Version> version =
            from.flag() ? Optional.of(readValue(timeMicros, expires, from)) : Optional.empty();
        yield new Latest(timeMicros, dot, replaced, version);
      }
      case FIELDS -> {
        VersionVector past = readVector(from);
        SortedMap<String, Siblings> fields = new TreeMap<>();
        from.list(() ->
                Map.entry(
                    from.text(),
                    new Siblings(
                        readVersions(expires, from), from.flag() ? readVector(from) : past)))
            .forEach(field -> fields.put(field.getKey(), field.getValue()));
        yield new Fields(fields, past);
      }
      case NOTHING -> new Nothing(readVector(from));
      default -> throw new IllegalArgumentException("unknown kind of state: " + kind);
    };
  }

  private static SortedMap<Dot, Version> readVersions(boolean expires, ByteReader from) {
    SortedMap<Dot, Version> versions = new TreeMap<>();
    from.list(() -> Map.entry(readDot(from), readValue(from.number(), expires, from)))
        .forEach(version -> versions.put(version.getKey(), version.getValue()));
    return versions;
  }

  private static Version readValue(long timeMicros, boolean expires, ByteReader from) {
    return new Version(timeMicros, from.block(), expires ? from.bits() : Version.NEVER);
  }

  public static void write(Writer writer, ByteWriter into) {
    into.text(writer.nodeId()).bits(writer.life());
  }

  public static Writer readWriter(ByteReader from) {
    return new Writer(from.text(), from.bits());
  }

  static void write(Dot dot, ByteWriter into) {
    write(dot.writer(), into);
    into.number(dot.count());
  }

  static Dot readDot(ByteReader from) {
    return new Dot(readWriter(from), from.number());
  }

  public static void write(VersionVector vector, ByteWriter into) {
    into.list(
        List.copyOf(vector.counts().entrySet()),
        each -> {
          write(each.getKey(), into);
          into.number(each.getValue());
        });
  }

  public static VersionVector readVector(ByteReader from) {
    SortedMap<Writer, Long> counts = new TreeMap<>();
    from.list(() -> readDot(from)).forEach(dot -> counts.put(dot.writer(), dot.count()));
    return new VersionVector(counts);
  }

  public static void write(SeenWrites seen, ByteWriter into) {
    into.list(
        List.copyOf(seen.writers()),
        writer -> {
          write(writer, into);
          long[] end = {0};
          into.list(
              List.copyOf(seen.of(writer).entrySet()),
              range -> {
                into.number(range.getKey() - end[0]).number(range.getValue() - range.getKey());
                end[0] = range.getValue();
              });
        });
  }

  /**
   * @throws IllegalArgumentException if a count is below 1
   */
  public static SeenWrites readSeen(ByteReader from) {
    SortedMap<Writer, SortedMap<Long, Long>> all = new TreeMap<>();
    from.list(() -> {
      SortedMap<Long, Long> ranges = new TreeMap<>();
      all.put(readWriter(from), ranges);
      long[] end = {0};
      return from.list(() -> {
        long first = end[0] + from.number();
        end[0] = first + from.number();
        if (first < 1 || end[0] < first) throw new IllegalArgumentException("no range of counts");
        return ranges.put(first, end[0]);
      });
    });
    return SeenWrites.of(all);
  }

  /** The caller must record whether the roster has a transition. */
  public static void write(Roster roster, ByteWriter into) {
    into.number(roster.epoch())
        .list(List.copyOf(roster.members().values()), member -> write(member, into));
    roster.transition().ifPresent(move -> write(move, into));
  }

  private static void write(Transition move, ByteWriter into) {
    into.number(move.revision()).flag(move.isJoint());
    for (SortedSet<String> nodes : List.of(move.from(), move.to(), move.lost()))
      into.list(List.copyOf(nodes), into::text);
  }

  public static Roster readRoster(ByteReader from, boolean hasTransition) {
    long epoch = from.number();
    SortedMap<String, Writer> members = new TreeMap<>();
    from.list(() -> readWriter(from)).forEach(member -> members.put(member.nodeId(), member));
    if (!hasTransition) return new Roster(epoch, members);
    Transition move =
        new Transition(
            from.number(), from.flag(), readNodes(from), readNodes(from), readNodes(from));
    return new Roster(epoch, members, Optional.of(move));
  }

  private static SortedSet<String> readNodes(ByteReader from) {
    return new TreeSet<>(from.list(from::text));
  }
}
