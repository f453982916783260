package folkmoot.protocol.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.protocol.data.Precondition;
import folkmoot.protocol.hold.HoldCommand;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BundleCommandTest {
  private static final StoreCommand.Delete DELETE = new StoreCommand.Delete("k");

  /** Logs have these bytes. */
  @Test
  void aBundleHasTheBytesOfFormat14() {
    StoreCommand bundle =
        new StoreCommand.Bundle(List.of(DELETE, new StoreCommand.Increment("n", 1)));
    String hex = "0115" + "00000002" + "02000000016b" + "08000000016e0000000000000001";
    assertThat(HexFormat.of().formatHex(StoreCommandCodec.encode(bundle))).isEqualTo(hex);
    assertThat(StoreCommandCodec.decode(HexFormat.of().parseHex(hex))).isEqualTo(bundle);
  }

  @Test
  void noCommandOfAHoldTravelsInABundle() {
    byte[] alone = StoreCommandCodec.encode(new StoreCommand.Holding(new HoldCommand.Freeze(1, 1)));
    String bundled = "011500000001" + HexFormat.of().formatHex(alone, 1, alone.length);

    assertThatThrownBy(() -> StoreCommandCodec.decode(HexFormat.of().parseHex(bundled)))
        .hasMessageContaining("a bundle has a Holding");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "011500000000",
        "0115ffffffff",
        "01157fffffff02000000016b",
        "011500000001150000000102000000016b",
        "011500000001110000000000000001"
      })
  void anEmptyShortOrNestedBundleIsRefusedAndSoIsOneThatChangesTheGroup(String hex) {
    assertThatThrownBy(() -> StoreCommandCodec.decode(HexFormat.of().parseHex(hex)))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void aFullDiskTakesABundleOfDeletes() {
    StoreCommand.When conditional = new StoreCommand.When(Precondition.at(1), DELETE);
    assertThat(Growth.addsData(new StoreCommand.Bundle(List.of(DELETE, conditional)))).isFalse();
    StoreCommand.Put put = new StoreCommand.Put("k", new byte[1]);
    assertThat(Growth.addsData(new StoreCommand.Bundle(List.of(DELETE, put)))).isTrue();
  }
}
