package folkmoot.architecture;

import folkmoot.protocol.Internal;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Derives the published Java API: the entry points, and all types that their signatures name. Of
 * what is {@link Internal}, it has only the lines that are listed already.
 */
final class PublishedApi {
  /** Lists the entry points of applications, and what the guides and the proof of work use. */
  private static final String ENTRY_POINTS =
      """
      embedded.EmbeddedNode client.FolkmootClient client.FolkmootException client.SortKey
      pekko.FolkmootSetup pekko.FolkmootSources pekko.FolkmootReadJournal pekko.ScalaReadJournal
      pekko.FolkmootStateStore pekko.ScalaStateStore pekko.FolkmootProjection pekko.ScalaProjection pekko.JournalCopier
      client.tracing.Tracing entity.EntityProvider entity.ActivityRejected client.Publishers testkit.EntityCluster
      workflow.StepRejected workflow.StepUnknown workflow.RunCancelled
      testkit.Moot testkit.PromiseBroken testkit.EngineContract testkit.PluginContract testkit.PluginCluster
      node.simulation.EngineSimulation node.plugin.EnginePlugin node.engine.GroupRedirector node.engine.UnavailableEngine
      node.statemachine.StateMachine node.transport.Transport$Send node.transport.Transport$Register
      gateway.json.JsonWriter protocol.wire.EngineMessage protocol.monitor.ReplicaReport node.store.StoreFailedException
      protocol.catalog.KeyspaceRule protocol.metrics.MeterFamily protocol.ByteReader protocol.ByteWriter
      """;

  private static final List<String> FOR_APPLICATIONS =
      List.of("client", "embedded", "entity", "pekko", "testkit", "workflow");

  /** The API of applications comes before that of engines. */
  static final Comparator<String> ORDER =
      Comparator.comparing((String line) -> !isForApplications(line))
          .thenComparing(Comparator.naturalOrder());

  private final List<Class<?>> entryPoints;
  private final Set<String> listed;
  private final Set<Type> seen = new HashSet<>();
  private final SortedSet<String> lines = new TreeSet<>(ORDER);

  /**
   * @param listed the lines that are published so far
   */
  PublishedApi(List<Class<?>> entryPoints, Set<String> listed) {
    this.entryPoints = entryPoints;
    this.listed = listed;
    entryPoints.forEach(this::reach);
  }

  static PublishedApi ofFolkmoot(Set<String> listed) throws ClassNotFoundException {
    List<Class<?>> entryPoints = new ArrayList<>();
    for (String name : ENTRY_POINTS.strip().split("\\s+", -1))
      entryPoints.add(
          Class.forName("folkmoot." + name, false, PublishedApi.class.getClassLoader()));
    return new PublishedApi(entryPoints, listed);
  }

  static boolean isForApplications(String line) {
    return FOR_APPLICATIONS.contains(line.split("\\.", 3)[1]);
  }

  boolean isEntryPoint(String name) {
    return entryPoints.stream().anyMatch(type -> type.getName().equals(name));
  }

  /** Returns one line for each type, and one for each of its members. */
  SortedSet<String> lines() {
    return lines;
  }

  /** Returns the listed lines that the code does not have. */
  List<String> gone() {
    return listed.stream().filter(line -> !lines.contains(line)).sorted(ORDER).toList();
  }

  /** Returns the lines that are not listed. */
  List<String> added() {
    return lines.stream().filter(line -> !listed.contains(line)).toList();
  }

  /** Returns the new abstract methods of listed types. */
  List<String> addedAbstract() {
    return added().stream()
        .filter(line -> line.endsWith(" abstract") && listed.contains(line.split(" ", -1)[0]))
        .toList();
  }

  private void reach(Type... types) {
    for (Type type : types) {
      if (type == null || !seen.add(type)) continue;
      if (type instanceof Class<?> plain) reachClass(plain);
      if (type instanceof GenericArrayType array) reach(array.getGenericComponentType());
      if (type instanceof ParameterizedType generic) {
        reach(generic.getRawType());
        reach(generic.getActualTypeArguments());
      }
      if (type instanceof WildcardType wildcard) {
        reach(wildcard.getUpperBounds());
        reach(wildcard.getLowerBounds());
      }
    }
  }

