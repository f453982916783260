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
import folkmoot.node.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Uses the dashboard of a cluster with TLS and tokens in a real browser. */
abstract class AccessPageScenarios {

  private Page page;

  @Test
  void thePageCanDoWhatItsTokenCan() throws IOException {
    try (Chromium chromium = new Chromium()) {
      PlaywrightAssertions.setDefaultAssertionTimeout(PATIENCE.toMillis());
      SecureFolder files = ground.cluster().secureFolder();
      byte[] onlyAdmin = Files.readAllBytes(files.accessFile());
      var token =
          ground.moot(
              "token", "reader", "--keyspace", "default", "--file", files.accessFile().toString());
      assertThat(token.code()).as(token.toString()).isZero();
      String reader = token.out().strip();
      String admin = Files.readString(files.adminToken()).strip();

      page = chromium.window(390, ColorScheme.LIGHT).newPage();
      page.navigate("https://127.0.0.1:" + ground.port(1) + "/#try");
      signIn("no tökén");
      expect("[role=alert]").containsText("one word");
      signIn("fmt_wrong");
      expect("[role=alert]").containsText("not in the access file");
      Chromium.inspect(page, "sign-in");

      signIn(" " + admin + " ");
      page.selectOption("select[aria-label='Node']", "node-2");
      page.click("button:text-is('Send')");
      expect("#request h3").containsText("200");
      expect(".curl").containsText("https://127.0.0.1:" + ground.port(2));
      expect(".curl").containsText("Bearer $TOKEN");
      assertThat(page.content() + page.url()).doesNotContain(admin);
      Chromium.inspect(page, "signed-in");

      page.click("button:text-is('Sign out')");
      Path log = ground.cluster().node("node-1").log();
      Poll.untilAsserted(() -> assertThat(log).content(UTF_8).contains("changed=reader"));
      signIn(reader);
      page.click("button:text-is('Send')");
      expect("#request h3").containsText("it needs the role write");

      Files.write(files.accessFile(), onlyAdmin);
      expect("h2").hasText("This cluster needs a token");
      assertThat(chromium.closeWindows()).isEmpty();
    }
  }

  private void signIn(String token) {
    page.fill("input[name=token]", token);
    page.keyboard().press("Enter");
  }

  private LocatorAssertions expect(String selector) {
    return PlaywrightAssertions.assertThat(page.locator(selector));
  }
}
