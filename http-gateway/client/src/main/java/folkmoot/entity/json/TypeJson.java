package folkmoot.entity.json;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import folkmoot.entity.EntityType;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.function.Consumer;

/** Holds the mappers of one type of entities. Types without modules and aliases share them. */
public final class TypeJson {

  public static final TypeJson DEFAULT = new TypeJson(List.of(), Map.of());

  private static final Map<EntityType<?, ?, ?>, TypeJson> OWN =
      Collections.synchronizedMap(new WeakHashMap<>());

  private final ObjectMapper stored;
  private final ObjectMapper plain;
  private final ObjectMapper growing;
  private final ObjectMapper allFields;
  private final Losses losses;
  private final SortedJson sorted;

  private TypeJson(List<Module> modules, Map<String, Class<?>> aliases) {
    stored =
        NumbersAsText.alsoOfModules(
            EntityJson.strict().addModule(new SealedNames(aliases)).addModules(modules).build());
    plain =
        NumbersAsText.alsoOfModules(
            EntityJson.strict()
                .defaultAttributes(PlausibleTimes.OF_OTHERS)
                .addModules(modules)
                .build());
    growing = plain.copy().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    allFields = LostFields.writerOfAllFields(stored);
    losses = new Losses(plain);
    sorted = modules.isEmpty() ? SortedJson.WITHOUT_MODULES : new SortedJson(plain);
  }

  public static TypeJson of(EntityType<?, ?, ?> type) {
    return type.jacksonModules().isEmpty() && type.aliases().isEmpty()
        ? DEFAULT
        : OWN.computeIfAbsent(type, first -> new TypeJson(UniqueModules.of(type), type.aliases()));
  }

  /** The weak keys do not help if a type is a constant of a class that its mappers have seen. */
  static void forgetClasses() {
    OWN.clear();
    List.of(DEFAULT.stored, DEFAULT.plain, DEFAULT.growing, DEFAULT.allFields)
        .forEach(ObjectMapper::clearCaches);
  }

  /** Returns the mapper of states and commands, which names the members of sealed types. */
  public ObjectMapper stored() {
    return stored;
  }

  /** Returns the reader of the commands of clients, which is stricter than that of stored ones. */
  public ObjectReader readerOfClients() {
    return stored
        .reader(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
        .with(PlausibleTimes.OF_COMMANDS);
  }

  /** Returns a reader like {@link #readerOfClients} that needs the exact type of each field. */
  public ObjectReader readerOfCommands() {
    return readerOfClients().withAttribute(ScalaReaders.NEEDS_TYPES, true);
  }

  /** Returns the order in which the commands of this type are compared with their retries. */
  public SortedJson sorted() {
    return sorted;
  }

  /** Returns a reader of stored values that skips unknown fields. */
  public ObjectReader skippingReader(Class<?> type) {
    return stored.readerFor(type).without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
  }

  /** Returns the mapper of replies and of the bodies of calls, which other programs read. */
  public ObjectMapper plain() {
    return plain;
  }

  /** Returns a mapper like {@link #plain} that skips unknown fields. */
  public ObjectMapper growing() {
    return growing;
  }

  /** Returns the check of what {@link #plain} writes. */
  public Losses losses() {
    return losses;
  }

  /** Returns the writer of a state or a command that will be read as this class. */
  public ObjectWriter writerFor(Class<?> type) {
    return SealedNames.needsName(type) ? stored.writerFor(type) : stored.writer();
  }

  /**
   * Reads the JSON of a value again, and compares the two.
   *
   * @param type as which the value will be read
   * @return a warning, if this is the first value to lose something tolerable in some field
   * @throws UnfaithfulValue if it does not come back as it is
   */
  public Optional<String> requireFaithful(Object value, byte[] json, Class<?> type)
      throws IOException {
    return requireFaithful(value, json, type, false);
  }

  /** Does the same, and for a strict type refuses what others only get a warning for. */
  public Optional<String> requireFaithful(
      Object value, byte[] json, Class<?> type, boolean isStrict) throws IOException {
    try {
      Object read = stored.readValue(json, type);
      Optional<Difference> any = Difference.evenIfTolerated(value, read);
      if (any.isEmpty()) return Optional.empty();
      Optional<Difference> refused = isStrict ? any : Difference.between(value, read);
      if (refused.isPresent()) throw new UnfaithfulValue(type, refused.get());
      return losses.once(type, any.get());
    } catch (JsonMappingException unreadable) {
      throw new UnfaithfulValue(type, Difference.unreadable(unreadable));
    } catch (StackOverflowError tooDeep) {
      throw new UnfaithfulValue(type, Difference.here(EntityJson.TOO_DEEP));
    }
  }

  /** Reads a state that this version of the code or an older one has stored. */
  public static <S> S state(EntityType<?, S, ?> type, int storedVersion, byte[] json)
      throws IOException {
    return state(type, storedVersion, json, doubt -> {});
  }

  /**
   * Does the same, and tells if a migration has lost a field. A strict type refuses that state.
   *
   * @param onDoubt gets a clause that has no value of the state
   */
  public static <S> S state(
      EntityType<?, S, ?> type, int storedVersion, byte[] json, Consumer<String> onDoubt)
      throws IOException {
    try {
      return migrated(type, storedVersion, json, onDoubt);
    } catch (StackOverflowError tooDeep) {
      throw new UnfaithfulValue(type.stateClass(), Difference.here(EntityJson.TOO_DEEP));
    }
  }

  private static <S> S migrated(
      EntityType<?, S, ?> type, int storedVersion, byte[] json, Consumer<String> onDoubt)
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
    Optional<String> doubt =
        LostFields.first(
                old, migrated, mapper.readTree(of(type).allFields.writeValueAsBytes(state)))
            .map(path ->
                "the migration from version "
                    + storedVersion
                    + " leaves out the field "
                    + type.stateClass().getSimpleName()
                    + path);
    if (doubt.isPresent() && type.isStrict()) throw new JsonMappingException(null, doubt.get());
    doubt.ifPresent(onDoubt);
    return state;
  }
}
