package folkmoot.entity.json;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.entity.EntityType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reads what compatible newer code has written, and keeps the fields that this code does not know.
 *
 * <p>Jackson does not report all that it skips: not under {@code ignoreUnknown} or {@code
 * JsonUnwrapped}, nor in a deserializer of the user. So the value is written again, and compared.
 */
public final class NewerJson<T> {
  /** This code can neither ignore nor keep a field. The message names it. */
  public static final class UnknownField extends JsonMappingException {
    private static final long serialVersionUID = 1L;

    private UnknownField(Place place) {
      super(null, "the field " + place.path() + " is unknown to this version");
    }
  }

  /**
   * Points to a field, or to an element if the name is null. The root has no parent.
   *
   * @param rewritten what this code has written at the same place
   */
  private record Place(Place parent, String name, int index, JsonNode value, JsonNode rewritten) {
    String path() {
      if (parent == null) return "";
      String above = parent.path();
      return name == null ? above + "[" + index + "]" : above + (above.isEmpty() ? "" : ".") + name;
    }

    Place top() {
      return parent.parent == null ? this : parent.top();
    }

    void set(JsonNode other) {
      if (parent.value instanceof ObjectNode object) object.set(name, other);
      else ((ArrayNode) parent.value).set(index, other);
    }
  }

  private static final String MARK = "folkmoot-probe-of-a-field";

  /** Each probe reads the whole command. Further doubtful fields count as unknown. */
  private static final int MAX_PROBES = 500;

  private final ObjectMapper mapper;
  private final ObjectReader reader;
  private final ObjectWriter writer;
  private final T value;
  private final JsonNode stored;
  private final JsonNode known;

  /** Holds the fields that were not written again, except those that are null, 0 or false. */
  private final List<Place> lost = new ArrayList<>();

  /** Also has all that may be lost if a constructor has reordered elements or filled fields. */
  private final List<Place> doubtful = new ArrayList<>();

  private NewerJson(TypeJson mappers, ObjectReader strict, Class<T> as, byte[] json)
      throws IOException {
    mapper = mappers.stored();
    reader = strict.forType(as).without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    writer = mappers.writerFor(as);
    value = reader.readValue(json);
    try {
      stored = mapper.readValue(json, JsonNode.class);
    } catch (NumberFormatException beyondBigDecimal) {
      throw new JsonMappingException(null, "a number is out of range", beyondBigDecimal);
    }
    known = mapper.readValue(writer.writeValueAsBytes(value), JsonNode.class);
    compare(
        List.of(new Place(null, null, 0, stored, known)),
        List.of(new Place(null, null, 0, known, known)));
  }

  /** Counts a field in all elements together, since a set may come back in another order. */
  private void compare(List<Place> before, List<Place> after) {
    boolean hasShrunk = after.size() < before.size();
    for (Place place : before) {
      if (hasShrunk && isAbsent(place.rewritten())) lost.add(place);
      if (hasShrunk || place.rewritten().isMissingNode()) doubtful.add(place);
    }
    Map<String, List<Place>> written = children(after);
    for (Map.Entry<String, List<Place>> field : children(before).entrySet())
      compare(field.getValue(), written.getOrDefault(field.getKey(), List.of()));
  }

  private static Map<String, List<Place>> children(List<Place> parents) {
    List<Place> all = new ArrayList<>();
    for (Place parent : parents) {
      JsonNode node = parent.value();
      JsonNode other = parent.rewritten();
      for (Map.Entry<String, JsonNode> field : node.properties())
        all.add(new Place(parent, field.getKey(), 0, field.getValue(), other.path(field.getKey())));
      for (int index = 0; node.isArray() && index < node.size(); index++)
        all.add(new Place(parent, null, index, node.get(index), other.path(index)));
    }
    Map<String, List<Place>> byName = new LinkedHashMap<>();
    for (Place child : all)
      if (!isAbsent(child.value()))
        byName.computeIfAbsent(child.name(), first -> new ArrayList<>()).add(child);
    return byName;
  }

