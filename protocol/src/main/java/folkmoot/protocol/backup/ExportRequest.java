package folkmoot.protocol.backup;

import folkmoot.protocol.data.ScanRange;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Asks a state machine for a page of a snapshot. The first request opens the snapshot, and each can
 * be repeated.
 *
 * <p>It travels as a scan that begins outside its own prefix, which the gateway refuses from
 * clients. So it has the guarantees of a strong read: Raft opens the snapshot at a read index, and
 * PBFT opens it at all members after the same batch and compares their pages. A release without
 * exports answers with no keys.
 *
 * @param id is random, and names the snapshot
 * @param index of the last entry in the snapshot; 0 in the first request
 * @param from where the page begins, in hexadecimal; empty in the first request
 */
public record ExportRequest(long id, long index, String from) {
  /** Follows all records. The request for this position closes the snapshot. */
  public static final String END = "ff";

  public static final int PAGE_RECORDS = 4096;
  public static final int PAGE_BYTES = 256 << 10;

  private static final String PREFIX = "export";
  private static final Pattern TEXT =
      Pattern.compile("~([0-9a-f]{16})-([0-9]{1,18})-([0-9a-f]{0,2048})");

  public static ExportRequest first(long id) {
    return new ExportRequest(id, 0, "");
  }

  public boolean isFirst() {
    return from.isEmpty();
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
    return new ScanRange(PREFIX, Optional.of(text()), 1, PAGE_BYTES);
  }

  /** Returns nothing for a scan of keys. */
  public static Optional<ExportRequest> of(ScanRange range) {
    boolean fits = range.prefix().equals(PREFIX) && range.mostBytes() >= PAGE_BYTES;
    return fits ? range.after().flatMap(ExportRequest::parse) : Optional.empty();
  }
}
