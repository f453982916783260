package folkmoot.entity;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.Module;
import folkmoot.entity.json.SealedTypes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Describes a kind of entities. It is immutable. Commands, states and replies are stored as JSON.
 *
 * @param <C> the commands: a class such as a record, or a sealed interface of such classes. {@code
 *     JsonSubTypes} may name them instead
 * @param <S> the state
 * @param <R> the reply
 */
public final class EntityType<C, S, R> {
  /**
   * Decides one command. It may run more than once, so it must neither wait nor have side effects.
   */
  @FunctionalInterface
  public interface Handler<C, S, R> {
    Effect<S, R> handle(EntityContext<C> context, S state, C command);
  }

  private record Definition<C, S, R>(
      String name,
      SortedMap<String, Class<? extends C>> commands,
      Class<S> stateClass,
      Class<R> replyClass,
      S emptyState,
      Handler<C, S, R> handler) {}

  private record Options<S>(
      SortedMap<String, Function<? super S, String>> indexes,
      Set<String> sorted,
      List<Class<?>> internal,
      SortedMap<String, Class<?>> aliases,
      List<Module> modules) {}

  /** A version is 0 if it was not declared. */
  private record Policies(int compatibleWith, int retiredBelow, Optional<Duration> keep) {}

  /**
   * Says what the type does about work that it would drop or get wrong.
   *
   * @param leftOutSteps the versions whose migrations it lacks on purpose
   */
  private record Care(
      boolean isStrict,
      Set<String> expected,
      Set<Integer> leftOutSteps,
      boolean hasKeysFromCommands) {}

  /** Each index is written with each state. */
  private static final int MAX_INDEXES = 4;

  private final Definition<C, S, R> definition;
  private final Options<S> options;
  private final Migrations migrations;
  private final Policies policies;
  private final Care care;

  private EntityType(
      Definition<C, S, R> definition,
      Migrations migrations,
      Options<S> options,
      Policies policies,
      Care care) {
    this.care = care;
    this.definition = definition;
    this.options = options;
    this.migrations = migrations;
    this.policies = policies;
  }

  private EntityType<C, S, R> with(Migrations otherSteps, Options<S> otherOptions) {
    return new EntityType<>(definition, otherSteps, otherOptions, policies, care);
  }

  private EntityType<C, S, R> with(Policies other) {
    return new EntityType<>(definition, migrations, options, other, care);
  }

  private EntityType<C, S, R> with(Care other) {
    return new EntityType<>(definition, migrations, options, policies, other);
  }

  /**
   * Defines version 1 of a type.
   *
   * @param name 1 to 64 of {@code a-z}, {@code 0-9} and {@code -}
   * @param emptyState what an entity has before it persists a state
   * @throws IllegalArgumentException if the name is not allowed, a command is abstract or of the
   *     JDK, or two commands have one simple name
   */
  public static <C, S, R> EntityType<C, S, R> of(
      String name,
      Class<C> commandClass,
      Class<S> stateClass,
      Class<R> replyClass,
      S emptyState,
      Handler<C, S, R> handler) {
    if (!name.matches("[a-z0-9-]{1,64}"))
      throw new IllegalArgumentException(
          "the name of an entity type is 1 to 64 of a-z, 0-9 and -, not \"" + name + "\"");
    SortedMap<String, Class<? extends C>> commands = new TreeMap<>();
    collect(commandClass, commandClass, commands);
    return new EntityType<>(
        new Definition<>(
            name,
            Collections.unmodifiableSortedMap(commands),
            Objects.requireNonNull(stateClass, "stateClass"),
            Objects.requireNonNull(replyClass, "replyClass"),
            Objects.requireNonNull(emptyState, "emptyState"),
            Objects.requireNonNull(handler, "handler")),
        Migrations.NONE,
        new Options<S>(
            Collections.emptySortedMap(),
            Set.of(),
            List.of(),
            Collections.emptySortedMap(),
            List.of()),
        new Policies(0, 0, Optional.empty()),
        new Care(true, Set.of(), Set.of(), false));
  }

