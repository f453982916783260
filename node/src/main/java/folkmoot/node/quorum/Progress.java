package folkmoot.node.quorum;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.quorum.FillRule;
import folkmoot.protocol.quorum.KeyStateCodec;
import folkmoot.protocol.quorum.Roster;
import folkmoot.protocol.quorum.SeenWrites;
import folkmoot.protocol.quorum.Writer;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Where a replica is. It is written together with each change of a key.
 *
 * @param writer the name under which the store counts its writes
 * @param count of these writes
 * @param timeMicros all later writes of the replica have later times
 * @param seen the writes that it has seen
 * @param roster the latest that it knows
 * @param isComplete false while the replica is being filled: it has joined, or its disk was lost
 * @param compared the members whose data it has taken over since, if it is not complete
 * @param keys that have a value
 * @param deleted keys whose deletion is kept
 */
record Progress(
    Writer writer,
    long count,
    long timeMicros,
    SeenWrites seen,
    Roster roster,
    boolean isComplete,
    SortedSet<String> compared,
    long keys,
    long deleted) {
  private static final int FORMAT = 1;

  /** The roster has a transition. */
  private static final int FORMAT_IN_MOVE = 2;

  Progress {
    compared = Collections.unmodifiableSortedSet(new TreeSet<>(compared));
  }

  /** Begins an empty store. Only that of a founder lacks nothing. */
  static Progress begin(Writer writer, Roster roster, boolean isFounder, FillRule rule) {
    return new Progress(writer, 0, 0, SeenWrites.NONE, roster, isFounder, new TreeSet<>(), 0, 0)
        .withRoster(roster, rule);
  }

  boolean isNewcomer() {
    return roster.isNewcomer(writer.nodeId());
  }

  /** Tells whether the roster lets this store take requests. */
  boolean isCoordinator() {
    return roster.has(writer) && roster.coordinators().contains(writer.nodeId());
  }

  Progress withCount(long next, long time) {
    return new Progress(writer, next, time, seen, roster, isComplete, compared, keys, deleted);
  }

  Progress withSeen(SeenWrites next) {
    return new Progress(
        writer, count, timeMicros, next, roster, isComplete, compared, keys, deleted);
  }

  Progress withKeys(long nextKeys, long nextDeleted) {
    return new Progress(
        writer, count, timeMicros, seen, roster, isComplete, compared, nextKeys, nextDeleted);
  }

  Progress withRoster(Roster next, FillRule rule) {
    return filled(next, compared, rule);
  }

  /** With all that this member had. */
  Progress compared(String member, FillRule rule) {
    SortedSet<String> more = new TreeSet<>(compared);
    more.add(member);
    return filled(roster, more, rule);
  }

  private Progress filled(Roster next, SortedSet<String> sources, FillRule rule) {
    // Until the joint step, writes are acknowledged without a newcomer.
    boolean isEarly = next.isNewcomer(writer.nodeId()) && !next.isJoint();
    SortedSet<String> valid = new TreeSet<>(sources);
    valid.retainAll(next.settled());
    boolean isAll = !isEarly && (isComplete || rule.isComplete(next, writer.nodeId(), valid));
    if (isEarly || isAll) valid.clear();
    return new Progress(writer, count, timeMicros, seen, next, isAll, valid, keys, deleted);
  }

  byte[] toBytes() {
    ByteWriter into =
        new ByteWriter().code(roster.transition().isPresent() ? FORMAT_IN_MOVE : FORMAT);
    KeyStateCodec.write(writer, into);
    into.number(count).number(timeMicros);
    KeyStateCodec.write(seen, into);
    KeyStateCodec.write(roster, into);
    into.flag(isComplete).list(List.copyOf(compared), into::text);
    return into.number(keys).number(deleted).toBytes();
  }

  /**
   * @throws IllegalArgumentException if they are of a later format, or damaged
   */
  static Progress of(byte[] bytes) {
    return ByteReader.readAll(bytes, Progress::read);
  }

  private static Progress read(ByteReader from) {
    int format = from.code();
    if (format != FORMAT && format != FORMAT_IN_MOVE)
      throw new IllegalArgumentException("unknown format of a partition: " + format);
    return new Progress(
        KeyStateCodec.readWriter(from),
        from.number(),
        from.number(),
        KeyStateCodec.readSeen(from),
        KeyStateCodec.readRoster(from, format == FORMAT_IN_MOVE),
        from.flag(),
        new TreeSet<>(from.list(from::text)),
        from.number(),
        from.number());
  }
}
