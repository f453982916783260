package folkmoot.gateway.routes;

import folkmoot.gateway.routes.common.BackgroundRaise;
import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.StepGate;
import folkmoot.protocol.Format;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.watch.HistoryBounds;

/** Raises the format of the cluster when writes would fill the history of changes with copies. */
final class LargeValues {
  private final EngineTypes types;
  private final BackgroundRaise references;
  private final BackgroundRaise noHistory;

  LargeValues(StepGate gate) {
    this.types = gate.keyspaces().types();
    this.references = new BackgroundRaise(gate, Format.HISTORY_THAT_REFERS, 0);
    this.noHistory = new BackgroundRaise(gate, Format.PBFT_WITHOUT_HISTORY, 4 << 20);
  }

  void observeWrite(EngineType type, Body body) {
    if (type.needsKeys()) noHistory.count(bytes(body));
  }

  /** Only a put that older releases do not know makes a history refer to large values. */
  void observeKey(RequestInfo request, Body body) {
    if (bytes(body) >= HistoryBounds.LARGE_VALUE_BYTES
        && request.keyspace().flatMap(types::of).filter(EngineType::hasBulkStorage).isPresent()
        && request.method().equals("PUT")
        && request.prefersMinimal()) references.count(bytes(body));
  }

  private static int bytes(Body body) {
    return body instanceof Body.Whole whole ? whole.bytes().length : 0;
  }
}