  private static <C> void collect(
      Class<C> root, Class<?> type, SortedMap<String, Class<? extends C>> commands) {
    List<Class<?>> members = SealedTypes.subclasses(type);
    for (Class<?> member : members) collect(root, member, commands);
    if (!SealedTypes.isNamed(type) && !members.isEmpty()) return;
    if (!SealedTypes.isNamed(type))
      throw new IllegalArgumentException(
          type.getName()
              + " cannot be the commands: use a record or another class of yours, a sealed interface, or name the members with @JsonSubTypes");
    Class<?> other = commands.put(SealedTypes.simpleName(type), type.asSubclass(root));
    if (other != null && !other.equals(type))
      throw new IllegalArgumentException(
          "the commands " + other.getName() + " and " + type.getName() + " have one simple name");
  }

  /** Returns this type at another version. Raise it whenever state, commands or replies change. */
  public EntityType<C, S, R> version(int version) {
    if (version < 1) throw new IllegalArgumentException("a version is 1 or more, not " + version);
    require(
        version >= migrations.lastVersion(),
        "has a migration to version "
            + migrations.lastVersion()
            + ", so it cannot be version "
            + version);
    return with(migrations.at(version), options);
  }

  public int version() {
    return migrations.version();
  }

  /**
   * Returns this type with a migration, and at least at its version. The step runs on each state
   * below that version, after the steps to lower versions. It gets the version and the JSON of the
   * state, and returns the JSON for its own version.
   *
   * @throws IllegalArgumentException if the version is below 2, or has a step already
   */
  public EntityType<C, S, R> migrateTo(int version, BiFunction<Integer, JsonNode, JsonNode> step) {
    Objects.requireNonNull(step, "step");
    require(version >= 2, "can migrate to version 2 or more, not " + version);
    require(
        !migrationVersions().contains(version),
        "has two migrations to version " + version + ": give each its own version");
    return with(migrations.to(version, step), options);
  }

  /** Returns all migrations as one function. */
  @Internal
  public BiFunction<Integer, JsonNode, JsonNode> migration() {
    return migrations::apply;
  }

  /** Returns the lowest version from which on no migration changes a state. */
  @Internal
  public int lastMigratedVersion() {
    return Math.max(migrations.lastVersion(), policies.retiredBelow());
  }

  /**
   * Returns this type with the promise that the code of an older version may run what this one
   * writes. Since that version it must only have added fields. Null, 0 or false in them must mean
   * the old behavior, and they must stay right whatever the older code changes.
   */
  public EntityType<C, S, R> compatibleWith(int version) {
    require(version >= 1, "can be compatible with version 1 or more, not " + version);
    return with(new Policies(version, policies.retiredBelow(), policies.keep()));
  }

  /** Returns the lowest version that may run what this one writes. */
  @Internal
  public int compatibleWith() {
    return policies.compatibleWith() == 0 ? version() : policies.compatibleWith();
  }

  /**
   * Returns this type so that it refuses the states below a version, whose migrations it has
   * dropped.
   */
  public EntityType<C, S, R> retiredBelow(int version) {
    require(version >= 1, "can retire the states below version 1 or more, not " + version);
    return with(new Policies(policies.compatibleWith(), version, policies.keep()));
  }

  /** Returns the lowest version whose states this type reads. */
  @Internal
  public int retiredBelow() {
    return Math.max(1, policies.retiredBelow());
  }

  /**
   * Returns this type with events, which its handler can {@linkplain EntityContext#emit emit}.
   *
   * @param keep an event is deleted when it is older than this and all consumers have passed it;
   *     from zero to 100 years
   */
  public EntityType<C, S, R> events(Duration keep) {
    require(
        !keep.isNegative() && keep.toDays() <= 36_525,
        "can keep its events for zero to 100 years, not " + keep);
    return with(
        new Policies(policies.compatibleWith(), policies.retiredBelow(), Optional.of(keep)));
  }

  /** Returns for how long its events are kept, if it has any. */
  @Internal
  public Optional<Duration> eventRetention() {
    return policies.keep();
  }

  /**
   * Returns this type so that it parks the messages, timers and answers that its handler rejects.
   * That is the default.
   */
  public EntityType<C, S, R> strict() {
    return withStrictness(true);
  }

  /**
   * Returns this type so that it drops the messages, timers and answers that its handler rejects,
   * whatever the reason. Only the log names them. {@link #expect} does that for chosen reasons.
   */
  public EntityType<C, S, R> lenient() {
    return withStrictness(false);
  }

  private EntityType<C, S, R> withStrictness(boolean isStrict) {
    return with(
        new Care(isStrict, care.expected(), care.leftOutSteps(), care.hasKeysFromCommands()));
  }

