package folkmoot.client;

import java.util.ArrayList;
import java.util.List;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Collects what the client logs. */
final class Warnings extends Handler {
  private final List<String> lines = new ArrayList<>();

  private Warnings() {}

  static List<String> of(Runnable action) {
    Logger logger = Logger.getLogger("folkmoot.client");
    Warnings warnings = new Warnings();
    logger.addHandler(warnings);
    try {
      action.run();
      return warnings.lines;
    } finally {
      logger.removeHandler(warnings);
    }
  }

  @Override
  public void publish(LogRecord line) {
    lines.add(line.getMessage());
  }

  @Override
  public void flush() {}

  @Override
  public void close() {}
}
