package folkmoot.protocol.quorum;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.quorum.QuorumMessage.Fetch;
import folkmoot.protocol.quorum.QuorumMessage.FetchKeys;
import folkmoot.protocol.quorum.QuorumMessage.FetchWrites;
import folkmoot.protocol.quorum.QuorumMessage.Fetched;
import folkmoot.protocol.quorum.QuorumMessage.Have;
import folkmoot.protocol.quorum.QuorumMessage.Keys;
import folkmoot.protocol.quorum.QuorumMessage.Store;
import folkmoot.protocol.quorum.QuorumMessage.Stored;
import folkmoot.protocol.quorum.QuorumMessage.Writes;
import java.util.List;
import java.util.Optional;

/** The bytes of a {@link QuorumMessage}: its kind, then its fields in their order. */
public final class QuorumMessageCodec {
  private static final int STORE = 1;
  private static final int STORED = 2;
  private static final int FETCH = 3;
  private static final int FETCHED = 4;
  private static final int HAVE = 5;
  private static final int FETCH_WRITES = 6;
  private static final int WRITES = 7;
  private static final int FETCH_KEYS = 8;
  private static final int KEYS = 9;

  /** Only nodes of level 5 read this kind. No partition moves before all nodes have that level. */
  private static final int HAVE_IN_MOVE = 10;

  private QuorumMessageCodec() {}

  public static byte[] encode(QuorumMessage message) {
    ByteWriter into = new ByteWriter();
    switch (message) {
      case Store store -> {
        into.code(STORE).number(store.number());
        write(store.changes(), into);
      }
      case Stored stored -> into.code(STORED).number(stored.number()).flag(stored.counts());
      case Fetch fetch ->
          into.code(FETCH)
              .number(fetch.number())
              .text(fetch.key())
              .number(fetch.replies())
              .block(fetch.outline());
      case Fetched fetched -> {
        into.code(FETCHED).number(fetched.number()).flag(fetched.counts());
        into.flag(fetched.state().isPresent());
        fetched.state().ifPresent(state -> KeyStateCodec.write(state, into));
      }
      case Have have -> {
        into.code(have.roster().transition().isPresent() ? HAVE_IN_MOVE : HAVE);
        write(have.report(), into);
        KeyStateCodec.write(have.roster(), into);
        into.flag(have.isComplete()).number(have.wallMicros());
      }
      case FetchWrites fetch -> {
        into.code(FETCH_WRITES).number(fetch.number());
        KeyStateCodec.write(fetch.seen(), into);
      }
      case Writes writes -> {
        into.code(WRITES).number(writes.number());
        write(writes.changes(), into);
        into.flag(writes.isUnable());
      }
      case FetchKeys fetch -> {
        into.code(FETCH_KEYS).number(fetch.number());
        write(fetch.after(), into);
      }
      case Keys keys -> {
        into.code(KEYS).number(keys.number());
        write(keys.changes(), into);
        write(keys.through(), into);
        KeyStateCodec.write(keys.seen(), into);
        into.number(keys.timeMicros());
      }
    }
    return into.toBytes();
  }

  /**
   * @throws IllegalArgumentException if the bytes are not exactly those of a message
   */
  public static QuorumMessage decode(byte[] bytes) {
    return ByteReader.readAll(bytes, QuorumMessageCodec::read);
  }

  private static QuorumMessage read(ByteReader from) {
    int kind = from.code();
    return switch (kind) {
      case STORE -> new Store(from.number(), readChanges(from));
      case STORED -> new Stored(from.number(), from.flag());
      case FETCH -> new Fetch(from.number(), from.text(), from.smallNumber(), from.block());
      case FETCHED ->
          new Fetched(
              from.number(),
              from.flag(),
              from.flag() ? Optional.of(KeyStateCodec.read(from)) : Optional.empty());
      case HAVE, HAVE_IN_MOVE ->
          new Have(
              readReport(from),
              KeyStateCodec.readRoster(from, kind == HAVE_IN_MOVE),
              from.flag(),
              from.number());
      case FETCH_WRITES -> new FetchWrites(from.number(), KeyStateCodec.readSeen(from));
      case WRITES -> new Writes(from.number(), readChanges(from), from.flag());
      case FETCH_KEYS -> new FetchKeys(from.number(), readText(from));
      case KEYS ->
          new Keys(
              from.number(),
              readChanges(from),
              readText(from),
              KeyStateCodec.readSeen(from),
              from.number());
      default -> throw new IllegalArgumentException("unknown kind of message: " + kind);
    };
  }

  private static void write(List<Change> changes, ByteWriter into) {
    into.list(
        changes,
        change -> {
          into.text(change.key());
          into.list(change.dots(), dot -> KeyStateCodec.write(dot, into));
          KeyStateCodec.write(change.state(), into);
        });
  }

  private static List<Change> readChanges(ByteReader from) {
    return from.list(() ->
        new Change(
            from.text(), from.list(() -> KeyStateCodec.readDot(from)), KeyStateCodec.read(from)));
  }

  private static void write(Report report, ByteWriter into) {
    KeyStateCodec.write(report.writer(), into);
    into.number(report.count()).number(report.timeMicros());
    KeyStateCodec.write(report.seen(), into);
    into.number(report.epoch());
  }

  private static Report readReport(ByteReader from) {
    return new Report(
        KeyStateCodec.readWriter(from),
        from.number(),
        from.number(),
        KeyStateCodec.readSeen(from),
        from.number());
  }

  private static void write(Optional<String> text, ByteWriter into) {
    into.flag(text.isPresent());
    text.ifPresent(into::text);
  }

  private static Optional<String> readText(ByteReader from) {
    return from.flag() ? Optional.of(from.text()) : Optional.empty();
  }
}
