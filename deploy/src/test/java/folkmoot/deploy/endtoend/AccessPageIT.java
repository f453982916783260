package folkmoot.deploy.endtoend;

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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Uses the dashboard of a cluster with TLS and tokens in a real browser. */
@Tag("long")
class AccessPageIT {
  @RegisterExtension
  static final LocalClusterExtension cluster = LocalClusterExtension.unhurried(2);

  private Page page;

  @Test
  void thePageCanDoWhatItsTokenCan() throws IOException {
    try (Chromium chromium = new Chromium()) {
      PlaywrightAssertions.setDefaultAssertionTimeout(PATIENCE.toMillis());
      var up = cluster.moot("up", "--secure", "-n", "2");
      assertThat(up.code()).as(up.toString()).isZero();
      SecureFolder files = cluster.cluster().secureFolder();
      byte[] onlyAdmin = Files.readAllBytes(files.accessFile());
      var token =
          cluster.moot(
              "token", "reader", "--keyspace", "default", "--file", files.accessFile().toString());
      assertThat(token.code()).as(token.toString()).isZero();
      String reader = token.out().strip();
      String admin = Files.readString(files.adminToken()).strip();

      page = chromium.window(390, ColorScheme.LIGHT).newPage();
      page.navigate("https://127.0.0.1:" + cluster.port(1) + "/#try");
      signIn("no tökén");
      expect("[role=alert]").containsText("one word");
      signIn("fmt_wrong");
      expect("[role=alert]").containsText("not in the access file");
      Chromium.inspect(page, "sign-in");

      signIn(" " + admin + " ");
      page.selectOption("select[aria-label='Node']", "node-2");
      page.click("button:text-is('Send')");
      expect("#request h3").containsText("200");
      expect(".curl").containsText("https://127.0.0.1:" + cluster.port(2));
      expect(".curl").containsText("Bearer $TOKEN");
      assertThat(page.content() + page.url()).doesNotContain(admin);
      Chromium.inspect(page, "signed-in");

      page.click("button:text-is('Sign out')");
      Path log = cluster.cluster().node("node-1").log();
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
