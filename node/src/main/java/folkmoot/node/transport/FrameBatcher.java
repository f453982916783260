package folkmoot.node.transport;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Packs messages into payloads of at most so many bytes: small ones together, large ones in chunks.
 * The last payload stays open until it is taken. Used by one link.
 */
final class FrameBatcher {
  private final int frameBytes;
  private final List<ByteBuffer> open = new ArrayList<>();
  private int openBytes;
  private long lastNumber;

  FrameBatcher(int frameBytes) {
    this.frameBytes = frameBytes;
  }

  /** Adds a message; returns the payloads that are full by it, to be sent in this order. */
  List<byte[]> add(byte[] message) {
    List<byte[]> full = new ArrayList<>();
    if (Payload.WHOLE_HEADER_BYTES + message.length <= frameBytes) {
      put(Payload.wholeHeader(message.length), ByteBuffer.wrap(message), full);
    } else {
      cut(message, full);
    }
    return full;
  }

  boolean isEmpty() {
    return open.isEmpty();
  }

  /** Takes the open payload, which may be empty. */
  byte[] take() {
    ByteBuffer payload = ByteBuffer.allocate(openBytes);
    open.forEach(payload::put);
    open.clear();
    openBytes = 0;
    return payload.array();
  }

  private void cut(byte[] message, List<byte[]> full) {
    int partBytes = frameBytes - Payload.CHUNK_HEADER_BYTES;
    int count = (message.length + partBytes - 1) / partBytes;
    lastNumber++;
    for (int index = 0; index < count; index++) {
      int offset = index * partBytes;
      ByteBuffer part =
          ByteBuffer.wrap(message, offset, Math.min(partBytes, message.length - offset));
      put(Payload.chunkHeader(lastNumber, index, count, part.remaining()), part, full);
    }
  }

  /** The bytes are copied only once, when the payload is taken. */
  private void put(ByteBuffer header, ByteBuffer content, List<byte[]> full) {
    int bytes = header.remaining() + content.remaining();
    if (openBytes + bytes > frameBytes) full.add(take());
    open.add(header);
    open.add(content);
    openBytes += bytes;
  }
}
