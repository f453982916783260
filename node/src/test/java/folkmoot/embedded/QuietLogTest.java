package folkmoot.embedded;

import static folkmoot.embedded.Nodes.within;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityType;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

@Tag("slow")
@Tag("long")
class QuietLogTest {
  record Hold() {}

  private static final EntityType<Hold, Integer, Integer> TYPE =
      EntityType.of(
          "seat",
          Hold.class,
          Integer.class,
          Integer.class,
          0,
          (context, holds, hold) -> Effect.persist(holds + 1, holds));

  private final Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
  private final Map<Logger, Level> levels = new HashMap<>();
  private final List<String> lines = new CopyOnWriteArrayList<>();

  private final AppenderBase<ILoggingEvent> appender =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent line) {
          // A slow machine adds these.
          if (!line.getFormattedMessage().matches("after \\d+ s .*|slow: .*"))
            lines.add(line.getLevel() + " " + line.getFormattedMessage());
        }
      };

  @BeforeEach
  void listen() {
    for (Logger each : root.getLoggerContext().getLoggerList()) {
      if (each.getLevel() != null) levels.put(each, each.getLevel());
    }
    levels.keySet().forEach(each -> each.setLevel(Level.INFO));
    appender.start();
    root.addAppender(appender);
  }

  @AfterEach
  void stopListening() {
    root.detachAppender(appender);
    levels.forEach(Logger::setLevel);
  }

  @Test
  void aStartHasFewLinesAndSaysWhatRunsWhere(@TempDir Path folder) {
    try (EmbeddedNode node = Nodes.builder(folder, "").entities(TYPE).start()) {
      within(node.ready());
      within(
          node.client().createKeyspace("theater", Map.of("content", "entities", "partitions", 8)));
      within(node.client().keyspace("theater").entity(TYPE, "a").ask(new Hold()));
      assertThat(lines)
          .anyMatch(line -> line.contains("dashboard") && line.endsWith(Nodes.url(node.httpPort())))
          .anyMatch(line -> line.endsWith("entity types seat"))
          .noneMatch(line -> line.contains("downing"))
          .filteredOn(line -> line.startsWith("INFO"))
          .hasSizeLessThanOrEqualTo(15);
    }
  }
}
