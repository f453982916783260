package folkmoot.pekko;

import static folkmoot.pekko.Fixture.failure;
import static folkmoot.pekko.Fixture.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import folkmoot.pekko.JournalCopier.Phase;
import folkmoot.pekko.JournalCopier.Plugins;
import folkmoot.pekko.JournalCopier.Progress;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotProtocol;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.journal.EventSeq;
import org.apache.pekko.persistence.journal.ReadEventAdapter;
import org.apache.pekko.persistence.journal.Tagged;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
@Tag("long")
class CopierTest {
  private static final ActorSystem system =
      Fixture.application(
          "copier",
          """
          second = ${folkmoot.pekko} { keyspace = copier-second, new-keyspace.partitions = 2 }
          strict = ${folkmoot.pekko} { keyspace = copier-strict, snapshot-store.max-size = 4 }
          missing = ${folkmoot.pekko} { keyspace = copier-missing }
          there = ${folkmoot.pekko} { keyspace = copier-there }
          back = ${folkmoot.pekko} { keyspace = copier-back }
          same = ${folkmoot.pekko}
          rehearsal = ${folkmoot.pekko} { keyspace = copier-rehearsal }
          live = ${folkmoot.pekko} { keyspace = copier-live }
          tagged = ${folkmoot.pekko} { keyspace = copier-tagged }
          files = ${pekko.persistence.snapshot-store.local} { dir = %s }
          spans { loses-pages = off, journal.class = folkmoot.pekko.SpanJournal }
          lossy = ${spans} { loses-pages = on }
          broken.journal = ${spans.journal}
          adapted = ${spans} {
            journal.event-adapters.hiding = "folkmoot.pekko.CopierTest$Hiding"
            journal.event-adapter-bindings { "java.lang.String" = hiding }
          }
          hidden = ${adapted}
          """
              .formatted(ConfigUtil.quoteString(Fixture.FOLDER.resolve("snapshots").toString())));

  private static final String MEMORY = "pekko.persistence.journal.inmem";

  @AfterAll
  static void stop() {
    Fixture.stop(system);
  }

  private static Plugins plugins(String block) {
    return new Plugins(block + ".journal", block + ".snapshot-store", block + ".state");
  }

  private static Writer writer(String journal, String id) {
    return new Writer(
        system, id, Persistence.get(system).journalFor(journal, ConfigFactory.empty()));
  }

  @Test
  void aCopyBetweenKeyspacesNeedsNoHelpAndKeepsEveryNumber() {
    new Writer(system, "gaps")
        .write(
            1,
            List.of(new Object()),
            List.of(new Tagged("a", Set.of("red"))),
            Collections.nCopies(1001, "rejected"),
            List.of("b"),
            List.of(new Object()));
    Note.start(system, "only a snapshot", MEMORY, "").add("a!");
    Fixture.eventually(
        system, () -> assertThat(Note.start(system, "only a snapshot").add()).isEqualTo("a!"));
    Memo.write(system, "gone", "", "a", Memo.DELETE);
    within(Fixture.states(system, "folkmoot.pekko.state").getObject("gone"));

    for (int run = 0; run < 2; run++)
      assertThat(within(JournalCopier.of(system, Plugins.FOLKMOOT, plugins("second")).run()))
          .isEqualTo(new Progress(Phase.COMPARE, 2, 1, 0));
    assertThat(writer("second.journal", "gaps").replay(10)).containsExactly("a", "b", 1005L);
    assertThat(
            Note.start(system, "only a snapshot", "second.journal", "second.snapshot-store")
                .add("b"))
        .isEqualTo("a!b");
    assertThat(within(Fixture.states(system, "second.state").getObject("gone")).revision())
        .isEqualTo(2);
  }

  @Test
  void allThatDoesNotFitIsNamedBeforeAnythingIsWritten() {
    List<String> ids =
        List.of(
            "sound",
            "x".repeat(256),
            "line\nbreak",
            "large",
            "other",
            "ahead",
            "tagged",
            "snapshot");
    for (String id : ids)
      writer(MEMORY, id).write(1, List.of(id.equals("large") ? new byte[800 << 10] : "a"));
    writer("strict.journal", "other").write(1, List.of("b"));
    writer("strict.journal", "ahead").write(1, List.of("a", "b"));
    writer("strict.journal", "tagged").write(1, List.of(new Tagged("a", Set.of("red"))));
    Note large = Note.start(system, "snapshot", MEMORY, "second.snapshot-store");
    large.add("large!");
    large.add();

    JournalCopier.Failed failed =
        (JournalCopier.Failed)
            failure(
                JournalCopier.of(
                        system, new Plugins(MEMORY, "second.snapshot-store", ""), plugins("strict"))
                    .ids(Source.from(ids))
                    .tags((id, event) -> Set.of())
                    .parallelism(1)
                    .run());
    assertThat(failed.phase()).isEqualTo(Phase.CHECK);
    assertThat(String.join("\n", failed.problems()))
        .containsSubsequence(
            "xx\": ",
            "1 to 255 bytes",
            "\"line\\nbreak\"",
            "\"large\": the event 1 does not fit",
            "\"other\": the target has another event 1",
            "\"ahead\": the target has numbers up to 2",
            "\"tagged\": the event 1 has other tags",
            "\"snapshot\": the snapshot has 7 bytes")
        .doesNotContain("sound");
    assertThat(writer("strict.journal", "sound").replay(1)).containsExactly(0L);
  }

