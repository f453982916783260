package folkmoot.node.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.node.journal.FolderSyncs;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FolderTargetTest {
  private static final byte[] CONTENT = {1, 2, 3};

  @RegisterExtension final FolderSyncs syncs = new FolderSyncs();
  @TempDir Path root;
  @TempDir Path outside;
  private ArchiveTarget target;

  @BeforeEach
  void open() {
    target = new FolderTarget(root, 0);
  }

  private List<String> names(String prefix) throws IOException {
    List<String> names = new ArrayList<>();
    target.list(prefix, file -> names.add(file.name()));
    return names;
  }

  private String mode(String name) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(root.resolve(name)));
  }

  @Test
  void filesAreReplacedListedAndDeleted() throws IOException {
    target.put("a/log/1", new byte[9]);
    target.put("a/log/1", Files.write(outside.resolve("local"), CONTENT), done -> {});
    target.put("ab/log/1", CONTENT);
    try (InputStream in = target.open("a/log/1")) {
      assertThat(in).hasBinaryContent(CONTENT);
    }
    assertThat(mode("a")).isEqualTo("rwx------");
    assertThat(mode("a/log/1")).isEqualTo("rw-------");
    assertThat(names("a/points/")).isEmpty();

    target.list("a/", file -> target.delete(file.name()));
    target.delete("a/log/1");

    assertThat(names("")).containsExactly("ab/log/1");
    assertThatThrownBy(() -> target.open("a/log/1")).isInstanceOf(NoSuchFileException.class);
  }

  @Test
  void aRefusedSyncFailsOnlyThatWrite() throws IOException {
    syncs.refuse(root.resolve("a/log"));
    assertThatIOException()
        .isThrownBy(() -> target.put("a/log/1", CONTENT))
        .withMessageMatching(FolderSyncs.refusalOf(root.resolve("a/log")));
    target.put("a/points/1", CONTENT);
    assertThat(syncs.durable()).contains(root.resolve("a/points"), root.resolve("a/points/1"));
  }

  @Test
  void aMissingRootIsNeitherCreatedNorTakenForEmpty() {
    target = ArchiveTargets.open(root.resolve("gone").toString());
    for (ThrowingCallable call :
        List.<ThrowingCallable>of(
            () -> target.put("a/log/1", CONTENT),
            () -> target.open("a/log/1"),
            () -> target.folders(name -> {}),
            () -> names("a/")))
      assertThatThrownBy(call)
          .isExactlyInstanceOf(IOException.class)
          .hasMessageStartingWith("there is no folder");
    assertThat(root).isEmptyDirectory();
  }

  @Test
  void aFullFolderKeepsItsFilesAndLosesAbandonedOnes() throws IOException {
    target.put("a/log/1", CONTENT);
    Path unfinished = root.resolve("a/.unfinished");
    Files.setLastModifiedTime(Files.createFile(unfinished.resolve("old")), FileTime.fromMillis(0));
    Files.createFile(unfinished.resolve("recent"));

    assertThatIOException()
        .isThrownBy(() -> new FolderTarget(root, Long.MAX_VALUE).put("a/log/1", new byte[1]))
        .withMessageContaining("is full");

    assertThat(root.resolve("a/log/1")).hasBinaryContent(CONTENT);
    assertThat(unfinished.toFile().list()).containsExactly("recent");
    assertThat(names("a/")).containsExactly("a/log/1");
  }

  @Test
  void nothingOutsideThePrefixIsDeleted() throws IOException {
    Path other = Files.write(outside.resolve("1"), CONTENT);
    Files.setLastModifiedTime(other, FileTime.fromMillis(0));
    target.put("b/1", CONTENT);
    Files.createSymbolicLink(Files.createDirectory(root.resolve("a")).resolve("log"), outside);
    Files.createSymbolicLink(root.resolve("a/.unfinished"), outside);

    for (String name : List.of("a/log/1", "a/../b/1", other.toString()))
      assertThatIOException().isThrownBy(() -> target.delete(name));
    assertThatIOException().isThrownBy(() -> target.put("a/points/1", CONTENT));
    assertThatIOException().isThrownBy(() -> names("a/log/"));
    target.list("a/", file -> target.delete(file.name()));

    assertThat(other).exists();
    assertThat(root.resolve("b/1")).exists();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "s3://",
        "s3:/bucket",
        "gs://bucket",
        "s3://bucket/../x",
        "s3://bucket//x",
        "a\nb",
        "s3://key:hunter2@bucket",
        "s3://key:hunter2/x@bucket",
        "s3://bucket?key=hunter2",
        " s3://key:hunter2@bucket"
      })
  void aMalformedTargetIsNotQuoted(String text) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ArchiveTargets.open(text))
        .withMessageStartingWith("a target ")
        .withMessageNotContaining("hunter2");
  }

  @Test
  void aBucketNeedsItsModule() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ArchiveTargets.open("s3://bucket/a/b/"))
        .withMessageContaining("folkmoot-s3");
  }
}
