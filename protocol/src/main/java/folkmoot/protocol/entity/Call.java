package folkmoot.protocol.entity;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import java.util.HexFormat;

/**
 * A call of a participant that an entity has asked for.
 *
 * @param body JSON in UTF-8
 * @param limitMillis the time from its commit to its deadline; 0 for none
 */
@SuppressWarnings("ArrayRecordComponent") // Nobody calls equals.
public record Call(
    String participant,
    String path,
    byte[] body,
    Message onSuccess,
    Message onFailure,
    long limitMillis) {
  public boolean hasDeadline() {
    return limitMillis > 0;
  }

  public String idempotencyKey() {
    HexFormat hex = HexFormat.of();
    return "entity-" + hex.toHexDigits(onSuccess.nonce()) + hex.toHexDigits(onFailure.nonce());
  }

  public byte[] encode() {
    ByteWriter into =
        onFailure.write(onSuccess.write(new ByteWriter().text(participant).text(path).block(body)));
    return (hasDeadline() ? into.number(limitMillis) : into).toBytes();
  }

  public static Call decode(byte[] bytes) {
    return ByteReader.readAll(
        bytes,
        from ->
            new Call(
                from.text(),
                from.text(),
                from.block(),
                Message.read(from),
                Message.read(from),
                from.hasMore() ? from.number() : 0));
  }
}
