package folkmoot.protocol.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.protocol.quorum.KeyState.Latest;
import folkmoot.protocol.quorum.KeyState.Nothing;
import folkmoot.protocol.quorum.KeyState.Siblings;
import folkmoot.protocol.quorum.QuorumMessage.Fetch;
import folkmoot.protocol.quorum.QuorumMessage.FetchKeys;
import folkmoot.protocol.quorum.QuorumMessage.FetchWrites;
import folkmoot.protocol.quorum.QuorumMessage.Fetched;
import folkmoot.protocol.quorum.QuorumMessage.Have;
import folkmoot.protocol.quorum.QuorumMessage.Keys;
import folkmoot.protocol.quorum.QuorumMessage.Store;
import folkmoot.protocol.quorum.QuorumMessage.Stored;
import folkmoot.protocol.quorum.QuorumMessage.Writes;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class QuorumMessageCodecTest {
  private static final Writer ONE = new Writer("node-1", Long.MIN_VALUE);
  private static final Writer TWO = new Writer("größe", 42);
  private static final Dot FIRST = new Dot(ONE, 1);
  private static final Dot LATE = new Dot(TWO, 1_000_000_000_000L);
  private static final Version VERSION = new Version(1_798_000_000_000_000L, new byte[] {1, 2});
  private static final VersionVector PAST = VersionVector.EMPTY.with(FIRST).with(LATE);
  private static final SeenWrites SEEN =
      SeenWrites.NONE.with(List.of(FIRST, LATE, new Dot(ONE, 2), new Dot(ONE, 7)));

  static Stream<QuorumMessage> messages() {
    KeyState siblings = new Siblings(new TreeMap<>(Map.of(LATE, VERSION)), PAST);
    KeyState latest =
        new Latest(VERSION.timeMicros(), LATE, Optional.of(FIRST), Optional.of(VERSION));
    KeyState deleted = new Latest(7, FIRST, Optional.empty(), Optional.empty());
    List<Change> changes =
        List.of(
            new Change("größe", List.of(FIRST, LATE), siblings),
            new Change("", List.of(), latest),
            new Change("b", List.of(), deleted),
            new Change("c", List.of(), new Nothing(PAST)));
    Roster roster = new Roster(3, new TreeMap<>(Map.of("node-1", ONE, "größe", TWO)));
    Transition move =
        new Transition(
            2,
            true,
            new TreeSet<>(List.of("node-1")),
            new TreeSet<>(roster.members().keySet()),
            new TreeSet<>(List.of("größe")));
    return Stream.of(
        new Store(1, changes),
        new Stored(2, true),
        new Fetched(3, false, Optional.of(siblings)),
        new Fetched(4, true, Optional.empty()),
        new Have(new Report(ONE, 7, 8, SEEN, 3), roster, true, 9),
        new Have(
            new Report(ONE, 7, 8, SEEN, 3),
            new Roster(3, roster.members(), Optional.of(move)),
            false,
            9),
        new FetchWrites(5, SEEN),
        new Writes(6, changes, true),
        new FetchKeys(7, Optional.of("größe")),
        new FetchKeys(8, Optional.empty()),
        new Keys(9, changes, Optional.of("c"), SEEN, 10),
        new Keys(9, List.of(), Optional.empty(), SeenWrites.NONE, 0));
  }

  @ParameterizedTest
  @MethodSource("messages")
  void aMessageIsReadAsItWasWritten(QuorumMessage message) {
    byte[] bytes = QuorumMessageCodec.encode(message);
    assertThat(QuorumMessageCodec.decode(bytes)).isEqualTo(message);
    for (int length = 0; length < bytes.length; length++) {
      byte[] cut = Arrays.copyOf(bytes, length);
      assertThatThrownBy(() -> QuorumMessageCodec.decode(cut))
          .isInstanceOf(IllegalArgumentException.class);
    }
  }

  /** Its outline is an array, which records compare by identity. */
  @Test
  void aFetchIsReadAsItWasWritten() {
    Fetch fetch = new Fetch(3, "k", 2, new byte[] {5});
    Fetch read = (Fetch) QuorumMessageCodec.decode(QuorumMessageCodec.encode(fetch));
    assertThat(read).usingRecursiveComparison().isEqualTo(fetch);
  }
}
