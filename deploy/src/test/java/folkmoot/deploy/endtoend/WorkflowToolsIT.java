package folkmoot.deploy.endtoend;

import static folkmoot.deploy.endtoend.EntityToolsIT.click;
import static folkmoot.deploy.endtoend.EntityToolsIT.expect;
import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.ColorScheme;
import folkmoot.client.KeyspaceClient;
import folkmoot.client.Publishers;
import folkmoot.deploy.cluster.Installation;
import folkmoot.deploy.command.Shell;
import folkmoot.embedded.EmbeddedNode;
import folkmoot.entity.Activity;
import folkmoot.node.FreePorts;
import folkmoot.node.Poll;
import folkmoot.workflow.HistoryEntry;
import folkmoot.workflow.RunInfo;
import folkmoot.workflow.WorkflowRef;
import folkmoot.workflow.WorkflowType;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses workflows by the client, HTTP, {@code moot} and a real browser. JSON has single quotes. */
@Tag("long")
class WorkflowToolsIT {
  record Approved(String by) {}

  private static final String ID = "<img src=x> \"ä/%#?";

  /** Its worker fails for the input "down", and then pauses for a day. */
  private static final Activity<String, String> CHARGE =
      Activity.of("charge", String.class, String.class);

  private static final WorkflowType<String, String> ORDER =
      WorkflowType.of(
              "order",
              String.class,
              String.class,
              (flow, card) -> {
                String receipt = flow.run(CHARGE, card);
                if (receipt.equals("bug")) throw new IllegalStateException("a bug");
                return receipt + " by " + flow.receive(Approved.class).by();
              })
          .signals(Approved.class);
  private static final WorkflowType<Instant, Void> REPORT =
      WorkflowType.of("report", Instant.class, Void.class, (_, _) -> null);
  private static final WorkflowType<Integer, Void> COUNT =
      WorkflowType.of("count", Integer.class, Void.class, (_, _) -> null);

  private static final AtomicInteger ENDLESS_REPLAYS = new AtomicInteger();
  private static final WorkflowType<Boolean, String> ENDLESS =
      WorkflowType.of(
              "endless",
              Boolean.class,
              String.class,
              (flow, waits) -> {
                if (!waits) return "sound";
                ENDLESS_REPLAYS.incrementAndGet();
                while (true) {
                  try {
                    return flow.receive(Approved.class).by();
                  } catch (Throwable _) {
                    // This is the fault.
                  }
                }
              })
          .signals(Approved.class);
  private static final WorkflowType<Void, String> PARENT =
      WorkflowType.of(
          "parent", Void.class, String.class, (flow, _) -> flow.child(ENDLESS, "child", true));

  @TempDir private static Path folder;
  private static EmbeddedNode node;

