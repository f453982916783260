package folkmoot.protocol.entity;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.once.Digest;

/**
 * The answer to a command that was committed. It is told again to whoever repeats the command.
 *
 * @param request the digest of the command
 * @param status and {@code json} are those of the HTTP API
 */
@SuppressWarnings("ArrayRecordComponent") // Nobody calls equals.
public record Receipt(Digest request, int status, byte[] json) {
  public static final int REPLIED = 200;
  public static final int REJECTED = 409;
  public static final int FAILED = 422;

  public byte[] encode() {
    return new ByteWriter()
        .bits(request.high())
        .bits(request.low())
        .number(status)
        .block(json)
        .toBytes();
  }

  public static Receipt decode(byte[] bytes) {
    return ByteReader.readAll(
        bytes,
        from ->
            new Receipt(new Digest(from.bits(), from.bits()), from.smallNumber(), from.block()));
  }
}
