package folkmoot.protocol.client;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.Format;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class CatalogReplyTest {
  private static CatalogReply.NotAllUpdated refusal(Optional<String> hold) {
    return new CatalogReply.NotAllUpdated("", new TreeSet<>(List.of("n3", "n2")), hold);
  }

  @Test
  void aRefusalOfAFormatNamesTheOlderNodes() {
    assertThat(refusal(Optional.empty()).explain("This command"))
        .isEqualTo("This command needs a newer release on n2, n3: update them first");
    assertThat(refusal(Optional.empty()).explainWait("the archive", Format.ARCHIVE))
        .isEqualTo("the archive needs format 19 on n2, n3");
  }

  @Test
  void aPinnedFormatSaysHowToReleaseItInstead() {
    var pinned = refusal(Optional.of("restart n2"));
    assertThat(pinned.explain("This command")).isEqualTo("restart n2");
    assertThat(pinned.explainWait("the archive", Format.ARCHIVE)).isEqualTo("restart n2");
  }
}
