package folkmoot.deploy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeStartTest {
  @Test
  void aRelativeArchiveIsBelowTheFolderOfTheCommand() {
    assertThat(NodeStart.absoluteTarget("old/a:b"))
        .isEqualTo(Path.of("old/a:b").toAbsolutePath().toString());
    for (String same : List.of("", " ", "/mnt/a", "s3://bucket/a", "s3:/key:secret@bucket"))
      assertThat(NodeStart.absoluteTarget(same)).isEqualTo(same);
  }
}
