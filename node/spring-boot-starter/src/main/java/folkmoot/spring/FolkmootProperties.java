package folkmoot.spring;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigValue;
import folkmoot.embedded.EmbeddedNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Reads the properties below {@code folkmoot}. The keys of its methods lack that prefix. */
final class FolkmootProperties {
  static final String PREFIX = "folkmoot.";

  /** These are no settings of a node. The values are their defaults. */
  static final Map<String, String> OWN =
      Map.of(
          "enabled", "true",
          "urls", "",
          "token", "",
          "token-file", "",
          "ca", "",
          "timeout", "5s",
          "temporary", "false",
          "keyspace-wait", "10s",
          "stop-wait", "10s");

  /** The user chooses the names in these blocks. */
  static final Set<String> BLOCKS = Set.of("keyspaces", "participants", "engines");

  static final Set<String> LISTS =
      Set.of("urls", "peers", "join", "gateway.write-origins", "gateway.node-hosts");

  private static final ConfigurationPropertyName ROOT = ConfigurationPropertyName.of("folkmoot");

  private final SortedMap<String, ConfigValue> defaults = defaults();
  private final Binder binder;

  /** The properties below {@code folkmoot} that are no environment variables. */
  private final List<ConfigurationPropertyName> written = new ArrayList<>();

