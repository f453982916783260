package folkmoot.protocol.wire;

/**
 * What one node says to another: an immutable record, carried by the links in frames.
 *
 * <p>Delivery is at most once and first in, first out within a channel, between two incarnations of
 * two nodes; a message may be lost, and under the fault lab also delayed, reordered and duplicated.
 * No protocol may rely on more.
 */
public interface WireMessage {
  /**
   * Where the receiving node delivers it: {@code hello}, {@code pulse}, {@code join}, {@code
   * forward}, {@code faults}, {@code monitor}, {@code watch}, {@code raft/{group}}, {@code
   * pbft/{group}}, {@code pbft-client/{group}}, {@code quorum/{group}}, or {@code engine/{name}}.
   */
  String channel();
}
