package folkmoot.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.StubNode;
import folkmoot.deploy.StubNode.Answer;
import folkmoot.node.journal.FolderSyncs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs backup and restore against a node that answers by a script. */
class BackupCommandTest {
  @RegisterExtension final FolderSyncs syncs = new FolderSyncs();
  @TempDir Path home;
  @TempDir Path folder;
  private final Deque<Answer> pages = new ConcurrentLinkedDeque<>();
  private final StubNode node = new StubNode(asked -> answer(asked.path()));
  private Shell shell;
  private String file;
  private volatile String groups = "[{}]";

  BackupCommandTest() throws IOException {}

  private Answer answer(String path) {
    if (path.contains("/shop/cuts")) return error(507, "disk_full");
    if (path.contains("/shop/")) return pages.remove();
    if (path.endsWith("/shop")) return new Answer(200, "{\"groups\":" + groups + "}");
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

  /** Returns the only page of a partition. Single quotes stand for double ones. */
  private static Answer onlyPage(String fields, String... records) {
    String head = "{'group':'shop.2.0','cursor':null," + fields + "}\n";
    return new Answer(200, (head + String.join("\n", records) + "\n").replace('\'', '"'));
  }

  private void script(String fault) {
    int partitions = fault.equals("cut") ? 2 : 1;
    groups = Collections.nCopies(partitions, "{}").toString();
    String fields =
        "'kind':'snapshot','settings':{'partitions':%d},'absent':[%s]"
            .formatted(partitions, fault.equals("copy") ? "'node-3'" : "");
    pages.addAll(Collections.nCopies(partitions, onlyPage(fields, "{'key':'a','value':1}")));
  }

  private int moot(String line) {
    return shell.run(line.replace("FILE", file).split(" +", 0));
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
  void aLostExportBeginsAgain() throws IOException {
    pages.addAll(
        List.of(
            page("an old key", "\"x\""),
            new Answer(0, ""),
            error(410, "export_lost"),
            page("another old key", "\"x\""),
            error(410, "export_lost"),
            page("new", "null")));

    assertThat(moot("backup FILE --without chain")).as(shell.err()).isZero();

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

  @ParameterizedTest
  @CsvSource({
    "copy, --without chain, shop was read without node-3, 7",
    "cut, --without chain --retry-for 1, shop is not of one instant, 7",
    "plug-in, '', chain is left out, 0"
  })
  void anIncompleteBackupFailsAndReplacesNothing(
      String fault, String options, String gap, int codeForShop) throws IOException {
    Files.writeString(Path.of(file), "old");
    script(fault);

    assertThat(moot("backup FILE " + options)).as(shell.err()).isEqualTo(7);

    assertThat(shell.err()).contains(gap, file + ".gaps-1", "--allow-gaps");
    assertThat(Path.of(file)).hasContent("old");
    int requests = node.asked().size();
    for (String mode : List.of("", "--check", "--dry-run", "--strict")) {
      assertThat(moot("restore FILE.gaps-1 " + mode)).as(mode).isEqualTo(7);
      assertThat(shell.err()).contains(gap, "--allow-gaps");
    }
    assertThat(node.asked()).hasSize(requests);
    assertThat(moot("restore FILE.gaps-1 --check --keyspace _services")).isZero();
    assertThat(moot("restore FILE.gaps-1 --check --keyspace shop=copy")).isEqualTo(codeForShop);
    assertThat(moot("restore FILE.gaps-1 --check --allow-gaps")).isZero();

    script(fault);
    assertThat(moot("backup FILE --allow-gaps " + options)).isZero();
    assertThat(moot("restore FILE --check")).as("the file still names its gaps").isEqualTo(7);
  }

  @Test
  void aMisspelledNameInWithoutIsRefused() {
    assertThat(moot("backup FILE --without chain,shpo")).isEqualTo(2);
    assertThat(shell.err()).contains("--without shpo: there is no such keyspace");
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void whatTheUserLeavesOutIsNoGap() {
    script("cut");
    assertThat(moot("backup FILE --no-cut --without chain")).as(shell.err()).isZero();
    assertThat(moot("restore FILE --check")).isZero();

    assertThat(moot("backup FILE --without chain,shop --json")).as(shell.err()).isZero();
    assertThat(shell.json().get("leftOut")).hasToString("[\"chain\",\"shop\"]");
    assertThat(shell.json().get("records")).hasToString("{\"_services\":0}");
  }

  @Test
  void aKeyWithTwoTypesIsAGapOfTheRestore() {
    pages.add(
        onlyPage(
            "'kind':'crdt','settings':{'partitions':1}",
            "{'key':'a','type':'flag','value':true}",
            "{'key':'a','type':'g_counter','value':1}"));
    assertThat(moot("backup FILE --keyspace shop")).as(shell.err()).isZero();

    assertThat(moot("restore FILE --check")).isEqualTo(7);
    assertThat(shell.err()).contains("several CRDT types", "\"a\"");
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
