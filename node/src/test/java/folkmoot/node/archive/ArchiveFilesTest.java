package folkmoot.node.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.protocol.raft.LogPosition;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Uses a target that never replaces a file. */
class ArchiveFilesTest {
  @TempDir Path folder;
  private ArchiveFiles files;

  @BeforeEach
  void open() throws IOException {
    RecordedArchiveTest.copy(Path.of("src/test/resources/archives/19/files"), folder);
    ArchiveFiles recorded = StoredArchive.in(folder).files();
    ArchiveTarget target =
        (ArchiveTarget)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ArchiveTarget.class},
                (proxy, method, arguments) -> {
                  if (method.getName().equals("put")
                      && Files.exists(folder.resolve((String) arguments[0])))
                    throw new IOException("403");
                  try {
                    return method.invoke(recorded.target(), arguments);
                  } catch (InvocationTargetException failed) {
                    throw failed.getCause();
                  }
                });
    files = new ArchiveFiles(target, recorded.clusterId());
  }

  private static String log(int number) {
    return ArchiveFiles.name(ArchiveFiles.LOG, new LogPosition(99, number));
  }

  @Test
  void aRefusedWriteCountsOnlyIfTheFileIsEqual() throws IOException {
    files.write(log(1), List.of(new byte[] {1}));
    files.write(log(1), List.of(new byte[] {1}));
    assertThatThrownBy(() -> files.write(log(1), List.of(new byte[] {2}))).hasMessage("403");
  }

  @Test
  void pointsGoOnWithoutTheirNameInLatestAndAReaderWarns() throws IOException {
    ArchivePoint last = new StoredArchive(files).latest().orElseThrow();
    List<String> warnings = new ArrayList<>();
    for (int further = 1; further <= 2; further++) {
      assertThat(warnings).isEmpty();
      LogPosition id = new LogPosition(last.name().id().term(), last.name().id().index() + further);
      PointName name = new PointName(id, last.name().timeMillis() + further, true);
      files.write(
          new ArchivePoint(
              name,
              last.catalog(),
              last.whole(),
              last.partitions(),
              last.servicesIndex(),
              last.logFiles(),
              last.nextImage()));
      assertThat(
              new StoredArchive(files)
                  .reader()
                  .choose(Optional.empty(), List.of(), warnings::add)
                  .map(ArchivePoint::name))
          .contains(name);
    }
    assertThat(warnings)
        .singleElement()
        .asString()
        .contains("a loss of the newest points would not show");

    for (PointName name : new StoredArchive(files).reader().points())
      if (name.id().compareTo(last.name().id()) <= 0) files.delete(name.file());
    new StoredArchive(files).reader().check(done -> {});
  }

  @ParameterizedTest
  @CsvSource({"100, 31", "2000000, 6"})
  void smallFilesAreReadFurtherAheadThanLargeOnes(int bytes, int expected) throws IOException {
    int count = 50;
    for (int number = 0; number < count; number++)
      files.write(log(number), List.of(new byte[number == 45 ? 4 << 20 : bytes]));
    int mostAhead = 0;
    AtomicInteger begun = new AtomicInteger();
    Executor counting =
        read -> {
          begun.incrementAndGet();
          read.run();
        };
    ReadAhead ahead =
        new ReadAhead(files, counting, IntStream.range(0, count).mapToObj(ArchiveFilesTest::log));
    for (int number = 0; number < count; number++) {
      assertThat(ahead.next().length).isEqualTo(number == 45 ? 4 << 20 : bytes);
      mostAhead = Math.max(mostAhead, begun.get() - number);
    }
    assertThat(mostAhead).isEqualTo(expected);
  }
}
