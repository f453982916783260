package folkmoot.protocol.entity;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import java.util.HexFormat;

/**
 * A call of a participant that an entity has asked for.
 *
 * @param body JSON in UTF-8
 */
@SuppressWarnings("ArrayRecordComponent") // Nobody calls equals.
public record Call(
    String participant, String path, byte[] body, Message onSuccess, Message onFailure) {
  public String idempotencyKey() {
    HexFormat hex = HexFormat.of();
    return "entity-" + hex.toHexDigits(onSuccess.nonce()) + hex.toHexDigits(onFailure.nonce());
  }

  public byte[] encode() {
    return onFailure
        .write(onSuccess.write(new ByteWriter().text(participant).text(path).block(body)))
        .toBytes();
  }

  public static Call decode(byte[] bytes) {
    return ByteReader.readAll(
        bytes,
        from ->
            new Call(
                from.text(), from.text(), from.block(), Message.read(from), Message.read(from)));
  }
}
