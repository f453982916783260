package folkmoot.protocol.quorum;

import com.fasterxml.jackson.annotation.JsonIgnore;
import folkmoot.protocol.wire.WireMessage;
import java.util.Optional;

/**
 * Carries a {@link QuorumMessage} to another member.
 *
 * @param sender the store that speaks
 * @param epoch of the roster that the sender knows
 * @param message see {@link QuorumMessageCodec}
 * @param leadMicros with a report: by how much the clock of the receiver is at least ahead of the
 *     sender's
 */
public record ReplicaMessage(
    String group, Writer sender, long epoch, byte[] message, Optional<Long> leadMicros)
    implements WireMessage {
  public ReplicaMessage(String group, Writer sender, long epoch, byte[] message) {
    this(group, sender, epoch, message, Optional.empty());
  }

  @Override
  @JsonIgnore
  public String channel() {
    return channelOf(group);
  }

  /** Where the replica of a group is told. */
  public static String channelOf(String group) {
    return "quorum/" + group;
  }
}
