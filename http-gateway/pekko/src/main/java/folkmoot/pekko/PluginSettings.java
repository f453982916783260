package folkmoot.pekko;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;

/** Completes the block of a plug-in with the settings that all plug-ins share. */
final class PluginSettings {
  static final String ROOT = "folkmoot.pekko";

  private static final Set<String> SHARED =
      Set.of("urls", "token-file", "ca-file", "timeout", "keyspace", "warn-of-earlier-data");

  private PluginSettings() {}

  /** Returns the settings of a plug-in, and warns of what its user may not expect. */
  static Config announced(ActorSystem system, Config own, String id) {
    String around = copyAround(system, id).orElse(ROOT);
    Config settings = withNewKeyspaceOf(system, around + ".journal", of(system, own, id));
    List<String> unknown = unknown(system.settings().config().getConfig(around));
    if (!unknown.isEmpty())
      system.log().warning("No plug-in of Folkmoot reads the settings {} of {}", unknown, around);
    if (!settings.getBoolean("warn-of-earlier-data")) return settings;
    Config defaults = system.settings().config().getConfig(ROOT);
    String earlier = withoutEmptyKeyspace(own).withFallback(defaults).getString("keyspace");
    if (!hasDefaultNodes(system, settings) || !settings.getString("keyspace").equals(earlier))
      system
          .log()
          .warning(
              "The plug-in {} has its own urls or keyspace, which earlier releases of Folkmoot ignored."
                  + " What it stored with them is in the keyspace {} at the nodes of folkmoot.pekko.urls:"
                  + " JournalCopier copies it. To end this warning, set warn-of-earlier-data = off",
              id,
              earlier);
    else if (parentOf(id).isPresent() && copyAround(system, id).isEmpty() && !namesKeyspace(own))
      system
          .log()
          .warning(
              "The plug-in {} uses the keyspace {} of folkmoot.pekko. It sees a block around it only if"
                  + " that is a copy of folkmoot.pekko in the settings of the actor system: put other settings"
                  + " into its own block. To end this warning, set warn-of-earlier-data = off",
              id,
              earlier);
    return settings;
  }

  /**
   * Pekko starts its plug-ins side by side, so any of them may create the keyspace of the journal.
   */
  private static Config withNewKeyspaceOf(ActorSystem system, String journalId, Config settings) {
    Config all = system.settings().config();
    if (!all.hasPath(journalId + ".new-keyspace")) return settings;
    Config journal = of(system, all.getConfig(journalId), journalId);
    boolean isShared =
        Stream.of("urls", "keyspace")
            .allMatch(key -> journal.getValue(key).equals(settings.getValue(key)));
    return isShared ? settings.withFallback(journal.withOnlyPath("new-keyspace")) : settings;
  }

  /**
   * Reads a whole number. A fraction is dropped with a warning, and not refused, since applications
   * that have one work.
   */
  static int wholeNumber(Config settings, String key, Consumer<String> warnings) {
    int used = settings.getInt(key);
    if (settings.getDouble(key) != used)
      warnings.accept(
          String.format(
              Locale.ROOT,
              "The setting %s = %s is not a whole number: the plug-in uses %d",
              key,
              settings.getString(key),
              used));
    return used;
  }

  /** Returns the unknown settings of a shared block. Any block inside it may be of a plug-in. */
  static List<String> unknown(Config shared) {
    return shared.root().keySet().stream()
        .filter(key -> !SHARED.contains(key) && !(shared.root().get(key) instanceof ConfigObject))
        .sorted()
        .toList();
  }

  static Config of(ActorSystem system, Config own, String id) {
    Config all = system.settings().config();
    return withoutEmptyKeyspace(own)
        .withFallback(all.getConfig(copyAround(system, id).orElse(ROOT)))
        .withFallback(all.getConfig(ROOT));
  }

  static Config withoutEmptyKeyspace(Config own) {
    return namesKeyspace(own) ? own : own.withoutPath("keyspace");
  }

  private static boolean namesKeyspace(Config own) {
    return own.hasPath("keyspace") && !own.getString("keyspace").isEmpty();
  }

  static boolean hasDefaultNodes(ActorSystem system, Config settings) {
    return settings
        .getStringList("urls")
        .equals(system.settings().config().getStringList(ROOT + ".urls"));
  }

  /**
   * Returns the path of the copy of all settings that a plug-in is in. Any other block around it
   * may have a keyspace or URLs that mean something else.
   */
  static Optional<String> copyAround(ActorSystem system, String id) {
    return parentOf(id)
        .filter(parent -> system.settings().config().hasPath(parent + ".new-keyspace"));
  }

  static Optional<String> parentOf(String id) {
    List<String> path = ConfigUtil.splitPath(id);
    return path.size() < 2
        ? Optional.empty()
        : Optional.of(ConfigUtil.joinPath(path.subList(0, path.size() - 1)));
  }
}
