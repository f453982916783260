package folkmoot.testkit.example;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityType;
import folkmoot.testkit.EntityCluster;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class LossyReplyTest {
  record Ask() {}

  @SuppressWarnings("UnusedVariable") // Only the comparison reads it.
  public static class Receipt {
    public String shop = "a";
    private long total;
  }

  @Test
  void theLogNamesAFieldThatAReplyLoses() {
    Receipt receipt = new Receipt();
    receipt.total = 5;
    EntityType<Ask, Ask, Receipt> type =
        EntityType.of(
            "till",
            Ask.class,
            Ask.class,
            Receipt.class,
            new Ask(),
            (c, s, m) -> Effect.reply(receipt));
    Logger logger = (Logger) LoggerFactory.getLogger("folkmoot.node.entity.BoundedJson");
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.start();
    logger.addAppender(lines);
    try (EntityCluster cluster = EntityCluster.of(1).types(type).start()) {
      assertThat(cluster.await(cluster.entity(type, "1").ask(new Ask())).shop).isEqualTo("a");
    } finally {
      logger.detachAppender(lines);
    }

    assertThat(lines.list.toString()).containsOnlyOnce("Receipt.total is not written");
  }
}
