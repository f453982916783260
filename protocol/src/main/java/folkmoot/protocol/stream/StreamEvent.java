package folkmoot.protocol.stream;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.data.ScanRange;

/**
 * One event of a stream. It is stored as a {@link ByteWriter} writes its position, time, type and
 * data.
 *
 * @param version its number in its stream, from 1
 * @param position its number among the events of all streams, from 1
 * @param atMillis the log time of its append
 * @param data JSON in UTF-8, as it was sent
 */
public record StreamEvent(
    String stream, long version, long position, long atMillis, String type, byte[] data) {
  /** Returns an event as a writer proposes it. */
  public static byte[] proposed(String type, byte[] data) {
    return new ByteWriter().text(type).block(data).toBytes();
  }

  public static byte[] stored(long position, long atMillis, byte[] proposed) {
    return new ByteWriter().number(position).bits(atMillis).fixed(proposed).toBytes();
  }

  public static StreamEvent of(ScanRange.Item item) {
    return ByteReader.readAll(
        item.value(),
        from ->
            new StreamEvent(
                StreamKeys.streamOf(item.key()),
                StreamKeys.numberOf(item.key()),
                from.number(),
                from.bits(),
                from.text(),
                from.block()));
  }
}
