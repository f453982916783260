package folkmoot.node.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchIOException;

import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class DurableFilesTest {
  @RegisterExtension final FolderSyncs syncs = new FolderSyncs();
  @TempDir Path folder;

  @Test
  void eachNewFolderIsDurableInItsParent() throws IOException {
    DurableFiles.createFolder(folder.resolve("a/b"));
    assertThat(syncs.durable())
        .containsExactlyInAnyOrder(folder.resolve("a"), folder.resolve("a/b"));
  }

  @Test
  void onlyItsOwnerCanEnterANewFolder() throws IOException {
    DurableFiles.createFolder(folder.resolve("a/b"));
    for (String name : List.of("a", "a/b"))
      assertThat(Files.getPosixFilePermissions(folder.resolve(name)))
          .isEqualTo(PosixFilePermissions.fromString("rwx------"));
  }

  @Test
  void aReplacementLeavesOnlyTheNewContent() throws IOException {
    Path file = Files.writeString(folder.resolve("list"), "an old and longer text");
    Files.writeString(folder.resolve("list.tmp"), "what a crash has left");
    DurableFiles.replace(file, List.of("a", "b"));
    assertThat(Files.readString(file)).isEqualTo("a\nb\n");
    assertThat(folder.toFile().list()).containsExactly("list");
  }

  @Test
  void aSecretIsNotWrittenIntoAFileThatOthersMayHaveOpen() throws IOException {
    Path left = Files.writeString(folder.resolve("key.tmp"), "what a crash has left");
    Path seenByOthers = Files.createLink(folder.resolve("seen"), left);
    Set<PosixFilePermission> owner = PosixFilePermissions.fromString("rw-------");
    DurableFiles.replace(
        folder.resolve("key"), "secret", PosixFilePermissions.asFileAttribute(owner));
    assertThat(folder.resolve("key")).hasContent("secret");
    assertThat(Files.getPosixFilePermissions(folder.resolve("key"))).isEqualTo(owner);
    assertThat(seenByOthers).hasContent("what a crash has left");
  }

  /** {@code moot load} interrupts the thread that keeps its progress. */
  @Test
  void anInterruptedThreadReplacesAFile() throws IOException {
    Thread.currentThread().interrupt();
    try {
      DurableFiles.replace(folder.resolve("progress"), "1");
    } finally {
      assertThat(Thread.interrupted()).isTrue();
    }
    assertThat(folder.resolve("progress")).hasContent("1");
  }

  @Test
  void aRefusalNamesTheFolderTheCauseAndTheSystems() {
    syncs.refuse(folder);
    IOException refused = catchIOException(() -> DurableFiles.syncFolder(folder));
    assertThat(refused)
        .isInstanceOf(SyncRefusedException.class)
        .hasMessageMatching(FolderSyncs.refusalOf(folder))
        .hasMessageContaining(refused.getCause().getMessage());
  }

  @Test
  void aFolderThatMayNotBeReadIsRefused() {
    syncs.fail(folder, new AccessDeniedException(folder.toString()));
    assertThatThrownBy(() -> DurableFiles.syncFolder(folder))
        .isInstanceOf(SyncRefusedException.class)
        .hasMessageContaining("(permission denied)");
  }

  @Test
  void aLackOfDescriptorsIsNoRefusal() {
    IOException lack = new FileSystemException(folder.toString(), null, "Too many open files");
    syncs.fail(folder, lack);
    assertThatThrownBy(() -> DurableFiles.syncFolder(folder)).isSameAs(lack);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aFullDiskIsNoRefusal() {
    IOException full = catchIOException(() -> Files.write(Path.of("/dev/full"), new byte[1]));
    syncs.fail(folder, full);
    assertThatThrownBy(() -> DurableFiles.syncFolder(folder)).isSameAs(full);
  }

  @Test
  void anInterruptIsNoRefusal() {
    Thread.currentThread().interrupt();
    IOException failure = catchIOException(() -> DurableFiles.syncFolder(folder));
    assertThat(Thread.interrupted()).isTrue();
    assertThat(failure).isInstanceOf(ClosedByInterruptException.class);
  }
}
