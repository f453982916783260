package folkmoot.node.settings;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderFile;
import com.typesafe.config.ConfigIncluderURL;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigParseable;
import com.typesafe.config.ConfigSyntax;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Lets the library of HOCON read the settings, and refuses what it would misread. It takes all
 * bytes for UTF-8, and ends a comment only at a line feed.
 */
public final class CheckedSettings {
  private static final Pattern MISREAD = Pattern.compile("\\x00|\r[^\r\n]");

  /** The library tries these for a name without one, and the first file wins. */
  private static final List<String> EXTENSIONS = List.of(".conf", ".json", ".properties");

  private CheckedSettings() {}

  /** Returns what {@link ConfigFactory#load()} does. */
  public static Config load() {
    return load(ConfigFactory::defaultApplication);
  }

  /** Returns the settings that {@code parser} reads, with their defaults. */
  public static Config load(Function<ConfigParseOptions, Config> parser) {
    Config config;
    try {
      ClassLoader resources = new CheckedResources();
      // The library reads these by its usual loader, for which it keeps them.
      resources.getResources("reference.conf");
      ConfigParseOptions options =
          ConfigParseOptions.defaults().setIncluder(new Includes(null)).setClassLoader(resources);
      config = ConfigFactory.load(checked(parser.apply(options).root()).toConfig());
    } catch (ConfigException.Parse wrong) {
      if (wrong.origin() != null) checkedText(wrong.origin());
      throw wrong;
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
    for (var setting : config.entrySet())
      if (setting.getValue().render().contains("\uFFFD")
          && setting.getKey().matches("(folkmoot|pekko)\\..*"))
        throw new IllegalArgumentException(
            setting.getKey() + " is not text in UTF-8: save its file as UTF-8");
    return config;
  }

  private static ConfigObject checked(ConfigObject parsed) {
    String text = checkedText(parsed.origin());
    // In HOCON a byte order mark is white space, but in properties it would begin the first key.
    if (!text.startsWith("\uFEFF") || !parsed.origin().filename().endsWith(".properties"))
      return parsed;
    ConfigParseOptions options = ConfigParseOptions.defaults().setSyntax(ConfigSyntax.PROPERTIES);
    return ConfigFactory.parseString(text.substring(1), options).root();
  }

  /** Returns an empty text for a source that is no file, or cannot be read twice. */
  private static String checkedText(ConfigOrigin origin) {
    String file = origin.filename();
    if (file == null || !Files.isRegularFile(Path.of(file))) return "";
    try {
      return checkedText(file, Files.readAllBytes(Path.of(file)));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private static String checkedText(String source, byte[] content) {
    String text = new String(content, UTF_8);
    if (!MISREAD.matcher(text).find()) return text;
    throw new IllegalArgumentException(
        source + " has another encoding or other line ends: save it as UTF-8, with LF or CRLF");
  }

  /** Checks each resource of a name before the library merges them, also one in a jar. */
  private static final class CheckedResources extends ClassLoader {
    CheckedResources() {
      super(Thread.currentThread().getContextClassLoader());
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
      List<URL> all = Collections.list(super.getResources(name));
      for (URL each : all)
        try (InputStream content = each.openStream()) {
          checkedText(each.toString(), content.readAllBytes());
        }
      return Collections.enumeration(all);
    }
  }

  /**
   * Includes the files that a name without an extension finds one by one, since their merged
   * settings no longer name them.
   *
   * @param fileOf returns the path to which a name leads, or null
   */
  private static ConfigObject eachChecked(
      ConfigIncludeContext context,
      String name,
      Function<String, String> fileOf,
      BiFunction<ConfigIncludeContext, String, ConfigObject> include) {
    List<String> names = EXTENSIONS.stream().map(name::concat).toList();
    if (EXTENSIONS.stream().anyMatch(name::endsWith)
        || names.stream().map(fileOf).noneMatch(file -> file != null && new File(file).canRead()))
      return checked(include.apply(context, name));
    var optional = context.setParseOptions(context.parseOptions().setAllowMissing(true));
    return names.stream()
        .map(each -> checked(include.apply(optional, each)))
        .reduce(ConfigObject::withFallback)
        .orElseThrow();
  }

  private static String fileOf(ConfigParseable source) {
    return source == null ? null : source.origin().filename();
  }

  private record Includes(ConfigIncluder library)
      implements ConfigIncluder, ConfigIncluderFile, ConfigIncluderURL {
    @Override
    public ConfigIncluder withFallback(ConfigIncluder fallback) {
      return library == null ? new Includes(fallback) : this;
    }

    @Override
    public ConfigObject include(ConfigIncludeContext context, String name) {
      return eachChecked(context, name, each -> fileOf(context.relativeTo(each)), library::include);
    }

    @Override
    public ConfigObject includeFile(ConfigIncludeContext context, File file) {
      return eachChecked(
          context,
          file.getPath(),
          each -> each,
          (how, each) -> ((ConfigIncluderFile) library).includeFile(how, new File(each)));
    }

    @Override
    public ConfigObject includeURL(ConfigIncludeContext context, URL url) {
      return checked(((ConfigIncluderURL) library).includeURL(context, url));
    }
  }
}
