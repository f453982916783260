package folkmoot.deploy.endtoend;

import static folkmoot.node.Poll.PATIENCE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.options.ColorScheme;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Drives the Chromium of this machine, and collects what goes wrong in its pages. */
final class Chromium implements AutoCloseable {
  private final Playwright playwright;
  private final Browser browser;
  private final List<String> problems = new ArrayList<>();

  /** Skips the test if a program is missing, unless {@code REQUIRE_BROWSER} is set. */
  Chromium() {
    this(System.getenv());
  }

  /** Returns a browser whose user has imported the certificate of a CA into this home folder. */
  static Chromium trusting(Path authority, Path home) throws IOException {
    if (System.getenv("REQUIRE_BROWSER") == null)
      assumeTrue(program("certutil").isPresent(), "certutil is on the PATH");
    String store = "sql:" + Files.createDirectories(home.resolve(".pki/nssdb"));
    certutil("-d", store, "-N", "--empty-password");
    certutil("-d", store, "-A", "-t", "C,,", "-n", "folkmoot", "-i", authority.toString());
    Map<String, String> environment = new HashMap<>(System.getenv());
    environment.put("HOME", home.toString());
    return new Chromium(environment);
  }

  private static void certutil(String... words) throws IOException {
    List<String> command = new ArrayList<>(List.of("certutil"));
    command.addAll(List.of(words));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String said = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.onExit().join().exitValue()).as(said).isZero();
  }

  private Chromium(Map<String, String> environment) {
    Optional<Path> chromium = program("chromium").or(() -> program("google-chrome"));
    Optional<Path> node = program("node");
    if (System.getenv("REQUIRE_BROWSER") == null)
      assumeTrue(chromium.isPresent() && node.isPresent(), "chromium and node are on the PATH");
    playwright =
        Playwright.create(
            new Playwright.CreateOptions()
                .setEnv(
                    Map.of(
                        "PLAYWRIGHT_NODEJS_PATH",
                        node.orElseThrow().toString(),
                        "PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD",
                        "1")));
    // The browser resolves no names, so that it cannot contact anything but the nodes.
    browser =
        playwright
            .chromium()
            .launch(
                new BrowserType.LaunchOptions()
                    .setExecutablePath(chromium.orElseThrow())
                    .setEnv(environment)
                    .setArgs(
                        List.of(
                            "--disable-gpu",
                            "--disable-quic",
                            "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1")));
  }

  private static Optional<Path> program(String name) {
    return Arrays.stream(System.getenv("PATH").split(File.pathSeparator))
        .map(folder -> Path.of(folder, name))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /** Opens a window with an empty profile. */
  BrowserContext window(int width, ColorScheme scheme) {
    BrowserContext window =
        browser.newContext(
            new Browser.NewContextOptions().setViewportSize(width, 900).setColorScheme(scheme));
    window.setDefaultTimeout((double) PATIENCE.toMillis());
    window.onWebError(error -> problems.add(error.error()));
    window.onConsoleMessage(message -> {
      if (message.text().contains("Content Security Policy")) problems.add(message.text());
    });
    return window;
  }

  /**
   * Closes all windows, and returns their uncaught errors and violations of the security policy.
   */
  List<String> closeWindows() {
    List.copyOf(browser.contexts()).forEach(BrowserContext::close);
    List<String> found = List.copyOf(problems);
    problems.clear();
    return found;
  }

  /** Takes the upper part of the page, which {@code deploy/screenshot} copies to the docs. */
  static void pictureForTheReadme(Page page) {
    page.screenshot(
        new Page.ScreenshotOptions()
            .setFullPage(true)
            .setClip(0, 0, 1280, 776)
            .setPath(Path.of("target", "screenshots", "readme.png")));
  }

  /**
   * Takes a screenshot, and asserts that the page fits its window and that axe-core finds nothing.
   */
  static void inspect(Page page, String name) {
    page.screenshot(
        new Page.ScreenshotOptions()
            .setFullPage(true)
            .setPath(Path.of("target", "screenshots", name + ".png")));
    assertThat(page.evaluate("document.documentElement.scrollWidth <= innerWidth"))
        .as(name + " fits")
        .isEqualTo(true);
    if (page.evaluate("typeof axe").equals("undefined")) page.evaluate(axe());
    assertThat(
            (List<?>)
                page.evaluate(
                    "axe.run({resultTypes: ['violations']}).then(all => all.violations.map(each => each.id + ' ' + each.nodes[0].html))"))
        .as(name)
        .isEmpty();
  }

  private static String axe() {
    try (InputStream script = Chromium.class.getResourceAsStream("/axe.min.js")) {
      return new String(script.readAllBytes(), UTF_8);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  static long liveHeapBytes(Page page) {
    CDPSession tools = page.context().newCDPSession(page);
    tools.send("HeapProfiler.collectGarbage");
    return tools.send("Runtime.getHeapUsage").get("usedSize").getAsLong();
  }

  @Override
  public void close() {
    playwright.close();
  }
}
