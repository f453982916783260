package folkmoot.node.plugin;

import com.typesafe.config.Config;
import folkmoot.client.tracing.Tracing;
import folkmoot.entity.ActivityWorker;
import folkmoot.entity.EntityProvider;
import folkmoot.node.engine.Engine;
import folkmoot.node.engine.EngineHost;
import folkmoot.node.entity.EntityCode;
import folkmoot.node.journal.SyncRefusedException;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the plug-ins of a node. A plug-in that is broken or clashes with another is left out with
 * one line that says why, and the node runs without it.
 */
public final class Plugins {
  private static final Logger LOG = LoggerFactory.getLogger(Plugins.class);

  private final Config config;
  private final Consumer<String> problems;
  private final List<Plugin> found = new ArrayList<>();

  private final List<EntityCode<?, ?, ?>> entities = new ArrayList<>();
  private final List<ActivityWorker<?, ?>> activities = new ArrayList<>();

  private final List<Tracing> tracings = new ArrayList<>();

  private Plugins(Config config, Consumer<String> problems) {
    this.config = config;
    this.problems = problems;
  }

  /** Finds plug-ins as {@link #find(Config, Consumer)} does, and logs the problems. */
  public static Plugins find(Config config) {
    return find(config, LOG::error);
  }

  /**
   * Finds the plug-ins on the class path and in the jars of {@code folkmoot.plugins-dir}.
   *
   * @param problems gets a line for each one that is left out
   */
  public static Plugins find(Config config, Consumer<String> problems) {
    Plugins plugins = new Plugins(config, problems);
    plugins.load("on the class path", Plugins.class.getClassLoader(), false);
    String folder = config.getString("folkmoot.plugins-dir").strip();
    if (!folder.isEmpty()) plugins.loadFolder(folder);
    plugins.removeClashes();
    plugins.removeClashes(plugins.entities, EntityCode::name, "the entity type ");
    plugins.removeClashes(plugins.activities, Plugins::nameOf, "the activity ");
    String example = config.getString("folkmoot.entities.example-jar").strip();
    if (!example.isEmpty()) plugins.loadExample(Path.of(example));
    return plugins;
  }

  /** Returns exactly these plug-ins, for tests. */
  public static Plugins of(Config config, List<EnginePlugin> providers, Consumer<String> problems) {
    Plugins plugins = new Plugins(config, problems);
    for (EnginePlugin provider : providers) {
      String source = provider.getClass().getName();
      plugins.attempt(source, () -> plugins.found.add(Plugin.of(source, provider, config)));
    }
    plugins.removeClashes();
    return plugins;
  }

  /** Adds types of entities. They take the place of found ones with their names. */
  public Plugins with(List<EntityCode<?, ?, ?>> types) {
    entities.removeIf(other -> types.stream().anyMatch(type -> type.name().equals(other.name())));
    entities.addAll(types);
    return this;
  }

  /** Adds workers of activities. They take the place of found ones with their names. */
  public Plugins withActivities(List<ActivityWorker<?, ?>> workers) {
    List<String> names = workers.stream().map(Plugins::nameOf).toList();
    activities.removeIf(other -> names.contains(nameOf(other)));
    activities.addAll(workers);
    return this;
  }

  private static String nameOf(ActivityWorker<?, ?> worker) {
    return worker.activity().name();
  }

  public List<ActivityWorker<?, ?>> activities() {
    return List.copyOf(activities);
  }

  public List<EntityCode<?, ?, ?>> entities() {
    return List.copyOf(entities);
  }

  /** Returns the first one that was found. Two would report to the same library. */
  public Tracing tracing() {
    return tracings.isEmpty() ? Tracing.NONE : tracings.get(0);
  }

  public List<Plugin> all() {
    return List.copyOf(found);
  }

  /**
   * Creates the engines of all plug-ins that can run.
   *
   * @param builtIn the strategies that every node has
   */
  public List<Engine> engines(List<String> builtIn, Function<Plugin, EngineHost> hosts) {
    List<Engine> engines = new ArrayList<>();
    for (Plugin plugin : found) {
      Optional<String> taken = plugin.strategies().stream().filter(builtIn::contains).findFirst();
      if (taken.isPresent())
        refuse(plugin.source(), "the strategy \"" + taken.get() + "\" is built in");
      else
        attempt(
            plugin.source(),
            () -> {
              engines.add(plugin.engine(hosts.apply(plugin)));
              LOG.info(
                  "the plug-in {} adds {}",
                  plugin.source(),
                  String.join(", ", plugin.strategies()));
            });
    }
    return engines;
  }

  private void loadFolder(String folder) {
    try (Stream<Path> files = Files.list(Path.of(folder))) {
      files
          .filter(file -> file.toString().endsWith(".jar"))
          .sorted()
          .forEach(jar -> loadJar(jar, false));
    } catch (IOException | InvalidPathException unreadable) {
      problems.accept(
          "PLUGINS_DIR (folkmoot.plugins-dir) is no folder that can be read: " + folder);
    }
  }

