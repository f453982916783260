package folkmoot.gateway.routes.common;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.gateway.json.InvalidJson;
import folkmoot.gateway.json.JsonParts;
import folkmoot.gateway.json.JsonReader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Holds the fields of one object in a body. Each refusal names the field, and says what is allowed.
 */
public final class JsonFields {
  private static final String HALF_A_PAIR = "has half a surrogate pair";

  private final SortedMap<String, byte[]> values = new TreeMap<>();
  private final String path;
  private final String code;
  private final int maxDepth;
  private boolean hasRepeatedField;

  /**
   * Checks a field as soon as it has been read. So in a body with several faults, the first one in
   * the text decides the code.
   */
  @FunctionalInterface
  public interface Check {
    void check(JsonFields fields, String name) throws BadRequest;
  }

  /**
   * @param path leads from the body to this object; empty for the body itself
   */
  private JsonFields(byte[] text, String path, String code, int maxDepth, Check check)
      throws BadRequest {
    this.path = path;
    this.code = code;
    this.maxDepth = maxDepth;
    try {
      if (path.isEmpty()) JsonReader.requireValue(text, maxDepth);
      read(text, check);
    } catch (InvalidJson invalid) {
      throw BadRequest.invalidJson(invalid);
    }
  }

  private void read(byte[] text, Check check) throws BadRequest, InvalidJson {
    JsonReader reader = new JsonReader(text, maxDepth);
    if (!reader.skipIf('{')) throw wrong("must be an object");
    if (reader.skipIf('}')) return;
    do {
      String name = reader.string();
      reader.require(':');
      hasRepeatedField = values.put(name, next(reader, text)) != null;
      check.check(this, name);
      if (hasRepeatedField) throw wrong(ObjectBody.repeatedField(name));
    } while (reader.skipIf(','));
  }

  /**
   * Reads a body that may have the known fields, each once.
   *
   * @param code of all refusals of its content
   */
  public static JsonFields of(byte[] body, String code, int maxDepth, String... known)
      throws BadRequest {
    return of(body, code, maxDepth, only(known));
  }

  /** Reads a body that may have the fields that pass the check, each once. */
  public static JsonFields of(byte[] body, String code, int maxDepth, Check check)
      throws BadRequest {
    return new JsonFields(body, "", code, maxDepth, check);
  }

  /** Refuses unknown fields, and lists the known ones in the field {@code offered}. */
  public static Check offering(List<String> known) {
    return (fields, name) -> {
      if (!known.contains(name))
        throw BadRequest.unknown("field " + BadRequest.quoted(name), fields.code, known);
    };
  }

  /**
   * Refuses unknown fields, and lets {@code form} check the known ones. It skips a repeated field,
   * since that is refused as such, whatever its value.
   */
  public static Check only(List<String> known, Check form) {
    return (fields, name) -> {
      if (!known.contains(name)) throw fields.wrong(ObjectBody.unknownField(name, known));
      if (!fields.hasRepeatedField) form.check(fields, name);
    };
  }

  private static Check only(String... known) {
    return only(List.of(known), (fields, name) -> {});
  }

  /** Returns the names of the fields, sorted. */
  public Set<String> names() {
    return values.keySet();
  }

  public boolean has(String name) {
    return values.containsKey(name);
  }

  /** Returns a value as it was sent. */
  public byte[] raw(String name) throws BadRequest {
    if (!has(name)) throw wrong(name, "is missing");
    return values.get(name);
  }

  public byte[] raw(String name, String otherwise) {
    return values.getOrDefault(name, otherwise.getBytes(UTF_8));
  }

  /** Returns a value as it was sent, as JSON text. */
  public String json(String name) throws BadRequest {
    return new String(raw(name), UTF_8);
  }

  public boolean hasString(String name) {
    return has(name) && values.get(name)[0] == '"';
  }

  /** Returns a string. Half a surrogate pair is refused with the code of this body. */
  public String string(String name) throws BadRequest {
    if (raw(name)[0] != '"') throw wrong(name, "must be a string");
    try {
      return new JsonReader(raw(name), maxDepth).string();
    } catch (InvalidJson invalid) {
      throw wrong(name, HALF_A_PAIR);
    }
  }

  /** Returns a string, for the routes that refuse half a surrogate pair as {@code invalid_json}. */
  public String text(String name) throws BadRequest {
    return text(name, raw(name));
  }

  private String text(String name, byte[] value) throws BadRequest {
    if (value[0] != '"') throw wrong(name, "must be a string");
    try {
      return new JsonReader(value, maxDepth).string();
    } catch (InvalidJson invalid) {
      throw BadRequest.invalidJson(pathOf(name) + " " + HALF_A_PAIR);
    }
  }