  @Internal
  public boolean isStrict() {
    return care.isStrict();
  }

  /**
   * Returns this type with reasons that are normal for it. A message, a timer or an answer that its
   * handler rejects for such a reason is dropped instead of parked. With {@code entity_deleted},
   * the handler gets the answers to an entity that was deleted meanwhile. {@code entity_erased} and
   * {@code answer_too_late} raise no alert if they are among the reasons.
   */
  public EntityType<C, S, R> expect(String... reasons) {
    Set<String> all = new HashSet<>(care.expected());
    all.addAll(List.of(reasons));
    return with(
        new Care(
            care.isStrict(), Set.copyOf(all), care.leftOutSteps(), care.hasKeysFromCommands()));
  }

  @Internal
  public boolean expects(String reason) {
    return care.expected().contains(reason);
  }

  /**
   * Returns this type with the promise that it reads older states rightly without the migration
   * that earlier code had to this version: that step was undone, or is now a part of another one.
   */
  public EntityType<C, S, R> withoutMigrationTo(int version) {
    require(version >= 2, "can leave out the migration to version 2 or more, not " + version);
    Set<Integer> all = new HashSet<>(care.leftOutSteps());
    all.add(version);
    return with(
        new Care(care.isStrict(), care.expected(), Set.copyOf(all), care.hasKeysFromCommands()));
  }

  /** Returns the versions to which it has a migration. */
  @Internal
  public SortedSet<Integer> migrationVersions() {
    return migrations.targets();
  }

  /** Tells whether it has neither the migration to a version, nor has left that out on purpose. */
  @Internal
  public boolean lacksMigrationTo(int version) {
    return version <= version()
        && !migrationVersions().contains(version)
        && !care.leftOutSteps().contains(version);
  }

  /**
   * Returns this type so that the idempotency keys of its calls and activities follow from that of
   * the command alone. By default they also follow from the number of its earlier such commands. If
   * a restore has lost commands, a provider then sees the first keys in whatever order the callers
   * send them again. Callers must never use a key for a second command to the same entity, even
   * years later: the provider may drop that work.
   */
  public EntityType<C, S, R> keysFromCommands() {
    return with(new Care(care.isStrict(), care.expected(), care.leftOutSteps(), true));
  }

  @Internal
  public boolean hasKeysFromCommands() {
    return care.hasKeysFromCommands();
  }

  /**
   * Checks what depends on several declarations, which may come in any order. A node does so when
   * it gets the type.
   *
   * @throws IllegalArgumentException if they contradict each other
   */
  @Internal
  public void requireConsistent() {
    String compatible = "cannot be compatible with version " + compatibleWith();
    require(compatibleWith() <= version(), compatible + ", since its own is " + version());
    require(
        retiredBelow() <= version(),
        "cannot retire the states below version "
            + retiredBelow()
            + ", since its own is "
            + version());
    require(retiredBelow() <= compatibleWith(), compatible + ", whose states it has retired");
    require(
        lastMigratedVersion() <= compatibleWith(),
        compatible + ", since it has a migration to version " + lastMigratedVersion());
  }

  private void require(boolean condition, String otherwise) {
    if (!condition)
      throw new IllegalArgumentException("the entity type " + name() + " " + otherwise);
  }

  /**
   * Returns this type with an index, by which {@link folkmoot.client.KeyspaceClient#find} finds
   * entities. A new index needs a higher version, and so does one whose values change.
   *
   * @param name 1 to 64 letters, digits or {@code -}
   * @param value gives at most 128 bytes of text for a state, or null to leave it out
   * @throws IllegalArgumentException if the name is not allowed or taken, or if the type has 4
   *     indexes
   */
  public EntityType<C, S, R> index(String name, Function<? super S, String> value) {
    return withIndex(name, value, options.sorted());
  }

  /**
   * Returns this type with an index whose entries sort by their values, and then by id. {@link
   * folkmoot.client.KeyspaceClient#findPage} reads a range of them. All else is as with {@link
   * #index}.
   *
   * @param value returns a {@link folkmoot.client.SortKey}, or other text without control
   *     characters; null leaves the entity out
   */
  public EntityType<C, S, R> sortedIndex(String name, Function<? super S, String> value) {
    Set<String> sorted = new HashSet<>(options.sorted());
    sorted.add(name);
    return withIndex(name, value, Set.copyOf(sorted));
  }

