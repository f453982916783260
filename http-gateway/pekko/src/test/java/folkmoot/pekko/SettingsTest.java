package folkmoot.pekko;

import static folkmoot.pekko.Fixture.all;
import static folkmoot.pekko.Fixture.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.coordination.lease.javadsl.Lease;
import org.apache.pekko.coordination.lease.javadsl.LeaseProvider;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each plug-in uses the settings that are written for it. */
@Tag("slow")
@Tag("long")
class SettingsTest {
  private static final ActorSystem system =
      Fixture.application(
          "first",
          """
          copy = ${folkmoot.pekko} { keyspace = other }
          own = ${folkmoot.pekko.journal} { keyspace = own }
          wide = ${folkmoot.pekko} { keyspace = wide, journal.new-keyspace.partitions = 2 }
          elsewhere = ${folkmoot.pekko.journal} { urls = ["http://127.0.0.1:%d/nowhere"] }
          wrong = ${folkmoot.pekko} { url = other, max-snapshots = 3, own.class = Mine }
          app { keyspace = "of another database", journal = ${folkmoot.pekko.journal} }
          """
              .formatted(Fixture.NODE.httpPort()));

  @AfterAll
  static void stop() {
    Fixture.stop(system);
  }

  private static List<Object> events(String query, Config more, String id) {
    return all(
        PersistenceQuery.get(system)
            .getReadJournalFor(FolkmootReadJournal.class, query, more)
            .currentEventsByPersistenceId(id, 0, Long.MAX_VALUE)
            .map(EventEnvelope::event),
        system);
  }

  @Test
  void aCopyOfTheSettingsHasItsOwnEventsSnapshotsAndStates() {
    assertThat(Note.start(system, "a").add("first!")).isEqualTo("first!");
    assertThat(Note.start(system, "a", "copy.journal", "copy.snapshot-store").add("copy"))
        .isEqualTo("copy");
    assertThat(events("copy.query", ConfigFactory.empty(), "a")).containsExactly("copy");
    for (String store : List.of("folkmoot.pekko.state", "copy.state"))
      within(Fixture.states(system, store).upsertObject("a", 1, store, ""));
  }

  @Test
  void aJournalHasItsOwnSettingsButNotThoseOfAnyBlockAroundIt() {
    Note.start(system, "b").add("first");
    assertThat(Note.start(system, "b", "own", "").add("own")).isEqualTo("own");
    assertThat(Note.start(system, "b", "elsewhere", "").add()).isEqualTo("stopped");
    assertThat(Note.start(system, "b", "app.journal", "").add()).isEqualTo("first");
  }

  @ParameterizedTest
  @ValueSource(strings = {"late-journal", "late-nested"})
  void journalAndQueryMayGetTheirSettingsAtRunTime(String id) {
    boolean isNested = id.endsWith("nested");
    Config late =
        ConfigFactory.parseString(
                """
                %1$s = ${folkmoot.pekko.journal} {
                  keyspace = %1$s
                  event-adapters.twice = "folkmoot.pekko.QueryTest$Twice"
                  event-adapter-bindings { "java.lang.String" = twice }
                }
                %1$s-query = ${folkmoot.pekko.query} { journal = %1$s }
                """
                        .formatted(id)
                    + (isNested ? "late-nested-query.late-nested = ${late-nested}" : ""))
            .withFallback(system.settings().config())
            .resolve();
    PersistenceQuery.get(system).getReadJournalFor(FolkmootReadJournal.class, id + "-query", late);
    if (isNested) assertThat(events(id + "-query", late, "c")).as("before the journal").isEmpty();
    new Writer(system, "c", Persistence.get(system).journalFor(id, late)).write(1, List.of("e"));
    assertThat(events(id + "-query", late, "c")).containsExactly("first e", "second e");
    assertThat(within(Fixture.NODE.client().keyspace(id).stream("c").version())).isEqualTo(1);
  }

  @Test
  void aReplacedTokenIsUsed(@TempDir Path folder) throws IOException {
    Note.start(system, "makes the keyspace").add("a");
    Path token = Files.writeString(folder.resolve("token"), "reader");
    ActorSystem rotated =
        Fixture.application(
            "first", "folkmoot.pekko.token-file = " + ConfigUtil.quoteString(token.toString()));
    try {
      Writer writer = new Writer(rotated, "rotation");
      assertThat(writer.write(1, List.of("a")).toString()).contains("forbidden");
      Files.writeString(token, "admin\n");
      assertThat(writer.write(1, List.of("a"))).containsOnly("stored");
      Files.writeString(token, "");
      assertThat(writer.write(2, List.of("b")))
          .as("while the file is rewritten")
          .containsOnly("stored");
    } finally {
      Fixture.stop(rotated);
    }
  }

  @Test
  void aNewKeyspaceHasTheSettingsOfItsJournalWhicheverPluginStartsFirst() {
    within(Fixture.states(system, "wide.state").upsertObject("first", 1, "state", ""));
    Note.start(system, "d", "wide.journal", "wide.snapshot-store").add("a");

    assertThat(within(Fixture.NODE.client().call("GET", "/v1/keyspaces/wide", "")).path("groups"))
        .hasSize(2);
  }

  @Test
  void aFractionIsRefused() {
    assertThatThrownBy(() -> PartitionQueries.scopeOf(ConfigFactory.parseString("partition = 1.5")))
        .hasMessage("The setting partition is 1.5: allowed is a whole number");
  }

  @Test
  void aSettingThatNoPluginReadsIsRefused() {
    assertThatThrownBy(() -> Fixture.states(system, "wrong.state"))
        .hasStackTraceContaining("reads the settings [max-snapshots, url] of wrong");
  }

  @Test
  void aPluginIsRefusedInsideABlockThatItCannotSee() {
    Config late =
        ConfigFactory.parseString("late = ${folkmoot.pekko} { keyspace = late }")
            .withFallback(system.settings().config())
            .resolve();
    assertThatThrownBy(() -> events("late.query", late, "a"))
        .hasStackTraceContaining("name a journal");
    assertThatThrownBy(
            () -> PluginSettings.announced(system, late.getConfig("late.journal"), "late.journal"))
        .hasMessageContaining("put keyspace");
  }

  @Test
  void aLeaseInsideABlockWithOtherUrlsNeedsItsOwn() {
    String urls = "urls = [\"http://127.0.0.1:%d/\"]".formatted(Fixture.NODE.httpPort());
    ActorSystem two =
        Fixture.application(
            "first",
            """
            archive = ${folkmoot.pekko} { %1$s }
            named = ${folkmoot.pekko} { %1$s, lease.%1$s }
            """
                .formatted(urls));
    try {
      assertThatThrownBy(() -> LeaseProvider.get(two).getLease("a", "archive.lease", "me"))
          .hasStackTraceContaining("The lease archive.lease would not use the urls");
      Lease lease = LeaseProvider.get(two).getLease("a", "named.lease", "me");
      assertThat(within(lease.acquire())).isTrue();
    } finally {
      Fixture.stop(two);
    }
  }
}
