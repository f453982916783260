package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Splits a keyspace under the {@code moot} of the last release that does not know splits. */
@Tag("older-releases")
class OlderSplitBackupIT extends SplitBetweenRequests {
  private static Path release;

  @BeforeAll
  static void build() throws IOException, InterruptedException {
    release = Release.launcher(Release.OF_FORMAT_17);
  }

  @Test
  void aBackupLeavesNoMixedFile() throws IOException {
    fill("keys");
    Said said =
        splitBefore(
            "partition=1",
            source,
            OlderSplitBackupIT::released,
            "backup " + file + " --no-cut --keyspace " + source);
    assertThat(said.code()).as("%s", said).isEqualTo(5);
    assertThat(file).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"keys", "streams", "entities"})
  void aRestoreFailsIfThePartitionsChangeUnderIt(String content) throws IOException {
    fill(content);
    moot("backup " + file + " --keyspace " + source);
    Said old = splitBefore("/import", copy, OlderSplitBackupIT::released, restore());
    assertThat(old.code()).as("%s", old).isEqualTo(2);
    assertThat(old.err()).contains("belongs to another partition");
    moot("keyspace drop " + copy);
  }

  /** Without the new partitions in the backup, this release restores it across a split. */
  @Test
  void aRestoredSagaIsCompensatedInThePartitionOfItsKey() throws IOException {
    String saga = startSagaThatSticks();
    backUpAndLoseTheNode();
    Said said =
        splitBefore(copy + "/import", source, OlderSplitBackupIT::released, "restore " + file);
    assertThat(said.code()).as("%s", said).isZero();
    assertIsCompensated(saga);
  }

  private static Said released(String[] words) {
    return ground.mootOfVersion(release, words);
  }
}
