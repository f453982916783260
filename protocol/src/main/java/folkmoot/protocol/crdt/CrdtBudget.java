package folkmoot.protocol.crdt;

import com.fasterxml.jackson.annotation.JsonIgnore;
import folkmoot.protocol.wire.WireMessage;

/** Tells the other members of CRDT keyspaces how much heap a node has for all their values. */
public record CrdtBudget(String nodeId, long bytes) implements WireMessage {
  @Override
  @JsonIgnore
  public String channel() {
    return CrdtMessage.CHANNEL;
  }
}
