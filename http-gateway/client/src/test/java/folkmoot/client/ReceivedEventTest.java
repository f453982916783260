package folkmoot.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import folkmoot.entity.EntityEvent;
import folkmoot.entity.EntityType;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Reads events whose records have changed since. */
class ReceivedEventTest {
  @JsonIgnoreProperties(ignoreUnknown = true)
  record Paid(long cents, @JsonInclude(JsonInclude.Include.NON_DEFAULT) int fee) {}

  private static Paid read(String name, int version, String body) {
    return read(name, version, 1, body);
  }

  private static Paid read(String name, int version, int migrated, String body) {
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
            "",
            version,
            version,
            migrated,
            EntityEvent.Kind.EMITTED,
            body.replace('\'', '"'))
        .as(Paid.class);
  }

  @Test
  void aNewerEventIsReadUnlessAMigrationMayLieBetweenOrAFieldWouldBeLost() {
    assertThat(read("Paid", 3, 2, "{'cents':3,'fee':1,'note':null}")).isEqualTo(new Paid(3, 1));
    assertThatThrownBy(() -> read("Paid", 3, 2, "{'cents':3,'currency':'USD'}"))
        .hasMessageContainingAll("version 3", "currency");
    for (int migrated : new int[] {0, 3})
      assertThatThrownBy(() -> read("Paid", 3, migrated, "{'cents':3}"))
          .hasMessageContaining("a migration lies between");
  }

  @Test
  void aRefundIsNoPayment() {
    assertThatThrownBy(() -> read("Refunded", 2, "{'cents':3}")).hasMessageContaining("Refunded");
    assertThat(read("Settled", 2, "{'cents':3}")).isEqualTo(new Paid(3, 0));
  }

  @Test
  void aFieldMayBeAddedOrRemovedButNotRenamed() {
    assertThat(read("Paid", 1, "{}")).isEqualTo(new Paid(0, 0));
    assertThat(read("Paid", 1, "{'cents':3,'fee':0,'note':'x'}")).isEqualTo(new Paid(3, 0));
    assertThatThrownBy(() -> read("Paid", 1, "{'euros':5}")).hasMessageContaining("cents");
    assertThatThrownBy(() -> read("Paid", 2, "{}")).hasMessageContaining("cents");
  }
}
