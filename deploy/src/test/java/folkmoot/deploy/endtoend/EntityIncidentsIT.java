package folkmoot.deploy.endtoend;

import static folkmoot.deploy.endtoend.EntityToolsIT.click;
import static folkmoot.deploy.endtoend.EntityToolsIT.expect;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.ColorScheme;
import folkmoot.deploy.StubNode;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.client.HttpConnection;
import folkmoot.deploy.cluster.Endpoint;
import folkmoot.deploy.cluster.Installation;
import folkmoot.deploy.command.Shell;
import folkmoot.embedded.EmbeddedNode;
import folkmoot.entity.EntityType;
import folkmoot.node.Poll;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An operator restores, repairs, migrates and erases subscriptions, on one node in this JVM. */
@Tag("long")
class EntityIncidentsIT {
  private static final List<String> IDS = List.of("a", "b", "c", "d", "e", "f");

  @TempDir private static Path folder;
  private static EmbeddedNode node;

  /** Leaves states in euros, and then deploys the code for cents. */
  @BeforeAll
  static void start() {
    start(Subscriptions.EUROS);
    create("repairs", "ann", "bob", "cy");
    create("older", "busy", "gone", "changed");
    moot(0, "entity ask older plan exact Subscribe {'price':0.123456789012345678901234567890}");
    moot(0, "entity ask older plan broken Subscribe {'price':-1}");
    IntStream.range(0, 120)
        .mapToObj(id ->
            node.client()
                .keyspace("older")
                .entity(Subscriptions.EUROS, "/ä" + id)
                .ask(new Subscriptions.Subscribe(BigDecimal.ONE)))
        .toList()
        .forEach(CompletableFuture::join);
    node.close();
    start(Subscriptions.CENTS);
  }