  /**
   * Checks the names of the properties.
   *
   * @throws IllegalArgumentException if one is unknown, and is no environment variable
   */
  FolkmootProperties(Environment environment) {
    List<ConfigurationPropertySource> sources = new ArrayList<>();
    SortedSet<String> unknown = new TreeSet<>();
    for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
      if (source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource) {
        sources.add(source.filter(name -> !isServiceLink(source.getConfigurationProperty(name))));
        continue;
      }
      sources.add(source);
      if (source instanceof IterableConfigurationPropertySource names) {
        unknown.addAll(unknownIn(names));
        names.stream().filter(ROOT::isAncestorOf).forEach(written::add);
      }
    }
    if (!unknown.isEmpty())
      throw new IllegalArgumentException(
          "Folkmoot has no such property: "
              + String.join(", ", unknown)
              + ". docs/spring-boot.md and docs/configuration.md list all");
    binder = new Binder(sources, new PropertySourcesPlaceholdersResolver(environment));
  }

  /** Returns the settings that a node has outside the blocks, with their comments. */
  static SortedMap<String, ConfigValue> defaults() {
    SortedMap<String, ConfigValue> all = new TreeMap<>();
    ConfigFactory.parseResources(EmbeddedNode.class.getClassLoader(), "reference.conf")
        .resolve(ConfigResolveOptions.noSystem())
        .getConfig("folkmoot")
        .entrySet()
        .forEach(setting -> all.put(setting.getKey(), setting.getValue()));
    // Other jars bring keys of their own, which need not be valid names for Spring.
    all.keySet()
        .removeIf(key -> key.startsWith("engines.") || !ConfigurationPropertyName.isValid(key));
    return all;
  }

  /** For a service named folkmoot-http, Kubernetes sets FOLKMOOT_HTTP_PORT to such a URL. */
  private static boolean isServiceLink(ConfigurationProperty variable) {
    return variable != null && variable.getValue().toString().startsWith("tcp://");
  }

  private List<String> unknownIn(IterableConfigurationPropertySource source) {
    Set<ConfigurationPropertyName> blocks = names(BLOCKS.stream());
    Set<ConfigurationPropertyName> lists = names(LISTS.stream());
    Set<ConfigurationPropertyName> keys =
        names(Stream.of(OWN.keySet(), BLOCKS, defaults.keySet()).flatMap(Set::stream));
    return source.stream()
        .filter(name -> ROOT.isAncestorOf(name) && !keys.contains(name))
        .filter(name -> !blocks.contains(name.chop(2)))
        .filter(name -> !(name.isLastElementIndexed() && lists.contains(name.getParent())))
        .map(name -> describe(source.getConfigurationProperty(name)))
        .toList();
  }

  private static String describe(ConfigurationProperty property) {
    return property.getName() + " (" + property.getOrigin() + ")";
  }

  private static Set<ConfigurationPropertyName> names(Stream<String> keys) {
    return keys.map(ROOT::append).collect(Collectors.toSet());
  }

  private <T> Optional<T> get(String key, Class<T> type) {
    return Optional.ofNullable(binder.bind(PREFIX + key, type).orElse(null));
  }

  Optional<String> text(String key) {
    return get(key, String.class).filter(value -> !value.isBlank());
  }

  Optional<Path> path(String key) {
    return text(key).map(PropertyType.PATH::translate).map(Path::of);
  }

  /** Returns one of the starter's own durations. */
  Duration duration(String key) {
    return get(key, Duration.class).orElseGet(() -> DurationStyle.detectAndParse(OWN.get(key)));
  }

  List<String> list(String key) {
    return binder.bind(PREFIX + key, Bindable.listOf(String.class)).orElse(List.of());
  }

  boolean isTemporary() {
    return get("temporary", Boolean.class).orElse(false);
  }

  boolean isRemote() {
    return !isTemporary() && !list("urls").isEmpty();
  }

  boolean describesNode() {
    return isTemporary() || (!isRemote() && text("data-dir").isPresent());
  }

  /** Tells whether the cluster can serve without any other process. */
  boolean isAlone() {
    return isTemporary() || Stream.of("urls", "peers", "join").allMatch(key -> list(key).isEmpty());
  }

  /** Returns the values below a block, by the rest of their names. */
  private Map<String, String> block(String block) {
    Map<String, String> values = new LinkedHashMap<>();
    binder
        .bind(PREFIX + block, Bindable.mapOf(String.class, String.class))
        .orElse(Map.of())
        .forEach((rest, value) -> {
          String name = rest.split("\\.", 2)[0];
          values.putIfAbsent(asWritten(block, name) + rest.substring(name.length()), value);
        });
    return values;
  }

  /** A variable has neither dashes nor capitals, so it means the name that a file has with them. */
  private String asWritten(String block, String name) {
    ConfigurationPropertyName wanted =
        ConfigurationPropertyName.adapt(PREFIX + block + "." + name, '.');
    List<String> spellings =
        written.stream()
            .map(property -> property.chop(3))
            .filter(wanted::equals)
            .map(property -> property.getLastElement(ConfigurationPropertyName.Form.ORIGINAL))
            .toList();
    return spellings.isEmpty() || spellings.contains(name) ? name : spellings.get(0);
  }

  /** Returns the settings of {@code POST /v1/keyspaces}, by the names of the keyspaces. */
  SortedMap<String, Map<String, Object>> keyspaces() {
    SortedMap<String, Map<String, Object>> all = new TreeMap<>();
    block("keyspaces")
        .forEach((key, value) -> {
          String[] path = key.split("\\.", 2);
          Map<String, Object> settings = all.computeIfAbsent(path[0], name -> new TreeMap<>());
          if (path.length == 1) {
            if (!value.isEmpty())
              throw new IllegalArgumentException(
                  PREFIX + "keyspaces." + key + " must be a block of settings, or empty");
          } else if (path[1].matches("members(\\.\\d+)?"))
            settings.put("members", members(path[0]));
          else
            settings.putIfAbsent(
                path[1].replaceFirst("(?i)^partition.?by$", "partitionBy"),
                value.matches("\\d{1,9}") ? Integer.valueOf(value) : value);
        });
    return all;
  }

  private List<String> members(String keyspace) {
    return binder
        .bind(
            ConfigurationPropertyName.adapt(PREFIX + "keyspaces." + keyspace + ".members", '.'),
            Bindable.listOf(String.class))
        .orElse(List.of());
  }

  /** Returns the settings of the node that are given, with their prefix. */
  Config node() {
    // The environment has the names of headers in lower case.
    SortedMap<String, String> given = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    for (String key : defaults.keySet())
      if (!LISTS.contains(key))
        get(key, String.class).ifPresent(value -> given.put(key, type(key).translate(value)));
      else if (!list(key).isEmpty()) given.put(key, String.join(",", list(key)));
    for (String block : List.of("participants", "engines"))
      block(block)
          .forEach((rest, value) -> {
            String key =
                block + "." + rest.replaceFirst("(?i)\\.max.?in.?flight$", ".max-in-flight");
            given.putIfAbsent(key, typeInBlock(key).translate(value));
          });
    return ConfigFactory.parseMap(given).atPath("folkmoot");
  }

  private PropertyType type(String key) {
    return PropertyType.of(key, defaults.get(key).unwrapped().toString());
  }

  private static PropertyType typeInBlock(String key) {
    if (key.matches("participants\\.[^.]+\\.max-in-flight")) return PropertyType.INTEGER;
    return key.matches("(participants\\.[^.]+|engines\\..*)\\.timeout")
        ? PropertyType.DURATION
        : PropertyType.TEXT;
  }
}
