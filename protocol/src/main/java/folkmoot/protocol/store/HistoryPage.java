package folkmoot.protocol.store;

import folkmoot.protocol.Invariants;
import folkmoot.protocol.VarInt;
import folkmoot.protocol.watch.ChangeEvent;
import folkmoot.protocol.watch.ChangeEvent.Kind;
import folkmoot.protocol.watch.HistoryRule;
import folkmoot.protocol.watch.Position;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Several changes that follow each other, as bytes. Of each: by how much the index of its entry is
 * higher than that of the one before it, the kind in a byte, the key and, of a put, the value, each
 * with its length; the numbers are of variable length. Where the first is stands beside the page.
 *
 * <p>A put whose version is that of a hold has a kind of its own, followed by how many entries
 * earlier that is.
 *
 * <p>A stored page may end before the bytes of its last value. It then refers to the value that the
 * key has.
 */
public final class HistoryPage {
  private static final int MOST_BYTES_OF_NUMBERS = 9 + 1 + 9 + 5 + 5;
  private static final byte HELD_PUT = 3;

  private final Position first;
  private ByteBuffer bytes;
  private Position last;
  private int events;

  /**
   * An empty page.
   *
   * @param first position of the change that comes first
   */
  public HistoryPage(Position first) {
    this(first, ByteBuffer.allocate(0));
  }

  private HistoryPage(Position first, ByteBuffer bytes) {
    this.first = first;
    this.last = new Position(first.index(), first.count() - 1);
    this.bytes = bytes;
  }

  /** A page with what these bytes say, which goes on behind it. */
  public static HistoryPage of(Position first, byte[] encoded) {
    HistoryPage page = new HistoryPage(first, ByteBuffer.allocate(encoded.length + 512));
    List<ChangeEvent> events = decode(first, encoded);
    page.bytes.put(encoded);
    page.events = events.size();
    page.last = events.getLast().position();
    return page;
  }

  public Position first() {
    return first;
  }

  public int events() {
    return events;
  }

  public int size() {
    return bytes.position();
  }

  /**
   * Adds a change behind all others.
   *
   * @param keyOffset where in {@code key} its UTF-8 bytes begin
   * @param version is the index of its position, or that of an earlier entry
   */
  public void add(
      Position position, Kind kind, byte[] key, int keyOffset, byte[] value, long version) {
    Invariants.check(last.isBefore(position), "%s comes after %s", position, last);
    reserve(MOST_BYTES_OF_NUMBERS + key.length + value.length);
    VarInt.put(bytes, position.index() - last.index());
    if (kind == Kind.PUT && version < position.index())
      VarInt.put(bytes.put(HELD_PUT), position.index() - version);
    else bytes.put((byte) kind.ordinal());
    VarInt.put(bytes, key.length - keyOffset);
    bytes.put(key, keyOffset, key.length - keyOffset);
    if (kind == Kind.PUT) {
      VarInt.put(bytes, value.length);
      bytes.put(value);
    }
    last = position;
    events++;
  }

  private void reserve(int more) {
    if (bytes.remaining() >= more) return;
    // The other changes of the page are probably as large as this one.
    int likely = (int) Math.min(HistoryRule.PAGE_BYTES, (long) more * HistoryRule.PAGE_EVENTS);
    int capacity = Math.max(2 * bytes.capacity(), Math.max(likely, bytes.position() + more));
    bytes = ByteBuffer.allocate(capacity).put(bytes.flip());
  }

  public byte[] encoded() {
    return Arrays.copyOf(bytes.array(), bytes.position());
  }

  /** Returns the page without the bytes of its last value, which has this length. */
  public byte[] encodedWithReference(int valueBytes) {
    return Arrays.copyOf(bytes.array(), bytes.position() - valueBytes);
  }

  /** Returns the UTF-8 bytes of the key to whose value a stored page refers, if it does. */
  public static Optional<byte[]> reference(byte[] stored) {
    ByteBuffer from = ByteBuffer.wrap(stored);
    while (from.hasRemaining()) {
      VarInt.get(from);
      boolean isPut = skipKind(from);
      int keyAt = from.position();
      skip(from);
      if (isPut && skip(from) > 0) return Optional.of(block(from.position(keyAt)));
    }
    return Optional.empty();
  }

  /**
   * The changes of a page.
   *
   * @throws IllegalArgumentException if the bytes are not those of a page
   */
  public static List<ChangeEvent> decode(Position first, byte[] encoded) {
    ByteBuffer from = ByteBuffer.wrap(encoded);
    List<ChangeEvent> events = new ArrayList<>();
    long index = first.index();
    int count = first.count() - 1;
    try {
      while (from.hasRemaining()) {
        long further = VarInt.get(from);
        index += further;
        count = further == 0 ? count + 1 : 1;
        events.add(read(new Position(index, count), from));
      }
    } catch (BufferUnderflowException cut) {
      throw new IllegalArgumentException("a page of changes is cut short", cut);
    }
    if (events.isEmpty()) throw new IllegalArgumentException("a page of no change");
    return events;
  }

  /**
   * What is to be known of a page without reading its keys and values.
   *
   * @param last position of its last change
   */
  public record Extent(int events, int bytes, Position last) {}

  /** The extent of this page as it is now. */
  public Extent extent() {
    return new Extent(events, size(), last);
  }

  /** Returns the extent of a stored page. A value to which it refers counts. */
  public static Extent extent(Position first, byte[] encoded) {
    ByteBuffer from = ByteBuffer.wrap(encoded);
    int events = 0;
    int referred = 0;
    long index = first.index();
    int count = first.count() - 1;
    while (from.hasRemaining()) {
      long further = VarInt.get(from);
      index += further;
      count = further == 0 ? count + 1 : 1;
      boolean isPut = skipKind(from);
      skip(from);
      if (isPut) referred = skip(from);
      events++;
    }
    return new Extent(events, encoded.length + referred, new Position(index, count));
  }

  /** Goes past the kind of a change. Returns true if that is a put. */
  private static boolean skipKind(ByteBuffer from) {
    byte number = from.get();
    if (number == HELD_PUT) VarInt.get(from);
    return number == HELD_PUT || number == Kind.PUT.ordinal();
  }

  /** Goes past a key or a value. Returns its length if the page ends before it, and else 0. */
  private static int skip(ByteBuffer from) {
    int length = VarInt.getInt(from);
    if (!from.hasRemaining()) return length;
    from.position(from.position() + length);
    return 0;
  }

  private static ChangeEvent read(Position position, ByteBuffer from) {
    byte number = from.get();
    if (number < 0 || number > HELD_PUT)
      throw new IllegalArgumentException("unknown kind of change: " + number);
    Optional<Long> heldEntries =
        number == HELD_PUT ? Optional.of(VarInt.get(from)) : Optional.empty();
    Kind kind = number == HELD_PUT ? Kind.PUT : KINDS[number];
    String key = new String(block(from), StandardCharsets.UTF_8);
    byte[] value = kind == Kind.PUT ? block(from) : ChangeEvent.NOTHING;
    return new ChangeEvent(position, kind, key, value, heldEntries);
  }

  private static final Kind[] KINDS = Kind.values();

  private static byte[] block(ByteBuffer from) {
    int length = VarInt.getInt(from);
    if (length > from.remaining())
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT, "a change names %d bytes where %d are", length, from.remaining()));
    byte[] block = new byte[length];
    from.get(block);
    return block;
  }
}
