package folkmoot.node.crdt;

import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.merge.Breadth;
import folkmoot.protocol.merge.Update;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Changes of much more than a frame that are made at once spread as changes, in several frames. */
@Tag("long")
class CrdtLargeChangesTest extends TwoPeers {
  private static final int KEYS = 60;
  private static final String MUCH = "x".repeat(45_000);

  private final Logger root = (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
  private final ListAppender<ILoggingEvent> logged = new ListAppender<>();

  @BeforeEach
  void listen() {
    logged.start();
    root.addAppender(logged);
  }

  @AfterEach
  void stopListening() {
    root.detachAppender(logged);
  }

  private void noneIsTooLarge() {
    List<ILoggingEvent> all = List.copyOf(logged.list);
    assertThat(all.stream().filter(event -> event.getLevel().isGreaterOrEqual(Level.ERROR)))
        .extracting(ILoggingEvent::getFormattedMessage)
        .isEmpty();
  }

  @Test
  void values() {
    List<CompletionStage<ClientReply>> asked = new ArrayList<>();
    for (int i = 0; i < KEYS; i++) {
      Operation.Merge merge =
          new Operation.Merge(
              "large " + i, "lww_register", new Update.Set(i + MUCH), new Breadth.Local());
      asked.add(a.ask(Peers.GROUP, merge, PATIENCE));
    }
    for (CompletionStage<ClientReply> each : asked)
      assertThat(Peers.wait(each)).isInstanceOf(ClientReply.Merged.class);
    for (int i = 0; i < KEYS; i++) b.awaitShown("large " + i, a.shown("large " + i));
    noneIsTooLarge();
  }

  @Test
  void texts() {
    assertThat(a.update("novel", "text", new Update.Insert(0, "x".repeat(1_000_000))))
        .isInstanceOf(ClientReply.Merged.class);
    b.awaitShown("novel", a.shown("novel"));
    noneIsTooLarge();
  }
}
