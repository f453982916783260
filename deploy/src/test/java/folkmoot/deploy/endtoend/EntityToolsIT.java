package folkmoot.deploy.endtoend;

import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.ColorScheme;
import com.typesafe.config.ConfigFactory;
import folkmoot.client.SortKey;
import folkmoot.deploy.cluster.Installation;
import folkmoot.deploy.command.Shell;
import folkmoot.embedded.EmbeddedNode;
import folkmoot.entity.Activity;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityRef;
import folkmoot.entity.EntityType;
import folkmoot.node.FreePorts;
import folkmoot.node.Poll;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An operator repairs a stuck order with {@code moot}, and another one in a real browser. The
 * screenshots are in {@code target/screenshots}.
 */
@Tag("long")
class EntityToolsIT {
  sealed interface Command {}

  /** Leaves an order with a timer, an open activity, an open ask and a parked command. */
  record Place() implements Command {}

  record Break(String text) implements Command {}

  record Mark(String status) implements Command {}

  record Order(String status, long number, String note) {}

  private static final String ID = "<img src=x onerror='alert(1)'> \"ä/%#?";
  private static final String TEXT = "<img src=x>\"\\\n\033[2J\u009b";

  /** A double cannot hold it. */
  private static final long NUMBER = 9_007_199_254_740_993L;

  private static final Duration DAY = Duration.ofDays(1);
  private static final Activity<String, String> CHARGE =
      Activity.of("charge", String.class, String.class);
  private static final EntityType<Command, Order, String> TYPE =
      EntityType.of(
              "order",
              Command.class,
              Order.class,
              String.class,
              new Order("new", NUMBER, TEXT),
              EntityToolsIT::handle)
          .internal(Mark.class);

  record Show(String title, int day) {}

  private static final EntityType<Show, Show, String> SHOW =
      EntityType.of(
              "show",
              Show.class,
              Show.class,
              String.class,
              new Show("", 0),
              (context, old, show) -> {
                context.emit(show);
                return Effect.persist(show, "");
              })
          .events(DAY)
          .sortedIndex("by-day", show -> SortKey.of(show.day()));

  static EmbeddedNode node;
  private static Shell shell;

  private static Effect<Order, String> handle(
      EntityContext<Command> context, Order order, Command command) {
    if (command instanceof Break broken) throw new IllegalStateException(broken.text());
    if (command instanceof Mark mark)
      return Effect.persist(new Order(mark.status(), order.number(), order.note()), "marked");
    context.schedule("<b>remind", DAY, new Mark(TEXT));
    context.run(CHARGE, "card", DAY, new Mark("paid"), new Mark("unpaid"));
    context.ask(TYPE, context.id(), new Break(TEXT), DAY, new Mark("fine"), new Mark("refused"));
    return Effect.persist(order, "placed");
  }

