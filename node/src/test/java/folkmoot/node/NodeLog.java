package folkmoot.node;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/**
 * Collects the log lines of one {@link InProcessNode}, at the levels of {@code node-log.xml}.
 * Several nodes share the loggers, so a line belongs to the node that has created the thread.
 */
final class NodeLog {
  private static final InheritableThreadLocal<NodeLog> OF_THREAD = new InheritableThreadLocal<>();

  private final String nodeId;
  private final StringBuilder text = new StringBuilder();

  NodeLog(String nodeId) {
    this.nodeId = nodeId;
    Collector.install();
  }

  /** Takes the lines of this thread, and of all threads that descend from it. */
  void collectFromThisThread() {
    OF_THREAD.set(this);
  }

  synchronized String text() {
    return text.toString();
  }

  synchronized void clear() {
    text.setLength(0);
  }

  private synchronized void add(LoggingEvent event, boolean isPrintedByLogback) {
    String line =
        String.join(
            " ",
            event.getInstant().toString(),
            event.getLevel().toString(),
            nodeId,
            event.getLoggerName(),
            event.getFormattedMessage());
    text.append(line).append('\n');
    if (event.getThrowableProxy() != null)
      text.append(ThrowableProxyUtil.asString(event.getThrowableProxy()));
    if (!isPrintedByLogback) System.out.println(line);
  }

  private static Level lowestLevel(String logger) {
    if (logger.equals("org.apache.pekko.stream.Materializer")) return Level.ERROR;
    return logger.startsWith("org.apache.pekko") ? Level.WARN : Level.INFO;
  }

  /** Sees each call of a logger, also below the level that is set for the tests. */
  private static final class Collector extends TurboFilter {
    static synchronized void install() {
      LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
      if (context.getTurboFilterList().stream().noneMatch(Collector.class::isInstance))
        context.addTurboFilter(new Collector());
    }

    @Override
    public FilterReply decide(
        Marker marker,
        Logger logger,
        Level level,
        String format,
        Object[] arguments,
        Throwable cause) {
      NodeLog log = OF_THREAD.get();
      if (log == null || !level.isGreaterOrEqual(lowestLevel(logger.getName())))
        return FilterReply.NEUTRAL;
      // Without a text, the caller only asks whether the level is enabled.
      if (format == null) return FilterReply.ACCEPT;
      log.add(
          new LoggingEvent(Logger.FQCN, logger, level, format, cause, arguments),
          level.isGreaterOrEqual(logger.getEffectiveLevel()));
      return FilterReply.NEUTRAL;
    }
  }
}
