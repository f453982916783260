package folkmoot.pekko;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;

/** Completes the block of a plug-in with the settings that all plug-ins share. */
final class PluginSettings {
  static final String ROOT = "folkmoot.pekko";

  private static final Set<String> SHARED =
      Set.of("urls", "token-file", "ca-file", "timeout", "keyspace", "warn-of-earlier-data");

  /** That class cannot be loaded in an application without {@code pekko-coordination}. */
  private static final ConfigValue LEASE =
      ConfigValueFactory.fromAnyRef("folkmoot.pekko.FolkmootLease");

  private PluginSettings() {}

  /** Returns the settings of a plug-in, refuses those without effect, and warns of older data. */
  static Config announced(ActorSystem system, Config own, String id) {
    String around = copyAround(system, id).orElse(ROOT);
    Config settings = withNewKeyspaceOf(system, around + ".journal", of(system, own, id));
    List<String> unknown = unknown(system.settings().config().getConfig(around));
    if (!unknown.isEmpty())
      throw new IllegalArgumentException(
          "No plug-in of Folkmoot reads the settings "
              + unknown
              + " of "
              + around
              + ": correct or remove them");
    if (hasUnseenBlock(system, id) && !namesKeyspace(own) && !own.hasPath("urls"))
      throw new IllegalArgumentException(
          "The plug-in "
              + id
              + " gets its settings at run time, and so cannot see the block around it: put keyspace, and any other urls, into its own block");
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

  static int wholeNumber(Config settings, String key) {
    int number = settings.getInt(key);
    if (settings.getDouble(key) == number) return number;
    throw new IllegalArgumentException(
        "The setting " + key + " is " + settings.getString(key) + ": allowed is a whole number");
  }

  /**
   * Returns the settings of a lease. Pekko does not tell it the path of its block, so it cannot
   * take the URLs of the block around it.
   */
  static Config ofLease(ActorSystem system, Config own) {
    Config all = system.settings().config();
    Optional<String> other =
        own.hasPath("urls")
            ? Optional.empty()
            : leasesBesideOtherUrls(all.root(), all.getValue(ROOT + ".urls")).findFirst();
    if (other.isEmpty()) return announced(system, own, "lease");
    throw new IllegalArgumentException(
        "The lease "
            + other.get()
            + " would not use the urls of the block around it, but those of folkmoot.pekko: put urls"
            + " into the block of the lease itself");
  }

  /** Returns the paths of leases without URLs whose surrounding block has others than the usual. */
  private static Stream<String> leasesBesideOtherUrls(ConfigObject block, ConfigValue usual) {
    boolean hasOtherUrls = block.containsKey("urls") && !usual.equals(block.get("urls"));
    return block.entrySet().stream()
        .flatMap(entry -> {
          if (!(entry.getValue() instanceof ConfigObject inner)) return Stream.empty();
          return hasOtherUrls
                  && LEASE.equals(inner.get("lease-class"))
                  && !inner.containsKey("urls")
              ? Stream.of(entry.getKey())
              : leasesBesideOtherUrls(inner, usual).map(path -> entry.getKey() + "." + path);
        });
  }

  /** Tells whether a plug-in is given at run time, inside a block that it cannot see. */
  static boolean hasUnseenBlock(ActorSystem system, String id) {
    return parentOf(id).isPresent()
        && copyAround(system, id).isEmpty()
        && !system.settings().config().hasPath(id);
  }

  /** Returns the unknown settings of a shared block. Any block inside it may be of a plug-in. */
  private static List<String> unknown(Config shared) {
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
