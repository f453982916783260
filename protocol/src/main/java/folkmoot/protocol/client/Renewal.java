package folkmoot.protocol.client;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.Internal;
import folkmoot.protocol.hold.HoldId;
import java.util.List;
import java.util.TreeMap;

/**
 * Tells the leader of a partition that the coordinator of these holds still needs them. It makes no
 * entry. It travels as a call to the engine.
 */
@Internal
public record Renewal(List<HoldId> holds) {
  public static final String VERB = "renew-holds";

  public Operation.EngineCall toCall() {
    ByteWriter into = new ByteWriter();
    into.list(holds, hold -> hold.write(into));
    return new Operation.EngineCall(VERB, "", new TreeMap<>(), into.toBytes(), false);
  }

  public static Renewal of(Operation.EngineCall call) {
    return new Renewal(ByteReader.readAll(call.body(), from -> from.list(() -> HoldId.read(from))));
  }
}
