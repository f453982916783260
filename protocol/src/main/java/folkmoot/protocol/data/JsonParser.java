package folkmoot.protocol.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Reads one JSON text (RFC 8259); what is none is an answer, too. */
final class JsonParser {
  /** As deep as the stack of whoever parses and compares is sure to reach. */
  private static final int MOST_DEPTH = 512;

  /** A longer fingerprint is hashed, so that deep nesting does not copy it again and again. */
  private static final int LONGEST_FINGERPRINT = 256;

  private final String text;
  private int at;

  /** Has the end of each list and object that was skipped, at the index of its first character. */
  private int[] ends;

  JsonParser(String text) {
    this.text = text;
  }

  private interface Reader<T> {
    T read(int depth) throws NoJson;
  }

  /** What is found where no value is: never leaves this class. */
  private static final class NoJson extends Exception {
    private static final long serialVersionUID = 1;

    NoJson() {
      super("no JSON", null, false, false);
    }
  }

  Optional<JsonValue> parse() {
    return whole(this::value);
  }

  /**
   * Reads a value only to compare it. A list or an object becomes a list of its fingerprint, since
   * its tree may take fifty times the bytes of its text.
   */
  static Optional<JsonValue> forComparison(byte[] utf8) {
    JsonParser parser = new JsonParser(new String(utf8, UTF_8));
    return parser.whole(depth ->
        parser.isNext('{') || parser.isNext('[')
            ? new JsonValue.Items(List.of(new JsonValue.Text(parser.fingerprint(depth))))
            : parser.value(depth));
  }

  private <T> Optional<T> whole(Reader<T> reader) {
    try {
      skipSpace();
      T value = reader.read(0);
      skipSpace();
      return at == text.length() ? Optional.of(value) : Optional.empty();
    } catch (NoJson none) {
      return Optional.empty();
    }
  }

  private JsonValue value(int depth) throws NoJson {
    return switch (peek()) {
      case '{' -> fields(depth + 1);
      case '[' -> items(depth + 1);
      case '"' -> new JsonValue.Text(string());
      case 't' -> word("true", new JsonValue.Bool(true));
      case 'f' -> word("false", new JsonValue.Bool(false));
      case 'n' -> word("null", JsonValue.Null.NULL);
      default -> number();
    };
  }

  private JsonValue fields(int depth) throws NoJson {
    return new JsonValue.Fields(fields(depth, this::value));
  }

  private <T> SortedMap<String, T> fields(int depth, Reader<T> reader) throws NoJson {
    enter(depth);
    SortedMap<String, T> fields = new TreeMap<>();
    if (skipIf('}')) return fields;
    do {
      skipSpace();
      String name = string();
      require(skipIf(':'));
      skipSpace();
      fields.put(name, reader.read(depth));
    } while (skipIf(','));
    require(skipIf('}'));
    return fields;
  }

  private JsonValue items(int depth) throws NoJson {
    List<JsonValue> items = new ArrayList<>();
    items(depth, this::value, items::add);
    return new JsonValue.Items(items);
  }

  private <T> void items(int depth, Reader<T> reader, Consumer<T> items) throws NoJson {
    enter(depth);
    if (skipIf(']')) return;
    do {
      skipSpace();
      items.accept(reader.read(depth));
    } while (skipIf(','));
    require(skipIf(']'));
  }

  /** Reads the next value, and returns a text that exactly the equal values have. */
  private String fingerprint(int depth) throws NoJson {
    if (!isNext('{') && !isNext('[')) return value(depth).text();
    StringBuilder parts = new StringBuilder().append(peek());
    if (isNext('[')) items(depth + 1, this::fingerprint, item -> parts.append(item).append(','));
    else
      fields(depth + 1, this::fingerprint)
          .forEach((name, value) ->
              parts.append(new JsonValue.Text(name).text()).append(value).append(','));
    String whole = parts.append(')').toString();
    return whole.length() > LONGEST_FINGERPRINT ? '#' + sha256(whole) : whole;
  }

  /** See {@link JsonValue#canonical}. */
  Optional<String> canonical() {
    return whole(this::canonical);
  }

  /** See {@link JsonValue#canonicalFields}. */
  Optional<SortedMap<String, String>> canonicalFields() {
    return whole(depth -> {
      require(isNext('{'));
      return fields(depth + 1, this::canonical);
    });
  }

  private String canonical(int depth) throws NoJson {
    return write(depth, new StringBuilder()).toString();
  }

  /** Reads the next value, and appends its canonical text. */
  private StringBuilder write(int depth, StringBuilder into) throws NoJson {
    if (isNext('[')) {
      into.append('[');
      items(depth + 1, inner -> write(inner, into), written -> written.append(','));
      return close(into, ']');
    }
    if (!isNext('{')) return into.append(value(depth).text());
    SortedMap<String, Field> fields = fields(depth + 1, this::field);
    int end = at;
    into.append('{');
    for (Map.Entry<String, Field> field : fields.entrySet()) {
      writeName(field.getKey(), into).append(field.getValue().scalar());
      at = field.getValue().begin();
      if (field.getValue().scalar().isEmpty()) write(depth + 1, into);
      into.append(',');
    }
    at = end;
    return close(into, '}');
  }