  private static void start(EntityType<?, ?, ?> type) {
    node =
        EmbeddedNode.builder(folder.resolve("node")).timeout(Poll.PATIENCE).entities(type).start();
    node.ready().join();
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void aCopyBillsNobodyUntilTheLostCancellationIsRepeated() {
    create("shop", "ann", "bob");
    // A pause of a restore keeps the overdue timers in the backup, and is not restored itself.
    moot(0, "entity pause shop");
    for (String id : List.of("ann", "bob"))
      moot(0, "entity ask shop plan " + id + " Renew {'delayMillis':0}");
    for (int partition = 0; partition < 2; partition++)
      call("POST", "shop/import?partition=" + partition, "{'key':'paused','value':true}");
    moot(0, "entity resume shop");
    String restore = backUp("shop");

    assertThat(moot(0, restore + "=copy --dry-run")).contains("would be paused", "resume copy");
    assertThat(moot(0, restore + "=copy")).contains("moot entity resume copy");
    moot(0, restore + "=running --resume");
    awaitText("entity get running plan ann", "'bills':1");
    assertThat(moot(0, "entity show copy plan ann")).contains("\"bills\":0", "is paused");
    moot(0, "entity ask copy plan ann Cancel");
    moot(0, "entity resume copy");
    awaitText("entity get copy plan bob", "'bills':1");
    awaitText("entity show copy plan ann", "timers: none");
    assertThat(moot(0, "entity get copy plan ann")).contains("\"bills\":0");

    drop("shop", "copy", "running");
    assertThat(moot(0, restore + "=renamed")).contains("moot entity resume renamed");
    assertThat(moot(0, "entity show renamed plan bob")).contains("\"bills\":0", "is paused");
    moot(0, "entity resume renamed");
    awaitText("entity get renamed plan bob", "'bills':1");
    drop("renamed");
  }

  @Test
  void aPauseOfOnePartitionInTheBackupPausesAll() {
    create("half", "ann");
    call("POST", "half/import?partition=1", "{'key':'suspended','value':true}");
    String restore = backUp("half");
    drop("half");
    moot(2, restore + " --paused --resume");
    for (int run = 0; run < 2; run++) {
      assertThat(moot(0, restore + " --json")).contains("\"paused\":[\"half\"]");
      assertThat(pausedPartitions("half")).hasSize(2);
    }
    moot(0, restore + " --resume");
    assertThat(pausedPartitions("half")).isEmpty();
    drop("half");
  }

  /** The key {@code paused} is written six times: to hold, to release and to finish a partition. */
  @ParameterizedTest
  @CsvSource({"1,'',''", "4,'',''", "6,' --paused',' --paused'", "4,' --resume',''"})
  void anInterruptedRestoreReleasesNoPartitionBeforeAllArePaused(
      int lostWrite, String first, String second) throws IOException {
    create("torn", "ann");
    String restore = backUp("torn");
    drop("torn");
    AtomicInteger writes = new AtomicInteger();
    List<Integer> pausedAtWrites = new CopyOnWriteArrayList<>();
    try (StubNode proxy =
        new StubNode(asked -> {
          if (asked.body().contains("\"paused\"")) {
            if (writes.incrementAndGet() == lostWrite)
              return new StubNode.Answer(403, "{\"error\":\"The token has expired\"}");
            if (!first.contains("resume") || writes.get() > lostWrite)
              pausedAtWrites.add(pausedPartitions("torn").size());
          }
          return forward(asked);
        })) {
      moot(proxy.port(), 4, restore + first);
      assertThat(moot(proxy.port(), 0, restore + second)).contains("moot entity resume torn");
    }
    assertThat(pausedAtWrites).containsOnly(2);
    assertThat(pausedPartitions("torn")).hasSize(2);
    moot(0, "entity ask torn plan ann Cancel");
    drop("torn");
  }

  @Test
  void aBackupHasEventsConsumersErasuresWatermarksAndPins() {
    create("books", IDS.toArray(String[]::new));
    call("PUT", "books/feeds/plan/report", "");
    for (String id : IDS)
      moot(0, "entity ask books plan a Greet {'other':'" + id + "','text':'read'}");
    for (String id : IDS) awaitText("entity events books plan " + id, "read");
    assertThat(consume("books")).hasSize(IDS.size());
    moot(0, "entity ask books plan a Note {'text':'unread'}");
    moot(4, "entity erase books plan b --if-version 1");
    moot(0, "entity erase books plan b" + ifUnchanged("books", "b"));
    Poll.untilAsserted(() ->
        assertThat(records("books", "z/"))
            .singleElement()
            .asString()
            .doesNotContain("0".repeat(19)));
    call("POST", "books/import?partition=0", "{'key':'h/plan','value':1}");
    moot(0, "entity pin books plan 3");
    String restore = backUp("books");

    moot(0, restore + "=again --resume");
    List<String> restored = records("again", "[cefhnwz]/(?!out)");
    assertThat(restored).isEqualTo(records("books", "[cefnwz]/(?!out)"));
    assertThat(restored.toString()).contains("\"e/v/", "\"c/", "\"f/", "\"n/", "\"w/", "\"z/");
    assertThat(call("GET", "again/entity-types", "").findValue("pin").get("version").asInt())
        .isEqualTo(3);
    assertThat(moot(0, "entity show again plan b")).contains("erased");
    assertThat(moot(4, "entity ask again plan b Cancel")).contains("erased");
    assertThat(moot(0, "entity events again plan b")).hasLineCount(2).contains("erased");
    assertThat(moot(0, "entity events again plan a --limit 1"))
        .contains("--after 1")
        .doesNotContain("unread");
    assertThat(moot(0, "entity events again plan a --after 1")).hasLineCount(2).contains("unread");
    assertThat(consume("again")).containsExactlyInAnyOrder("emitted", "erased");
    assertThat(moot(0, "entity consumers again plan")).containsPattern("report +0");
    moot(0, "entity consumers again plan --delete report");
    assertThat(moot(0, "entity consumers again plan")).hasLineCount(1);

    moot(0, restore + " --resume");
    assertThat(records("books", "h/")).hasSize(1);
    assertThat(pausedPartitions("books")).isEmpty();
    drop("books", "again");
  }

  @Test
  void theBackupOfAFolderHasThePins(@TempDir Path data) {
    String backup = "backup " + folder.resolve("pinned.zip");
    try (EmbeddedNode own =
        EmbeddedNode.builder(data).timeout(Poll.PATIENCE).entities(Subscriptions.CENTS).start()) {
      own.ready().join();
      moot(own.httpPort(), 0, "keyspace create shop --content entities --partitions 2");
      moot(own.httpPort(), 0, "entity ask shop plan ann Subscribe {'price':5}");
      moot(own.httpPort(), 0, "entity pin shop plan 2 --except 1");
    }
    moot(0, backup + " --data-dir " + data);

    moot(0, "restore " + folder.resolve("pinned.zip") + " --keyspace shop=pinned");

    assertThat(moot(0, "entity types pinned")).contains("2 except [1]");
    drop("pinned");
  }

  @Test
  void aRepairNamesTheVersionOfItsState() {
    String euros = " {'price':5,'isActive':false,'bills':0}";
    assertThat(moot(0, "entity show repairs plan ann")).contains("state version: 1");
    String set = "entity set repairs plan ann" + euros + ifUnchanged("repairs", "ann");
    moot(2, set + " --state-version 0");
    moot(2, set + " --state-version 4");
    assertThat(moot(0, set + " --state-version 1")).hasLineCount(1);
    assertThat(moot(0, "entity show repairs plan ann"))
        .contains("\"price\":500,", "state version: 3", "compatible with: 2");

    set = "entity set repairs plan bob" + euros;
    assertThat(moot(2, set + ifUnchanged("repairs", "bob"))).contains("--state-version");
    assertThat(moot(0, "entity show repairs plan bob")).contains("state version: 1");
  }

  @Test
  void aMigrationKeepsAllDigitsAndConcurrentChanges() throws IOException {
    moot(3, "entity migrate older other");
    moot(4, "entity pin older plan 1");
    moot(2, "entity pin older plan 2 --except 2");
    moot(0, "entity pin older plan 2 --except 1");
    assertThat(moot(0, "entity types older")).containsPattern("3 +2 +2 except \\[1]");
    assertThat(moot(4, "entity migrate older plan")).contains("pinned");
    moot(0, "entity unpin older plan");

    try (StubNode proxy = new StubNode(EntityIncidentsIT::changeAfterListing)) {
      assertThat(moot(proxy.port(), 7, "entity migrate older plan"))
          .contains("broken: ", "negative", "version 3: 122; left: 1");
    }
    assertThat(moot(0, "entity get older plan exact"))
        .contains(":12.3456789012345678901234567890,");
    assertThat(moot(0, "entity show older plan busy")).contains(":500,", "Bill");
    assertThat(moot(0, "entity get older plan changed")).contains(":500,", "false");
    moot(3, "entity get older plan gone");
    assertThat(moot(0, "entity events older plan exact")).hasLineCount(1);
    moot(0, "entity delete older plan broken" + ifUnchanged("older", "broken"));
    assertThat(moot(0, "entity migrate older plan")).contains("version 3: 0; left: 0");
    drop("older");
  }

  private static StubNode.Answer changeAfterListing(StubNode.Asked asked) {
    StubNode.Answer answer = forward(asked);
    if (answer.body().contains("\"id\":\"busy\"")) {
      moot(0, "entity ask older plan busy Renew {'delayMillis':86400000}");
      moot(0, "entity ask older plan changed Cancel");
      moot(0, "entity delete older plan gone" + ifUnchanged("older", "gone"));
    }
    return answer;
  }

  @Test
  void aMigrationWaitsForTheLastNode() throws IOException {
    String types =
        "{'types':[{'name':'plan','nodes':[{'id':'n1','version':3},{'id':'n2','version':2}]}]}";
    try (StubNode stub = new StubNode(asked -> new StubNode.Answer(200, json(types)))) {
      assertThat(moot(stub.port(), 4, "entity migrate shop plan")).contains("n2 has older code");
    }
  }

  @Test
  void parkedCommandsAreHandledOnceAndInOrder() {
    create("mail", "ann");
    for (String text : List.of("first", "spam", "second"))
      moot(0, "entity ask mail plan ann Greet {'other':'bob','text':'" + text + "'}");
    awaitText("entity parked mail", "second");
    for (String wrong : List.of("--retry-all", "--limit 1", "--retry 0-1", "--error="))
      moot(2, "entity parked mail --delete-all " + wrong);
    assertThat(moot(3, "entity parked mail --delete-all --type other")).contains("check its name");
    assertThat(moot(0, "entity parked mail --error spam")).hasLineCount(2);
    assertThat(moot(0, "entity parked mail --delete-all --type plan --error spam"))
        .contains("deleted: 1");
    assertThat(moot(0, "entity parked mail --retry-all")).contains("retried: 2");
    awaitText("entity parked mail", "second");
    moot(0, "entity ask mail plan bob Subscribe {'price':1}");
    assertThat(moot(0, "entity parked mail --retry-all")).contains("retried: 2");
    awaitText("entity events mail plan bob", "second");
    assertThat(moot(0, "entity events mail plan bob"))
        .hasLineCount(3)
        .containsSubsequence("first", "second");
    drop("mail");
  }

  @Test
  void theDashboardShowsPausePinEventsConsumersAndErasure() {
    try (Chromium chromium = new Chromium()) {
      PlaywrightAssertions.setDefaultAssertionTimeout((double) Poll.PATIENCE.toMillis());
      call("PUT", "repairs/feeds/plan/report", "");
      for (int note = 1; note <= 26; note++)
        call("POST", "repairs/entities/plan/cy/Note", "{'text':'<img src=x>" + note + "'}");
      moot(0, "entity pause repairs");
      moot(0, "entity pin repairs plan 2 --except 0,1");
      Page page = chromium.window(1280, ColorScheme.LIGHT).newPage();
      page.navigate(GrowingData.url(node.httpPort()) + "/#entities");
      page.selectOption("select[aria-label=Keyspace]", "repairs");
      expect(page, "#pause").containsText("moot entity resume repairs");
      click(page, "#entity-lists", "List");
      expect(page, "[aria-label=types]").containsText("version 2, except in partitions 0, 1");
      Chromium.inspect(page, "entity-pin");
      page.selectOption("select[aria-label=Kind]", "consumers");
      page.fill("[name=type]", "plan");
      click(page, "#entity-lists", "List");
      expect(page, "[aria-label=consumers]").containsText("report");

      page.navigate(page.url() + "/repairs/plan/cy");
      expect(page, "#entity #pause").isVisible();
      click(page, "#entity-events", "Next page");
      expect(page, "#entity-events tbody tr").containsText("<img src=x>26");
      expect(page, "img").hasCount(0);
      click(page, "#entity", "Set the state…");
      Chromium.inspect(page, "entity-events");
      click(page, "#repair", "Send this request");
      expect(page, "#state").containsText("\"price\": 500,");

      moot(0, "entity unpin repairs plan");
      moot(0, "entity resume repairs");
      moot(0, "entity erase repairs plan cy" + ifUnchanged("repairs", "cy"));
      click(page, "#entity", "Read again");
      expect(page, "#entity").containsText("It was erased");
      expect(page, "#entity-events tbody tr").containsText("erased");
      expect(page, "#pause").hasCount(0);
      page.setViewportSize(360, 900);
      Chromium.inspect(page, "phone-entity-erased");
      assertThat(chromium.closeWindows()).isEmpty();
    }
  }

  private static void create(String keyspace, String... subscribers) {
    moot(0, "keyspace create " + keyspace + " --content entities --partitions 2");
    for (String id : subscribers)
      moot(0, "entity ask " + keyspace + " plan " + id + " Subscribe {'price':5}");
  }

  private static void drop(String... keyspaces) {
    for (String keyspace : keyspaces) moot(0, "keyspace drop " + keyspace);
  }

  /** Returns the command that restores it. */
  private static String backUp(String keyspace) {
    String words = folder.resolve(keyspace + ".zip") + " --keyspace " + keyspace;
    moot(0, "backup " + words);
    return "restore " + words;
  }

  private static JsonNode pausedPartitions(String keyspace) {
    return call("GET", keyspace + "/entity-pause", "").get("partitions");
  }

  private static String ifUnchanged(String keyspace, String id) {
    return " --if-version " + call("GET", keyspace + "/entities/plan/" + id, "").get("version");
  }

  /** Returns the kinds of the unread events, and stores the new positions. */
  private static List<String> consume(String keyspace) {
    List<String> kinds = new ArrayList<>();
    for (int partition = 0; partition < 2; partition++) {
      JsonNode page = call("GET", keyspace + "/feeds/plan/report?partition=" + partition, "");
      kinds.addAll(page.findValuesAsText("kind"));
      call("PUT", keyspace + "/feeds/plan/report", "{'token':" + page.get("token") + "}");
    }
    return kinds;
  }

  /** Returns the lines of a new backup whose keys begin with a match of this pattern. */
  private static List<String> records(String keyspace, String prefix) {
    Path file = folder.resolve("records.zip");
    moot(0, "backup " + file + " --no-cut --keyspace " + keyspace);
    try (FileSystem zip = FileSystems.newFileSystem(file)) {
      String all =
          Files.readString(zip.getPath(keyspace, "0.jsonl"))
              + Files.readString(zip.getPath(keyspace, "1.jsonl"));
      return all.lines().filter(line -> line.matches("\\{\"key\":\"" + prefix + ".*")).toList();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private static StubNode.Answer forward(StubNode.Asked asked) {
    try (HttpConnection connection =
        HttpConnection.open(Endpoint.local(node.httpPort()), Poll.PATIENCE)) {
      HttpAnswer answer =
          connection.exchange(
              asked.method(),
              asked.path(),
              asked.body().getBytes(UTF_8),
              Poll.PATIENCE,
              asked.conditions());
      return new StubNode.Answer(answer.status(), new String(answer.body(), UTF_8));
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private static JsonNode call(String method, String target, String body) {
    return node.client().call(method, "/v1/keyspaces/" + target, json(body)).join();
  }

  private static String json(String text) {
    return text.replace('\'', '"');
  }

  private static void awaitText(String line, String text) {
    Poll.untilAsserted(() -> assertThat(moot(0, line)).contains(json(text)));
  }

  private static String moot(int exitCode, String line) {
    return moot(node.httpPort(), exitCode, line);
  }

  /** Returns all that the command has printed. */
  private static String moot(int port, int exitCode, String line) {
    Shell shell =
        new Shell(folder, new Installation(folder)).export("MOOT_URL", GrowingData.url(port));
    int code = shell.run(json(line).split(" ", -1));
    String said = shell.out() + shell.err();
    assertThat(code).as(line + ": " + said).isEqualTo(exitCode);
    return said;
  }
}
