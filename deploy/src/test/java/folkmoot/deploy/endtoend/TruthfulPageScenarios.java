package folkmoot.deploy.endtoend;

import static folkmoot.deploy.endtoend.EntityToolsIT.click;
import static folkmoot.deploy.endtoend.EntityToolsIT.expect;
import static folkmoot.deploy.endtoend.EntityToolsIT.node;
import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.BoundingBox;
import com.microsoft.playwright.options.ColorScheme;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.node.Poll;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The dashboard says only what has happened. The entities are accounts of the example bank. */
abstract class TruthfulPageScenarios {
  private static final String ACCOUNTS = "bank/entities/bank-account/";

  private static Chromium chromium;
  private Page page;

  @BeforeAll
  static void start() {
    chromium = new Chromium();
    PlaywrightAssertions.setDefaultAssertionTimeout((double) PATIENCE.toMillis());
    node.client().createKeyspace("bank", Map.of("content", "entities")).join();
  }

  @BeforeEach
  void openAWindow() {
    page = chromium.window(1280, ColorScheme.LIGHT).newPage();
  }

  @AfterEach
  void noPageHadAnError() {
    call("DELETE", "bank/entity-pause", "");
    assertThat(chromium.closeWindows()).isEmpty();
  }

  @AfterAll
  static void stop() {
    if (chromium == null) return;
    chromium.close();
    call("DELETE", "bank", "");
  }

  private static JsonNode call(String method, String path, String body) {
    HttpAnswer answer =
        Http.send(node.httpPort(), method, "/v1/keyspaces/" + path, body.replace('\'', '"'));
    assertThat(answer.ok()).as(answer.text()).isTrue();
    return answer.json();
  }

  private static void deposit(String id, long amount) {
    call("POST", ACCOUNTS + id + "/Deposit", "{'amount':" + amount + "}");
  }

  private static void transfer(String from, String to, long amount) {
    call("POST", ACCOUNTS + from + "/Transfer", "{'to':'" + to + "','amount':" + amount + "}");
  }

  private static JsonNode details(String id) {
    return call("GET", ACCOUNTS + id + "?details=true", "");
  }

  /** Fills an account, so that deposits of these amounts overflow and are parked. */
  private static void park(String id, long... amounts) {
    deposit(id, Long.MAX_VALUE);
    for (long amount : amounts) {
      deposit("payer", amount);
      transfer("payer", id, amount);
    }
    Poll.untilAsserted(() -> assertThat(details(id).get("parked")).hasSize(amounts.length));
  }

  private void open(String hash) {
    page.navigate(GrowingData.url(node.httpPort()) + "/#" + hash);
  }

  private void choose(String label, String option) {
    page.selectOption("select[aria-label='" + label + "']", option);
  }

  @Test
  void aRetryIsQueuedAndThenHasItsTrueResult() {
    park("full", 7);
    open("entities/bank/bank-account/full");
    page.route("**/retry", Route::abort);
    click(page, "[aria-label=Parked]", "Retry");
    expect(page, "#outcome").containsText("The answer was lost, and it is still parked");
    page.unroute("**/retry");
    click(page, "[aria-label=Parked]", "Retry");
    expect(page, "#outcome").containsText("It has failed again, and is parked");
    expect(page, "#outcome").containsText("long overflow");
    Chromium.inspect(page, "retry-failed");

    call("POST", "bank/entity-pause", "");
    transfer("full", "spare", Long.MAX_VALUE);
    click(page, "[aria-label=Parked]", "Retry");
    expect(page, "#outcome").containsText("Queued. It waits until the keyspace is resumed.");
    Chromium.inspect(page, "retry-queued");
    call("DELETE", "bank/entity-pause", "");
    expect(page, "#outcome").containsText("The entity has handled it.");
    assertThat(page.textContent("#state")).contains("\"balance\": 7,");
    Chromium.inspect(page, "retry-handled");
  }

