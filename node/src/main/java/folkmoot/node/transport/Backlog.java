package folkmoot.node.transport;

import folkmoot.protocol.membership.NodeHeartbeat;
import folkmoot.protocol.wire.WireMessage;

/**
 * Limits the bytes that are sent to a silent peer. Artery limits its queue by frames, and 3,072
 * full ones are more than the heap of a small node. Used by one link.
 */
final class Backlog {
  /** A peer is silent if no frame has come from it during so many heartbeats of this node. */
  static final int SILENT_BEATS = 10;

  static final int MOST_BYTES = 4 << 20;

  private long beats;
  private long bytes;

  /** Notes a message to the peer, and tells whether it is sent. Those that end a silence are. */
  boolean admits(WireMessage message, int length) {
    if (message instanceof NodeHeartbeat) {
      beats++;
      return true;
    }
    if (beats >= SILENT_BEATS && bytes >= MOST_BYTES)
      return PeerConnection.passesTheWindow(message);
    bytes += length;
    return true;
  }

  /**
   * The network loses the packets to the peer. More messages would only wait in Artery, and keep
   * the peer busy with the past when the network has healed.
   */
  void cut() {
    if (beats >= SILENT_BEATS) bytes = MOST_BYTES;
  }

  /** A frame has come from the peer. */
  void heard() {
    beats = 0;
    bytes = 0;
  }
}
