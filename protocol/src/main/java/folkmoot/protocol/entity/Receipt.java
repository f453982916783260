package folkmoot.protocol.entity;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.once.Digest;
import java.util.Optional;

/**
 * The answer to a command that was committed. It is told again to whoever repeats the command.
 *
 * @param request the digest of the command
 * @param status and {@code json} are those of the HTTP API
 * @param sorted the digest of the command in a form that all its retries share, if they may differ
 */
@SuppressWarnings("ArrayRecordComponent") // Nobody calls equals.
public record Receipt(Digest request, int status, byte[] json, Optional<Digest> sorted) {
  public static final int REPLIED = 200;
  public static final int REJECTED = 409;
  public static final int OUTDATED = 412;
  public static final int FAILED = 422;

  public byte[] encode() {
    ByteWriter into =
        new ByteWriter().bits(request.high()).bits(request.low()).number(status).block(json);
    sorted.ifPresent(digest -> into.bits(digest.high()).bits(digest.low()));
    return into.toBytes();
  }

  public static Receipt decode(byte[] bytes) {
    return ByteReader.readAll(
        bytes,
        from ->
            new Receipt(
                new Digest(from.bits(), from.bits()),
                from.smallNumber(),
                from.block(),
                from.hasMore()
                    ? Optional.of(new Digest(from.bits(), from.bits()))
                    : Optional.empty()));
  }
}
