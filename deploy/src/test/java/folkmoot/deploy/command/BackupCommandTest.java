package folkmoot.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.StubNode;
import folkmoot.deploy.StubNode.Answer;
import folkmoot.node.journal.FolderSyncs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Runs backup and restore against a node that answers by a script. */
class BackupCommandTest {
  @RegisterExtension final FolderSyncs syncs = new FolderSyncs();
  @TempDir Path home;
  @TempDir Path folder;
  private final Deque<Answer> pages = new ConcurrentLinkedDeque<>();
  private final StubNode node = new StubNode(asked -> answer(asked.path()));
  private Shell shell;
  private String file;

  BackupCommandTest() throws IOException {}

  private Answer answer(String path) {
    if (path.contains("/shop/")) return pages.remove();
    if (path.contains("/chain/")) return error(400, "not_offered");
    if (path.contains("/_services/")) return error(404, "keyspace_not_found");
    return new Answer(200, "{\"keyspaces\":[{\"name\":\"chain\"},{\"name\":\"shop\"}]}");
  }

  private static Answer error(int status, String code) {
    return new Answer(status, "{\"code\":\"" + code + "\"}");
  }

  private static Answer page(String key, String cursor) {
    return new Answer(
        200,
        """
        {"group":"shop.2.0","kind":"snapshot","settings":{"partitions":1},"cursor":%s}
        {"key":"%s","value":1}
        """
            .formatted(cursor, key));
  }

  @BeforeEach
  void cluster() throws IOException {
    shell = new Shell(home);
    shell.home().keep(Clusters.running(home, node));
    file = folder.resolve("backup.zip").toString();
  }

  @AfterEach
  void close() {
    node.close();
  }

  @Test
  void aLostExportBeginsAgainAndAPlugInIsNamed() throws IOException {
    pages.addAll(
        List.of(
            page("an old key", "\"x\""),
            new Answer(0, ""),
            error(410, "export_lost"),
            page("another old key", "\"x\""),
            error(410, "export_lost"),
            page("new", "null")));

    assertThat(shell.run("backup", file)).as(shell.err()).isZero();

    assertThat(shell.err()).contains("chain is left out");
    assertThat(Files.getPosixFilePermissions(Path.of(file)))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    try (ZipFile zip = new ZipFile(file)) {
      assertThat(zip.getInputStream(zip.getEntry("shop/0.jsonl")))
          .hasContent("{\"key\":\"new\",\"value\":1}\n");
    }
    assertThat(
            shell.input(Files.readAllBytes(Path.of(file))).run("restore", "-", "--check", "--json"))
        .isZero();
    assertThat(shell.json().get("records")).hasToString("{\"_services\":0,\"shop\":1}");
    for (String wrong : List.of("other", "shop=", "shop=_services", "shop,shop=copy"))
      assertThat(shell.run("restore", file, "--keyspace", wrong)).as(wrong).isEqualTo(2);
  }

  @Test
  void aFailedBackupLeavesOnlyTheOldFile() throws IOException {
    Files.writeString(Path.of(file), "old");
    pages.addAll(List.of(page("a", "\"x\""), error(403, "forbidden")));

    assertThat(shell.run("backup", file)).isEqualTo(4);

    assertThat(folder.toFile().list()).containsExactly("backup.zip");
    assertThat(Path.of(file)).hasContent("old");
  }

  @Test
  void aRefusedSyncFailsTheBackup() {
    pages.add(page("a", "null"));
    syncs.refuse(folder);

    assertThat(shell.run("backup", file)).isEqualTo(5);

    assertThat(shell.err()).containsPattern("cannot write .*: " + FolderSyncs.refusalOf(folder));
  }

  @Test
  void noNodeIsAskedForABadFile() throws IOException {
    Files.writeString(Path.of(file), "no backup");
    assertThat(shell.run("restore", file)).isEqualTo(2);
    assertThat(shell.run("restore", folder.toString())).isEqualTo(2);
    assertThat(shell.run("backup", folder.toString())).isEqualTo(2);
    assertThat(node.asked()).isEmpty();
  }
}
