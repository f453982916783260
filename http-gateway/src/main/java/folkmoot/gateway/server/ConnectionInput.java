package folkmoot.gateway.server;

import folkmoot.gateway.routes.HttpInput;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;

/**
 * Counts what Pekko HTTP holds for one connection. Its parser limits each header but not their sum,
 * and passes on a head or a chunk only when that is whole. Any thread may call it.
 */
final class ConnectionInput {
  private final HttpInput ofNode;

  /** The parser has got these since it last passed anything on. */
  private long receivedBytes;

  private long unfinishedBytes;
  private long headBytes;

  ConnectionInput(HttpInput ofNode) {
    this.ofNode = ofNode;
  }

  synchronized void onReceived(int bytes) {
    receivedBytes += bytes;
  }

  /** The parser asks for more. Returns false if there is no room for what it has. */
  synchronized boolean tryHoldUnfinished() {
    if (!ofNode.tryResize(unfinishedBytes, receivedBytes)) return false;
    unfinishedBytes = receivedBytes;
    return true;
  }

  /** The parser has passed on a head. Returns false if there is no room for it. */
  synchronized boolean tryHoldHead(HttpRequest request) {
    long size = 0;
    // One of the headers has the target.
    if (receivedBytes > HttpInput.SMALL_BYTES)
      for (HttpHeader header : request.getHeaders()) size += header.value().length();
    onPassedOn();
    releaseHead();
    if (!ofNode.tryResize(0, size)) return false;
    headBytes = size;
    return true;
  }

  synchronized void onPassedOn() {
    ofNode.release(unfinishedBytes);
    unfinishedBytes = 0;
    receivedBytes = 0;
  }

  synchronized void releaseHead() {
    ofNode.release(headBytes);
    headBytes = 0;
  }

  synchronized void close() {
    onPassedOn();
    releaseHead();
  }
}
