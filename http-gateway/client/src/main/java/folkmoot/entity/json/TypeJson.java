package folkmoot.entity.json;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.json.JsonMapper;
import folkmoot.entity.EntityType;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;

/** Holds the mappers of one type of entities. Types without modules and aliases share them. */
public final class TypeJson {

  public static final TypeJson DEFAULT = new TypeJson(List.of(), Map.of());

  private static final Map<EntityType<?, ?, ?>, TypeJson> OWN =
      Collections.synchronizedMap(new WeakHashMap<>());

  private final ObjectMapper stored;
  private final ObjectMapper ofClients;
  private final ObjectMapper plain;
  private final ObjectMapper replies;
  private final ObjectMapper growing;
  private final ObjectMapper allFields;
  private final Losses losses;
  private final SortedJson sorted;

  private TypeJson(List<Module> modules, Map<String, Class<?>> aliases) {
    stored = build(naming(aliases), modules);
    // What is stored must stay readable, even if it has a null that Kotlin does not allow.
    List<Module> checked = modules.stream().map(KotlinNulls::checked).toList();
    ofClients = checked.equals(modules) ? stored : build(naming(aliases), checked);
    plain = build(EntityJson.strict(), modules);
    replies = build(naming(aliases).defaultAttributes(PlausibleTimes.OF_COMMANDS), modules);
    growing = replies.copy().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    allFields = LostFields.writerOfAllFields(stored);
    losses = new Losses(replies, false);
    sorted = modules.isEmpty() ? SortedJson.WITHOUT_MODULES : new SortedJson(plain);
  }

  private static JsonMapper.Builder naming(Map<String, Class<?>> aliases) {
    return EntityJson.strict().addModule(new SealedNames(aliases));
  }

  private static ObjectMapper build(JsonMapper.Builder builder, List<Module> modules) {
    if (!modules.isEmpty()) builder.addModules(new KotlinNames(), new ScalaDefaults());
    return NumbersAsText.alsoOfModules(builder.addModules(modules).build());
  }

  public static TypeJson of(EntityType<?, ?, ?> type) {
    return type.jacksonModules().isEmpty() && type.aliases().isEmpty()
        ? DEFAULT
        : OWN.computeIfAbsent(type, first -> new TypeJson(UniqueModules.of(type), type.aliases()));
  }

  /** The weak keys do not help if a type is a constant of a class that its mappers have seen. */
  static void forgetClasses() {
    OWN.clear();
    List.of(DEFAULT.stored, DEFAULT.plain, DEFAULT.replies, DEFAULT.growing, DEFAULT.allFields)
        .forEach(ObjectMapper::clearCaches);
  }

  /** Returns the mapper of states and commands, which names the members of sealed types. */
  public ObjectMapper stored() {
    return stored;
  }

  /**
   * Returns the reader of the commands of clients, and of the states that operators set. It is
   * stricter than that of stored ones, and needs the exact type of each field.
   */
  public ObjectReader readerOfClients() {
    return ofClients
        .reader(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
        .with(PlausibleTimes.OF_COMMANDS)
        .withAttribute(ScalaReaders.NEEDS_TYPES, true);
  }

  /** Returns the order in which the commands of this type are compared with their retries. */
  public SortedJson sorted() {
    return sorted;
  }

  /** Returns a reader of stored values that skips unknown fields. */
  public ObjectReader skippingReader(Class<?> type) {
    return stored.readerFor(type).without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
  }

  /** Returns the mapper of the bodies of calls, which adds no names of classes. */
  public ObjectMapper plain() {
    return plain;
  }

  /** Returns the mapper of replies, which names the members of sealed types in their fields. */
  public ObjectMapper replies() {
    return replies;
  }

  /** Returns a mapper like {@link #replies} that skips unknown fields. */
  public ObjectMapper growing() {
    return growing;
  }

  /** Returns the writer of a state or a command that will be read as this class. */
  public ObjectWriter writerFor(Class<?> type) {
    return SealedNames.needsName(type) ? stored.writerFor(type) : stored.writer();
  }

  /**
   * Reads the JSON of a value again, and compares the two.
   *
   * @param type as which the value will be read
   * @throws UnfaithfulValue if it does not come back as it is
   */
  public void requireFaithful(Object value, byte[] json, Class<?> type) throws IOException {
    readBack(stored, value, json, type);
  }

  /**
   * Does the same for a reply. One that is read as an {@code Object} or as a generic class is plain
   * JSON to its caller, so only its parts must come back.
   */
  public void requireFaithfulReply(Object reply, byte[] json, Class<?> type) throws IOException {
    if (reply == null
        || type == reply.getClass()
        || type == Object.class
        || type == JsonNode.class
        || type.getTypeParameters().length > 0) losses.refuse(reply, json);
    else readBack(replies, reply, json, type);
  }

  private static void readBack(ObjectMapper mapper, Object value, byte[] json, Class<?> type)
      throws IOException {
    try {
      Optional<Difference> found = Difference.between(value, mapper.readValue(json, type));
      if (found.isPresent()) throw new UnfaithfulValue(type, found.get());
    } catch (JsonMappingException unreadable) {
      throw new UnfaithfulValue(type, Difference.unreadable(unreadable));
    } catch (StackOverflowError tooDeep) {
      throw new UnfaithfulValue(type, Difference.here(EntityJson.TOO_DEEP));
    }
  }

  /**
   * Reads a state that this version of the code or an older one has stored. It refuses one whose
   * migration loses a field.
   */
  public static <S> S state(EntityType<?, S, ?> type, int storedVersion, byte[] json)
      throws IOException {
    try {
      return migrated(type, storedVersion, json);
    } catch (StackOverflowError tooDeep) {
      throw new UnfaithfulValue(type.stateClass(), Difference.here(EntityJson.TOO_DEEP));
    }
  }

  private static <S> S migrated(EntityType<?, S, ?> type, int storedVersion, byte[] json)
      throws IOException {
    if (storedVersion < type.retiredBelow() && type.retiredBelow() > 1)
      throw new JsonMappingException(
          null,
          "the states below version "
              + type.retiredBelow()
              + " are retired: run code that has their migration");
    ObjectMapper mapper = of(type).stored;
    boolean isMigrated = storedVersion >= type.lastMigratedVersion();
    if (isMigrated && storedVersion >= type.version())
      return mapper.readValue(json, type.stateClass());
    ObjectReader ofOlder = mapper.readerFor(type.stateClass()).with(PlausibleTimes.OF_OTHERS);
    if (isMigrated) return ofOlder.readValue(json);
    JsonNode old = mapper.readValue(json, JsonNode.class);
    JsonNode migrated;
    try {
      migrated = type.migration().apply(storedVersion, old.deepCopy());
    } catch (RuntimeException failed) {
      throw new JsonMappingException(null, "the migration has failed: " + failed, failed);
    }
    if (migrated == null || migrated.isNull() || migrated.isMissingNode())
      throw new JsonMappingException(null, "the migration has returned no state");
    // Read from a tree, each fraction in an Object would become a BigDecimal.
    S state = ofOlder.readValue(mapper.writeValueAsBytes(migrated));
    JsonNode read = mapper.readTree(of(type).allFields.writeValueAsBytes(state));
    Optional<String> lost = LostFields.first(old, migrated, read);
    if (lost.isPresent())
      throw new JsonMappingException(
          null,
          String.format(
              Locale.ROOT,
              "the migration from version %d leaves out the field %s%s: set it in the step",
              storedVersion,
              type.stateClass().getSimpleName(),
              lost.get()));
    return state;
  }
}
