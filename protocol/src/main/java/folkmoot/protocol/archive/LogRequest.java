package folkmoot.protocol.archive;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.LogEntryCodec;
import folkmoot.protocol.token.Point;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.TreeMap;

/**
 * Asks one copy for committed entries. It travels as a call to the engine, and can be repeated.
 *
 * @param after the last entry that the archive has
 * @param expected further entries that the copy must have committed; one is at or after {@code
 *     through}
 */
public record LogRequest(Point after, long through, List<Point> expected) {
  public static final String VERB = "archive-log";

  /** Asks a node for the log of a partition that was split. The key of the call is its group. */
  public static final String VERB_OF_PARENTS = "archive-parent-log";

  public static final int PAGE_BYTES = 256 << 10;

  /** The encoded form has the ordinal. */
  public enum Status {
    READ,
    /** This copy does not know yet that the entries are committed. */
    BEHIND,
    /** This copy no longer has them. */
    COMPACTED,
    /** No copy can continue the archive, because of a recovery or a load beside the log. */
    BROKEN
  }

  /** Answers a request with encoded entries, which end at {@code last}. */
  @SuppressWarnings("ArrayRecordComponent") // Nobody calls equals.
  public record Page(Status status, Point last, byte[] entries) {
    public static Page of(Status status) {
      return new Page(status, Point.NONE, new byte[0]);
    }

    /** Returns the page of the entries that a copy has read, if it has found any. */
    public static Page of(List<LogEntry> entries, ArchiveRule rule) {
      if (entries.isEmpty()) return of(Status.BEHIND);
      if (!entries.stream().allMatch(rule::isReplayable)) return of(Status.BROKEN);
      ByteBuffer bytes =
          ByteBuffer.allocate(entries.stream().mapToInt(LogEntry::encodedBytes).sum());
      entries.forEach(entry -> LogEntryCodec.encode(entry, bytes));
      LogEntry last = entries.getLast();
      return new Page(Status.READ, new Point(last.term(), last.index()), bytes.array());
    }

    @SuppressWarnings("EnumOrdinal") // New constants come last.
    public byte[] encode() {
      return write(last, new ByteWriter(entries.length + 64).code(status.ordinal()))
          .block(entries)
          .toBytes();
    }

    public static Page decode(byte[] bytes) {
      return ByteReader.readAll(
          bytes, from -> new Page(from.oneOf(Status.values()), point(from), from.block()));
    }
  }

  public Operation.EngineCall toCall() {
    return toCall(VERB, "");
  }

  /** Returns the call for the group {@code system}, since no replica of a parent runs any more. */
  public Operation.EngineCall toCallForParent(String group) {
    return toCall(VERB_OF_PARENTS, group);
  }

  private Operation.EngineCall toCall(String verb, String key) {
    ByteWriter into = write(after, new ByteWriter()).number(through);
    into.list(expected, point -> write(point, into));
    return new Operation.EngineCall(verb, key, new TreeMap<>(), into.toBytes(), false);
  }

  public static LogRequest of(Operation.EngineCall call) {
    return ByteReader.readAll(
        call.body(),
        from -> new LogRequest(point(from), from.number(), from.list(() -> point(from))));
  }

  static ByteWriter write(Point point, ByteWriter into) {
    return into.number(point.term()).number(point.index());
  }

  static Point point(ByteReader from) {
    return new Point(from.number(), from.number());
  }
}
