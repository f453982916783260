package folkmoot.protocol.pbft;

import com.fasterxml.jackson.annotation.JsonIgnore;
import folkmoot.protocol.wire.WireMessage;

/**
 * Carries a signed {@link PbftMessage} from one node to another.
 *
 * @param group the {@linkplain Epoch#name name} of the epoch; all epochs share their channels
 * @param forClient true if the client of the receiving node gets it, false for its replica
 * @param signer the node id of the sender
 * @param message the bytes that are signed, see {@link MessageCodec}
 * @param attachment a batch or a part of a snapshot, which a hash in the message or in another one
 *     stands for; else no bytes
 */
public record SignedMessage(
    String group,
    boolean forClient,
    String signer,
    byte[] message,
    byte[] signature,
    byte[] attachment)
    implements WireMessage {
  /** Without an attachment. */
  public static final byte[] NOTHING = new byte[0];

  @Override
  @JsonIgnore
  public String channel() {
    String id = Epoch.groupOf(group);
    return forClient ? channelOfClient(id) : channelOfReplica(id);
  }

  /** Where the replica of a group is told. */
  public static String channelOfReplica(String group) {
    return "pbft/" + group;
  }

  /** Where the client of a group is told. */
  public static String channelOfClient(String group) {
    return "pbft-client/" + group;
  }
}
