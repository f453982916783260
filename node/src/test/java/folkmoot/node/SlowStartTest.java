package folkmoot.node;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import folkmoot.node.engine.Engine;
import folkmoot.node.engine.EngineHost;
import folkmoot.node.memory.MemoryEngine;
import folkmoot.node.plugin.EnginePlugin;
import folkmoot.protocol.engine.EngineType;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** A start has no time limit, and says what it waits for. */
@Tag("slow")
@Tag("long")
class SlowStartTest {
  /** Three of them take more than ten seconds. */
  private final Semaphore reports = new Semaphore(0);

  @Test
  @Timeout(600)
  void aNodeServesAfterALongStart(@TempDir Path folder) throws IOException {
    Logger log = (Logger) LoggerFactory.getLogger(RunningNode.class);
    Reports appender = new Reports();
    appender.start();
    log.setLevel(ch.qos.logback.classic.Level.INFO);
    log.addAppender(appender);
    try (LocalNodes nodes = new LocalNodes(1, folder, List.of(new HeldPlugin()))) {
      assertThat(nodes.send("PUT", 0, "/key/a", "1").statusCode()).isEqualTo(200);
    } finally {
      log.detachAppender(appender);
      log.setLevel(null);
    }
  }

  private final class Reports extends AppenderBase<ILoggingEvent> {
    @Override
    protected void append(ILoggingEvent event) {
      if (event.getFormattedMessage().endsWith("the node still starts its actors"))
        reports.release();
    }
  }

  private final class HeldPlugin implements EnginePlugin {
    private final MemoryEngine engine = new MemoryEngine();

    @Override
    public String name() {
      return engine.name();
    }

    @Override
    public List<? extends EngineType> types() {
      return engine.types();
    }

    @Override
    public Engine engine(EngineHost host) {
      reports.acquireUninterruptibly(3);
      return engine.engine(host);
    }
  }
}
