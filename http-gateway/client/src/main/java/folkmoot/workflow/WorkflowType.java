package folkmoot.workflow;

import com.fasterxml.jackson.databind.Module;
import folkmoot.entity.EntityType;
import folkmoot.entity.json.SealedTypes;
import folkmoot.workflow.run.Run;
import folkmoot.workflow.run.RunCommand;
import folkmoot.workflow.run.RunHandler;
import folkmoot.workflow.run.StatusIndex;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Describes a kind of workflows. It is immutable. All its values are stored as JSON, by the rules
 * for the messages of entities.
 *
 * @param <I> the input; {@link Void} for none
 * @param <R> the result; {@link Void} for none
 */
public final class WorkflowType<I, R> {
  /** Is the whole process. It runs many times, so it acts only through its context. */
  @FunctionalInterface
  public interface Code<I, R> {
    R run(WorkflowContext flow, I input);
  }

  private record Definition<I, R>(
      String name, Class<I> inputClass, Class<R> resultClass, Code<I, R> code) {}

  private record Declared(
      SortedMap<String, Class<?>> signals,
      Optional<Class<?>> status,
      List<StatusIndex<?>> indexes,
      List<Module> modules) {}

  /** A run is an entity, which has four indexes. One of them has its phase. */
  private static final int MAX_INDEXES = 3;

  private static final Duration SHORTEST_KEEP = Duration.ofMinutes(1);
  private static final Duration LONGEST_KEEP = Duration.ofDays(36_500);

  private final Definition<I, R> definition;
  private final Declared values;
  private final int version;
  private final Duration keep;
  private final EntityType<RunCommand, Run, Void> runs;

  private WorkflowType(Definition<I, R> definition, Declared values, int version, Duration keep) {
    this.definition = definition;
    this.values = values;
    this.version = version;
    this.keep = keep;
    this.runs = RunHandler.entityType(this, _ -> {});
  }

  /**
   * Defines version 1 of a type.
   *
   * @param name 1 to 64 of {@code a-z}, {@code 0-9} and {@code -}; no entity type may have it
   * @throws IllegalArgumentException if the name is not allowed
   */
  public static <I, R> WorkflowType<I, R> of(
      String name, Class<I> inputClass, Class<R> resultClass, Code<I, R> code) {
    if (!name.matches("[a-z0-9-]{1,64}"))
      throw new IllegalArgumentException(
          "the name of a workflow type is 1 to 64 of a-z, 0-9 and -, not \"" + name + "\"");
    return new WorkflowType<>(
        new Definition<>(
            name,
            Objects.requireNonNull(inputClass, "inputClass"),
            Objects.requireNonNull(resultClass, "resultClass"),
            Objects.requireNonNull(code, "code")),
        new Declared(Collections.emptySortedMap(), Optional.empty(), List.of(), List.of()),
        1,
        Duration.ofDays(30));
  }

  /** Returns this type at another version. Raise it whenever its code or its values change. */
  public WorkflowType<I, R> version(int version) {
    return new WorkflowType<>(definition, values, version, keep);
  }

  public int version() {
    return version;
  }

  /**
   * Returns this type with more signals. A sealed interface stands for all its records. A signal is
   * stored under the simple name of its class.
   *
   * @throws IllegalArgumentException if a class is abstract or of the JDK, or two have one name
   */
  public WorkflowType<I, R> signals(Class<?>... more) {
    SortedMap<String, Class<?>> signals = new TreeMap<>(values.signals());
    for (Class<?> signal : more) collect(signal, signals);
    return with(
        new Declared(
            Collections.unmodifiableSortedMap(signals),
            values.status(),
            values.indexes(),
            values.modules()));
  }

  private static void collect(Class<?> type, SortedMap<String, Class<?>> signals) {
    List<Class<?>> members = SealedTypes.subclasses(type);
    for (Class<?> member : members) collect(member, signals);
    if (!SealedTypes.isNamed(type) && !members.isEmpty()) return;
    if (!SealedTypes.isNamed(type))
      throw new IllegalArgumentException(
          type.getName() + " cannot be a signal: use a record of yours, or a sealed interface");
    Class<?> other = signals.put(SealedTypes.simpleName(type), type);
    if (other != null && !other.equals(type))
      throw new IllegalArgumentException(
          "the signals " + other.getName() + " and " + type.getName() + " have one simple name");
  }

