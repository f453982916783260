package folkmoot.entity.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import folkmoot.entity.EntityType;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Uses the shapes of classes that other compilers make. The example {@code languages} has the real
 * ones.
 */
class OtherLanguagesTest {
  @JsonSubTypes({
    @JsonSubTypes.Type(Sold.class),
    @JsonSubTypes.Type(Free$.class),
    @JsonSubTypes.Type(Held.class)
  })
  interface Seat {}

  static final class Sold implements Seat {
    public static final Sold INSTANCE = new Sold();

    private Sold() {}

    public String getLabel() {
      return "sold";
    }
  }

  static final class Free$ implements Seat {
    public static final Free$ MODULE$ = new Free$();

    private Free$() {}
  }

  static final class Held implements Seat {
    public static final Held INSTANCE = new Held();
    public String customer;

    private Held() {}
  }

  static final class Outer {
    @SuppressWarnings("VariableNameSameAsType") // Kotlin names it so.
    public static final Named Named = new Named();

    static final class Named {
      private static int count;

      private Named() {}

      public int getCount() {
        return count;
      }

      public void setCount(int given) {
        count = given;
      }
    }
  }

  record Row(List<Seat> seats, Sold last) {}

  static final class PriceReader extends JsonDeserializer<Price> {
    @Override
    public Price deserialize(JsonParser parser, DeserializationContext context) throws IOException {
      JsonNode tree = parser.getCodec().readTree(parser);
      return new Price(tree.get("cents").asLong());
    }
  }

  @JsonDeserialize(using = PriceReader.class)
  record Price(long cents) {}

  record Ticket(Price price, String seat) {}

  private static final ObjectMapper STORED = TypeJson.DEFAULT.stored();

  @Test
  void aSingletonComesBackAsItself() throws IOException {
    Held held = new Held();
    held.customer = "ann";
    String json =
        STORED.writeValueAsString(
            new Row(List.of(Sold.INSTANCE, Free$.MODULE$, held), Sold.INSTANCE));
    assertThat(json).contains("{\"@type\":\"Free\"}");
    Row read = STORED.readValue(json, Row.class);
    assertThat(read.seats()).startsWith(Sold.INSTANCE, Free$.MODULE$).doesNotContain(Held.INSTANCE);
    assertThat(read.last()).isSameAs(Sold.INSTANCE);
    assertThat(ValueJson.MAPPER.readValue("{}", Sold.class)).isSameAs(Sold.INSTANCE);
    assertThatThrownBy(() -> STORED.readValue("{\"@type\":\"Sold\",\"row\":1}", Seat.class))
        .hasMessageContaining("row");
  }

  @Test
  void aCompanionComesBackAsItselfAndKeepsItsSetters() throws IOException {
    assertThat(STORED.readValue("{\"count\":7}", Outer.Named.class)).isSameAs(Outer.Named);
    assertThat(Outer.Named.getCount()).isEqualTo(7);
  }

  @Test
  void aDeserializerReadsItsPartAsATree() throws IOException {
    String json = "{\"price\":{\"cents\":5},\"seat\":\"a1\"}";
    for (ObjectMapper mapper :
        List.of(STORED, TypeJson.DEFAULT.plain(), TypeJson.DEFAULT.growing())) {
      assertThat(mapper.readValue(json, Ticket.class)).isEqualTo(new Ticket(new Price(5), "a1"));
      assertThatThrownBy(() -> mapper.readValue(json + "{}", Ticket.class))
          .hasMessageContaining("Trailing");
    }
    assertThat(TypeJson.DEFAULT.readerOfClients().readValue(json, Ticket.class).seat())
        .isEqualTo("a1");
  }

  @Test
  void anAnnotationNamesTheCommands() {
    assertThat(
            EntityType.of(
                    "seat",
                    Seat.class,
                    String.class,
                    Void.class,
                    "",
                    (context, state, command) -> null)
                .commands())
        .containsOnlyKeys("Sold", "Free", "Held");
    assertThatThrownBy(() ->
            EntityType.of(
                "seat",
                Runnable.class,
                String.class,
                Void.class,
                "",
                (context, state, command) -> null))
        .hasMessageContaining("@JsonSubTypes");
  }
}
