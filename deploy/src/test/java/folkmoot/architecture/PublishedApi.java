package folkmoot.architecture;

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
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Derives the published Java API: the entry points, and all types that their signatures name. */
final class PublishedApi {
  /** The entry points of the test kit and of plug-ins, and what docs/engines.md has engines use. */
  private static final String ENTRY_POINTS =
      """
      embedded.EmbeddedNode client.FolkmootClient client.FolkmootException
      pekko.FolkmootSetup pekko.FolkmootSources pekko.FolkmootReadJournal pekko.ScalaReadJournal
      entity.EntityProvider testkit.EntityCluster
      testkit.Moot testkit.PromiseBroken testkit.EngineContract testkit.PluginContract testkit.PluginCluster
      node.simulation.EngineSimulation node.simulation.SeedRunner node.plugin.EnginePlugin node.plugin.PlainRequests
      node.engine.GroupRedirector node.statemachine.StateMachine node.statemachine.WriteCommands
      node.statemachine.WriteReplies node.transport.Transport$Send node.transport.Transport$Register
      node.transport.Transport$Unregister node.journal.Journal node.watch.Watches$Serves
      gateway.json.JsonWriter protocol.wire.EngineMessage protocol.monitor.ReplicaReport
      node.store.StoreFailedException protocol.Release protocol.Rules protocol.catalog.KeyspaceRule protocol.metrics.MeterFamily
      protocol.ByteReader protocol.ByteWriter protocol.Invariants protocol.store.StoreCommandCodec
      """;

  private final Set<Type> seen = new HashSet<>();
  private final SortedSet<String> lines = new TreeSet<>();

  private PublishedApi() {}

  /** Returns one line for each type, and one for each of its members. */
  static SortedSet<String> lines() throws ClassNotFoundException {
    PublishedApi api = new PublishedApi();
    for (String name : ENTRY_POINTS.strip().split("\\s+", -1))
      api.reach(Class.forName("folkmoot." + name, false, PublishedApi.class.getClassLoader()));
    return api.lines;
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
    if (!type.getName().startsWith("folkmoot.") || !isVisible(type.getModifiers())) return;
    String name = type.getName();
    lines.add(name);
    List<Type> parents = new ArrayList<>(List.of(type.getGenericInterfaces()));
    parents.add(type.getGenericSuperclass());
    for (Type parent : parents) {
      if (parent == null || parent == Object.class || parent == Record.class || !isVisible(parent))
        continue;
      lines.add(name + " is " + shown(parent));
      reach(parent);
    }
    reach(type.getDeclaredClasses());
    for (Field field : type.getDeclaredFields()) add(field, "", field.getGenericType());
    for (Constructor<?> each : type.getDeclaredConstructors()) add(each, type);
    for (Method each : type.getDeclaredMethods())
      if (!List.of("equals", "hashCode", "toString").contains(each.getName()))
        add(each, each.getGenericReturnType());
  }

  private void add(Executable executable, Type result) {
    if (!isVisible(executable.getModifiers()) || executable.isSynthetic()) return;
    Type[] parameters = executable.getGenericParameterTypes();
    reach(parameters);
    add(
        executable,
        Stream.of(parameters).map(PublishedApi::shown).collect(Collectors.joining(", ", "(", ")")),
        result);
  }

  private void add(Member member, String parameters, Type result) {
    if (!isVisible(member.getModifiers()) || member.isSynthetic()) return;
    reach(result);
    String kind = Modifier.toString(member.getModifiers() & (Modifier.STATIC | Modifier.ABSTRACT));
    String signature =
        member instanceof Constructor<?>
            ? "new" + parameters
            : member.getName() + parameters + ": " + shown(result);
    lines.add((member.getDeclaringClass().getName() + " " + signature + " " + kind).strip());
  }

  private static boolean isVisible(Type type) {
    return !(type instanceof Class<?> plain) || isVisible(plain.getModifiers());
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
