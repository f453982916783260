package folkmoot.pekko;

import static folkmoot.pekko.Fixture.within;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import folkmoot.client.WriteOptions;
import folkmoot.pekko.SnapshotIndex.Entry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.SaveSnapshotFailure;
import org.apache.pekko.persistence.SaveSnapshotSuccess;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotProtocol;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@Tag("long")
class SnapshotsTest {
  @BeforeAll
  static void create() {
    within(Fixture.NODE.client().createKeyspace("snapshots", Map.of("content", "streams")));
  }

  private static Snapshots of(String id) {
    return new Snapshots(new SnapshotIndex(Fixture.NODE.client().keyspace("snapshots").stream(id)));
  }

  private static Snapshots.Content content(byte[] bytes) {
    return new Snapshots.Content(new Payload(4, "", bytes), Optional.empty());
  }

  private static boolean hasChunk(Snapshots snapshots, Entry entry) {
    return within(snapshots.index().stream().get(entry.chunkKey(0), Object.class)).isPresent();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 512 << 10, (1 << 20) + 1})
  void aSnapshotComesBackWholeAndLeavesNothing(int size) {
    byte[] bytes = new byte[size];
    new Random(size).nextBytes(bytes);
    Snapshots snapshots = of("size " + size);
    within(snapshots.save(1, 1, content(bytes), 10));
    Snapshots.Loaded loaded = within(snapshots.loadNewest(any -> true)).orElseThrow();
    assertThat(loaded.content().snapshot().bytes()).isEqualTo(bytes);
    within(snapshots.delete(any -> true));
    assertThat(within(snapshots.index().read())).isEmpty();
    assertThat(hasChunk(snapshots, loaded.entry())).isFalse();
  }

  @Test
  void aHalfWrittenSnapshotIsNeverLoadedAndGoesWithTheNextOne() {
    Snapshots snapshots = of("crashed");
    Entry half = new Entry("half", 9, 9, 2, SnapshotIndex.State.WRITING);
    within(snapshots.index().update(none -> List.of(half)));
    within(snapshots.index().stream().put(half.chunkKey(0), 1, WriteOptions.NONE));
    assertThat(within(snapshots.loadNewest(any -> true))).isEmpty();
    for (int number = 1; number <= 4; number++)
      within(snapshots.save(number, number, content(new byte[1]), 2));
    assertThat(within(snapshots.index().read()))
        .extracting(Entry::sequenceNr)
        .containsExactly(3L, 4L);
    assertThat(hasChunk(snapshots, half)).isFalse();
  }

  @Test
  void aFailedSaveLeavesTheSnapshotOfItsNumber() {
    ActorSystem system =
        Fixture.application("snapshots", "folkmoot.pekko.snapshot-store.max-size = 10");
    try {
      TestKit probe = new TestKit(system);
      ActorRef store = Persistence.get(system).snapshotStoreFor("", ConfigFactory.empty());
      store.tell(
          new SnapshotProtocol.SaveSnapshot(new SnapshotMetadata("kept", 5, 0), "good"),
          probe.getRef());
      probe.expectMsgClass(SaveSnapshotSuccess.class);
      store.tell(
          new SnapshotProtocol.SaveSnapshot(new SnapshotMetadata("kept", 5, 0), "above the limit"),
          probe.getRef());
      assertThat(probe.expectMsgClass(SaveSnapshotFailure.class).cause())
          .hasMessageContaining("max-size is 10");
      store.tell(
          new SnapshotProtocol.LoadSnapshot("kept", SnapshotSelectionCriteria.latest(), 9),
          probe.getRef());
      assertThat(
              probe
                  .expectMsgClass(SnapshotProtocol.LoadSnapshotResult.class)
                  .snapshot()
                  .get()
                  .snapshot())
          .isEqualTo("good");
    } finally {
      Fixture.stop(system);
    }
  }

  @Test
  void writersThatRaceLeaveAWholeSnapshot() {
    Snapshots snapshots = of("race");
    within(snapshots.save(1, 1, content(new byte[] {1}), 10));
    IntStream.range(2, 6)
        .mapToObj(number ->
            snapshots
                .save(number, number, content(new byte[] {(byte) number}), 10)
                .exceptionally(lost -> null))
        .toList()
        .forEach(Fixture::within);
    Snapshots.Loaded loaded = within(snapshots.loadNewest(any -> true)).orElseThrow();
    assertThat(loaded.content().snapshot().bytes())
        .containsExactly((byte) loaded.entry().sequenceNr());
  }
}