  /** Returns this type with a status, which its code {@linkplain WorkflowContext#status sets}. */
  public WorkflowType<I, R> status(Class<?> statusClass) {
    if (values.status().isPresent())
      throw new IllegalArgumentException(this + " has a status already");
    return with(
        new Declared(values.signals(), Optional.of(statusClass), List.of(), values.modules()));
  }

  /**
   * Returns this type with an index of its status, by the rules of {@link EntityType#index}.
   *
   * @param value takes the class of the status, as {@code Bill::plan} or {@code (Bill bill) -> …}
   * @throws IllegalArgumentException if the type has no status yet, or has three indexes
   */
  public <S> WorkflowType<I, R> index(String name, Function<S, String> value) {
    return withIndex(name, value, false);
  }

  /** Does the same by the rules of {@link EntityType#sortedIndex}. */
  public <S> WorkflowType<I, R> sortedIndex(String name, Function<S, String> value) {
    return withIndex(name, value, true);
  }

  private <S> WorkflowType<I, R> withIndex(
      String name, Function<S, String> value, boolean isSorted) {
    if (values.status().isEmpty())
      throw new IllegalArgumentException(this + " must declare its status before an index of it");
    if (values.indexes().size() == MAX_INDEXES)
      throw new IllegalArgumentException(this + " has more than " + MAX_INDEXES + " indexes");
    @SuppressWarnings("unchecked") // A function of another class fails when it gets a status.
    Class<S> status = (Class<S>) values.status().get();
    List<StatusIndex<?>> indexes = new ArrayList<>(values.indexes());
    indexes.add(new StatusIndex<>(name, status, value, isSorted));
    return with(
        new Declared(values.signals(), values.status(), List.copyOf(indexes), values.modules()));
  }

  /**
   * Returns this type with another time for which an ended run, and each entry of a history, is
   * kept. The id of a run is taken for so long. The default is 30 days.
   *
   * @throws IllegalArgumentException unless it is from a minute to 100 years
   */
  public WorkflowType<I, R> keep(Duration time) {
    if (time.compareTo(SHORTEST_KEEP) < 0 || time.compareTo(LONGEST_KEEP) > 0)
      throw new IllegalArgumentException(
          this + " can keep its runs for a minute to 100 years, not " + time);
    return new WorkflowType<>(definition, values, version, time);
  }

  public Duration keep() {
    return keep;
  }

  /** Returns this type with more Jackson modules for all its JSON. */
  public WorkflowType<I, R> modules(Module... more) {
    List<Module> modules = Stream.concat(values.modules().stream(), Stream.of(more)).toList();
    return with(new Declared(values.signals(), values.status(), values.indexes(), modules));
  }

  private WorkflowType<I, R> with(Declared other) {
    return new WorkflowType<>(definition, other, version, keep);
  }

  public String name() {
    return definition.name();
  }

  public Class<I> inputClass() {
    return definition.inputClass();
  }

  public Class<R> resultClass() {
    return definition.resultClass();
  }

  @Internal
  public Code<I, R> code() {
    return definition.code();
  }

  /** Returns the classes of the signals, by their names. */
  @Internal
  public SortedMap<String, Class<?>> signalClasses() {
    return values.signals();
  }

  @Internal
  public Optional<Class<?>> statusClass() {
    return values.status();
  }

  @Internal
  @SuppressWarnings("exports") // Only the node and the test kit call it, and they are no modules.
  public List<StatusIndex<?>> indexes() {
    return values.indexes();
  }

  @Internal
  public List<Module> jacksonModules() {
    return values.modules();
  }

  /** Returns the type of the entities that are its runs. */
  @Internal
  @SuppressWarnings("exports") // Only the node and the test kit call it, and they are no modules.
  public EntityType<RunCommand, Run, Void> runs() {
    return runs;
  }

  @Override
  public String toString() {
    return name() + " (version " + version() + ")";
  }
}
