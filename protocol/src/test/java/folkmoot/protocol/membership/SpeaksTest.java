package folkmoot.protocol.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SpeaksTest {
  private static Speaks speaks(String publicKey) {
    return new Speaks(
        "disk-1",
        1,
        2,
        "now",
        Optional.of(publicKey),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  /** Every node would read it from the catalog. */
  @Test
  void aMalformedPublicKeyIsRefused() {
    assertThat(speaks("00ff").publicKey()).contains("00ff");
    for (String malformed : List.of("", "0", "0g", "00FF", "00".repeat(65)))
      assertThatIllegalArgumentException().as(malformed).isThrownBy(() -> speaks(malformed));
  }
}
