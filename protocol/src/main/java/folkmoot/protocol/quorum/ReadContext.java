package folkmoot.protocol.quorum;

import java.util.List;

/**
 * Tells which versions of a key a client has read. A write with it replaces exactly these.
 *
 * @param past the writes that the client knows of
 * @param timeMicros no write that it has read is later
 * @param fields the {@linkplain FieldRule#hash hashes} of the fields that it has read
 */
public record ReadContext(VersionVector past, long timeMicros, List<Long> fields) {
  /** Of a client that has read nothing. */
  public static final ReadContext NONE = new ReadContext(VersionVector.EMPTY, 0);

  public ReadContext(VersionVector past, long timeMicros) {
    this(past, timeMicros, List.of());
  }
}
