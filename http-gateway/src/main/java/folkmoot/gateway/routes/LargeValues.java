package folkmoot.gateway.routes;

import folkmoot.gateway.routes.common.BackgroundRaise;
import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.StepGate;
import folkmoot.protocol.Format;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.watch.HistoryBounds;

/** Raises the format of the cluster when writes would fill the history of changes with copies. */
final class LargeValues {
  private final BackgroundRaise references;
  private final BackgroundRaise noHistory;

  LargeValues(StepGate gate) {
    this.references = new BackgroundRaise(gate, Format.HISTORY_THAT_REFERS, 0);
    this.noHistory = new BackgroundRaise(gate, Format.PBFT_WITHOUT_HISTORY, 4 << 20);
  }

  /** Only a put that older releases do not know makes a history refer to large values. */
  void observe(RequestInfo request, EngineType type, Body body) {
    int bytes = body instanceof Body.Whole whole ? whole.bytes().length : 0;
    if (type.needsKeys()) noHistory.count(bytes);
    if (bytes >= HistoryBounds.LARGE_VALUE_BYTES
        && type.hasBulkStorage()
        && request.method().equals("PUT")
        && request.prefersMinimal()) references.count(bytes);
  }
}