  public static final class Hiding implements ReadEventAdapter {
    @Override
    public EventSeq fromJournal(Object event, String manifest) {
      return EventSeq.single("hidden");
    }
  }

  private static JournalCopier copierOf(String block, String id) {
    return JournalCopier.of(system, new Plugins(block + ".journal", "", ""), plugins("second"))
        .ids(Source.single(id))
        .tags((any, event) -> Set.of());
  }

  @ParameterizedTest
  @CsvSource({"spans, 301, 350", "spans, 101, 150", "spans, 5000, 5600", "adapted, 1, 3"})
  void allEventsAreCopiedAsTheyAreStoredAndStayInASecondRun(String block, long first, long last) {
    String id = first + "-" + last;
    for (int run = 0; run < 2; run++)
      assertThat(within(copierOf(block, id).run()).events()).isEqualTo(last - first + 1);

    assertThat(writer("second.journal", id).replay(1000))
        .hasSize((int) (last - first) + 2)
        .startsWith("e" + first)
        .endsWith("e" + last, last);
  }

  /** The classes of a single-file program are not those of the loader of its main thread. */
  @Test
  void aPluginIsLoadedAsTheActorSystemLoadsIt() {
    Thread thread = Thread.currentThread();
    ClassLoader own = thread.getContextClassLoader();
    thread.setContextClassLoader(ClassLoader.getPlatformClassLoader());
    try {
      assertThat(within(copierOf("hidden", "11-13").run()).events()).isEqualTo(3);
    } finally {
      thread.setContextClassLoader(own);
    }
  }

  @Test
  void aHugeExceptionIsShortened() {
    JournalCopier copier =
        copierOf("spans", "21-22")
            .tags((id, event) -> {
              throw new IllegalArgumentException("x".repeat(1_000_000));
            });
    assertThat(failure(copier.run()).getMessage().length()).isLessThan(5000);
  }

  @Test
  void aSourceWhosePagesLackEventsFailsTheCopy() {
    assertThat(failure(copierOf("lossy", "1-7").run()))
        .hasMessageContaining("the source replays 7 events at once, but 0 in pages");
  }

  @Test
  void aPluginThatCannotStartFailsTheCopy() {
    assertThat(failure(copierOf("broken", "1-8").run()))
        .hasMessageContaining("broken.journal has stopped");
  }

  @Test
  void aDescriptionThatWouldLoseDataIsRefused() {
    JournalCopier fromMemory =
        JournalCopier.of(system, new Plugins(MEMORY, "", ""), Plugins.FOLKMOOT);
    assertThatThrownBy(fromMemory::run).hasMessageContaining("JournalCopier.tags");
    assertThatThrownBy(fromMemory.tags((id, event) -> Set.of())::run)
        .hasMessageContaining("JournalCopier.ids");
    assertThatThrownBy(JournalCopier.of(system, Plugins.FOLKMOOT, plugins("same"))::run)
        .hasMessageContaining("the same data");
    assertThatThrownBy(JournalCopier.of(system, Plugins.FOLKMOOT, plugins("none"))::run)
        .hasMessageContaining("no plug-in \"none.journal\"");
    for (int run = 0; run < 2; run++)
      assertThat(
              failure(
                  JournalCopier.of(system, plugins("missing"), Plugins.FOLKMOOT)
                      .ids(Source.single("a"))
                      .run()))
          .hasMessageContaining("keyspace_not_found");
  }

  @Test
  void aCopyOverAnEarlierOneDeletesTheSnapshotsThatTheSourceHasDeleted() {
    Note closed = Note.start(system, "closed", "there.journal", "there.snapshot-store");
    closed.add("a!");
    Fixture.eventually(system, () -> assertThat(lastSnapshot("there", "closed")).isNotEmpty());
    within(JournalCopier.of(system, plugins("there"), plugins("back")).run());
    assertThat(lastSnapshot("back", "closed")).isNotEmpty();
    snapshots("there")
        .ask(self ->
            new SnapshotProtocol.DeleteSnapshots("closed", SnapshotSelectionCriteria.latest()));

    within(JournalCopier.of(system, plugins("there"), plugins("back")).overEarlierCopy().run());

    assertThat(lastSnapshot("back", "closed")).isEmpty();
  }