  /** The order is parked, since the balance underflows. Its retry finds no funds. */
  @Test
  void aRetryThatIsRejectedIsNoSuccess() {
    deposit("poor", 1);
    setBalance("poor", Long.MIN_VALUE);
    call(
        "POST",
        ACCOUNTS + "poor/Order",
        "{'reference':'rent','transfer':{'to':'bob','amount':5},'delayMillis':0}");
    Poll.untilAsserted(() -> assertThat(details("poor").get("parked")).hasSize(1));
    open("entities/bank/bank-account/poor");
    expect(page, "[aria-label=Parked]").isVisible();
    setBalance("poor", 0);
    click(page, "[aria-label=Parked]", "Retry");
    expect(page, "#outcome .warn").containsText("may have rejected it");
  }

  private static void setBalance(String id, long balance) {
    EntityToolsIT.moot(
        0,
        "set bank bank-account %s {\"balance\":%s,\"bookings\":1} --if-version %s"
            .formatted(id, balance, details(id).get("version")));
  }

  @Test
  void twoClicksAtOnePlaceRetryOneCommand() {
    park("twice", 1, 2);
    transfer("twice", "other", Long.MAX_VALUE);
    open("entities/bank/bank-account/twice");
    List<String> retries = new ArrayList<>();
    page.onRequest(request -> {
      if (request.url().endsWith("/retry")) retries.add(request.url());
    });
    BoundingBox button = page.locator("button:text-is('Retry')").first().boundingBox();
    Runnable press = () -> page.mouse().click(button.x + 20, button.y + 20);
    press.run();
    press.run();
    // The last click comes when the page has had its chance to move the rows.
    Poll.untilAsserted(() -> assertThat(details("twice").at("/state/balance").asInt()).isOne());
    expect(page, "#outcome .good").isVisible();
    expect(page, "[aria-label=Parked] button:text-is('Retry'):enabled").hasCount(1);
    press.run();

    click(page, "#entity", "Read again");
    expect(page, "#state").containsText("\"balance\"");
    assertThat(retries).hasSize(1);
    expect(page, "[aria-label=Parked] tbody tr").hasCount(1);
  }

  @Test
  void theQuestionBeforeADeletionNamesTheCommand() {
    park("asked", 41, 42);
    open("entities/bank/bank-account/asked");
    click(page, "[aria-label=Parked] tr:has-text('\"amount\": 42')", "Delete…");
    expect(page, "#repair h2").containsText(details("asked").at("/parked/1/id").asText());
    expect(page, "#repair").containsText("\"amount\": 42");
    Chromium.inspect(page, "parked-question");
    click(page, "#repair", "Send this request");
    expect(page, "[aria-label=Parked] tbody code").hasText(new String[] {"{ \"amount\": 41 }"});
  }

  /** First the proxy loses the answer of the node, and then the browser that of the proxy. */
  @Test
  void aCommandThroughAProxyIsBookedOnceAlthoughItsAnswersAreLost(@TempDir Path folder)
      throws IOException {
    try (FaultyProxy link = new FaultyProxy(node.httpPort());
        Nginx nginx = new Nginx(folder, List.of(node.httpPort()), depositsThrough(link))) {
      page.navigate(nginx.urls() + "/#entities/bank/bank-account/ann");
      link.loseNextAnswer();
      sendADeposit();
      expect(page, "#repair [role=alert]").containsText("The outcome is unknown");
      expect(page, "#repair [role=alert]").containsText("502");
      Chromium.inspect(page, "command-unknown");

      page.route(
          "**/Deposit",
          route -> {
            route.fetch();
            route.abort();
          });
      click(page, "#repair", "Send this request");
      expect(page, "#repair [role=alert]").containsText("The outcome is unknown. No answer");
      page.unroute("**/Deposit");
      click(page, "#repair", "Cancel");
      sendADeposit();
      expect(page, "#outcome").containsText("Done");
      assertThat(details("ann").get("state")).hasToString("{\"balance\":5,\"bookings\":1}");
      expect(page, "#outcome").containsText("by an earlier attempt");

      sendADeposit();
      expect(page, "#state").containsText("\"balance\": 10,");
    }
  }

  private static UnaryOperator<String> depositsThrough(FaultyProxy link) {
    return server -> {
      String location = server.substring(server.indexOf("location"), server.indexOf('}') + 1);
      return server.replace(
          location,
          location + location.replace("/ {", "~ /Deposit$ {").replace(":4001", ":" + link.port()));
    };
  }