  private void reachClass(Class<?> type) {
    if (type.isArray()) reach(type.getComponentType());
    if (!type.getName().startsWith("folkmoot.") || !isPublished(type)) return;
    String name = type.getName();
    lines.add(name);
    List<Type> parents = new ArrayList<>(List.of(type.getGenericInterfaces()));
    parents.add(type.getGenericSuperclass());
    for (Type parent : parents) {
      if (parent == null || parent == Object.class || parent == Record.class) continue;
      Type raw = parent instanceof ParameterizedType generic ? generic.getRawType() : parent;
      if (isPublished((Class<?>) raw) && add(name + " is " + shown(parent), isInternal(type)))
        reach(parent);
    }
    reach(type.getDeclaredClasses());
    for (Field field : type.getDeclaredFields()) addMember(field, field.getGenericType());
    for (Constructor<?> each : type.getDeclaredConstructors()) addMember(each, type);
    for (Method each : type.getDeclaredMethods())
      if (!List.of("equals", "hashCode", "toString").contains(each.getName()))
        addMember(each, each.getGenericReturnType());
  }

  private <M extends Member & AnnotatedElement> void addMember(M member, Type result) {
    if (!isVisible(member.getModifiers()) || member.isSynthetic()) return;
    Class<?> owner = member.getDeclaringClass();
    Type[] parameters =
        member instanceof Executable executable
            ? executable.getGenericParameterTypes()
            : new Type[0];
    String list =
        member instanceof Field
            ? ""
            : Stream.of(parameters)
                .map(PublishedApi::shown)
                .collect(Collectors.joining(", ", "(", ")"));
    String signature =
        member instanceof Constructor<?>
            ? "new" + list
            : member.getName() + list + ": " + shown(result);
    String kind = Modifier.toString(member.getModifiers() & (Modifier.STATIC | Modifier.ABSTRACT));
    // No mark hides a method that programs would have to implement.
    boolean isInternal =
        (isMarked(member) || isInternal(owner))
            && !(Modifier.isAbstract(member.getModifiers()) && canBeExtended(owner));
    if (!add((owner.getName() + " " + signature + " " + kind).strip(), isInternal)) return;
    reach(parameters);
    reach(result);
  }

  /** Adds a line unless it is internal and new, and tells whether it did. */
  private boolean add(String line, boolean isInternal) {
    if (isInternal && !listed.contains(line)) return false;
    lines.add(line);
    return true;
  }

  private boolean isPublished(Class<?> type) {
    return isVisible(type.getModifiers()) && (!isInternal(type) || listed.contains(type.getName()));
  }

  /** A type takes over the mark of its enclosing type or package, unless it is an entry point. */
  private boolean isInternal(Class<?> type) {
    if (type.isAnnotationPresent(Internal.class)) return true;
    if (entryPoints.contains(type)) return false;
    return type.getEnclosingClass() == null
        ? type.getPackage().isAnnotationPresent(Internal.class)
        : isInternal(type.getEnclosingClass());
  }

  /** The client has an annotation of its own, which is not public. */
  private static boolean isMarked(AnnotatedElement member) {
    return Stream.of(member.getAnnotations())
        .anyMatch(mark -> mark.annotationType().getSimpleName().equals("Internal"));
  }

  private static boolean canBeExtended(Class<?> type) {
    return type.isSealed()
        ? Stream.of(type.getPermittedSubclasses()).anyMatch(PublishedApi::canBeExtended)
        : !Modifier.isFinal(type.getModifiers());
  }

  private static boolean isVisible(int modifiers) {
    return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
  }

  /**
   * Leaves the packages out. The types of Folkmoot have lines of their own, with their packages.
   */
  private static String shown(Type type) {
    return type.getTypeName().replaceAll("\\b[a-z][a-z0-9]*\\.", "");
  }
}
