package folkmoot.gateway.routes.common;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.gateway.json.InvalidJson;
import folkmoot.gateway.json.JsonReader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Holds the fields of one object in a body. Each refusal names the field, and says what is allowed.
 */
public final class JsonFields {
  private final SortedMap<String, byte[]> values = new TreeMap<>();
  private final String path;
  private final String code;
  private final int maxDepth;

  /**
   * @param path leads from the body to this object; empty for the body itself
   */
  private JsonFields(byte[] text, String path, String code, int maxDepth, String... known)
      throws BadRequest {
    this.path = path;
    this.code = code;
    this.maxDepth = maxDepth;
    JsonReader reader = new JsonReader(text, maxDepth);
    try {
      if (path.isEmpty()) JsonReader.requireValue(text, maxDepth);
      new ObjectBody(reader)
          .fields(List.of(known), name -> values.put(name, next(reader, text)), this::wrong);
    } catch (InvalidJson invalid) {
      throw BadRequest.invalidJson(invalid);
    }
  }

  /**
   * Reads a body.
   *
   * @param code of all refusals of its content
   */
  public static JsonFields of(byte[] body, String code, int maxDepth, String... known)
      throws BadRequest {
    return new JsonFields(body, "", code, maxDepth, known);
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

  public String string(String name) throws BadRequest {
    if (raw(name)[0] != '"') throw wrong(name, "must be a string");
    try {
      return new JsonReader(raw(name), maxDepth).string();
    } catch (InvalidJson invalid) {
      throw wrong(name, "has half a surrogate pair");
    }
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

  public long number(String name, long least, long most) throws BadRequest {
    OptionalLong number = WholeNumber.of(new String(raw(name), UTF_8));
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
    return new JsonFields(raw(name), pathOf(name), code, maxDepth, known);
  }

  /** Returns a list of at least one object. */
  public List<JsonFields> objects(String name, int most, String... known) throws BadRequest {
    BadRequest shape = wrong(name, "must be a list of 1 to " + most + " objects");
    byte[] text = raw(name);
    JsonReader reader = new JsonReader(text, maxDepth);
    List<JsonFields> items = new ArrayList<>();
    try {
      new ObjectBody(reader)
          .items(
              at -> {
                if (at >= most) throw wrong(name, "has more than " + most + " objects");
                items.add(
                    new JsonFields(
                        next(reader, text), pathOf(name) + "[" + at + "]", code, maxDepth, known));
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
