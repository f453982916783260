package folkmoot.entity.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.deser.std.JsonNodeDeserializer;
import com.fasterxml.jackson.databind.deser.std.NumberDeserializers;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.function.DoubleFunction;

/**
 * Reads a fraction in an {@code Object} or a {@code Number} as a double, unless that loses digits.
 * Then it becomes a {@link BigDecimal}. In a {@code JsonNode}, 1.50 also keeps its zero.
 */
final class ExactNumbers extends SimpleModule {
  private static final long serialVersionUID = 1;

  /** As an attribute of a reader, this decides which texts in a tree are those of doubles. */
  record Printer(DoubleFunction<String> digits) {}

  ExactNumbers() {
    addDeserializer(Number.class, cast(new Numbers()));
    for (Class<?> tree : List.of(JsonNode.class, ObjectNode.class, ArrayNode.class))
      addDeserializer(tree, cast(new Trees(JsonNodeDeserializer.getDeserializer(tree))));
  }

  @SuppressWarnings("unchecked") // Jackson declares both as readers of Object.
  private static <T> JsonDeserializer<T> cast(JsonDeserializer<Object> reader) {
    return (JsonDeserializer<T>) reader;
  }

  private static boolean losesDigits(JsonParser parser) throws IOException {
    if (!parser.hasToken(JsonToken.VALUE_NUMBER_FLOAT)) return false;
    String text = parser.getText();
    try {
      double value = Double.parseDouble(text);
      return new BigDecimal(text).compareTo(BigDecimal.valueOf(value)) != 0
          && !text.equals(Java17Digits.of(value));
    } catch (NumberFormatException beyondADouble) {
      return true;
    }
  }

  private static final class Numbers extends NumberDeserializers.NumberDeserializer {
    private static final long serialVersionUID = 1;

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context)
        throws IOException {
      return losesDigits(parser) ? parser.getDecimalValue() : super.deserialize(parser, context);
    }
  }

  /** Jackson asks the parser which kind of node a fraction needs. */
  private static final class Trees extends DelegatingDeserializer {
    private static final long serialVersionUID = 1;

    Trees(JsonDeserializer<?> plain) {
      super(plain);
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> plain) {
      return new Trees(plain);
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context)
        throws IOException {
      DoubleFunction<String> digits =
          context.getAttribute(Printer.class) instanceof Printer printer
              ? printer.digits()
              : Double::toString;
      return super.deserialize(
          new JsonParserDelegate(parser) {
            @Override
            public NumberTypeFP getNumberTypeFP() throws IOException {
              String text = getText();
              return text.equals(digits.apply(Double.parseDouble(text)))
                  ? NumberTypeFP.DOUBLE64
                  : NumberTypeFP.BIG_DECIMAL;
            }
          },
          context);
    }
  }
}
