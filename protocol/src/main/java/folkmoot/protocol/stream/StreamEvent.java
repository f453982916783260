package folkmoot.protocol.stream;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.VarInt;
import folkmoot.protocol.data.ScanRange;
import java.nio.ByteBuffer;

/**
 * One event of a stream. It is stored as a {@link ByteWriter} writes its position, time, type and
 * data; then its id and metadata, if it has one of them.
 *
 * @param version its number in its stream, from 1
 * @param position its number among the events of all streams, from 1
 * @param atMillis the log time of its append
 * @param data JSON in UTF-8, as it was sent
 * @param id chosen by its writer; empty text for none
 * @param metadata JSON in UTF-8; no bytes for none
 */
public record StreamEvent(
    String stream,
    long version,
    long position,
    long atMillis,
    String type,
    byte[] data,
    String id,
    byte[] metadata) {
  public static byte[] proposed(String type, byte[] data, String id, byte[] metadata) {
    byte[] plain = proposed(type, data);
    return id.isEmpty() && metadata.length == 0
        ? plain
        : new ByteWriter().fixed(plain).text(id).block(metadata).toBytes();
  }

  /** Returns an event as a writer proposes it. */
  public static byte[] proposed(String type, byte[] data) {
    return new ByteWriter().text(type).block(data).toBytes();
  }

  public static byte[] stored(long position, long atMillis, byte[] proposed) {
    return new ByteWriter().number(position).bits(atMillis).fixed(proposed).toBytes();
  }

  public static long positionOf(byte[] stored) {
    return VarInt.get(ByteBuffer.wrap(stored));
  }

  public static StreamEvent of(ScanRange.Item item) {
    return ByteReader.readAll(
        item.value(),
        from -> {
          long position = from.number();
          long atMillis = from.bits();
          String type = from.text();
          byte[] data = from.block();
          boolean hasMore = from.hasMore();
          return new StreamEvent(
              StreamKeys.streamOf(item.key()),
              StreamKeys.numberOf(item.key()),
              position,
              atMillis,
              type,
              data,
              hasMore ? from.text() : "",
              hasMore ? from.block() : new byte[0]);
        });
  }
}
