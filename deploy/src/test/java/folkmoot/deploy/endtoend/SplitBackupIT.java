package folkmoot.deploy.endtoend;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Splits a keyspace between two requests of a backup, a restore or a load. */
@Tag("long")
class SplitBackupIT extends SplitBetweenRequests {
  @ParameterizedTest
  @CsvSource({"keys,''", "keys,' --no-cut'", "streams,''", "entities,''"})
  void aBackupBeginsAgainAndRestoresTheNewPartitions(String content, String option)
      throws IOException {
    fill(content);
    Said said =
        splitBefore("partition=1", source, "backup " + file + " --keyspace " + source + option);
    assertThat(said.code()).as("%s", said).isZero();
    moot(restore());
    assertWhole(content);
  }

  @ParameterizedTest
  @ValueSource(strings = {"keys", "streams", "entities"})
  void aRestoreFailsIfThePartitionsChangeUnderIt(String content) throws IOException {
    fill(content);
    moot("backup " + file + " --keyspace " + source);
    Said said = splitBefore("/import", copy, restore());
    assertThat(said.code()).as("%s", said).isEqualTo(7);
    assertThat(said.err()).contains("was split during the restore");
    assertThat(refusals).anyMatch(refusal -> refusal.contains("belongs to another partition"));
  }

  @Test
  void entitiesAreNotSplitWhileARestorePausesThem() throws IOException {
    fill("entities");
    moot("backup " + file + " --keyspace " + source);
    Said said = splitBefore("versions=new", copy, restore());
    assertThat(said.code()).as("%s", said).isZero();
    assertThat(call("GET", "/v1/keyspaces/" + copy, "").path("splitFailure").asText())
        .contains("A restore");
    moot("keyspace alter " + copy + " --partitions 4");
    assertWhole("entities");
  }

  @Test
  void aLoadGoesOn() throws IOException {
    moot("keyspace create " + copy + " --partitions 2");
    Path lines =
        Files.write(
            ground.file("lines.jsonl"),
            IntStream.range(0, ITEMS)
                .mapToObj(item -> "{\"key\":\"k%d\",\"value\":\"v%d\"}".formatted(item, item))
                .toList(),
            UTF_8);
    Said said = splitBefore("/multi", copy, "load " + lines + " --keyspace " + copy);
    assertThat(said.code()).as("%s", said).isZero();
    assertWhole("keys");
  }

  /** The key of the compensation is in partition 3. */
  @ParameterizedTest
  @ValueSource(ints = {3, 1})
  void aRestoredSagaIsCompensatedInThePartitionOfItsKey(int partitionOfAction) throws IOException {
    String saga = startSagaThatSticks(keyInOneOfFour(partitionOfAction));
    moot("keyspace alter " + source + " --partitions 4");
    backUpAndLoseTheNode();
    moot("restore " + file);
    assertIsCompensated(saga);
  }

  @Test
  void aRestoredSagaTellsANewKeyspaceFromASplitOne() {
    String ofDropped = startSagaThatSticks();
    moot("keyspace drop " + source);
    String ofSplit = startSagaThatSticks();
    moot("keyspace alter " + source + " --partitions 4");
    backUpAndLoseTheNode();
    moot("restore " + file);

    call("POST", ofDropped + "/resolve", "{'as':'retry','note':'mended'}");
    assertEnds(ofDropped, "stuck");
    assertThat(call("GET", ofDropped, "").toString()).contains(source + " was dropped");
    assertIsCompensated(ofSplit);
  }
}
