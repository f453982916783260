package folkmoot.node.entity;

import org.slf4j.MDC;

/** Names an entity in the log lines of the user's code, while that runs on this thread. */
final class LogContext {
  private static final String TYPE = "entityType";
  private static final String ID = "entityId";

  private LogContext() {}

  static void enter(String type, String id) {
    MDC.put(TYPE, type);
    MDC.put(ID, id);
  }

  static void leave() {
    MDC.remove(TYPE);
    MDC.remove(ID);
  }
}
