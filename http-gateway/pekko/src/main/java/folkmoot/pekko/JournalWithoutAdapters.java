package folkmoot.pekko;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import java.lang.reflect.Constructor;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.apache.pekko.actor.Actor;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.IndirectActorProducer;
import org.apache.pekko.persistence.Persistence;

/**
 * Starts a second actor of a journal, to which Pekko gives no event adapters. Pekko needs another
 * id for that. The plug-in is still told its own, since those for Cassandra and R2DBC find their
 * settings by it.
 */
final class JournalWithoutAdapters implements IndirectActorProducer {
  private static final String BINDINGS = "event-adapter-bindings";
  private static final String ORIGINAL = "folkmoot-original-class";
  private static final String SUFFIX = "-without-adapters";

  private final Class<? extends Actor> plugin;
  private final List<Object> arguments;

  /** Pekko calls this with the settings and the id of the second journal. */
  JournalWithoutAdapters(Config settings, String id) throws ClassNotFoundException {
    String name = settings.getString(ORIGINAL);
    ClassLoader loader =
        Objects.requireNonNullElse(
            Thread.currentThread().getContextClassLoader(), getClass().getClassLoader());
    this.plugin = Class.forName(name, false, loader).asSubclass(Actor.class);
    this.arguments =
        List.of(
            settings.withValue("class", ConfigValueFactory.fromAnyRef(name)),
            id.substring(0, id.length() - SUFFIX.length()));
  }

  static ActorRef start(ActorSystem system, String id) {
    Config own = system.settings().config().getConfig(id);
    if (!own.hasPath(BINDINGS) || own.getObject(BINDINGS).isEmpty())
      return Persistence.get(system).journalFor(id, ConfigFactory.empty());
    Config second =
        own.withoutPath(BINDINGS)
            .withValue(ORIGINAL, own.getValue("class"))
            .withValue(
                "class", ConfigValueFactory.fromAnyRef(JournalWithoutAdapters.class.getName()));
    return Persistence.get(system).journalFor(id + SUFFIX, second.atPath(id + SUFFIX));
  }

  @Override
  public Class<? extends Actor> actorClass() {
    return plugin;
  }

  /**
   * Like Pekko, it prefers the constructor with the settings and the id, then with the settings.
   */
  @Override
  public Actor produce() {
    List<Class<?>> types = List.of(Config.class, String.class);
    for (int count = types.size(); count >= 0; count--)
      for (Constructor<?> constructor : plugin.getDeclaredConstructors())
        if (Arrays.asList(constructor.getParameterTypes()).equals(types.subList(0, count)))
          return create(constructor, arguments.subList(0, count));
    throw new IllegalArgumentException(plugin.getName() + " has no constructor of a journal");
  }

  private Actor create(Constructor<?> constructor, List<Object> given) {
    try {
      constructor.setAccessible(true);
      return plugin.cast(constructor.newInstance(given.toArray()));
    } catch (ReflectiveOperationException failed) {
      throw new IllegalStateException(plugin.getName() + " cannot be started", failed);
    }
  }
}
