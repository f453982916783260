package folkmoot.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.StubNode;
import folkmoot.deploy.StubNode.Answer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Stores the backups of a node that answers by a script. */
class ArchiveCommandTest {
  private static final String ID = "0123456789abcdef";
  private static final String OTHER = "fedcba9876543210";
  private static final String LONG_AGO = "-20200101T000000.000Z";

  @TempDir Path home;
  @TempDir Path target;
  @TempDir Path output;
  private volatile Answer export = page("");
  private final StubNode node = new StubNode(asked -> answer(asked.path()));
  private Shell shell;

  ArchiveCommandTest() throws IOException {}

  private static Answer page(String gaps) {
    return new Answer(
        200,
        """
        {"group":"shop.2.0","kind":"snapshot","settings":{"partitions":1},"cursor":null,"gaps":[%s]}
        {"key":"a","value":1}
        """
            .formatted(gaps));
  }

  private Answer answer(String path) {
    if (path.contains("/shop/")) return export;
    if (path.contains("/_services/")) return new Answer(404, "{\"code\":\"keyspace_not_found\"}");
    return new Answer(200, "{\"clusterId\":\"" + ID + "\",\"keyspaces\":[{\"name\":\"shop\"}]}");
  }

  @BeforeEach
  void cluster() throws IOException {
    shell = new Shell(home).export("TMPDIR", output);
    shell.home().keep(Clusters.running(home, node));
  }

  @AfterEach
  void close() {
    node.close();
  }

  private JsonNode moot(int code, String line) {
    String typed = line.replace("TARGET", target.toString()).replace("FILE", output + "/a.zip");
    assertThat(shell.run((typed + " --json").split(" ", -1))).as(shell.err()).isEqualTo(code);
    return shell.json();
  }

  private Path store() {
    return target.resolve(moot(0, "backup --to TARGET").get("file").asText());
  }

  private Path oldFile(String cluster, String name) throws IOException {
    Path file = Files.createDirectories(target.resolve(cluster + "/backups")).resolve(name);
    return Files.setLastModifiedTime(Files.createFile(file), FileTime.fromMillis(0));
  }

  @Test
  void aBackupIsFetchedByItsTime() throws IOException {
    Path first = store();
    Instant time = Instant.parse(shell.json().get("createdAt").asText());
    Path second = store();
    assertThat(moot(0, "archive TARGET --check --max-age 1d").get("backups")).hasSize(2);
    moot(3, "backup FILE --archive TARGET --stored --at " + time.minusMillis(1));
    moot(3, "backup FILE --archive TARGET");
    assertThat(output).isEmptyDirectory();
    Files.setLastModifiedTime(first, FileTime.from(time.plusSeconds(60)));
    assertThat(
            moot(0, "backup FILE --archive TARGET --stored --at " + time)
                .get("warnings")
                .toString())
        .contains("may have writes from after");
    assertThat(output.resolve("a.zip")).hasSameBinaryContentAs(first);
    moot(0, "backup FILE --archive TARGET --stored");
    assertThat(output.resolve("a.zip")).hasSameBinaryContentAs(second);
  }

  @Test
  void onlyOwnBackupsExpireAndOnlyByBothClocks() throws IOException {
    Path expired = oldFile(ID, "000000001" + LONG_AGO + ".zip");
    List<Path> kept =
        List.of(
            Files.writeString(oldFile(ID, "000000002" + LONG_AGO + ".zip"), "written now"),
            Files.setLastModifiedTime(store(), FileTime.fromMillis(0)),
            oldFile(ID, "notes.zip"),
            oldFile(OTHER, "000000001" + LONG_AGO + ".zip"));
    assertThat(moot(0, "backup --to TARGET --keep 7d").get("deleted")).hasSize(1);
    assertThat(expired).doesNotExist();
    assertThat(kept).allMatch(Files::exists);
    assertThat(moot(2, "archive TARGET").toString()).contains(ID + " (written from 1970-", OTHER);
    moot(0, "archive TARGET --max-age 2h --cluster " + ID);
    moot(3, "archive TARGET --max-age 2h --cluster " + OTHER);
    moot(3, "archive TARGET --cluster ..");
  }

  @Test
  void theNewestBackupWithoutGapsStays() throws IOException {
    Path older = oldFile(ID, "000000001" + LONG_AGO + ".zip");
    Path newest = oldFile(ID, "000000002" + LONG_AGO + ".zip");
    export = new Answer(403, "{}");
    moot(4, "backup --to TARGET --keep 7d");
    assertThat(older).exists();
    export = page("\"some keys\"");
    moot(7, "backup --to TARGET --keep 7d");
    assertThat(older).doesNotExist();
    assertThat(newest).exists();
    moot(3, "archive TARGET --max-age 2h");
    assertThat(moot(7, "backup FILE --archive TARGET --stored").get("gaps")).hasSize(1);
  }

  @Test
  void aBackupWithGapsNamesTheLastWholeOne() {
    String whole = moot(0, "backup --to TARGET").get("createdAt").asText();
    export = page("\"some keys\"");
    moot(0, "backup --to TARGET --allow-gaps");
    assertThat(moot(7, "backup FILE --archive TARGET --stored").toString())
        .contains("--at " + whole);
    assertThat(moot(0, "archive TARGET").get("latest").asText()).isEqualTo(whole);
  }

