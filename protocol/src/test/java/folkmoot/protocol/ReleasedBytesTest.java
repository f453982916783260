package folkmoot.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.backup.ExportPage;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.saga.Saga;
import folkmoot.protocol.saga.SagaCodec;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Released nodes read and write these bytes, which no recording of a release compares. */
class ReleasedBytesTest {
  @Test
  void aSagaKeepsItsBytes() {
    Saga.Header header = new Saga.Header("i", "n", new Digest(2, 3), 4, 5, 6);
    List<Saga.Note> notes = List.of(new Saga.Note(9, true, "t", 10));
    Saga saga = new Saga(header, Saga.State.COMPENSATING, 7, 8, "w", "e", "c", notes, List.of());
    String ofHeader = "010169016e00000000000000020000000000000003040506";
    byte[] bytes = HexFormat.of().parseHex(ofHeader + "01070801770165016301090101740a");
    assertThat(SagaCodec.encode(saga)).isEqualTo(bytes);
    assertThat(SagaCodec.saga(bytes)).isEqualTo(saga);
  }

  @ParameterizedTest
  @CsvSource({"READ, 0", "BUSY, 1", "LOST, 2"})
  void theStatusOfAnExportKeepsItsNumber(ExportPage.Status status, byte number) {
    assertThat(ExportPage.empty(status, 7).asItem().value()).startsWith(number);
  }
}