  /** Tells whether it has a {@linkplain #sortedIndex sorted index} of this name. */
  @Internal
  public boolean isSorted(String index) {
    return options.sorted().contains(index);
  }

  private EntityType<C, S, R> withIndex(
      String name, Function<? super S, String> value, Set<String> sorted) {
    if (!name.matches("[A-Za-z0-9-]{1,64}"))
      throw new IllegalArgumentException(
          "the name of an index is 1 to 64 of A-Z, a-z, 0-9 and -, not \"" + name + "\"");
    SortedMap<String, Function<? super S, String>> indexes = new TreeMap<>(options.indexes());
    if (indexes.put(name, Objects.requireNonNull(value, "value")) != null)
      throw new IllegalArgumentException(this + " has two indexes named " + name);
    if (indexes.size() > MAX_INDEXES)
      throw new IllegalArgumentException(this + " has more than " + MAX_INDEXES + " indexes");
    return with(
        migrations,
        new Options<S>(
            Collections.unmodifiableSortedMap(indexes),
            sorted,
            options.internal(),
            options.aliases(),
            options.modules()));
  }

  /** Returns the functions of the indexes, by their names. */
  @Internal
  public SortedMap<String, Function<? super S, String>> indexes() {
    return options.indexes();
  }

  /**
   * Returns this type with commands that only timers, messages and answers may carry. A client gets
   * {@code internal_command}. A sealed interface stands for all its records.
   */
  @SafeVarargs
  public final EntityType<C, S, R> internal(Class<? extends C>... commands) {
    List<Class<?>> internal = new ArrayList<>(options.internal());
    for (Class<? extends C> command : commands)
      internal.add(Objects.requireNonNull(command, "command"));
    return with(
        migrations,
        new Options<S>(
            options.indexes(),
            options.sorted(),
            List.copyOf(internal),
            options.aliases(),
            options.modules()));
  }

  /** Tells whether the command of this name or alias is refused to clients. */
  @Internal
  public boolean isInternal(String name) {
    return command(name)
        .filter(record -> options.internal().stream().anyMatch(it -> it.isAssignableFrom(record)))
        .isPresent();
  }

  /**
   * Returns this type with the earlier name of a class: of a command, or of a member of a sealed
   * state or reply. What was stored under that name is read as this class.
   *
   * @throws IllegalArgumentException if a command or another alias has the name
   */
  public EntityType<C, S, R> alias(String oldName, Class<?> type) {
    SortedMap<String, Class<?>> aliases = new TreeMap<>(options.aliases());
    if (commands().containsKey(oldName)
        || aliases.put(oldName, Objects.requireNonNull(type, "type")) != null)
      throw new IllegalArgumentException(this + " has the name " + oldName + " already");
    return with(
        migrations,
        new Options<S>(
            options.indexes(),
            options.sorted(),
            options.internal(),
            Collections.unmodifiableSortedMap(aliases),
            options.modules()));
  }

  @Internal
  public SortedMap<String, Class<?>> aliases() {
    return options.aliases();
  }

  /** Returns this type with more Jackson modules for all its JSON. */
  public EntityType<C, S, R> modules(Module... more) {
    List<Module> modules = new ArrayList<>(options.modules());
    modules.addAll(List.of(more));
    return with(
        migrations,
        new Options<S>(
            options.indexes(),
            options.sorted(),
            options.internal(),
            options.aliases(),
            List.copyOf(modules)));
  }

  @Internal
  public List<Module> jacksonModules() {
    return options.modules();
  }

  /** Returns the record of the command with this simple name or alias. */
  @Internal
  public Optional<Class<? extends C>> command(String name) {
    Class<?> renamed = options.aliases().get(name);
    return renamed == null
        ? Optional.ofNullable(commands().get(name))
        : commands().values().stream().filter(renamed::equals).findFirst();
  }

  public String name() {
    return definition.name();
  }

  /** Returns the records of the commands, by their simple names. */
  @Internal
  public SortedMap<String, Class<? extends C>> commands() {
    return definition.commands();
  }

  public Class<S> stateClass() {
    return definition.stateClass();
  }

  public Class<R> replyClass() {
    return definition.replyClass();
  }

  public S emptyState() {
    return definition.emptyState();
  }

  public Handler<C, S, R> handler() {
    return definition.handler();
  }

  @Override
  public String toString() {
    return name() + " (version " + version() + ")";
  }
}
