package folkmoot.gateway.routes.common;

import folkmoot.gateway.json.InvalidJson;
import folkmoot.gateway.json.JsonReader;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/** Goes over the fields of objects and the items of lists in a text that is valid JSON. */
public final class ObjectBody {
  private final JsonReader reader;

  public ObjectBody(JsonReader reader) {
    this.reader = reader;
  }

  /** Reads the value of a field, or an item: all of it. */
  @FunctionalInterface
  public interface Taker<T> {
    void take(T name) throws BadRequest, InvalidJson;
  }

  /**
   * Goes over an object.
   *
   * @param known the fields it may have, each once
   * @param wrong makes the refusal from a predicate such as "must be an object"
   */
  public void fields(List<String> known, Taker<String> field, Function<String, BadRequest> wrong)
      throws BadRequest, InvalidJson {
    if (!reader.skipIf('{')) throw wrong.apply("must be an object");
    if (reader.skipIf('}')) return;
    SortedSet<String> seen = new TreeSet<>();
    do {
      String name = reader.string();
      if (!known.contains(name)) throw wrong.apply(unknownField(name, known));
      if (!seen.add(name)) throw wrong.apply(repeatedField(name));
      reader.require(':');
      field.take(name);
    } while (reader.skipIf(','));
    reader.require('}');
  }

  /** Returns the predicate for an object with a field that it must not have. */
  public static String unknownField(String name, List<String> known) {
    return "has the unknown field "
        + BadRequest.quoted(name)
        + "; allowed: "
        + String.join(", ", known);
  }

  /** Returns the predicate for an object that has a field more than once. */
  static String repeatedField(String name) {
    return "has the field " + BadRequest.quoted(name) + " twice";
  }

  /** Goes over a list; each item is told its number. */
  public void items(Taker<Integer> item, BadRequest otherwise) throws BadRequest, InvalidJson {
    if (!reader.skipIf('[')) throw otherwise;
    if (reader.skipIf(']')) return;
    int number = 0;
    do {
      item.take(number++);
    } while (reader.skipIf(','));
    reader.require(']');
  }
}