  @Test
  void aBackupOfAnEndedForkIsNeitherChosenNorSpared() throws IOException {
    Path own = oldFile(ID, "000000001" + LONG_AGO + ".zip");
    Path doubtful = oldFile(ID, "000000002" + LONG_AGO + ".zip");
    Path mark = oldFile(ID, doubtful.getFileName() + ".fork");
    assertThat(moot(2, "backup FILE --archive TARGET --stored").toString()).contains("--at");

    export = page("\"some keys\"");
    moot(7, "backup --to TARGET --keep 7d");
    assertThat(own).exists();
    assertThat(List.of(doubtful, mark)).noneMatch(Files::exists);
  }

  /** The second file is damaged, so nothing says whether its term has left out points. */
  @ParameterizedTest
  @CsvSource({"terms, 000000000002-000000000007-fork", "latest, 000000000002-000000000000"})
  void noBackupExpiresOrIsChosenInAFork(String folder, String file) throws IOException {
    Path expired = oldFile(ID, "000000001" + LONG_AGO + ".zip");
    Files.createFile(Files.createDirectories(target.resolve(ID + "/" + folder)).resolve(file));
    JsonNode stored = moot(0, "backup --to TARGET --keep 7d");
    assertThat(stored.get("warnings").toString()).contains("forked");
    String time = stored.get("createdAt").asText();
    assertThat(moot(2, "backup FILE --archive TARGET --stored").toString())
        .contains("forked", "--at");
    assertThat(output).isEmptyDirectory();
    assertThat(moot(2, "archive TARGET --stored --max-age 2h").toString()).contains("forked");
    assertThat(moot(0, "archive TARGET --stored").toString()).contains(time);
    moot(0, "backup FILE --archive TARGET --stored --at " + time);
    assertThat(expired).exists();
  }

  @Test
  void aFailedDeletionSaysThatTheBackupIsStored() throws IOException {
    Path expired = oldFile(ID, "000000001" + LONG_AGO + ".zip");
    Files.createDirectories(Path.of(expired + ".stored", "prevents the deletion"));
    moot(5, "backup --to TARGET --keep 7d");
    assertThat(shell.err())
        .contains("moot: the backup is stored and checked as " + ID + "/backups/000000002-");
  }

  @Test
  void aTimeInTheFutureSpoilsNothing() throws IOException {
    oldFile(ID, "000000001-29990101T000000.000Z.zip");
    moot(3, "archive TARGET --max-age 2h");
    store();
    moot(0, "archive TARGET --max-age 2h");
    moot(0, "backup FILE --archive TARGET --stored");
  }

  @Test
  void aMissingBackupIsNamed() throws IOException {
    store();
    Path file = store();
    Files.delete(file);
    for (String line : List.of("archive TARGET", "backup FILE --archive TARGET --stored"))
      assertThat(moot(7, line).toString()).contains(file.getFileName() + " is missing");
    Files.delete(Path.of(file + ".stored"));
    moot(0, "backup FILE --archive TARGET --stored");
  }

  @Test
  void aCutChangedOrReplacedBackupIsNamed() throws IOException {
    byte[] earlier = Files.readAllBytes(store());
    Path file = store();
    byte[] changed = Files.readAllBytes(file);
    byte[] cut = Arrays.copyOf(changed, changed.length - 1);
    changed[100] ^= 1;
    for (byte[] content : List.of(changed, cut, new byte[0], earlier)) {
      Files.write(file, content);
      for (String line : List.of("archive TARGET --check", "backup FILE --archive TARGET --stored"))
        assertThat(moot(7, line).toString()).contains(target.relativize(file).toString());
    }
    assertThat(output).isEmptyDirectory();
  }

  @ParameterizedTest
  @CsvSource({
    "5, backup --to TARGET/absent, there is no folder",
    "5, archive TARGET/absent, there is no folder",
    "3, archive TARGET, no cluster has stored",
    "2, archive s3://key:hunter2@bucket, no credentials",
    "2, archive TARGET s3://key:hunter2@bucket, s3://***@bucket",
    "2, archive TARGET --max-age 2, such as",
    "2, archive TARGET --end-fork, needs --history",
    "2, archive TARGET --retry-for 0, --retry-for",
    "2, backup FILE --history 2, needs --archive",
    "2, backup, either FILE or --to",
    "2, backup FILE --to TARGET, either FILE or --to",
    "2, backup --to TARGET --archive TARGET, only one",
    "2, backup --to TARGET --keep 0d, such as",
    "2, backup --to TARGET --keyspace shop, all keyspaces",
    "2, backup FILE --strict --allow-gaps, one or the other",
    "2, backup FILE --keyspace shop --without chain, one or the other",
    "2, backup FILE --without _services, --keyspace",
    "2, backup FILE --without a/b, --without 'a/b'",
    "2, backup FILE --archive TARGET --stored --without shop, moot restore",
    "2, backup FILE --keep 7d, needs --to",
    "2, backup FILE --at 2027-03-01T09:30Z, need --archive",
    "2, backup FILE --archive TARGET --at 2027-03-01T09:30:00, a zone",
    "2, backup FILE --archive TARGET --at +999999999-03-01T09:30Z, a zone"
  })
  void badInputGetsOneLine(int code, String line, String cause) {
    moot(code, line);
    assertThat(shell.err()).hasLineCount(1).contains(cause).doesNotContain("hunter2");
    assertThat(node.asked()).isEmpty();
    assertThat(target).isEmptyDirectory();
    assertThat(output).isEmptyDirectory();
  }
}
