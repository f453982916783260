package folkmoot.node.transport;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import folkmoot.crdt.bucket.Bucket;
import folkmoot.crdt.update.ReplicatedType;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.backup.ExportPage;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.pbft.LogRecordCodec;
import folkmoot.protocol.pbft.MessageCodec;
import folkmoot.protocol.quorum.QuorumMessageCodec;
import folkmoot.protocol.raft.ConfigurationEntry;
import folkmoot.protocol.raft.LogStatus;
import folkmoot.protocol.saga.SagaCodec;
import folkmoot.protocol.store.HistoryPage;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.store.StoreCommandCodec;
import folkmoot.protocol.watch.Position;
import java.io.NotSerializableException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Fuzz target: the codecs between nodes. The first byte of the input selects one. */
class CodecFuzzTest {
  private static final WireCodec WIRE = new WireCodec();
  private static final FrameSerializer FRAMES = new FrameSerializer();
  private static final int LARGEST_SEED = 2000;

  private record Codec(Function<byte[], Object> decode, Supplier<Stream<byte[]>> seeds) {}

  private static final List<Codec> CODECS =
      List.of(
          new Codec(
              bytes -> WIRE.decode(bytes).channel(),
              () -> WireSamples.all().stream().map(WIRE::encode)),
          new Codec(
              CodecFuzzTest::frame,
              () ->
                  Stream.of(
                      FRAMES.toBinary(new Frame(WireSamples.N1, "a:1", 1, "c", new byte[9])))),
          new Codec(
              Payload::read, () -> Stream.of(Payloads.chunk(1, 0, 2, ByteBuffer.allocate(3)))),
          // The fuzzer finds the short binary forms of the others without seeds.
          new Codec(StoreCommandCodec::decode, Stream::empty),
          new Codec(bytes -> HistoryPage.decode(new Position(1, 0), bytes), Stream::empty),
          new Codec(ConfigurationEntry::decode, Stream::empty),
          new Codec(LogStatus::decode, Stream::empty),
          new Codec(QuorumMessageCodec::decode, Stream::empty),
          new Codec(bytes -> MessageCodec.decode("g", bytes), Stream::empty),
          new Codec(MessageCodec::decodeBatch, Stream::empty),
          new Codec(LogRecordCodec::decode, Stream::empty),
          new Codec(SagaCodec::saga, Stream::empty),
          new Codec(SagaCodec::steps, Stream::empty),
          new Codec(bytes -> ExportPage.of(new ScanRange.Item("page", 0, bytes)), Stream::empty),
          new Codec(Bucket.CODEC::decode, Stream::empty),
          new Codec(CodecFuzzTest::crdtValue, Stream::empty));

  static List<byte[]> seeds() {
    List<byte[]> seeds = new ArrayList<>();
    for (Codec codec : CODECS)
      for (byte[] bytes : codec.seeds().get().filter(each -> each.length < LARGEST_SEED).toList())
        seeds.add(
            ByteBuffer.allocate(1 + bytes.length)
                .put((byte) CODECS.indexOf(codec))
                .put(bytes)
                .array());
    return seeds;
  }

  static boolean read(byte[] input) {
    if (input.length == 0) return false;
    Codec codec = CODECS.get(Math.floorMod(input[0], CODECS.size()));
    try {
      return codec.decode().apply(Arrays.copyOfRange(input, 1, input.length)) != null;
    } catch (IllegalArgumentException refused) {
      return false;
    }
  }

  private static Object frame(byte[] bytes) {
    try {
      return FRAMES.fromBinary(bytes, "F");
    } catch (NotSerializableException wrongManifest) {
      throw new AssertionError(wrongManifest);
    }
  }

  private static Object crdtValue(byte[] bytes) {
    if (bytes.length == 0) throw new IllegalArgumentException("no type");
    return ReplicatedType.ALL
        .get(Math.floorMod(bytes[0], ReplicatedType.ALL.size()))
        .codec()
        .decode(Arrays.copyOfRange(bytes, 1, bytes.length));
  }

  @Test
  void theSeedsAreValid() throws Exception {
    for (byte[] seed : seeds()) assertThat(read(seed)).as(new String(seed, UTF_8)).isTrue();
  }

  @Test
  void bytesOfImpossibleValuesAreRefused() {
    byte[] noVoters = new ByteWriter().number(0).number(0).toBytes();
    byte[] put = StoreCommandCodec.encode(new StoreCommand.Put("k", new byte[1]));
    byte[] stepWithPut =
        new ByteWriter().code(1).number(1).text("a").flag(true).text("g").block(put).toBytes();
    byte[] unknownState = new byte[40];
    unknownState[0] = 1;
    unknownState[22] = 27;

    assertThatIllegalArgumentException()
        .isThrownBy(() -> ConfigurationEntry.decode(noVoters))
        .withMessageContaining("voters");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> SagaCodec.steps(stepWithPut))
        .withMessageContaining("no transaction");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> SagaCodec.saga(unknownState))
        .withMessageContaining("27");
  }
}
