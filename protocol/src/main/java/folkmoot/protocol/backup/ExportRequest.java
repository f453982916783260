package folkmoot.protocol.backup;

import folkmoot.protocol.data.ScanRange;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Asks a state machine for a page of a snapshot. The first request opens the snapshot, and each can
 * be repeated.
 *
 * <p>It travels as a scan that begins outside its own prefix, which the gateway refuses from
 * clients. So it has the guarantees of a strong read: Raft opens the snapshot at a read index, and
 * PBFT opens it at all members after the same batch and compares their pages.
 *
 * @param id is random, and names the snapshot
 * @param index of the last entry in the snapshot; 0 in the first request
 * @param from where the page begins, in hexadecimal; empty in the first request
 */
public record ExportRequest(long id, long index, String from, Purpose purpose) {
  /** Says what a replica does with its snapshot. */
  public enum Purpose {
    EXPORT,
    HASH,
    /** The snapshot differs from that of all other copies, so the node must rebuild its state. */
    DISCARD,
    /** Exports what is intact, and names the gaps. */
    SALVAGE,
    /** Reads the next part of all that a transfer would send, and returns no records. */
    CHECK,
    /**
     * Opens nothing. The index of the answer is that of the last entry that involved other
     * partitions.
     */
    CROSSING,
    /**
     * Reads the bytes of a transfer, as one record in each page. The first page has only the term,
     * as its hash.
     */
    IMAGE;

    private String prefix() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Stands before the first record of a snapshot that is open. */
  public static final String START = "00";

  /** Follows all records. The request for this position closes the snapshot. */
  public static final String END = "ff";

  public static final int PAGE_RECORDS = 4096;
  public static final int PAGE_BYTES = 256 << 10;

  /** A scan may ask for so many bytes in a page. */
  public static final int LARGE_PAGE_BYTES = 1 << 20;

  /** A scan may ask for the hash of so many bytes. */
  public static final int LARGE_HASH_BYTES = 8 << 20;

  private static final Pattern TEXT =
      Pattern.compile("~([0-9a-f]{16})-([0-9]{1,18})-([0-9a-f]{0,2048})");

  public ExportRequest(long id, long index, String from) {
    this(id, index, from, Purpose.EXPORT);
  }

  public static ExportRequest first(long id) {
    return new ExportRequest(id, 0, "");
  }

  public ExportRequest with(Purpose other) {
    return new ExportRequest(id, index, from, other);
  }

  public boolean isFirst() {
    return from.isEmpty() && purpose != Purpose.HASH && purpose != Purpose.DISCARD;
  }

  public boolean isLast() {
    return from.equals(END);
  }

  public String text() {
    return "~" + HexFormat.of().toHexDigits(id) + "-" + index + "-" + from;
  }

  public static Optional<ExportRequest> parse(String text) {
    Matcher parts = TEXT.matcher(text);
    if (!parts.matches() || parts.group(3).length() % 2 != 0) return Optional.empty();
    return Optional.of(
        new ExportRequest(
            HexFormat.fromHexDigitsToLong(parts.group(1)),
            Long.parseLong(parts.group(2)),
            parts.group(3)));
  }

  public ScanRange asScan() {
    return asScan(PAGE_BYTES);
  }

  /** Asks for a page of another size, which is at least {@link #PAGE_BYTES}. */
  public ScanRange asScan(int pageBytes) {
    return new ScanRange(purpose.prefix(), Optional.of(text()), 1, pageBytes);
  }

  /** Returns nothing for a scan of keys. */
  public static Optional<ExportRequest> of(ScanRange range) {
    if (range.mostBytes() < PAGE_BYTES) return Optional.empty();
    for (Purpose purpose : Purpose.values())
      if (range.prefix().equals(purpose.prefix()))
        return range.after().flatMap(ExportRequest::parse).map(asked -> asked.with(purpose));
    return Optional.empty();
  }
}