  static boolean isAbsent(JsonNode node) {
    if (node.isNumber()) return node.decimalValue().signum() == 0;
    return node.isMissingNode() || node.isNull() || (node.isBoolean() && !node.booleanValue());
  }

  /**
   * Tells whether this code reads any of these places, as it does an alias. A probe that fits no
   * class then makes the reading fail, or shows in the value.
   */
  private boolean readsAny(List<Place> places) throws IOException {
    JsonNode probe = mapper.createArrayNode().add(MARK).add(mapper.createObjectNode());
    places.forEach(place -> place.set(probe));
    byte[] probed = mapper.writeValueAsBytes(stored);
    places.forEach(place -> place.set(place.value()));
    try {
      return writer.writeValueAsString(reader.readValue(probed)).contains(MARK);
    } catch (IOException | RuntimeException unfit) {
      return true;
    }
  }

  /**
   * Reads a command or an input. Unknown fields that are null, 0 or false count as absent.
   *
   * @throws UnknownField if it has another one
   */
  public static <T> T whole(EntityType<?, ?, ?> type, ObjectReader reader, Class<T> as, byte[] json)
      throws IOException {
    NewerJson<T> read = new NewerJson<>(TypeJson.of(type), reader, as, json);
    int probes = 0;
    for (Place place : read.doubtful)
      if (++probes > MAX_PROBES || !read.readsAny(List.of(place))) throw new UnknownField(place);
    return read.value;
  }

  /**
   * Reads a state, and skips its unknown fields.
   *
   * @throws UnknownField if this code would take one for another field, or would merge elements of
   *     a set that differ only in it
   */
  public static <S> NewerJson<S> state(EntityType<?, S, ?> type, byte[] json) throws IOException {
    TypeJson mappers = TypeJson.of(type);
    NewerJson<S> read =
        new NewerJson<>(mappers, mappers.stored().reader(), type.stateClass(), json);
    if (!read.lost.isEmpty() && read.readsAny(read.lost)) throw new UnknownField(read.lost.get(0));
    return read;
  }

  public T value() {
    return value;
  }

  /**
   * Adds the unknown fields of this state to the next one.
   *
   * @param json of the next state, as this code writes it
   * @throws UnknownField if the handler has changed what contains one
   */
  public byte[] keptIn(T next, byte[] json) throws IOException {
    JsonNode written = mapper.readValue(json, JsonNode.class);
    if (isSame(known, written)) return mapper.writeValueAsBytes(stored);
    boolean isSameClass =
        next.getClass() == value.getClass() && isSame(known.path("@type"), written.path("@type"));
    Set<String> kept =
        isSameClass && written instanceof ObjectNode fields ? keepUnchanged(fields) : Set.of();
    for (Place place : lost)
      if (kept.isEmpty() || !kept.contains(place.top().name())) throw new UnknownField(place);
    return kept.isEmpty() ? json : mapper.writeValueAsBytes(written);
  }

  /** Also keeps an unknown 0 or false, which the newer code might otherwise read as null. */
  private Set<String> keepUnchanged(ObjectNode written) throws IOException {
    Set<String> kept = new HashSet<>();
    Place root = new Place(null, null, 0, stored, known);
    for (Map.Entry<String, JsonNode> field : stored.properties()) {
      Place top = new Place(root, field.getKey(), 0, field.getValue(), known.path(field.getKey()));
      if (!isSame(top.rewritten(), written.path(top.name()))) continue;
      // Under an alias, it would replace what the handler has set.
      if (top.rewritten().isMissingNode() && isAbsent(top.value()) && readsAny(List.of(top)))
        continue;
      written.set(top.name(), top.value());
      kept.add(top.name());
    }
    return kept;
  }

  /** Equal trees may differ in the order of a map, and in the scale of a number. */
  private static boolean isSame(JsonNode one, JsonNode other) {
    return one.toString().equals(other.toString());
  }
}
