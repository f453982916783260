package folkmoot.entity.json;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import com.fasterxml.jackson.databind.ObjectWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Gives JSON the {@linkplain Java17Digits digits of Java 17}. That JSON is only hashed and
 * compared: what is stored or sent has the digits of the running Java.
 */
public final class Java17Json {
  private static final Pattern SCIENTIFIC =
      Pattern.compile("(?<![\\d.])\\d\\.\\d{1,20}E-?\\d{1,3}(?!\\d)");

  private Java17Json() {}

  /**
   * Returns what Java 17 would have written. It takes the value again, since a text does not tell a
   * float from a double or a {@code BigDecimal}.
   *
   * @param json what this writer has made of the value
   */
  public static byte[] of(ObjectWriter writer, Object value, byte[] json) {
    if (!hasExponent(json)) return json;
    ByteArrayOutputStream again = new ByteArrayOutputStream(json.length);
    try (JsonGenerator generator = printing(writer.createGenerator(again))) {
      writer.writeValue(generator, value);
    } catch (IOException unwritable) {
      throw new UncheckedIOException(unwritable);
    }
    return again.toByteArray();
  }

  private static boolean hasExponent(byte[] json) {
    for (int at = 1; at < json.length; at++)
      if (json[at] == 'E' && json[at - 1] >= '0' && json[at - 1] <= '9') return true;
    return false;
  }

  static JsonGenerator printing(JsonGenerator plain) {
    return new JsonGeneratorDelegate(plain, false) {
      @Override
      public void writeNumber(double value) throws IOException {
        if (Double.isFinite(value)) writeNumber(Java17Digits.of(value));
        else super.writeNumber(value);
      }

      @Override
      public void writeNumber(float value) throws IOException {
        if (Float.isFinite(value)) writeNumber(Java17Digits.of(value));
        else super.writeNumber(value);
      }

      @Override
      public void writeArray(double[] values, int offset, int length) throws IOException {
        writeStartArray(values, length);
        for (int at = offset; at < offset + length; at++) writeNumber(values[at]);
        writeEndArray();
      }
    };
  }

  /**
   * Returns this JSON, and what the other Java may have written for the same value. Its numbers are
   * taken as doubles, as floats, and as either. The list is empty if no number has an exponent.
   */
  public static List<byte[]> spellings(byte[] json) {
    if (!hasExponent(json)) return List.of();
    String text = new String(json, ISO_8859_1);
    return Stream.<UnaryOperator<String>>of(
            number -> number,
            Java17Json::otherOfDouble,
            Java17Json::otherOfFloat,
            Java17Json::otherOfEither)
        .map(other -> SCIENTIFIC.matcher(text).replaceAll(found -> other.apply(found.group())))
        .distinct()
        .map(spelling -> spelling.getBytes(ISO_8859_1))
        .toList();
  }

  private static String otherOfEither(String number) {
    String ofDouble = otherOfDouble(number);
    return ofDouble.equals(number) ? otherOfFloat(number) : ofDouble;
  }

  private static String otherOfDouble(String number) {
    double value = Double.parseDouble(number);
    return other(number, Double.toString(value), Java17Digits.of(value));
  }

  /** Returns the number itself, unless one Java prints a float so and the other does not. */
  static String otherOfFloat(String number) {
    float value = Float.parseFloat(number);
    return other(number, Float.toString(value), Java17Digits.of(value));
  }

  private static String other(String number, String shortest, String ofJava17) {
    if (number.equals(shortest)) return ofJava17;
    return number.equals(ofJava17) ? shortest : number;
  }
}
