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

  /** Also removes what the user's code has left, since the thread serves other entities next. */
  static void leave() {
    MDC.clear();
  }
}
