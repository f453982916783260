package folkmoot.gateway.routes;

import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.FormatGate;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.protocol.Format;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.watch.HistoryBounds;

/** Raises the format of the cluster when writes would fill the history of changes with copies. */
final class LargeValues {
  private final EngineTypes types;
  private final FormatGate gate;

  LargeValues(FormatGate gate) {
    this.types = gate.keyspaces().types();
    this.gate = gate;
  }

  void observeWrite(EngineType type, Body body) {
    if (type.needsKeys()) gate.preferToSave(Format.PBFT_WITHOUT_HISTORY, bytes(body));
  }

  /** Only a put that older releases do not know makes a history refer to large values. */
  void observeKey(RequestInfo request, Body body) {
    if (bytes(body) >= HistoryBounds.LARGE_VALUE_BYTES
        && request.keyspace().flatMap(types::of).filter(EngineType::hasBulkStorage).isPresent()
        && request.method().equals("PUT")
        && request.prefersMinimal()) gate.preferInBackground(Format.HISTORY_THAT_REFERS);
  }

  private static int bytes(Body body) {
    return body instanceof Body.Whole whole ? whole.bytes().length : 0;
  }
}
