package folkmoot.deploy.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.gateway.json.BackupLine;
import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.backup.ExportKind;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No damage of a backup goes unnoticed. */
class BackupFileTest {
  private static final List<String> VALUES =
      List.of("1.10", "{\r\n}", "[] ", " 1", "\"\\ud800 ü\"", "\0\1", "");

  @TempDir Path folder;

  private byte[] backup(int format, int listed) throws IOException {
    ByteArrayOutputStream lines = new ByteArrayOutputStream();
    for (int i = 0; i < VALUES.size(); i++)
      BackupLine.write(new BackupRecord("k\n" + i, "", VALUES.get(i).getBytes(UTF_8), i), lines);
    Manifest.Entry entry =
        new Manifest.Entry(
            "shop",
            ExportKind.SNAPSHOT,
            JsonNodeFactory.instance.objectNode(),
            List.of(new Manifest.Part("shop.2.0", 9, listed, List.of())));
    try (BackupWriter writer = new BackupWriter(folder.resolve("whole"), true)) {
      writer.add("shop", 0, new ByteArrayInputStream(lines.toByteArray()));
      writer.finish(new Manifest(format, "today", List.of(entry), List.of(), List.of()));
    }
    return Files.readAllBytes(folder.resolve("whole"));
  }

  private BackupFile open(byte[] bytes) throws IOException {
    Files.deleteIfExists(folder.resolve("copy"));
    return BackupFile.open(Files.write(folder.resolve("copy"), bytes), "copy");
  }

  private void assertRefused(byte[] bytes, String reason) {
    assertThatThrownBy(() -> open(bytes))
        .hasMessageContaining(reason)
        .isInstanceOfSatisfying(
            Failure.class, failure -> assertThat(failure.exitCode()).isEqualTo(ExitCode.USAGE));
  }

  @Test
  void valuesKeepEveryByte() throws IOException {
    List<BackupRecord> read = new ArrayList<>();
    try (BackupFile file = open(backup(Manifest.FORMAT, VALUES.size()))) {
      file.records(file.manifest().keyspaces().get(0), 0).forEach(read::add);
    }
    assertThat(read).extracting(record -> new String(record.value(), UTF_8)).isEqualTo(VALUES);
    assertThat(read).allMatch(record -> record.key().equals("k\n" + record.expiresAt()));
  }

  @Test
  void aFileThatIsCutOrChangedAtAnyByteIsRefused() throws IOException {
    byte[] whole = backup(Manifest.FORMAT, VALUES.size());
    for (int at = 0; at < whole.length; at++) {
      assertRefused(Arrays.copyOf(whole, at), "damaged");
      byte[] changed = whole.clone();
      changed[at] ^= (byte) (1 << at % 8);
      assertRefused(changed, "damaged");
    }
    assertRefused(Arrays.copyOf(whole, whole.length + 1), "damaged");
  }

  @Test
  void aRightChecksumIsNotEnough() throws IOException {
    assertRefused(backup(Manifest.FORMAT_WITH_GAPS + 1, VALUES.size()), "has format 3");
    assertRefused(backup(Manifest.FORMAT, 8), "7 records instead of 8");
  }
}
