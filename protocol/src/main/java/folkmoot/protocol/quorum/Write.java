package folkmoot.protocol.quorum;

import java.util.Optional;

/**
 * A write that a replica coordinates.
 *
 * @param value empty to delete the key
 * @param context what the client has read; without one it replaces what the coordinator has, so
 *     that a client that writes a key twice makes no conflict with itself
 * @param isPatch true if the value is a JSON Merge Patch
 * @param wallMicros the clock of the coordinator
 */
public record Write(
    Dot dot,
    long timeMicros,
    Optional<byte[]> value,
    Optional<ReadContext> context,
    boolean isPatch,
    long wallMicros,
    long expiresMicros) {
  /** Creates a put or a deletion without a lifetime. */
  public Write(Dot dot, long timeMicros, Optional<byte[]> value, Optional<ReadContext> context) {
    this(dot, timeMicros, value, context, false, timeMicros, Version.NEVER);
  }
}
