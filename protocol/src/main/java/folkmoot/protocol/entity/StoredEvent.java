package folkmoot.protocol.entity;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.stream.StreamEvent;
import java.util.HexFormat;

/**
 * Holds an event of an entity. Its stream adds the number, the position and the time.
 *
 * @param id is made as a nonce is, so a replay after a restore gives it again
 * @param code that has written it. In an event of an earlier release, it admits no older code
 * @param name the simple name of its record; otherwise {@code set}, {@code deleted} or {@code
 *     erased}
 * @param body JSON in UTF-8; no bytes unless it was emitted
 * @param className the binary name of its record, which tells two of one simple name apart. It is
 *     empty unless the event was emitted at format 21 or later
 */
@SuppressWarnings("ArrayRecordComponent") // Nobody calls equals.
public record StoredEvent(
    Kind kind, Digest id, CodeVersion code, String name, byte[] body, String className) {
  /** The position of a constant is stored. */
  public enum Kind {
    EMITTED,
    REPAIRED,
    ERASED
  }

  public String idText() {
    return HexFormat.of().toHexDigits(id.high()) + HexFormat.of().toHexDigits(id.low());
  }

  @SuppressWarnings("EnumOrdinal") // The reader takes the constant by its position.
  public byte[] encode() {
    ByteWriter bytes =
        new ByteWriter()
            .code(kind.ordinal())
            .bits(id.high())
            .bits(id.low())
            .number(code.encode())
            .text(name)
            .block(body);
    return (className.isEmpty() ? bytes : bytes.text(className)).toBytes();
  }

  public static StoredEvent of(StreamEvent stored) {
    return ByteReader.readAll(
        stored.data(),
        from ->
            new StoredEvent(
                from.oneOf(Kind.values()),
                new Digest(from.bits(), from.bits()),
                CodeVersion.read(from),
                from.text(),
                from.block(),
                from.hasMore() ? from.text() : ""));
  }
}
