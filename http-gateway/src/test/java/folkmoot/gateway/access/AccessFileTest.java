package folkmoot.gateway.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.protocol.metrics.Meters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AccessFileTest {
  private static final String ANN = "ann read * " + "a".repeat(64) + "\n";
  private static final String BOB = "bob read * " + "b".repeat(64) + "\n";

  @TempDir Path folder;

  private static int tokensAfterTwoReadings(AccessFile file) {
    file.reload();
    file.reload();
    return file.tokens().size();
  }

  @Test
  void onlyASteadyAndUsableFileApplies() throws IOException {
    Path path = Files.writeString(folder.resolve("access"), ANN);
    AccessFile file = new AccessFile(path, Meters.NONE);
    Files.writeString(path, "");
    file.reload();
    assertThat(file.tokens().size()).as("while it is written").isOne();
    Files.writeString(path, ANN + BOB + "carl");
    assertThat(tokensAfterTwoReadings(file)).isOne();
    Files.delete(path);
    assertThat(tokensAfterTwoReadings(file)).isOne();
    Files.createSymbolicLink(path, Files.writeString(folder.resolve("next"), ANN + BOB));
    assertThat(tokensAfterTwoReadings(file)).isEqualTo(2);
    Files.writeString(path, "");
    assertThat(tokensAfterTwoReadings(file)).isZero();
  }

  @Test
  void anUnusableFileIsNamed() throws IOException {
    Path path = folder.resolve("access");
    assertThatThrownBy(() -> AccessFile.requireUsable(path))
        .hasMessage("ACCESS_FILE " + path + " is refused: there is no such file");
    assertThatThrownBy(() -> AccessFile.requireUsable(folder))
        .hasMessageEndingWith("no regular file");
    Files.writeString(path, ANN.repeat(20_000));
    assertThatThrownBy(() -> AccessFile.requireUsable(path))
        .hasMessageEndingWith("larger than 1 MiB");
  }
}
