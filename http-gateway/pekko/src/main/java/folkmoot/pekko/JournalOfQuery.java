package folkmoot.pekko;

import com.typesafe.config.Config;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.journal.EventAdapters;

/** Holds the keyspace and the event adapters of the journal that a read journal reads. */
record JournalOfQuery(Connection connection, EventAdapters adapters) {

  /**
   * Finds the block of the journal: as it runs, within that of the query, or in the settings of the
   * actor system. Else it waits for the journal, which gets its settings at run time.
   */
  static CompletableFuture<JournalOfQuery> find(ActorSystem system, Config query, String queryId) {
    String id = journalId(system, query, queryId);
    Config known = query.withFallback(system.settings().config());
    CompletableFuture<Config> running = Connections.of(system).journal(id);
    Duration timeout = PluginSettings.of(system, query, queryId).getDuration("timeout");
    return (running.isDone() || !known.hasPath(id)
            ? running.copy()
            : CompletableFuture.completedFuture(known.getConfig(id)))
        .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
        .handle((journal, late) -> {
          if (late != null)
            throw new IllegalStateException(
                "The journal "
                    + id
                    + " of "
                    + queryId
                    + " does not run, and has no settings: put its block into those of the actor system, or into that of the query");
          Config settings =
              PluginSettings.withoutEmptyKeyspace(query)
                  .withFallback(PluginSettings.of(system, journal, id));
          return new JournalOfQuery(
              Connections.of(system).keyspace(settings),
              Persistence.get(system).adaptersFor(id, journal.atPath(id)));
        });
  }

  private static String journalId(ActorSystem system, Config query, String queryId) {
    if (!query.getString("journal").isEmpty()) return query.getString("journal");
    if (PluginSettings.hasUnseenBlock(system, queryId))
      throw new IllegalArgumentException(
          "The query "
              + queryId
              + " gets its settings at run time, and so cannot see the block around it: name a journal in its setting journal");
    Optional<String> copy = PluginSettings.copyAround(system, queryId);
    if (copy.isEmpty() && PluginSettings.parentOf(queryId).isPresent())
      system
          .log()
          .warning(
              "The query {} reads folkmoot.pekko.journal. Name a journal in its setting journal to end this warning",
              queryId);
    return copy.orElse(PluginSettings.ROOT) + ".journal";
  }
}
