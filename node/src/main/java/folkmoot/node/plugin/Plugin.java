package folkmoot.node.plugin;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import folkmoot.node.engine.Engine;
import folkmoot.node.engine.EngineContext;
import folkmoot.node.engine.EngineHost;
import folkmoot.protocol.engine.EngineType;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;

/**
 * Describes a plug-in that was loaded and has valid names.
 *
 * @param source where it was found, for messages
 * @param settings the block {@code folkmoot.engines.<name>}, with the defaults of its jar
 */
public record Plugin(
    String source, String name, List<EngineType> types, Config settings, EnginePlugin provider) {
  private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9_-]{0,39}");

  /** Options appear beside these fields in the JSON of a keyspace. */
  private static final List<String> COMMON_FIELDS =
      List.of(
          "name",
          "strategy",
          "replicas",
          "partitions",
          "members",
          "w",
          "promises",
          "canLoseNodes",
          "writesSurviveNodes",
          "maxFaultyNodes",
          "readLevels",
          "features",
          "groups");

  /**
   * Checks what a provider says of itself, and reads its settings.
   *
   * @param config the settings of the node
   * @throws IllegalArgumentException if a name is not allowed
   */
  public static Plugin of(String source, EnginePlugin provider, Config config) {
    String name = provider.name();
    requireName("name", name);
    List<EngineType> types = List.copyOf(provider.types());
    if (types.isEmpty()) throw new IllegalArgumentException("it has no strategy");
    SortedSet<String> strategies = new TreeSet<>();
    for (EngineType type : types) {
      requireName("strategy", type.strategy());
      if (!strategies.add(type.strategy()))
        throw new IllegalArgumentException("it has the strategy \"" + type.strategy() + "\" twice");
      for (String option : type.options())
        if (COMMON_FIELDS.contains(option))
          throw new IllegalArgumentException(
              "its option \"" + option + "\" is a field of every keyspace");
    }
    Config all =
        config.withFallback(ConfigFactory.defaultReference(provider.getClass().getClassLoader()));
    String path = "folkmoot.engines." + name;
    return new Plugin(
        source,
        name,
        types,
        all.hasPath(path) ? all.getConfig(path) : ConfigFactory.empty(),
        provider);
  }

  private static void requireName(String what, String name) {
    if (name == null || !NAME.matcher(name).matches())
      throw new IllegalArgumentException(
          "its "
              + what
              + " \""
              + name
              + "\" is not a lower-case letter followed by up to 39 of a-z, 0-9, \"-\" and \"_\"");
  }

  /** Returns the name of the actor of a plug-in. No other part of a node has such a name. */
  public static String actorName(String name) {
    return "plugin-" + name;
  }

  /** Returns the names of its strategies. */
  public List<String> strategies() {
    return types.stream().map(EngineType::strategy).toList();
  }

  Engine engine(EngineHost host) {
    return named(Objects.requireNonNull(provider.engine(host), "it has created no engine"), host);
  }

  /** Gives an engine of this plug-in the name and the threads that it has in a node. */
  public Engine named(Engine engine, EngineHost host) {
    return new Renamed(actorName(name), types, host.diskThreads(), engine);
  }

  private record Renamed(String name, List<EngineType> types, Props threads, Engine engine)
      implements Engine {
    @Override
    public Behavior<Engine.Command> create(EngineContext context) {
      return engine.create(context);
    }

    @Override
    public String notReady() {
      return engine.notReady();
    }

    @Override
    public boolean isCatchingUp(String group) {
      return engine.isCatchingUp(group);
    }
  }
}
