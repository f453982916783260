package folkmoot.entity;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collections;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;

/**
 * Describes a kind of entities. It is immutable. Commands, states and replies are stored as JSON.
 *
 * @param <C> the commands: a record, or a sealed interface of records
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

  private final Definition<C, S, R> definition;
  private final Migrations migrations;

  private EntityType(Definition<C, S, R> definition, Migrations migrations) {
    this.definition = definition;
    this.migrations = migrations;
  }

  /**
   * Defines version 1 of a type.
   *
   * @param name 1 to 64 of {@code a-z}, {@code 0-9} and {@code -}
   * @param emptyState what an entity has before it persists a state
   * @throws IllegalArgumentException if the name is not allowed, a command is no record, or two
   *     commands have one simple name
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
        Migrations.NONE);
  }

  private static <C> void collect(
      Class<C> root, Class<?> type, SortedMap<String, Class<? extends C>> commands) {
    if (type.isInterface() && type.isSealed()) {
      for (Class<?> permitted : type.getPermittedSubclasses()) collect(root, permitted, commands);
      return;
    }
    if (!type.isRecord())
      throw new IllegalArgumentException(
          type.getName() + " is neither a record nor a sealed interface of records");
    Class<?> other = commands.put(type.getSimpleName(), type.asSubclass(root));
    if (other != null && !other.equals(type))
      throw new IllegalArgumentException(
          "the commands " + other.getName() + " and " + type.getName() + " have one simple name");
  }

  /** Returns this type at another version. Raise it whenever state, commands or replies change. */
  public EntityType<C, S, R> version(int version) {
    if (version < 1) throw new IllegalArgumentException("a version is 1 or more, not " + version);
    return new EntityType<>(definition, migrations.at(version));
  }

  public int version() {
    return migrations.version();
  }

  /**
   * Returns this type with a migration to the version that was last named, or else to the first one
   * that will be. It gets the version and the JSON of an older state, and returns the JSON for its
   * own version. Several migrations run one after the other, each on states below its version. A
   * single one runs on all states below the version of the type.
   */
  public EntityType<C, S, R> migrate(BiFunction<Integer, JsonNode, JsonNode> migration) {
    return new EntityType<>(definition, migrations.with(Objects.requireNonNull(migration, "migration")));
  }

  /** Returns all migrations as one function. */
  public BiFunction<Integer, JsonNode, JsonNode> migration() {
    return migrations::apply;
  }

  /** Returns the lowest version from which on no migration changes a state. */
  public int lastMigratedVersion() {
    return migrations.lastVersion();
  }

  public String name() {
    return definition.name();
  }

  /** Returns the records of the commands, by their simple names. */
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
