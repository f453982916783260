package folkmoot.node.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.protocol.Release;
import folkmoot.protocol.archive.ArchiveRule;
import folkmoot.protocol.archive.ArchivedPartition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads an archive of each format, whole and damaged. {@code LogArchiveTest} records one. */
public class RecordedArchiveTest {
  private static final int FIRST_FORMAT = 19;
  private static final Path RECORDINGS = Path.of("src/test/resources/archives");
  private static final Path FIRST = RECORDINGS.resolve("19/files");

  @TempDir Path target;
  private StoredArchive archive;
  private List<PointName> points;

  public static void record(Path target, Path recording) throws IOException {
    copy(target, recording.resolve("files"));
    Files.write(
        recording.resolve("hashes.txt"), StoredArchive.in(recording.resolve("files")).summaries());
  }

  private static List<Path> filesIn(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(Files::isRegularFile).sorted().toList();
    }
  }

  public static void copy(Path from, Path to) throws IOException {
    for (Path file : filesIn(from)) {
      Path copy = to.resolve(from.relativize(file));
      Files.createDirectories(copy.getParent());
      Files.copy(file, copy);
    }
  }

  @BeforeEach
  void copyFirst() throws IOException {
    copy(FIRST, target);
    archive = StoredArchive.in(target);
    points = archive.reader().points();
  }

  private Path fileOf(PointName point) {
    return target.resolve(archive.files().path(point.file()));
  }

  @Test
  void eachPointGivesTheRecordsThatItsReleaseGave() throws IOException {
    for (int format = FIRST_FORMAT; format <= Release.LEVEL; format++) {
      Path recording = RECORDINGS.resolve(Integer.toString(format));
      assertThat(StoredArchive.in(recording.resolve("files")).summaries())
          .isNotEmpty()
          .isEqualTo(Files.readAllLines(recording.resolve("hashes.txt")));
    }
  }

  @Test
  void theRecordingOfFormat20HasChildrenThatBuildOnTheirParents() throws IOException {
    StoredArchive recorded = StoredArchive.in(RECORDINGS.resolve("20/files"));
    List<ArchivedPartition> partitions = new ArrayList<>();
    for (PointName name : recorded.reader().points())
      if (name.isComplete()) partitions.addAll(recorded.files().read(name).partitions().values());
    assertThat(partitions).anyMatch(ArchivedPartition::buildsOnParent);
  }

  @ParameterizedTest
  @ValueSource(strings = {"missing", "empty", "cut", "flipped", "swapped"})
  void damageIsNamedOrChangesNothing(String damage) throws IOException {
    String whole = archive.summary(archive.latest().orElseThrow());
    List<Path> files = filesIn(target);
    Set<String> refused = new TreeSet<>();
    for (Path file : files) {
      byte[] bytes = Files.readAllBytes(file);
      byte[] flipped = bytes.clone();
      flipped[bytes.length / 2] ^= 1;
      switch (damage) {
        case "missing" -> Files.delete(file);
        case "empty" -> Files.write(file, new byte[0]);
        case "cut" -> Files.write(file, Arrays.copyOf(bytes, bytes.length - 1));
        case "flipped" -> Files.write(file, flipped);
        default ->
            Files.write(
                file, Files.readAllBytes(files.get((files.indexOf(file) + 1) % files.size())));
      }
      try {
        assertThat(archive.summary(archive.latest().orElseThrow())).isEqualTo(whole);
      } catch (ArchiveFiles.Damaged named) {
        assertThat(named).hasMessageContaining(target.relativize(file).toString());
        assertThatThrownBy(() -> archive.reader().check(done -> {})).hasMessage(named.getMessage());
        refused.add(file.getParent().getFileName().toString());
      }
      Files.write(file, bytes);
    }
    assertThat(refused).contains("images", "log", "points");
  }

  @Test
  void aMissingPointDoesNotLeadToAnEarlierOne() throws IOException {
    PointName lost = points.get(points.size() - 2);
    Files.delete(fileOf(lost));
    assertThatThrownBy(
            () -> archive.reader().choose(Optional.of(lost.time()), List.of(), warning -> {}))
        .isInstanceOf(ArchiveFiles.Damaged.class)
        .hasMessageContaining("0" + lost.id().index() + "-");
  }

  @Test
  void aKeyspaceWithoutAPointHoldsBackOnlyTheFilesThatHaveIt() throws IOException {
    PointName partial =
        points.stream().filter(point -> !point.isComplete()).findFirst().orElseThrow();
    Optional<Instant> time = Optional.of(partial.time());
    List<String> warnings = new ArrayList<>();
    assertThat(
            archive.reader().choose(time, List.of("default"), warnings::add).orElseThrow().name())
        .isEqualTo(partial);
    assertThat(warnings).isEmpty();
    assertThat(archive.reader().choose(time, List.of(), warnings::add).orElseThrow().name())
        .isEqualTo(points.get(points.indexOf(partial) - 1));
    assertThat(warnings).singleElement().asString().endsWith("lacks bank");
    assertThat(archive.reader().choose(time, List.of("typo"), warnings::add)).isEmpty();
    assertThat(archive.reader().choose(Optional.of(Instant.EPOCH), List.of(), warnings::add))
        .isEmpty();
  }

  @Test
  void pointsThatExpireDuringACheckAreNoDamage() throws IOException {
    ArchiveReader reader = archive.reader();
    Files.delete(fileOf(points.get(1)));
    assertThatThrownBy(() -> reader.check(done -> {})).isInstanceOf(ArchiveFiles.Damaged.class);
    Files.delete(fileOf(points.get(0)));
    List<Integer> done = new ArrayList<>();
    reader.check(done::add);
    assertThat(done).hasSize(points.size() - 2);
  }

  @ParameterizedTest
  @CsvSource({
    "10 20 30, 2",
    "30 40, 0",
    "10 99 20 30, 3",
    "10 99 20, 3",
    "10 20 30 0, 2",
    "10 20 30 0 40, 2"
  })
  void oneWrongTimeSpoilsNoOtherPoint(String times, int upTo25) {
    long[] parsed = Arrays.stream(times.split(" ", -1)).mapToLong(Long::parseLong).toArray();
    assertThat(ArchiveRule.STANDARD.countUpTo(parsed, 25)).isEqualTo(upTo25);
  }

  @Test
  void aPointLongBeforeTheAskedTimeComesWithAWarning() throws IOException {
    Instant last = points.get(points.size() - 1).time();
    List<String> warnings = new ArrayList<>();
    archive.reader().choose(Optional.of(last.plusSeconds(600)), List.of(), warnings::add);
    assertThat(warnings).singleElement().asString().contains("no point between " + last);
  }
}
