package folkmoot.deploy.endtoend;

import static folkmoot.deploy.endtoend.SecureIT.ground;
import static folkmoot.node.Poll.PATIENCE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.ColorScheme;
import folkmoot.deploy.cluster.SecureFolder;
import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import folkmoot.node.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Uses the dashboard of a cluster with TLS and tokens, in a real browser that trusts its CA. */
abstract class AccessPageScenarios {
  private static Chromium chromium;
  private static SecureFolder files;
  private static byte[] onlyAdmin;

  private Page page;

  @BeforeAll
  static void start() throws IOException {
    files = ground.cluster().secureFolder();
    onlyAdmin = Files.readAllBytes(files.accessFile());
    chromium = Chromium.trusting(files.authority(), ground.file("browser"));
    PlaywrightAssertions.setDefaultAssertionTimeout((double) PATIENCE.toMillis());
  }

  @BeforeEach
  void openTryIt() {
    page = chromium.window(390, ColorScheme.LIGHT).newPage();
    page.navigate("https://127.0.0.1:" + ground.port(1) + "/#try");
  }

  @AfterEach
  void noPageHadAnError() throws IOException {
    Files.write(files.accessFile(), onlyAdmin);
    assertThat(chromium.closeWindows()).isEmpty();
  }

  @AfterAll
  static void stop() {
    if (chromium != null) chromium.close();
  }

  private static String moot(String line) {
    Said said = ground.moot(line.replace('\'', '"').split(" ", -1));
    assertThat(said.code()).as(said.toString()).isZero();
    return said.out().strip();
  }

  private static String admin() throws IOException {
    return Files.readString(files.adminToken()).strip();
  }

  /** Returns a new token when the node of the page knows it. */
  private static String token(String name, String options) {
    String token = moot("token " + name + " " + options + " --file " + files.accessFile());
    Path log = ground.cluster().node("node-1").log();
    Poll.untilAsserted(() -> assertThat(log).content(UTF_8).containsPattern("changed=\\S*" + name));
    return token;
  }

  @Test
  void thePageCanDoWhatItsTokenCan() throws IOException {
    signIn("no tökén");
    expect("[role=alert]").containsText("one word");
    signIn("fmt_wrong");
    expect("[role=alert]").containsText("not in the access file");
    Chromium.inspect(page, "sign-in");

    signIn(" " + admin() + " ");
    page.selectOption("select[aria-label='Node']", "node-2");
    page.click("button:text-is('Send')");
    expect("#request h3").containsText("200");
    expect(".curl").containsText("https://127.0.0.1:" + ground.port(2));
    expect(".curl").containsText("Bearer $TOKEN");
    assertThat(page.content() + page.url()).doesNotContain(admin());
    Chromium.inspect(page, "signed-in");

    page.click("button:text-is('Sign out')");
    signIn(token("reader", "--keyspace default"));
    page.selectOption("select[aria-label='Method']", "PUT");
    page.fill("[name=path]", "/key/name");
    page.click("button:text-is('Send')");
    expect("#request h3").containsText("it needs the role write");

    Files.write(files.accessFile(), onlyAdmin);
    expect("h2").hasText("This cluster needs a token");
  }

  /** The browser asks another origin which headers it allows, and then sends nothing. */
  @Test
  void aMisspeltHeaderIsNotBlamedOnTheNode() throws IOException {
    signIn(admin());
    page.selectOption("select[aria-label='Node']", "node-2");
    page.fill("[name=headers]", "If-Mach: 5");
    page.click("button:text-is('Send')");
    expect("#request [role=alert]").containsText("Nothing was sent");
    expect("#request [role=alert]").containsText("If-Mach");
  }

  @Test
  void conflictsThatAreHiddenAreNotDenied() {
    signIn(token("outsider", "--keyspace other"));
    show("#conflicts");
    expect("#conflict-rates").containsText("hidden from this token");
    expect("main").not().containsText("There was no write that could conflict.");
    Chromium.inspect(page, "hidden-conflicts");
  }

  @Test
  void aTokenIsOfferedOnlyWhatItMayDo() throws IOException {
    moot("keyspace create till --content entities");
    String ask = "entity ask till bank-account ";
    moot(ask + "full Deposit {'amount':" + Long.MAX_VALUE + "}");
    moot(ask + "ann Deposit {'amount':1}");
    moot(ask + "ann Transfer {'to':'full','amount':1}");
    Poll.until("it is parked", () -> moot("entity parked till").contains("overflow"));

    signIn(token("teller", "--role write --keyspace ti*"));
    show("#entities/till/bank-account/full");
    expect("[aria-label=Parked]").containsText("overflow");
    expect("main button").hasText(new String[] {"Read again", "Send a command…"});
    Chromium.inspect(page, "entity-of-a-writer");
    page.click("button:text-is('Send a command…')");
    expect("#repair input").hasCount(1);
    assertNoButtons("#alerts", "#runbooks");
    assertNoButtons("#services", "#service-lists");
    assertNoButtons("#key", "#copies");
    show("#try");
    expect("select[aria-label=Example] option").hasText(new String[] {"read the alerts"});
    show("#overview");
    page.locator("#nodes input").first().check();
    expect("#forecast button").hasText(new String[] {"Cancel"});

    // A change of the file reaches a page that is open.
    show("#entities/till/bank-account/full");
    String lines = Files.readString(files.accessFile());
    Files.writeString(files.accessFile(), lines.replace("teller write", "teller read"));
    expect("main button").hasText(new String[] {"Read again"});
    Files.writeString(files.accessFile(), lines.replace("teller write", "teller admin"));
    expect("[aria-label=Parked] button").hasText(new String[] {"Retry", "Delete…"});
    moot("keyspace drop till");
  }

  private void assertNoButtons(String panel, String section) {
    show(panel);
    expect(section).containsText("token");
    expect(section + " button").hasCount(0);
  }

  private void show(String hash) {
    page.waitForSelector("nav");
    page.evaluate("hash => { location.hash = hash; }", hash);
  }

  private void signIn(String token) {
    page.fill("input[name=token]", token);
    page.keyboard().press("Enter");
  }

  private LocatorAssertions expect(String selector) {
    return PlaywrightAssertions.assertThat(page.locator(selector));
  }
}
