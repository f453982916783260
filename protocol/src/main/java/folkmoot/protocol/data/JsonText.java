package folkmoot.protocol.data;

import java.util.Locale;
import java.util.Map;

/**
 * Writes values of JSON in the one form in which equal values are equal texts: that of RFC 8785
 * (without white space, fields in the order of their UTF-16 units, as few escapes as there can be),
 * but for numbers, which are exact and not those of a double.
 */
final class JsonText {
  /** Up to so many digits before the point a number is written out (ECMAScript §6.1.6.1.20). */
  private static final int MOST_WHOLE = 21;

  private static final int MOST_ZEROS = 6;

  /** This is enough for whole numbers of 256 bits. */
  private static final int MOST_PLAIN_DIGITS = 80;

  private final StringBuilder text = new StringBuilder();

  private final int mostWholeDigits;

  private JsonText(int mostWholeDigits) {
    this.mostWholeDigits = mostWholeDigits;
  }

  static String of(JsonValue value) {
    return of(value, MOST_WHOLE);
  }

  private static String of(JsonValue value, int mostWholeDigits) {
    JsonText writer = new JsonText(mostWholeDigits);
    writer.write(value);
    return writer.text.toString();
  }

  static String plain(JsonValue value) {
    return of(value, MOST_PLAIN_DIGITS);
  }

  private void write(JsonValue value) {
    switch (value) {
      case JsonValue.Fields fields -> write(fields);
      case JsonValue.Items items -> write(items);
      case JsonValue.Text string -> write(string.value());
      case JsonValue.Number number -> write(number.value());
      case JsonValue.Bool bool -> text.append(bool.value());
      case JsonValue.Null _ -> text.append("null");
    }
  }

  private void write(JsonValue.Fields fields) {
    String separator = "{";
    for (Map.Entry<String, JsonValue> field : fields.values().entrySet()) {
      text.append(separator);
      write(field.getKey());
      text.append(':');
      write(field.getValue());
      separator = ",";
    }
    text.append(fields.values().isEmpty() ? "{}" : "}");
  }

  private void write(JsonValue.Items items) {
    String separator = "[";
    for (JsonValue item : items.values()) {
      text.append(separator);
      write(item);
      separator = ",";
    }
    text.append(items.values().isEmpty() ? "[]" : "]");
  }

  private void write(JsonNumber number) {
    if (number.sign() == 0) {
      text.append('0');
      return;
    }
    if (number.sign() < 0) text.append('-');
    String digits = number.digits();
    long exponent = number.exponent();
    if (exponent > mostWholeDigits || exponent <= -MOST_ZEROS) {
      scientific(digits, exponent - 1);
    } else if (exponent <= 0) {
      text.append("0.").append("0".repeat((int) -exponent)).append(digits);
    } else if (digits.length() <= exponent) {
      text.append(digits).append("0".repeat((int) exponent - digits.length()));
    } else {
      text.append(digits, 0, (int) exponent)
          .append('.')
          .append(digits, (int) exponent, digits.length());
    }
  }

  private void scientific(String digits, long power) {
    text.append(digits.charAt(0));
    if (digits.length() > 1) text.append('.').append(digits, 1, digits.length());
    text.append(power < 0 ? "e-" : "e+").append(Math.abs(power));
  }

  private void write(String string) {
    text.append('"');
    for (int i = 0; i < string.length(); i++) {
      char c = string.charAt(i);
      int known = "\"\\\b\f\n\r\t".indexOf(c);
      boolean pairs =
          Character.isHighSurrogate(c)
              && i + 1 < string.length()
              && Character.isLowSurrogate(string.charAt(i + 1));
      if (known >= 0) {
        text.append('\\').append("\"\\bfnrt".charAt(known));
      } else if (pairs) {
        text.append(c).append(string.charAt(++i));
      } else if (c < ' ' || Character.isSurrogate(c)) {
        // Half a pair has no bytes in UTF-8.
        text.append(String.format(Locale.ROOT, "\\u%04x", (int) c));
      } else {
        text.append(c);
      }
    }
    text.append('"');
  }
}
