package folkmoot.testkit.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.entity.Effect;
import folkmoot.entity.EntityType;
import folkmoot.testkit.EntityCluster;
import org.junit.jupiter.api.Test;

class LossyReplyTest {
  record Ask() {}

  @SuppressWarnings("UnusedVariable") // Only the comparison reads it.
  public static class Receipt {
    public String shop = "a";
    private long total;
  }

  @Test
  void aReplyThatLosesAFieldFailsItsCommand() {
    Receipt receipt = new Receipt();
    receipt.total = 5;
    EntityType<Ask, Ask, Receipt> type =
        EntityType.of(
            "till",
            Ask.class,
            Ask.class,
            Receipt.class,
            new Ask(),
            (c, s, m) -> Effect.persist(new Ask(), receipt));
    try (EntityCluster cluster = EntityCluster.of(1).types(type).start()) {
      var till = cluster.entity(type, "1");
      assertThatThrownBy(() -> cluster.await(till.ask(new Ask())))
          .hasMessageContaining("Receipt.total is not written");
      assertThat(cluster.await(till.state())).isEmpty();
    }
  }
}
