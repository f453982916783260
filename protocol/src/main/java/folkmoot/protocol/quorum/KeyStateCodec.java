package folkmoot.protocol.quorum;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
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

/** The bytes of a {@link KeyState}, on disks and between nodes. */
public final class KeyStateCodec {
  private static final int SIBLINGS = 1;
  private static final int LATEST = 2;
  private static final int NOTHING = 3;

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
    if (state instanceof Siblings siblings) {
      into.code(SIBLINGS).list(List.copyOf(siblings.versions().keySet()), dot -> write(dot, into));
      write(siblings.past(), into);
    } else if (state instanceof Latest latest) {
      into.code(LATEST);
      write(latest.dot(), into);
    } else {
      into.code(NOTHING);
    }
    return into.toBytes();
  }

  static void write(KeyState state, ByteWriter into) {
    if (state instanceof Siblings siblings) {
      into.code(SIBLINGS)
          .list(
              List.copyOf(siblings.versions().entrySet()),
              version -> {
                write(version.getKey(), into);
                write(version.getValue(), into);
              });
      write(siblings.past(), into);
    } else if (state instanceof Latest latest) {
      into.code(LATEST).number(latest.timeMicros());
      write(latest.dot(), into);
      into.flag(latest.replaced().isPresent());
      latest.replaced().ifPresent(dot -> write(dot, into));
      into.flag(latest.version().isPresent());
      latest.version().ifPresent(version -> into.block(version.value()));
    } else {
      into.code(NOTHING);
      write(((Nothing) state).seen(), into);
    }
  }

  static KeyState read(ByteReader from) {
    int kind = from.code();
    return switch (kind) {
      case SIBLINGS -> {
        SortedMap<Dot, Version> versions = new TreeMap<>();
        from.list(() -> Map.entry(readDot(from), new Version(from.number(), from.block())))
            .forEach(version -> versions.put(version.getKey(), version.getValue()));
        yield new Siblings(versions, readVector(from));
      }
      case LATEST -> {
        long timeMicros = from.number();
        Dot dot = readDot(from);
        Optional<Dot> replaced = from.flag() ? Optional.of(readDot(from)) : Optional.empty();
        Optional<Version> version =
            from.flag() ? Optional.of(new Version(timeMicros, from.block())) : Optional.empty();
        yield new Latest(timeMicros, dot, replaced, version);
      }
      case NOTHING -> new Nothing(readVector(from));
      default -> throw new IllegalArgumentException("unknown kind of state: " + kind);
    };
  }

  private static void write(Version version, ByteWriter into) {
    into.number(version.timeMicros()).block(version.value());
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
    from.list(
        () -> {
          SortedMap<Long, Long> ranges = new TreeMap<>();
          all.put(readWriter(from), ranges);
          long[] end = {0};
          return from.list(
              () -> {
                long first = end[0] + from.number();
                end[0] = first + from.number();
                if (first < 1 || end[0] < first)
                  throw new IllegalArgumentException("no range of counts");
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