  /** Each jar has its own class loader, so the libraries inside two jars do not clash. */
  private void loadJar(Path jar, boolean isExample) {
    String services =
        "META-INF/services/"
            + EnginePlugin.class.getName()
            + " or "
            + EntityProvider.class.getName();
    try {
      new JarFile(jar.toFile()).close();
      URLClassLoader classes =
          new URLClassLoader(new URL[] {jar.toUri().toURL()}, Plugins.class.getClassLoader());
      ClassLoader onlyItsServices =
          new ClassLoader(classes) {
            @Override
            public Enumeration<URL> getResources(String name) throws IOException {
              return classes.findResources(name);
            }
          };
      int before = count();
      if (load(jar.toString(), onlyItsServices, isExample) && count() == before)
        refuse(jar.toString(), "it names no class in " + services);
      if (count() == before) classes.close();
    } catch (IOException broken) {
      refuse(jar.toString(), "it cannot be read as a jar: " + broken.getMessage());
    }
  }

  /** The user's types take the place of those of the example. */
  private void loadExample(Path jar) {
    List<EntityCode<?, ?, ?>> own = entities();
    List<ActivityWorker<?, ?>> ownWorkers = activities();
    loadJar(jar, true);
    with(own).withActivities(ownWorkers);
  }

  private int count() {
    return found.size() + entities.size() + activities.size() + tracings.size();
  }

  private boolean load(String source, ClassLoader loader, boolean isExample) {
    boolean mayTrace =
        attempt(source, () -> ServiceLoader.load(Tracing.class, loader).forEach(tracings::add));
    return attempt(
            source,
            () -> {
              List<Plugin> engines =
                  ServiceLoader.load(EnginePlugin.class, loader).stream()
                      .map(provider -> Plugin.of(source, provider.get(), config))
                      .toList();
              List<EntityCode<?, ?, ?>> types = new ArrayList<>();
              List<ActivityWorker<?, ?>> workers = new ArrayList<>();
              for (EntityProvider provider : ServiceLoader.load(EntityProvider.class, loader)) {
                workers.addAll(List.copyOf(provider.activities()));
                provider
                    .types()
                    .forEach(type ->
                        types.add(isExample ? new EntityCode<>(type) : EntityCode.checked(type)));
                provider.workflows().forEach(type -> types.add(EntityCode.checked(type.runs())));
              }
              activities.addAll(workers);
              found.addAll(engines);
              entities.addAll(types);
            })
        && mayTrace;
  }

  /** Two jars with one name may be two versions, of which the wrong one could be chosen. */
  private <T> void removeClashes(List<T> all, Function<T, String> nameOf, String kind) {
    List<String> names = all.stream().map(nameOf).toList();
    for (String name : new TreeSet<>(names)) {
      if (Collections.frequency(names, name) == 1) continue;
      all.removeIf(each -> nameOf.apply(each).equals(name));
      problems.accept(kind + name + " is not used: two plug-ins have it; remove one of them");
    }
  }

  /** Neither of two is used: they may be two versions, and the wrong one could harm the data. */
  private void removeClashes() {
    List<Plugin> all = all();
    for (Plugin one : all) {
      all.stream()
          .filter(other -> other != one)
          .flatMap(other -> clash(one, other).stream())
          .findFirst()
          .ifPresent(reason -> {
            found.remove(one);
            refuse(one.source(), reason);
          });
    }
  }

  private static Optional<String> clash(Plugin one, Plugin other) {
    Optional<String> shared =
        one.name().equals(other.name())
            ? Optional.of("name \"" + one.name() + "\"")
            : one.strategies().stream()
                .filter(other.strategies()::contains)
                .findFirst()
                .map(strategy -> "strategy \"" + strategy + "\"");
    return shared.map(
        what -> "the plug-in " + other.source() + " also has the " + what + "; remove one of them");
  }

  /** Runs code of a plug-in, and returns false if it has failed. */
  private boolean attempt(String source, Runnable step) {
    try {
      step.run();
      return true;
    } catch (RuntimeException | LinkageError | ServiceConfigurationError failed) {
      if (SyncRefusedException.within(failed).isPresent()) throw failed;
      LOG.debug("the plug-in {} has failed", source, failed);
      refuse(source, reason(failed));
      return false;
    }
  }

  private static String reason(Throwable failure) {
    boolean isWrapper =
        failure instanceof ServiceConfigurationError
            || failure instanceof ExceptionInInitializerError;
    if (isWrapper && failure.getCause() != null) return reason(failure.getCause());
    if (failure instanceof NoSuchMethodException)
      return "it lacks the public constructor " + failure.getMessage();
    if (failure instanceof LinkageError)
      return "it lacks a library, or was built for another version of Folkmoot or Java: " + failure;
    return failure.getMessage() == null ? failure.toString() : failure.getMessage();
  }

  private void refuse(String source, String reason) {
    problems.accept(
        ("the plug-in " + source + " is not used: " + reason).replaceAll("\\p{Cc}+", " "));
  }
}
