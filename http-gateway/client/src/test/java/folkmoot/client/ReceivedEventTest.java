package folkmoot.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.entity.EntityEvent;
import folkmoot.entity.EntityType;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Reads events whose records have changed since. */
class ReceivedEventTest {
  record Paid(long cents) {}

  private static Paid read(String name, int version, String body) {
    var type =
        EntityType.of(
                "order", Paid.class, String.class, Void.class, "", (context, state, paid) -> null)
            .version(2)
            .alias("Settled", Paid.class);
    return new ReceivedEvent(
            type,
            "1",
            1,
            "id",
            Instant.EPOCH,
            name,
            version,
            EntityEvent.Kind.EMITTED,
            body.replace('\'', '"'))
        .as(Paid.class);
  }

  @Test
  void aRefundIsNoPayment() {
    assertThatThrownBy(() -> read("Refunded", 2, "{'cents':3}")).hasMessageContaining("Refunded");
    assertThat(read("Settled", 2, "{'cents':3}")).isEqualTo(new Paid(3));
  }

  @Test
  void aFieldMayBeAddedOrRemovedButNotRenamed() {
    assertThat(read("Paid", 1, "{}")).isEqualTo(new Paid(0));
    assertThat(read("Paid", 1, "{'cents':3,'note':'x'}")).isEqualTo(new Paid(3));
    assertThatThrownBy(() -> read("Paid", 1, "{'euros':5}")).hasMessageContaining("cents");
    assertThatThrownBy(() -> read("Paid", 2, "{}")).hasMessageContaining("cents");
  }
}
