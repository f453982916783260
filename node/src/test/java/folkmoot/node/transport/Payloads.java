package folkmoot.node.transport;

import java.nio.ByteBuffer;

/** Makes payloads of one item. */
final class Payloads {
  private Payloads() {}

  static byte[] whole(byte[] message) {
    return joined(Payload.wholeHeader(message.length), ByteBuffer.wrap(message));
  }

  static byte[] chunk(long number, int index, int count, ByteBuffer part) {
    return joined(Payload.chunkHeader(number, index, count, part.remaining()), part);
  }

  private static byte[] joined(ByteBuffer header, ByteBuffer content) {
    return ByteBuffer.allocate(header.remaining() + content.remaining())
        .put(header)
        .put(content)
        .array();
  }
}