  private static PluginActor snapshots(String block) {
    return new PluginActor(
        (ExtendedActorSystem) system,
        Persistence.get(system).snapshotStoreFor(block + ".snapshot-store", ConfigFactory.empty()));
  }

  private static Optional<SelectedSnapshot> lastSnapshot(String block, String id) {
    return SnapshotCopy.last(snapshots(block), id);
  }

  @Test
  void aValueThatTheCopyWouldIgnoreIsRefused() {
    Source<String, ?> ids = Source.single("1-2");
    assertThatThrownBy(() -> copierOf("spans", "1-1").ids(ids))
        .hasMessageContaining("JournalCopier.ids was called twice");
    JournalCopier red = copierOf("spans", "1-1").tags((id, event) -> Set.of("red"));
    assertThat(failure(red.tags((id, event) -> Set.of("blue")).check()))
        .hasMessageContaining("JournalCopier.tags was called twice, which would drop [red]");
  }

  @Test
  void idsOfAKindThatIsLeftOutAreRefused() {
    assertThatThrownBy(copierOf("spans", "1-1").stateIds(Source.single("a"))::run)
        .hasMessageContaining("JournalCopier.stateIds");
    assertThatThrownBy(
            JournalCopier.of(system, new Plugins("", "", "tagged.state"), plugins("second"))
                    .ids(Source.single("a"))
                ::run)
        .hasMessageContaining("JournalCopier.ids");
  }

  @Test
  void aCopierMayGetOtherIdsForItsNextRun() {
    JournalCopier copier = copierOf("spans", "1-4");
    within(copier.run());

    assertThat(within(copier.ids(Source.single("1-5")).run()).events()).isEqualTo(5);
  }

  @Test
  void theJournalDoesNotKnowTheIdsOfAnotherSnapshotStore() {
    assertThatThrownBy(
            JournalCopier.of(system, new Plugins("tagged.journal", "files", ""), plugins("second"))
                ::check)
        .hasMessageContaining("files cannot tell this itself: call JournalCopier.ids");
  }

  @Test
  void givenTagsMustBeThoseThatFolkmootHas() {
    writer("tagged.journal", "red").write(1, List.of(new Tagged("a", Set.of("red"))));
    within(Fixture.states(system, "tagged.state").upsertObject("red", 1, "a", "red"));
    Function<String, JournalCopier> copier =
        tag ->
            JournalCopier.of(
                    system, new Plugins("tagged.journal", "", "tagged.state"), plugins("second"))
                .tags((id, event) -> Set.of(tag))
                .stateTag((id, state) -> tag);

    assertThat(failure(copier.apply("blue").check()))
        .hasMessageContainingAll(
            "JournalCopier.tags gives [blue]", "JournalCopier.stateTag gives \"blue\"");
    assertThat(within(copier.apply("red").check())).isEqualTo(new Progress(Phase.CHECK, 1, 0, 1));
  }

  @Test
  void aTargetThatDropsTheMetadataOfASnapshotFailsTheCopy() {
    SnapshotMetadata about = new SnapshotMetadata("replicated", 1, 0).withMetadata("replicas");
    snapshots("tagged").ask(self -> new SnapshotProtocol.SaveSnapshot(about, "state"));
    Plugins from = new Plugins("", "tagged.snapshot-store", "");

    assertThat(within(JournalCopier.of(system, from, plugins("second")).run()).snapshots()).isOne();
    assertThat(failure(JournalCopier.of(system, from, new Plugins("", "files", "")).run()))
        .hasMessageContaining("the metadata of the snapshot");
  }

  @Test
  void aStateThatTheSourceHasLostSinceARehearsalIsNamed() {
    within(Fixture.states(system, "live.state").upsertObject("Cart|kept", 1, "a", ""));
    for (String id : List.of("Cart|kept", "Cart|deleted", "OfAnotherApplication|1"))
      within(Fixture.states(system, "rehearsal.state").upsertObject(id, 1, "a", ""));

    assertThat(
            failure(
                JournalCopier.of(system, new Plugins("", "", "live.state"), plugins("rehearsal"))
                    .run()))
        .hasMessageEndingWith(
            "CHECK:\n\"Cart|deleted\": the target has a state, which the source lacks");
  }
}
