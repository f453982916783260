package folkmoot.deploy.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.protocol.backup.ExportKind;
import folkmoot.protocol.pbft.Hash;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Fuzz target: a backup with a right checksum opens, or is refused as bad input. The input is a zip
 * file, or a manifest and the lines of a partition with a zero byte between them.
 */
class BackupFuzzTest {
  private static final String MANIFEST =
      """
      {"format":1,"createdAt":"today","leftOut":["pow"],"keyspaces":[{"name":"shop","kind":"KIND",
      "settings":{"strategy":"raft"},"partitions":[{"group":"g","index":9,"records":2,"absent":["n"]}]}]}
      """;
  private static final String LINES =
      """
      {"key":"a","value":{"b":[1]},"expiresAt":1798000000000}
      {"key":"b","type":"or_set","base64":"AAE="}
      """;

  static List<byte[]> seeds() throws IOException {
    List<byte[]> seeds = new ArrayList<>();
    for (ExportKind kind : ExportKind.values())
      seeds.add((MANIFEST.replace("KIND", kind.toString()) + "\0" + LINES).getBytes(UTF_8));
    seeds.add(zip(seeds.get(0)));
    return seeds;
  }

  static boolean read(byte[] input) throws IOException {
    byte[] zip = input.length > 64 && input[0] == 'P' ? input : zip(input);
    byte[] content = Arrays.copyOf(zip, zip.length - 64);
    Path file = Files.write(Files.createTempFile("backup", ".zip"), content);
    Files.writeString(file, HexFormat.of().formatHex(Hash.sha256().digest(content)), APPEND);
    try (BackupFile backup = BackupFile.open(file, "shop.zip")) {
      Manifest manifest = backup.manifest();
      assertThat(manifest.gapsOf(manifest.keyspaces())).doesNotContainNull();
      assertThat(manifest.notes()).doesNotContainNull();
      return true;
    } catch (Failure refused) {
      assertThat(refused.exitCode()).isEqualTo(ExitCode.USAGE);
      assertThat(refused).hasMessageStartingWith("shop.zip ");
      return false;
    } finally {
      Files.delete(file);
    }
  }

  private static byte[] zip(byte[] input) throws IOException {
    String[] parts = (new String(input, ISO_8859_1) + "\0").split("\0", 3);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      zip.setComment(Checksum.PLACEHOLDER);
      zip.putNextEntry(new ZipEntry(Manifest.FILE));
      zip.write(parts[0].getBytes(ISO_8859_1));
      zip.putNextEntry(new ZipEntry(Manifest.fileOf("shop", 0)));
      zip.write(parts[1].getBytes(ISO_8859_1));
    }
    return bytes.toByteArray();
  }

  @Test
  void theSeedsAreValid() throws Exception {
    for (byte[] seed : seeds()) assertThat(read(seed)).as(new String(seed, UTF_8)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"keyspaces\":[", "\"partitions\":[", "\"absent\":[", "\"leftOut\":["})
  void nullInAListOfTheManifestIsRefused(String list) throws IOException {
    assertThat(
            read(new String(seeds().get(0), UTF_8).replace(list, list + "null,").getBytes(UTF_8)))
        .isFalse();
  }
}