  @BeforeAll
  static void start(@TempDir Path folder) {
    Path bank = new Installation(Path.of(System.getProperty("moot.distribution"))).exampleBank();
    node =
        EmbeddedNode.builder(folder)
            .settings(
                ConfigFactory.parseMap(Map.of("folkmoot.entities.example-jar", bank.toString())))
            .ports(FreePorts.next(), FreePorts.next())
            .timeout(PATIENCE)
            .entities(TYPE, SHOW)
            .activities(
                CHARGE.with((attempt, card) -> {
                  throw new IllegalStateException("The bank says " + TEXT);
                }))
            .start();
    node.ready().join();
    shell =
        new Shell(folder, new Installation(folder))
            .export("MOOT_URL", GrowingData.url(node.httpPort()));
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Nested
  class TruthfulPage extends TruthfulPageScenarios {}

  private static EntityRef<Command, Order, String> stuckOrder(String keyspace) {
    node.client().createKeyspace(keyspace, Map.of("content", "entities")).join();
    var order = node.client().keyspace(keyspace).entity(TYPE, ID);
    order.ask(new Place()).join();
    Poll.untilAsserted(() ->
        assertThat(moot(0, "show", keyspace, "order", ID)).contains("The bank says", "Break"));
    return order;
  }

  /** Returns all that a command has printed. */
  private static String moot(int exitCode, String... words) {
    int code =
        shell.run(Stream.concat(Stream.of("entity"), Stream.of(words)).toArray(String[]::new));
    String said = shell.out() + shell.err();
    assertThat(code).as(said).isEqualTo(exitCode);
    // A tab separates the id from the state in a list.
    String texts = words[0].equals("list") ? said.replace("\t{", " {") : said;
    assertThat(texts.lines()).noneMatch(line -> line.chars().anyMatch(Character::isISOControl));
    return said;
  }

  private static String firstId(String table) {
    return table.lines().toList().get(1).split(" ", -1)[0];
  }

  private static String shownVersion() {
    return moot(0, "show", "desk", "order", ID).lines().toList().get(0).replace("version: ", "");
  }

  private static void awaitStatus(EntityRef<Command, Order, String> order, String status) {
    order.await(state -> state.status().equals(status), PATIENCE).join();
  }

  @Test
  void mootShowsAndRepairsAnOrder() {
    var order = stuckOrder("desk");
    assertThat(moot(0, "show", "desk", "order", ID))
        .contains("\"number\":" + NUMBER, "activity charge", "<b>remind", "asks with a deadline:\n")
        .contains("The bank says <img src=x>\"\\??[2J?");
    assertThat(moot(0, "calls", "desk", "--entity", "other")).hasLineCount(1);
    String call = firstId(moot(0, "calls", "desk", "--type", "order", "--entity", ID));
    assertThat(moot(0, "calls", "desk", "--retry", call)).containsAnyOf("due now", "it waits for");
    moot(0, "calls", "desk", "--delete", call);
    awaitStatus(order, "unpaid");
    assertThat(moot(3, "calls", "desk", "--delete", call)).contains("No open call");
    moot(0, "parked", "desk", "--delete", firstId(moot(0, "parked", "desk")));
    awaitStatus(order, "refused");

    String stale = shownVersion();
    String paid = "{\"status\":\"paid\"}";
    assertThat(moot(4, "ask", "desk", "order", ID, "Mark", paid)).contains("is internal");
    assertThat(moot(0, "ask", "desk", "order", ID, "Mark", paid, "--internal")).contains("marked");
    String state = "{\"status\":\"set\",\"number\":1}";
    assertThat(moot(2, "set", "desk", "order", ID, state)).contains("--if-version");
    moot(4, "set", "desk", "order", ID, state, "--if-version", stale);
    moot(4, "delete", "desk", "order", ID, "--if-version", "0");
    assertThat(
            moot(2, "set", "desk", "order", ID, "{\"\\u001b\":1}", "--if-version", shownVersion()))
        .contains("does not fit");
    assertThat(order.state().join()).contains(new Order("paid", NUMBER, TEXT));
    moot(0, "set", "desk", "order", ID, state, "--if-version", shownVersion());
    assertThat(order.state().join()).contains(new Order("set", 1, null));
    moot(0, "delete", "desk", "order", ID, "--if-version", shownVersion());
    moot(3, "show", "desk", "order", ID);
    moot(0, "set", "desk", "order", ID, state, "--if-version", "0");

    for (String id : List.of("a", "b")) moot(0, "ask", "desk", "order", id, "Place");
    assertThat(moot(0, "calls", "desk", "--limit", "1")).hasLineCount(3).contains("there are more");
  }

  /** Makes 30 shows, whose days fall as their ids rise, and a consumer that has read nothing. */
  private static void fillTheater(String keyspace) {
    node.client().createKeyspace(keyspace, Map.of("content", "entities", "partitions", 2)).join();
    for (int day = 1; day <= 30; day++)
      node.client()
          .keyspace(keyspace)
          .entity(SHOW, "s" + (40 - day))
          .ask(new Show("\u202eHamlet", day))
          .join();
    node.client().call("PUT", "/v1/keyspaces/" + keyspace + "/feeds/show/report", "").join();
  }

  static String moot(int exitCode, String line) {
    return moot(exitCode, line.split(" ", -1));
  }

  @Test
  void mootListsPagesAndMovesAConsumer() {
    fillTheater("stage");
    String list = "list stage show --index by-day --from a8, --to b13, --reverse --limit 3";
    String first = moot(0, list);
    assertThat(first).containsSubsequence("s28", "s29", "s30").doesNotContain("s27", "s31");
    String cursor = first.substring(first.lastIndexOf("--cursor")).strip();
    assertThat(moot(0, list + " " + cursor)).containsSubsequence("s31", "s32").hasLineCount(2);
    assertThat(moot(2, "list stage show " + cursor)).contains("by-day");

    String consumers = "consumers stage show ";
    assertThat(moot(2, consumers + "--skip report")).contains("--event");
    node.client().keyspace("stage").entity(SHOW, "late").ask(new Show("Lear", 31)).join();
    String feed = "/v1/keyspaces/stage/feeds/show/report?partition=1";
    String id = node.client().call("GET", feed, "").join().at("/events/0/id").asText();
    String once = consumers + "--skip report --event " + id;
    moot(0, consumers + "--reset report --to now");
    assertThat(moot(3, once)).contains("nothing is skipped");
    moot(0, consumers + "--reset report --to oldest");
    moot(3, once + " --partition 0");
    assertThat(moot(0, once + " --json")).contains("\"skipped\"", "Hamlet");
    moot(0, consumers + "--reset report --to oldest");
    assertThat(moot(0, once)).contains("skipped in partition 1");
    moot(3, once);
    moot(3, consumers + "--reset nobody --to now");
    assertThat(moot(2, consumers + "--reset report --to never")).contains("oldest or now");
  }

  @Test
  void theDashboardOpensWithTheTypesAndListsSortedPages() {
    try (Chromium chromium = new Chromium()) {
      PlaywrightAssertions.setDefaultAssertionTimeout((double) PATIENCE.toMillis());
      fillTheater("arena");
      Page page = chromium.window(1280, ColorScheme.LIGHT).newPage();
      page.navigate(GrowingData.url(node.httpPort()) + "/#entities");
      expect(page, "[aria-label=types]").containsText("report: ");
      Chromium.inspect(page, "entity-types");

      page.selectOption("select[aria-label=Kind]", "entities");
      page.fill("[name=type]", "show");
      page.fill("[name=index]", "by-day");
      page.fill("[name=from]", SortKey.of(4));
      page.getByLabel("Descending").check();
      click(page, "#entity-lists", "List");
      expect(page, "[aria-label=entities] tbody tr:first-child")
          .containsText("{\"title\":\"\\u202eHamlet\",\"day\":30}");
      Chromium.inspect(page, "entity-range");
      click(page, "#entity-lists", "Next page");
      expect(page, "[aria-label=entities] tbody th").hasText(new String[] {"s35", "s36"});
      page.locator("#entity-lists a").first().click();
      expect(page, "#state").containsText("\\u202eHamlet");
      assertThat(chromium.closeWindows()).isEmpty();
    }
  }

  static LocatorAssertions expect(Page page, String selector) {
    return PlaywrightAssertions.assertThat(page.locator(selector));
  }

  static void click(Page page, String within, String text) {
    page.locator(within + " button:text-is('" + text + "')").click();
  }

  @Test
  void theDashboardShowsAndRepairsAnOrder() {
    try (Chromium chromium = new Chromium()) {
      PlaywrightAssertions.setDefaultAssertionTimeout((double) PATIENCE.toMillis());
      var order = stuckOrder("shop");
      Page page = chromium.window(1280, ColorScheme.LIGHT).newPage();
      page.navigate(GrowingData.url(node.httpPort()) + "/#entities");
      page.selectOption("select[aria-label=Keyspace]", "shop");
      page.selectOption("select[aria-label=Kind]", "calls");
      click(page, "#entity-lists", "List");
      page.locator("#entity-lists a").click();
      inspectStuckOrder(page, "entity");
      Page phone = chromium.window(360, ColorScheme.DARK).newPage();
      phone.navigate(page.url());
      inspectStuckOrder(phone, "phone-entity");
      click(phone, "#entity", "Send a command…");
      Chromium.inspect(phone, "phone-entity-command");
      phone.close();

      endWhatItWaitsFor(page, order);
      setAndDelete(page, order);
      page.navigate(GrowingData.url(node.httpPort()) + "/#entities/shop/%2E%2E/keys");
      expect(page, "#entity").containsText("names no entity");
      assertThat(chromium.closeWindows()).isEmpty();
    }
  }

  private static void inspectStuckOrder(Page page, String name) {
    expect(page, "#entity bdi").hasText(ID);
    expect(page, "#state").containsText("\"number\": " + NUMBER);
    expect(page, "#waiting h3")
        .hasText(new String[] {"Calls and activities", "Parked", "Timers", "Asks"});
    expect(page, "[aria-label^=Calls]").containsText("The bank says <img src=x>");
    expect(page, "[aria-label=Parked]").containsText("IllegalStateException: <img src=x>");
    expect(page, "[aria-label=Timers]").containsText("<b>remind");
    expect(page, "img, #waiting b").hasCount(0);
    Chromium.inspect(page, name);
  }

  private static void endWhatItWaitsFor(Page page, EntityRef<Command, Order, String> order) {
    click(page, "[aria-label^=Calls]", "Retry");
    // If an attempt is under way at this moment, the retry begins none.
    expect(page, "#outcome").containsText(Pattern.compile("has failed: .*The bank|No attempt"));
    click(page, "[aria-label^=Calls]", "Delete…");
    Chromium.inspect(page, "entity-question");
    click(page, "#repair", "Send this request");
    awaitStatus(order, "unpaid");
    expect(page, "[aria-label^=Calls]").hasCount(0);
    click(page, "[aria-label=Parked]", "Delete…");
    click(page, "#repair", "Send this request");
    awaitStatus(order, "refused");
    expect(page, "#repair").hasCount(0);

    click(page, "#entity", "Send a command…");
    page.fill("[name=command]", "Mark");
    page.fill("[name=json]", "{\"status\":\"paid\"}");
    click(page, "#repair", "Send this request");
    expect(page, "#repair [role=alert]").containsText("is internal");
    page.getByLabel("Allow an internal command").check();
    click(page, "#repair", "Send this request");
    expect(page, "#outcome [role=status]").containsText("\"marked\"");
    expect(page, "#state").containsText("\"paid\"");
    Chromium.inspect(page, "entity-outcome");
  }

  private static void setAndDelete(Page page, EntityRef<Command, Order, String> order) {
    click(page, "#entity", "Set the state…");
    moot(0, "ask", "shop", "order", ID, "Mark", "{\"status\":\"changed\"}", "--internal");
    click(page, "#entity", "Read again");
    expect(page, "#state").containsText("\"changed\"");
    click(page, "#repair", "Send this request");
    expect(page, "#repair [role=alert]").containsText("has changed meanwhile");

    click(page, "#entity", "Set the state…");
    page.fill("[name=json]", page.inputValue("[name=json]").replace("changed", "mended"));
    click(page, "#repair", "Send this request");
    expect(page, "#state").containsText("\"mended\"");
    assertThat(order.state().join()).contains(new Order("mended", NUMBER, TEXT));

    click(page, "#entity", "Delete the entity…");
    click(page, "#repair", "Send this request");
    expect(page, "#entity").containsText("It has no state");
    assertThat(order.state().join()).isEmpty();
  }
}
