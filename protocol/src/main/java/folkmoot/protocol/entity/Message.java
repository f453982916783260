package folkmoot.protocol.entity;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;

/**
 * A command for an entity, from a client, a timer or another entity.
 *
 * @param nonce random; it tells this message from all others
 * @param version of the code that has written the command, or {@link #FROM_CLIENT}
 * @param command the simple name of its record
 * @param body JSON in UTF-8
 */
@SuppressWarnings("ArrayRecordComponent") // Nobody calls equals.
public record Message(long nonce, EntityId to, int version, String command, byte[] body) {
  public static final int FROM_CLIENT = 0;

  public byte[] encode() {
    return write(new ByteWriter()).toBytes();
  }

  ByteWriter write(ByteWriter into) {
    return into.bits(nonce).text(to.type()).text(to.id()).number(version).text(command).block(body);
  }

  public static Message decode(byte[] bytes) {
    return ByteReader.readAll(bytes, Message::read);
  }

  static Message read(ByteReader from) {
    return new Message(
        from.bits(),
        new EntityId(from.text(), from.text()),
        from.smallNumber(),
        from.text(),
        from.block());
  }
}