  /** Takes a string of a list, and may refuse it. */
  @FunctionalInterface
  public interface TextTaker {
    void take(String text) throws BadRequest;
  }

  /** Passes on the strings of a list one by one, each read as by {@link #text(String)}. */
  public void forEachText(String name, TextTaker taker) throws BadRequest {
    if (raw(name)[0] != '[') throw wrong(name, "must be a list of strings");
    int at = 0;
    for (byte[] item : JsonParts.items(raw(name))) taker.take(text(name + "[" + at++ + "]", item));
  }

  /** Returns a string that is not empty and has no control characters. */
  public String line(String name, int mostBytes) throws BadRequest {
    return Names.require(string(name), mostBytes, pathOf(name), code);
  }

  public String choice(String name, String... allowed) throws BadRequest {
    String chosen = string(name);
    if (!List.of(allowed).contains(chosen))
      throw wrong(name, "must be one of " + String.join(", ", allowed));
    return chosen;
  }

  /** Returns a whole number whose range the caller checks. */
  public long number(String name) throws BadRequest {
    OptionalLong number = WholeNumber.of(json(name));
    if (number.isEmpty()) throw wrong(name, "must be a whole number of 64 bits");
    return number.getAsLong();
  }

  public long number(String name, long least, long most) throws BadRequest {
    OptionalLong number = WholeNumber.of(json(name));
    if (number.isEmpty() || number.getAsLong() < least || number.getAsLong() > most)
      throw wrong(name, "must be a whole number from " + least + " to " + most);
    return number.getAsLong();
  }

  public long number(String name, long least, long most, long otherwise) throws BadRequest {
    return has(name) ? number(name, least, most) : otherwise;
  }

  /** Returns the numbers of a list, or none for a field that is missing. */
  public SortedSet<Integer> numbersBelow(String name, int end) throws BadRequest {
    BadRequest shape = wrong(name, "must be a list of whole numbers from 0 to " + (end - 1));
    String list = new String(raw(name, "[]"), UTF_8).replaceAll("\\s", "");
    if (!list.startsWith("[")) throw shape;
    SortedSet<Integer> numbers = new TreeSet<>();
    if (list.equals("[]")) return numbers;
    for (String item : list.substring(1, list.length() - 1).split(",", -1)) {
      if (!item.matches("[0-9]{1,9}") || Integer.parseInt(item) >= end) throw shape;
      numbers.add(Integer.valueOf(item));
    }
    return numbers;
  }

  /** Returns false for a field that is missing. */
  public boolean flag(String name) throws BadRequest {
    byte first = raw(name, "false")[0];
    if (first != 't' && first != 'f') throw wrong(name, "must be true or false");
    return first == 't';
  }

  public JsonFields object(String name, String... known) throws BadRequest {
    return new JsonFields(raw(name), pathOf(name), code, maxDepth, only(known));
  }

  /** Returns a list of at least one object. */
  public List<JsonFields> objects(String name, int most, String... known) throws BadRequest {
    BadRequest shape = wrong(name, "must be a list of 1 to " + most + " objects");
    byte[] text = raw(name);
    JsonReader reader = new JsonReader(text, maxDepth);
    Check check = only(known);
    List<JsonFields> items = new ArrayList<>();
    try {
      new ObjectBody(reader)
          .items(
              at -> {
                if (at >= most) throw wrong(name, "has more than " + most + " objects");
                items.add(
                    new JsonFields(
                        next(reader, text), pathOf(name) + "[" + at + "]", code, maxDepth, check));
              },
              shape);
    } catch (InvalidJson invalid) {
      throw BadRequest.invalidJson(invalid);
    }
    if (items.isEmpty()) throw wrong(name, "is empty, and must have 1 to " + most + " objects");
    return items;
  }

  /** Returns the refusal of this object. */
  public BadRequest wrong(String predicate) {
    return BadRequest.bad((path.isEmpty() ? "The body" : path) + " " + predicate, code);
  }

  /** Returns the refusal of one field. */
  public BadRequest wrong(String name, String predicate) {
    return BadRequest.bad(pathOf(name) + " " + predicate, code);
  }

  private String pathOf(String name) {
    return path.isEmpty() ? name : path + "." + name;
  }

  private static byte[] next(JsonReader reader, byte[] text) throws InvalidJson {
    int start = reader.offset();
    reader.skipValue();
    return Arrays.copyOfRange(text, start, reader.offset());
  }
}