  private void sendADeposit() {
    click(page, "#entity", "Send a command…");
    page.fill("[name=command]", "Deposit");
    page.fill("[name=json]", "{\"amount\":5}");
    click(page, "#repair", "Send this request");
  }

  @Test
  void backShowsThePresentListWhichHasAPreviousPage() {
    for (int number = 10; number < 37; number++) deposit("n" + number, 1);
    open("entities");
    choose("Keyspace", "bank");
    choose("Kind", "entities");
    page.fill("[name=type]", "bank-account");
    page.fill("[name=prefix]", "n");
    click(page, "#entity-lists", "List");
    click(page, "#entity-lists", "Next page");
    page.click("a:text-is('n35')");
    click(page, "#entity", "Delete the entity…");
    click(page, "#repair", "Send this request");
    expect(page, "#entity").containsText("It has no state");
    page.goBack();
    expect(page, "[aria-label=entities] tbody th").hasText(new String[] {"n36"});
    Chromium.inspect(page, "second-page");
    click(page, "#entity-lists", "Previous page");
    expect(page, "[aria-label=entities] tbody th").hasCount(25);
    expect(page, "button:text-is('Previous page')").hasCount(0);
  }

  @Test
  void theBankHasAnEventForEachBooking() {
    deposit("eve", 9);
    transfer("eve", "fay", 2);
    open("entities/bank/bank-account/eve");
    expect(page, "#entity-events tbody code")
        .hasText(new String[] {"{\"amount\":9,\"balance\":9}", "{\"amount\":-2,\"balance\":7}"});
  }

  @Test
  void aResultNamesItsKeyAndKeyspace() {
    node.client().createKeyspace("other", Map.of()).join();
    call("PUT", "default/keys/city", "'Oslo'");
    open("key");
    page.fill("[name=key]", "city");
    click(page, "#copies", "Read");
    expect(page, "[aria-label=Copies]").containsText("Oslo");
    choose("Keyspace", "other");
    page.fill("[name=key]", "town");
    expect(page, "#copies h3 >> nth=0").containsText("city in default");
    call("DELETE", "other", "");
  }

  @Test
  void valuesAreShownAsTheyAreStored() {
    String longText = "'" + "x".repeat(399) + "y'";
    String longer = "'" + "x".repeat(5000) + "y'";
    List<Map.Entry<String, String>> cases =
        List.of(
            Map.entry("'a    b'", "'a    b'"),
            Map.entry("'\u202e005'", "'\\u202e005'"),
            Map.entry("{'b':1,'2':2,'1':3}", "{\n  'b': 1,\n  '2': 2,\n  '1': 3\n}"),
            Map.entry(longText, longText),
            Map.entry(longer, longer));
    open("key");
    page.fill("[name=key]", "odd");
    for (Map.Entry<String, String> each : cases) {
      String stored = each.getKey();
      call("PUT", "default/keys/odd", stored);
      click(page, "#copies", "Read");
      for (String row : List.of("[aria-label=Copies]", "tr:has(th:text-is('strong'))")) {
        if (stored.equals(longer)) page.click(row + " summary");
        // Unlike the assertions of Playwright, this is the text as it is drawn, with all spaces.
        assertThat(page.innerText(row + " code >> nth=0"))
            .isEqualTo(each.getValue().replace('\'', '"'));
      }
      if (stored.equals(longText)) Chromium.inspect(page, "long-value");
    }
  }

  @Test
  void tryItNamesAWrongHeader() {
    open("try");
    for (String line : List.of("If-Match \"5\"", "If Match: 5", "If-Match", "Cookie: a")) {
      page.fill("[name=headers]", line);
      click(page, "#request", "Send");
      expect(page, "#request [role=alert]").containsText("Nothing was sent");
      expect(page, "#request [role=alert]").containsText(line);
    }
  }

  @Test
  void tryItOffersNoPbftBelowFourNodes() {
    open("try");
    expect(page, "select[aria-label=Example]").containsText("CRDT");
    assertThat(page.textContent("select[aria-label=Example]")).doesNotContain("PBFT");
  }
}
