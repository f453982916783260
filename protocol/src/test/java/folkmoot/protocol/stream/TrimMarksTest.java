package folkmoot.protocol.stream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.store.Growth;
import folkmoot.protocol.store.StoreCommand;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TrimMarksTest {
  /** Trims events whose types have the longest name, and whose data are all tags. */
  private static Transaction trim(List<String> tags) {
    List<ScanRange.Item> events =
        IntStream.rangeClosed(1, tags.size())
            .mapToObj(number -> {
              byte[] event =
                  StreamEvent.proposed("t".repeat(200), tags.get(number - 1).getBytes(UTF_8));
              return new ScanRange.Item(
                  StreamKeys.event("a", number), 7, StreamEvent.stored(number, 0, event));
            })
            .toList();
    return TrimMarks.trim(events, List.of(), data -> data);
  }

  private static List<StreamEvent> marks(Transaction trim) {
    return trim.then().stream()
        .filter(step -> step instanceof Step.Put && step.key().startsWith(StreamKeys.MARKS))
        .map(put -> StreamEvent.of(new ScanRange.Item(put.key(), 0, ((Step.Put) put).value())))
        .toList();
  }

  @Test
  void theLastEventOfEachKindLeavesAMark() {
    assertThat(marks(trim(List.of("1", "2", "1", "1"))))
        .map(StreamEvent::position)
        .containsExactly(4L, 2L);
  }

  @Test
  void anEventWithLongTagsStandsForAllEarlierOnes() {
    List<StreamEvent> marks = marks(trim(List.of("1", "2".repeat(513), "3")));
    assertThat(marks).map(StreamEvent::position).containsExactly(3L, 2L);
    assertThat(marks.getLast().type()).isEqualTo(TrimMarks.ANY_TYPE);
  }

  @Test
  void aNearlyFullDiskTakesTheLargestTrimButNoLargeValueBesideADeletion() {
    List<String> tags = IntStream.range(10, 50).mapToObj(tag -> ("" + tag).repeat(256)).toList();
    assertThat(Growth.needsRoom(new StoreCommand.Transact(trim(tags)))).isFalse();
    List<Step> steps = List.of(new Step.Delete("e/a"), new Step.Put("t/a", new byte[2000]));
    assertThat(
            Growth.needsRoom(
                new StoreCommand.Transact(new Transaction(List.of(), steps, List.of(), 0))))
        .isTrue();
  }
}