  /**
   * A list or an object is written only when the order of the fields is known. Otherwise each level
   * would copy the text of all below it.
   *
   * @param scalar the canonical text of any other value; empty for these two
   */
  private record Field(int begin, String scalar) {}

  private Field field(int depth) throws NoJson {
    int begin = at;
    return new Field(begin, isNext('{') || isNext('[') ? skip(depth) : value(depth).text());
  }

  /** Checks the next value and goes past it, the second time at once. Returns an empty text. */
  private String skip(int depth) throws NoJson {
    if (!isNext('{') && !isNext('[')) {
      value(depth);
      return "";
    }
    if (ends == null) ends = new int[text.length()];
    int begin = at;
    if (ends[begin] > 0) at = ends[begin];
    else if (isNext('[')) items(depth + 1, this::skip, nothing -> {});
    else fields(depth + 1, this::skip);
    ends[begin] = at;
    return "";
  }

  private static StringBuilder writeName(String name, StringBuilder into) {
    return into.append(new JsonValue.Text(name).text()).append(':');
  }

  /** The bracket takes the place of the comma after the last part. */
  private static StringBuilder close(StringBuilder parts, char bracket) {
    if (parts.charAt(parts.length() - 1) == ',') parts.setLength(parts.length() - 1);
    return parts.append(bracket);
  }

  /** See {@link JsonValue#mergePatch}. This parser has the patch. */
  String patch(String target) {
    return whole(depth -> patch(new JsonParser(target), new StringBuilder()).toString())
        .orElseThrow();
  }

  /** Reads the next value of both texts. The fields of both come in the order of their names. */
  private StringBuilder patch(JsonParser target, StringBuilder into) throws NoJson {
    boolean areObjects = isNext('{') && target.isNext('{');
    if (!areObjects) target.canonical(0);
    if (!isNext('{')) return write(0, into);
    into.append('{');
    String old = areObjects ? target.nextName() : null;
    String changed = nextName();
    while (old != null || changed != null) {
      int order = old == null ? 1 : changed == null ? -1 : old.compareTo(changed);
      JsonParser before = order == 0 ? target : new JsonParser("null");
      if (order < 0) target.write(0, writeName(old, into)).append(',');
      else if (isNext('n')) patch(before, new StringBuilder());
      else patch(before, writeName(changed, into)).append(',');
      if (order <= 0) old = target.nextName();
      if (order >= 0) changed = nextName();
    }
    return close(into, '}');
  }

  /** Goes to the value of the next field of a canonical object. Returns null after its end. */
  private String nextName() throws NoJson {
    if (skipIf('}')) return null;
    at++;
    if (skipIf('}')) return null;
    String name = string();
    at++;
    return name;
  }

  private static String sha256(String text) {
    try {
      return HexFormat.of()
          .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)));
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("every Java platform has SHA-256", impossible);
    }
  }

  private void enter(int depth) throws NoJson {
    require(depth <= MOST_DEPTH);
    at++;
  }

  private String string() throws NoJson {
    require(peek() == '"');
    at++;
    StringBuilder plain = new StringBuilder();
    while (peek() != '"') {
      char c = text.charAt(at++);
      require(c >= ' ');
      plain.append(c == '\\' ? escaped() : c);
    }
    at++;
    return plain.toString();
  }

  private char escaped() throws NoJson {
    char c = peek();
    at++;
    if (c != 'u') {
      int known = "\"\\/bfnrt".indexOf(c);
      require(known >= 0);
      return "\"\\/\b\f\n\r\t".charAt(known);
    }
    int unit = 0;
    for (int i = 0; i < 4; i++, at++) {
      int digit = Character.digit(peek(), 16);
      require(digit >= 0 && peek() < 0x80);
      unit = unit << 4 | digit;
    }
    return (char) unit;
  }

  private JsonValue word(String word, JsonValue value) throws NoJson {
    require(text.startsWith(word, at));
    at += word.length();
    return value;
  }

  private JsonValue number() throws NoJson {
    int begin = at;
    if (peek() == '-') at++;
    if (peek() == '0') at++;
    else digits();
    if (isNext('.')) {
      at++;
      digits();
    }
    if (isNext('e') || isNext('E')) {
      at++;
      if (isNext('+') || isNext('-')) at++;
      digits();
    }
    return new JsonValue.Number(JsonNumber.of(text.substring(begin, at)));
  }

  private void digits() throws NoJson {
    int begin = at;
    while (at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '9') at++;
    require(at > begin);
  }

  private boolean isNext(char c) {
    return at < text.length() && text.charAt(at) == c;
  }

  /** Goes past {@code c} and the white space before it, if it is next. */
  private boolean skipIf(char c) {
    skipSpace();
    if (!isNext(c)) return false;
    at++;
    return true;
  }

  private void skipSpace() {
    while (at < text.length() && " \n\r\t".indexOf(text.charAt(at)) >= 0) at++;
  }

  private char peek() throws NoJson {
    require(at < text.length());
    return text.charAt(at);
  }

  private static void require(boolean holds) throws NoJson {
    if (!holds) throw new NoJson();
  }
}
