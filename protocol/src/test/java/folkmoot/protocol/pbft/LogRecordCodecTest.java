package folkmoot.protocol.pbft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class LogRecordCodecTest {
  static Stream<LogRecord> records() {
    return Samples.records().stream();
  }

  private static Optional<LogRecord> read(byte[] bytes) {
    return Damage.read(bytes, LogRecordCodec::decode);
  }

  @Test
  void theSamplesCoverEachKindOfRecord() {
    assertThat(records().map(Object::getClass).distinct())
        .containsExactlyInAnyOrder(LogRecord.class.getPermittedSubclasses());
  }

  /** These bytes are on disks. A change of them breaks this test. */
  @Test
  void theBytesAreWrittenDown() {
    String three = " 03 026e30 020809 026e31 020809 026e32 020809 ";
    String withoutN1 = " 03 026e30 020809 026e32 020809 026e33 020809 ";
    String signature = " 03 050607 ";
    assertThat(records().map(record -> HexFormat.of().formatHex(LogRecordCodec.encode(record))))
        .containsExactly(
            Samples.bytes("01 08 07"),
            Samples.bytes("01 01 04"),
            Samples.bytes("01 02 00 00"),
            Samples.bytes(
                "01 02 04 01 026e30 07 04"
                    + (" 02 026e30 06 04 01 05 20 O" + three + "01 02 03 ac02 D" + withoutN1)
                    + (signature + "026e31 06 04 00 00" + signature)
                    + ("01 026e30 02 04 21 Z" + signature + signature)),
            Samples.bytes("01 03 026e33 02 03 ac02 D" + signature),
            Samples.bytes("01 04 ac02 D 03 010203"),
            Samples.bytes("01 05 02 03 ac02 D" + withoutN1),
            Samples.bytes("01 06 03 03 ac02 D" + three),
            Samples.bytes("01 07 05 20 O" + three));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("records")
  void aRecordIsReadAsItWasWritten(LogRecord record) {
    LogRecord read = LogRecordCodec.decode(LogRecordCodec.encode(record));
    assertThat(read).hasSameClassAs(record).usingRecursiveComparison().isEqualTo(record);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("records")
  void aRecordOfAnotherLengthIsRefused(LogRecord record) {
    Damage.changeLength(
        LogRecordCodec.encode(record), changed -> assertThat(read(changed)).isEmpty());
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("records")
  void aDamagedRecordIsReadOrRefused(LogRecord record) {
    byte[] bytes = LogRecordCodec.encode(record);
    Damage.flipEachBit(bytes, LogRecordCodecTest::read);
    Damage.scramble(bytes, 3, 200, LogRecordCodecTest::read);
  }
}
