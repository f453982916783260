package folkmoot.node.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.node.journal.FileDisk;
import folkmoot.node.journal.FolderSyncs;
import folkmoot.node.journal.SyncRefusedException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class RosterFileTest {
  @RegisterExtension final FolderSyncs syncs = new FolderSyncs();
  @TempDir Path folder;

  @Test
  void aWriteOutlastsALackOfDescriptorsButNoRefusedSync() throws IOException {
    try (FileDisk disk = FileDisk.open(folder)) {
      syncs.fail(folder, new FileSystemException(folder.toString(), null, "Too many open files"));
      assertThat(RosterFile.NONE.write(disk)).isFalse();

      syncs.refuse(folder);
      assertThatThrownBy(() -> RosterFile.NONE.write(disk))
          .hasCauseInstanceOf(SyncRefusedException.class);
    }
  }
}