  @BeforeAll
  static void start() {
    node =
        EmbeddedNode.builder(folder.resolve("node"))
            .ports(FreePorts.next(), FreePorts.next())
            .timeout(PATIENCE)
            .workflows(ORDER, REPORT, COUNT, ENDLESS, PARENT)
            .activities(
                CHARGE
                    .with((_, card) -> {
                      if (card.equals("down")) throw new IOException("503");
                      return card;
                    })
                    .backoff(Duration.ofDays(1), Duration.ofDays(4)))
            .start();
    node.ready().join();
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static KeyspaceClient create(String keyspace) {
    moot(0, "keyspace create " + keyspace + " --content entities --partitions 2");
    KeyspaceClient created = node.client().keyspace(keyspace);
    // The client waits until an index is built, and moot does not.
    for (WorkflowType<?, ?> type : List.of(ORDER, REPORT, COUNT, ENDLESS, PARENT))
      Publishers.list(created.runs(type, RunInfo.Phase.STUCK)).join();
    return created;
  }

  private static String moot(int exitCode, String line) {
    Shell shell =
        new Shell(folder, new Installation(folder))
            .export("MOOT_URL", GrowingData.url(node.httpPort()));
    int code = shell.run(line.replace('\'', '"').split(" ", -1));
    String said = shell.out() + shell.err();
    assertThat(code).as(line + ": " + said).isEqualTo(exitCode);
    return said.replace('"', '\'');
  }

  private static void awaitText(String line, String text) {
    Poll.until(text, () -> moot(0, line).contains(text));
  }

  private static String http(String method, String rest, String body) throws Exception {
    URI uri = URI.create(GrowingData.url(node.httpPort()) + "/v1/keyspaces/web/" + rest);
    try (HttpClient client = HttpClient.newHttpClient()) {
      HttpResponse<String> answer =
          client.send(
              HttpRequest.newBuilder(uri)
                  .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
                  .build(),
              HttpResponse.BodyHandlers.ofString());
      return answer.statusCode() + " " + answer.body().replace('"', '\'');
    }
  }

  @Test
  void theClientRunsAWorkflow() {
    KeyspaceClient shop = create("client");
    WorkflowRef<String, String> run = shop.workflow(ORDER, ID);
    run.start("visa").join();
    assertThat(shop.check(ORDER).join()).isEmpty();
    var changed =
        WorkflowType.of(
            "order", String.class, String.class, (flow, _) -> flow.run(CHARGE, "other"));
    assertThat(shop.check(changed.version(2)).join()).map(RunInfo::id).containsExactly(ID);
    for (int time = 0; time < 2; time++) run.signal(new Approved("bob"), "once").join();
    assertThat(run.result(PATIENCE).join()).isEqualTo("visa by bob");
    assertThat(Publishers.list(run.history()).join())
        .map(HistoryEntry::kind)
        .containsOnlyOnce(HistoryEntry.Kind.SIGNALLED)
        .endsWith(HistoryEntry.Kind.COMPLETED);
    assertThat(Publishers.list(shop.runs(ORDER, RunInfo.Phase.COMPLETED)).join()).hasSize(1);
  }

  @Test
  void eachWrongRequestGetsItsCause() throws Exception {
    create("web");
    String run = "workflows/order/a%2Fb";
    assertThat(http("GET", run, "")).startsWith("404").contains("no_run");
    assertThat(http("POST", run + "/signals/Approved", "{'by':'x'}"))
        .startsWith("404")
        .contains("no_run");
    assertThat(http("PUT", run, "{'card':1}")).startsWith("400").contains("invalid_value");
    assertThat(http("PUT", run, "'" + "x".repeat(33 << 10) + "'"))
        .startsWith("413")
        .contains("32000");
    assertThat(http("PUT", run, "'" + "x".repeat(32_000) + "'"))
        .startsWith("413")
        .contains("32000");
    assertThat(http("PUT", run, "")).startsWith("400").contains("missing");
    assertThat(http("PUT", run + "-large", "'" + "x".repeat(30 << 10) + "'")).startsWith("200");
    assertThat(http("PUT", "workflows/none/a", "1"))
        .startsWith("404")
        .contains("workflow_type_not_found");
    for (int time = 0; time < 2; time++)
      assertThat(http("PUT", run, "'visa'")).startsWith("200").contains("'id':'a/b'", "running");
    assertThat(http("PUT", run, "'other'")).startsWith("409").contains("run_exists");
    assertThat(http("POST", run + "/signals/Denied", ""))
        .startsWith("400")
        .contains("unknown_signal", "Approved");
    assertThat(http("POST", run + "/resolve", "{'path':'1'}"))
        .startsWith("400")
        .contains("either a result");
    assertThat(http("POST", run + "/rewind", "{'to':'9'}"))
        .startsWith("409")
        .contains("no_such_step");
    assertThat(http("GET", "workflows/order?phase=odd", "")).startsWith("400").contains("stuck");
    assertThat(http("POST", run + "/signals/Approved", "{'by':'cy'}")).startsWith("200");
    assertThat(http("GET", run + "?waitMs=30000", "")).contains("'result':'visa by cy'");
    assertThat(http("POST", run + "/cancel", "")).startsWith("409").contains("run_ended");

    String schedule = "{'cron':'0 2 1 1 *','zone':'Europe/Oslo','type':'report'}";
    for (String wrong : List.of(schedule.replace("0 2", "0 24"), schedule.replace("Oslo", "Olso")))
      assertThat(http("PUT", "schedules/yearly", wrong))
          .startsWith("400")
          .contains("invalid_schedule");
    assertThat(http("PUT", "schedules/yearly", schedule.replace("report", "count")))
        .startsWith("400")
        .contains("an Instant", "Integer");
    assertThat(http("PUT", "schedules/yearly", schedule)).startsWith("200");
    assertThat(http("GET", "schedules/yearly", "")).contains("'cron':'0 2 1 1 *'", "'next':");
    assertThat(moot(0, "workflow schedules web")).contains("yearly", "01-01T01:00:00Z");
    assertThat(http("DELETE", "schedules/yearly", "")).startsWith("200");
    assertThat(http("GET", "schedules/yearly", "")).startsWith("404").contains("no_schedule");
  }

  @Test
  void anOperatorRepairsRunsWithMoot() {
    create("cli");
    moot(0, "workflow start cli order ann 'down'");
    moot(4, "workflow start cli order ann 'visa'");
    awaitText("workflow show cli order ann", "next at");
    assertThat(moot(0, "workflow show cli order ann"))
        .startsWith("waits for charge, attempt 1, last error ")
        .contains("503", "'down'");
    assertThat(moot(4, "workflow rewind cli order ann --to 1")).contains("is open");
    moot(0, "workflow retry cli order ann");
    awaitText("workflow show cli order ann", "attempt 2");
    assertThat(moot(2, "workflow resolve cli order ann --path 1 --as {}")).contains("cannot read");
    moot(0, "workflow resolve cli order ann --path 1 --as 'bug'");
    assertThat(moot(0, "workflow list cli order --phase stuck"))
        .startsWith("ann\tis stuck with code_failed")
        .contains("a bug");
    assertThat(moot(0, "workflow types cli")).contains("1 of version 1", "report");

    assertThat(moot(2, "workflow rewind cli order ann --to 1")).contains("run charge", "--yes");
    moot(0, "workflow rewind cli order ann --to 1 --yes");
    moot(0, "workflow resolve cli order ann --path 1 --as 'cash'");
    moot(0, "workflow signal cli order ann Approved {'by':'bob'}");
    assertThat(moot(0, "workflow show cli order ann"))
        .startsWith("has completed")
        .contains("result: 'cash by bob'");
    assertThat(moot(0, "workflow history cli order ann"))
        .contains("rewound", "signalled", "completed");

    for (String id : List.of("bob", "cy", "dan"))
      moot(0, "workflow start cli order " + id + " 'down'");
    moot(0, "workflow cancel cli order bob");
    moot(0, "workflow terminate cli order cy");
    moot(0, "workflow resolve cli order dan --path 1 --as rejected");
    assertThat(moot(0, "workflow list cli order"))
        .contains(
            "bob\tis being cancelled",
            "cy\twas cancelled with terminated",
            "dan\thas failed with operator");
    assertThat(moot(0, "workflow list cli order --limit 1")).contains("--cursor");
  }

  @Test
  void anEndlessLoopTakesOneThreadAndIsNamedInTheAlert() {
    KeyspaceClient shop = create("loops");
    shop.workflow(PARENT, "a").start(null).join();
    awaitText("workflow list loops endless --phase stuck", "child\tis stuck with endless");
    WorkflowRef<Boolean, String> child = shop.workflow(ENDLESS, "child");
    for (int time = 0; time < 5; time++) child.signal(new Approved("bob")).join();
    assertThat(ENDLESS_REPLAYS).hasValue(1);
    Poll.until(
        "the alert",
        () -> get("/v1/alerts").matches("(?s).*are stuck: [^\"]*endless[^\"]*child.*"));
    WorkflowRef<Boolean, String> other = shop.workflow(ENDLESS, "other");
    other.start(false).join();
    assertThat(other.result(PATIENCE).join()).isEqualTo("sound");
  }

  private static String get(String path) throws IOException {
    try (var in = URI.create(GrowingData.url(node.httpPort()) + path).toURL().openStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Test
  void aStepWhoseCallIsDeletedDoesNotLookRejected() {
    create("ended");
    moot(0, "workflow start ended order ann 'down'");
    awaitText("workflow show ended order ann", "next at");
    String call = moot(0, "entity calls ended").lines().toList().get(1).split(" ", -1)[0];
    moot(0, "entity calls ended --delete " + call);
    awaitText("workflow show ended order ann", "is stuck with no_result at 1");
    moot(0, "workflow retry ended order ann");
    awaitText("workflow show ended order ann", "waits for charge");
  }

  @Test
  void theDashboardCountsShowsAndRepairsRuns() {
    KeyspaceClient shop = create("page");
    WorkflowRef<String, String> run = shop.workflow(ORDER, ID);
    run.start("down").join();
    shop.schedule("yearly", "0 2 1 1 *", ZoneId.of("UTC"), REPORT).join();
    try (Chromium chromium = new Chromium()) {
      PlaywrightAssertions.setDefaultAssertionTimeout((double) PATIENCE.toMillis());
      Page page = chromium.window(1280, ColorScheme.LIGHT).newPage();
      page.navigate(GrowingData.url(node.httpPort()) + "/#workflows");
      page.selectOption("select[aria-label=Keyspace]", "page");
      expect(page, "#schedules").containsText("0 2 1 1 *");
      click(page, "#workflows [data-label=running]", "1");
      page.locator("#runs a").click();
      expect(page, "#run h2").containsText(ID);
      expect(page, "#progress").hasText("waits for run charge");

      resolve(page, "\"bug\"");
      expect(page, "#progress").containsText("stuck with code_failed");
      click(page, "#run", "Rewind…");
      expect(page, "#repair").containsText("These effects stay: run charge at 1.");
      click(page, "#repair", "Send this request");
      resolve(page, "\"cash\"");
      expect(page, "#progress").hasText("waits for receive Approved");
      click(page, "#run", "Signal…");
      page.fill("[name=command]", "Approved");
      page.fill("[name=json]", "{\"by\":\"<img src=x>\"}");
      click(page, "#repair", "Send this request");
      expect(page, "#progress").hasText("completed");
      expect(page, "#run-history").containsText("cash by <img src=x>");
      expect(page, "main img").hasCount(0);
      page.screenshot(
          new Page.ScreenshotOptions()
              .setFullPage(true)
              .setPath(Path.of("target/screenshots/workflow.png")));
    }
    assertThat(run.result(PATIENCE).join()).isEqualTo("cash by <img src=x>");
  }

  private static void resolve(Page page, String json) {
    click(page, "#run", "Resolve…");
    page.fill("[name=json]", json);
    click(page, "#repair", "Send this request");
  }
}
