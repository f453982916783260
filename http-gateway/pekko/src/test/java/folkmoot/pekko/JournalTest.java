package folkmoot.pekko;

import static folkmoot.pekko.Fixture.within;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import java.util.Collections;
import java.util.List;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class JournalTest {
  private static final ActorSystem system =
      Fixture.application(
          "journal",
          """
          inmem = ${pekko.persistence.journal.inmem}
          elsewhere = ${folkmoot.pekko.snapshot-store} { keyspace = elsewhere }
          """);

  @AfterAll
  static void stop() {
    Fixture.stop(system);
  }

  private static final long ALL = Long.MAX_VALUE;

  @Test
  void aSecondWriterFailsAndTheReplayIsClean() {
    Writer writer = new Writer(system, "cart|ж/ ?#");
    assertThat(writer.write(1, List.of("a", "b"))).containsOnly("stored");
    assertThat(writer.write(2, List.of("other"), List.of("more")))
        .allSatisfy(
            result -> assertThat(result.toString()).startsWith("failed").contains("second writer"));
    assertThat(writer.write(3, List.of("c"))).containsOnly("stored");
    assertThat(writer.replay(ALL)).containsExactly("a", "b", "c", 3L);
  }

  @Test
  void whatIsTooLargeOrHasNoSerializerIsRejectedAndNeverReplayed() {
    Writer writer = new Writer(system, "rejections");
    List<Object> results =
        writer.write(
            1,
            List.of("a"),
            List.of("b", new byte[800 << 10]),
            List.of(new Object()),
            Collections.nCopies(1001, "many"),
            List.of("z"));
    assertThat(results.get(1).toString()).startsWith("rejected").contains("at most 1048512 bytes");
    assertThat(results.get(3).toString())
        .startsWith("rejected")
        .contains("NotSerializableException");
    assertThat(results.get(4).toString()).startsWith("rejected").contains("at most 1000 events");
    assertThat(writer.replay(ALL)).containsExactly("a", "z", 1006L);
    assertThat(writer.replay(2)).containsExactly("a", "z", 1006L);
  }

  @Test
  void aLargeBatchIsSplitBetweenItsAtomicWrites() {
    Writer writer = new Writer(system, "large");
    List<byte[]> large = List.of(new byte[380 << 10], new byte[380 << 10]);
    assertThat(writer.write(1, large, large, large)).containsOnly("stored");
    assertThat(writer.replay(ALL)).hasSize(7).endsWith(6L);
  }

  @Test
  void aDeletionSpansPagesAndKeepsTheHighestNumber() {
    Writer writer = new Writer(system, "long");
    List<String> thousand = Collections.nCopies(1000, "e");
    assertThat(writer.write(1, thousand, thousand, thousand, thousand, thousand))
        .containsOnly("stored");
    assertThat(writer.replay(ALL)).hasSize(5001);
    writer.deleteTo(ALL);
    assertThat(writer.replay(ALL)).containsExactly(5000L);
    assertThat(writer.write(5001, List.of("next"))).containsOnly("stored");
  }

  @Test
  void anIdAboveTheLimitFailsWithTheLimit() {
    Writer writer = new Writer(system, "x".repeat(256));
    assertThat(writer.write(1, List.of("a")).toString()).contains("failed", "1 to 255 bytes");
    assertThat(writer.replay(ALL).toString()).contains("ReplayMessagesFailure", "1 to 255 bytes");
  }

  @Test
  void anEntityGoesOnAfterASnapshotThatIsAheadOfTheJournal() {
    Note before = Note.start(system, "moved", "inmem", "elsewhere");
    before.add("a!");
    before.add();
    Note first = Note.start(system, "moved", "", "elsewhere");
    Note second = Note.start(system, "moved", "", "elsewhere");
    assertThat(List.of(first.add(), second.add())).containsOnly("a!");
    assertThat(first.add("b")).isEqualTo("a!b");
    assertThat(second.add("other")).isEqualTo("stopped");
    assertThat(new Writer(system, "moved").replay(ALL)).containsExactly("b", 2L);

    before.add("b", "c", "d!");
    before.add();
    assertThat(Note.start(system, "moved", "", "elsewhere").add("e")).isEqualTo("a!bcd!e");
    assertThat(new Writer(system, "moved").replay(ALL)).containsExactly("b", "e", 5L);
  }

  @Test
  void anErasedEntityFailsAndDoesNotComeBack() {
    Note running = Note.start(system, "ann@example.org");
    running.add("a!");
    Note elsewhere = Note.start(system, "bob@example.org", "", "elsewhere");
    elsewhere.add("a!");
    assertThat(List.of(running.add(), elsewhere.add())).containsOnly("a!");
    for (String id : List.of("ann@example.org", "bob@example.org"))
      within(Fixture.NODE.client().keyspace("journal").stream(id).erase());

    assertThat(running.add("b")).isEqualTo("stopped");
    assertThat(Note.start(system, "ann@example.org").add()).isEmpty();
    assertThat(Note.start(system, "bob@example.org", "", "elsewhere").add()).isEqualTo("stopped");
    assertThat(
            Fixture.failure(
                Fixture.states(system, "").upsertObject("ann@example.org", 1, "late", "")))
        .hasMessageContaining("stream_erased");
    assertThat(Fixture.all(Fixture.queries(system).currentPersistenceIds(), system))
        .noneMatch(id -> id.contains("@"));
  }

  @Test
  void aTokenWithoutTheRightOnlyReads() {
    new Writer(system, "rights").write(1, List.of("a"));
    ActorSystem reader =
        ActorSystem.create(
            "reader",
            Fixture.config("journal", "")
                .withValue(
                    "folkmoot.pekko.token-file",
                    ConfigValueFactory.fromAnyRef(Fixture.FOLDER.resolve("reader").toString())));
    try {
      assertThat(new Writer(reader, "rights").write(2, List.of("b")).toString())
          .contains("failed", "forbidden");
      assertThat(new Writer(reader, "rights").replay(ALL)).containsExactly("a", 1L);
    } finally {
      Fixture.stop(reader);
    }
  }

  @Test
  void aSetupGivesTheClientAndAKeyspaceOfKeysIsRefused() {
    Config config = Fixture.config("default", "folkmoot.pekko.urls = []");
    ActorSystem embedded =
        ActorSystem.create(
            "embedded",
            ActorSystemSetup.create(
                BootstrapSetup.create(config), FolkmootSetup.create(Fixture.NODE.client())));
    try {
      assertThat(new Writer(embedded, "a").write(1, List.of("a")).toString())
          .contains("failed", "holds keys");
    } finally {
      Fixture.stop(embedded);
    }
    assertThat(within(Fixture.NODE.client().keyspace("default").put("still open", 1))).isPositive();
  }
}
