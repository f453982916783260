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
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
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
    return backup(lines.toByteArray(), format, listed, true);
  }

  private byte[] backup(byte[] lines, int format, int listed, boolean compresses)
      throws IOException {
    Manifest.Entry entry =
        new Manifest.Entry(
            "shop",
            ExportKind.SNAPSHOT,
            JsonNodeFactory.instance.objectNode(),
            List.of(new Manifest.Part("shop.2.0", 9, listed, List.of())));
    try (BackupWriter writer = new BackupWriter(folder.resolve("whole"), compresses)) {
      writer.add("shop", 0, new ByteArrayInputStream(lines));
      writer.finish(new Manifest(format, "today", List.of(entry), List.of(), List.of(), List.of()));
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
  void aRefusalNamesThePlaceOfTheDamage() throws IOException {
    byte[] whole = backup(Manifest.FORMAT, VALUES.size());
    assertRefused(Arrays.copyOf(whole, 60), "it ends after 60 bytes, in shop/0.jsonl");
    assertRefused(
        Arrays.copyOf(whole, whole.length - 1),
        "no fault comes before the part after manifest.json");
    whole[60] ^= 1;
    assertRefused(whole, "the first fault is in shop/0.jsonl");
  }

  @Test
  void aChangeAfterTheCheckIsNoticedBeforeTheLastRecordEnds() throws IOException {
    byte[] whole =
        backup("{\"key\":\"a\",\"value\":1234}\n".getBytes(UTF_8), Manifest.FORMAT, 1, false);
    try (BackupFile file = open(whole)) {
      whole[new String(whole, StandardCharsets.ISO_8859_1).indexOf("1234")] = '9';
      Files.write(folder.resolve("copy"), whole);
      Records records = file.records(file.manifest().keyspaces().get(0), 0);
      assertThatThrownBy(() -> records.forEach(record -> {}))
          .hasMessageContaining("shop/0.jsonl of the backup has changed");
    }
  }

  @Test
  void aBadRecordIsNamedByItsLine() throws IOException {
    String lines = "{\"key\":\"a\",\"value\":1}\n{\"key\":\"b\",\"value\":1,}\n";
    assertRefused(
        backup(lines.getBytes(UTF_8), Manifest.FORMAT, 2, false), "line 2 of shop/0.jsonl");
  }

  @Test
  void aFileOfManyBlocksHasTheRightChecksum() throws IOException {
    ByteArrayOutputStream lines = new ByteArrayOutputStream();
    byte[] value = ('"' + "v".repeat(100_000) + '"').getBytes(UTF_8);
    for (int key = 10; key < 20; key++) BackupLine.write(new BackupRecord("k" + key, value), lines);
    List<BackupRecord> read = new ArrayList<>();
    try (BackupFile file = open(backup(lines.toByteArray(), Manifest.FORMAT, 10, false))) {
      file.records(file.manifest().keyspaces().get(0), 0).forEach(read::add);
    }
    assertThat(read).hasSize(10).allMatch(record -> Arrays.equals(record.value(), value));
  }

  @Test
  void theUsualLinesAreReadLikeAllOthers() {
    List<String> values = new ArrayList<>(VALUES);
    values.addAll(List.of("{}", "1,\"expiresAt\":5", "1}", "\"a", "[1, 2]"));
    for (String key : List.of("k", "", "ü", "a\\\"b"))
      for (String value : values) {
        byte[] line = ("{\"key\":\"" + key + "\",\"value\":" + value + "}").getBytes(UTF_8);
        for (int end = 0; end <= line.length; end++) {
          int to = end;
          assertThat(outcome(() -> BackupLine.read(line, 0, to)))
              .isEqualTo(outcome(() -> BackupLine.read(Arrays.copyOf(line, to))));
        }
      }
  }

  private static String outcome(Supplier<BackupRecord> read) {
    try {
      BackupRecord record = read.get();
      return record.key() + " " + new String(record.value(), UTF_8) + " " + record.expiresAt();
    } catch (IllegalArgumentException refused) {
      return refused.getMessage();
    }
  }

  @Test
  void aRightChecksumIsNotEnough() throws IOException {
    assertRefused(backup(Manifest.FORMAT_WITH_OFFSET + 1, VALUES.size()), "has format 5");
    assertRefused(backup(Manifest.FORMAT, 8), "7 records instead of 8");
  }
}
