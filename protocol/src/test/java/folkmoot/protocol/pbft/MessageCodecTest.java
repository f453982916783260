package folkmoot.protocol.pbft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.protocol.VarInt;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.StepResult;
import folkmoot.protocol.data.Told;
import folkmoot.protocol.once.Outcome;
import folkmoot.protocol.pbft.PbftMessage.Reply;
import folkmoot.protocol.pbft.PbftMessage.Request;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class MessageCodecTest {
  private static final String GROUP = "g";

  /** The version and the group. */
  private static final String HEAD = "01 0167 ";

  static Stream<PbftMessage> messages() {
    return Samples.messages().stream();
  }

  private static Optional<PbftMessage> read(byte[] bytes) {
    return Damage.read(bytes, given -> MessageCodec.decode(GROUP, given));
  }

  /** A signature covers the encoding. Others verify it with the bytes that they make themselves. */
  private static void assertRefusedOrExact(byte[] bytes) {
    Optional<PbftMessage> read = read(bytes);
    if (read.isEmpty()) return;
    if (!Arrays.equals(MessageCodec.encode(GROUP, read.get()), bytes))
      throw new AssertionError(
          "%s has a second encoding: %s".formatted(read.get(), HexFormat.of().formatHex(bytes)));
  }

  @Test
  void theSamplesCoverEachKindOfMessage() {
    assertThat(messages().map(Object::getClass).distinct())
        .containsExactlyInAnyOrder(PbftMessage.class.getPermittedSubclasses());
  }

  /**
   * Nodes of other versions send these bytes, and signatures cover them. A change of them breaks
   * this test. The test of the log records has the other kinds.
   */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "Prepare,          02 03 ac02 D",
    "Commit,           03 03 ac02 D",
    "Reply,            04 03 80d095ffbc31 01 ac02 06 01 03 40ac02 01 08 20ac02 02 03 026e31"
        + " 01 10 49ac02 0000000000000000 01 01 07 0131 02 07 0132 03 04 01 ab02 01 0161 07 0133",
    "Checkpoint,       05 20 O",
    "Resign,           08 7f",
    "Status,           09 03 01 00 20 28 29 02 D O",
    "StableCheckpoint, 0a 05 20 O 03 026e30 020809 026e31 020809 026e32 020809",
    "CommittedBatch,   0b 03 03 ac02 D 03 026e30 020809 026e31 020809 026e32 020809",
    "FoundBatch,       0c",
    "Stopped,          12",
    "FetchState,       0d 01 40",
    "OfferState,       0e 01 40 01 D",
    "FetchChunk,       0f 01 808004",
    "StateChunk,       10 01 808004 01",
    "Evidence,         11 026e33 02 03 ac02 D 03050607 026e33 02 03 ac02 O 03050607",
  })
  void theBytesAreWrittenDown(String kind, String hex) {
    PbftMessage message =
        messages()
            .filter(each -> each.getClass().getSimpleName().equals(kind))
            .findFirst()
            .orElseThrow();
    assertThat(HexFormat.of().formatHex(MessageCodec.encode(GROUP, message)))
        .isEqualTo(Samples.bytes(HEAD + hex));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("messages")
  void aMessageIsReadAsItWasWritten(PbftMessage message) {
    PbftMessage read = MessageCodec.decode(GROUP, MessageCodec.encode(GROUP, message));
    assertThat(read).hasSameClassAs(message).usingRecursiveComparison().isEqualTo(message);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("messages")
  void aMessageOfAnotherLengthIsRefused(PbftMessage message) {
    Damage.changeLength(
        MessageCodec.encode(GROUP, message), changed -> assertThat(read(changed)).isEmpty());
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("messages")
  void aDamagedMessageIsRefusedOrHasExactlyTheseBytes(PbftMessage message) {
    byte[] bytes = MessageCodec.encode(GROUP, message);
    Damage.flipEachBit(bytes, MessageCodecTest::assertRefusedOrExact);
    Damage.scramble(bytes, 1, 200, MessageCodecTest::assertRefusedOrExact);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a number with a byte too many,  08 8000",
    "a key that is not UTF-8,        01 01 01 01 02 01 ff",
    "a result with a byte too many,  04 01 01 01 01 01 01 03 400100",
    "signatures in another order,    0a 05 20 Z 02 016200 016100",
    "a signature twice,              0a 05 20 Z 02 016100 016100",
  })
  void aSecondEncodingOfAMessageIsRefused(String why, String hex) {
    byte[] bytes = HexFormat.of().parseHex(Samples.bytes(HEAD + hex));
    assertThatThrownBy(() -> MessageCodec.decode(GROUP, bytes))
        .as(why)
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("the bytes are not the encoding of the message in them");
  }

  /** A faulty client can write any number. */
  @Test
  void aScanWithALimitThatIsNoIntIsRefused() {
    ScanRange range = new ScanRange("a", Optional.empty(), Integer.MAX_VALUE, 1);
    byte[] bytes =
        MessageCodec.encode(GROUP, new Request(1, 1, List.of(new ClientOperation.Scan(range))));
    int lastByteOfTheLimit = bytes.length - 2;
    bytes[lastByteOfTheLimit]++;
    assertThat(read(bytes)).isEmpty();
  }

  /** A faulty member can name any length. A client must not run out of memory by it. */
  @Test
  void aLengthThatIsALieTakesNoMemory() {
    byte[] value = {1, 2, 3, 4, 5};
    Told told = Told.steps(List.of(new StepResult(true, 7, value)));
    Outcome read = Outcome.telling(Outcome.Kind.SUCCEEDED, 300, 1, told);
    Outcome repeated = Outcome.done(300, 1).repeating(new Outcome.First(3, "node1"));
    for (Outcome outcome : List.of(read, repeated)) {
      List<OperationResult> results = List.of(new OperationResult.Written(outcome));
      byte[] bytes = MessageCodec.encode(GROUP, new Reply(3, 1, 1, 300, results));
      ByteBuffer lengthAndRest = ByteBuffer.wrap(bytes, bytes.length - 6, 6);
      assertThat(lengthAndRest.get(lengthAndRest.position())).isEqualTo((byte) 5);
      VarInt.put(lengthAndRest, Integer.MAX_VALUE);
      assertThat(read(bytes)).isEmpty();
    }
  }

  /** Else a member could show a signature of one group to another one. */
  @Test
  void aMessageOfAnotherGroupIsRefused() {
    byte[] bytes = MessageCodec.encode("other", Samples.PREPARE);
    assertThatThrownBy(() -> MessageCodec.decode(GROUP, bytes))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("a message of group other");
  }
}
