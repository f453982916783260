package folkmoot.deploy.endtoend;

import static folkmoot.deploy.endtoend.SecureIT.ground;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The Grafana dashboard and the alert rules fit the metrics of running nodes. */
abstract class MonitoringScenarios {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Path RULES = Path.of("src/main/dist/share/alerts.yaml");
  private static final Path DASHBOARD = RULES.resolveSibling("grafana.json");
  private static final Path RULE_TESTS = Path.of("src/test/resources/alerts-test.yaml");
  private static final String NAME = "\\b(?:folkmoot|jvm)_\\w+";

  /** Has the value of each series, with the labels that Prometheus adds. */
  private static final Map<String, Double> SCRAPED = new TreeMap<>();

  @BeforeAll
  static void scrapeASecureClusterAfterABackup() {
    moot("put", "a", "1");
    moot("get", "a");
    moot("backup", ground.file("backup.zip").toString());
    Pattern sample = Pattern.compile("(?m)^(" + NAME + ")(?:\\{(.*)})? (\\S+)$");
    for (ClusterNode node : ground.cluster().nodes()) {
      for (MatchResult line :
          sample.matcher(Http.get(node, "/metrics").text()).results().toList()) {
        String labels =
            "instance=\""
                + node.id()
                + "\",job=\"folkmoot\""
                + (line.group(2) == null ? "" : "," + line.group(2));
        SCRAPED.put(line.group(1) + "{" + labels + "}", Double.valueOf(line.group(3)));
      }
    }
  }

  @Test
  void nodesHaveEveryMetricThatTheFilesName() throws IOException {
    assertThat(all(NAME, Files.readString(RULES) + Files.readString(DASHBOARD)))
        .isSubsetOf(all(NAME, SCRAPED.keySet().toString()));
  }

  @Test
  void theRuleTestsCoverEachRuleWithSeriesThatNodesHave() throws IOException {
    String tests = Files.readString(RULE_TESTS);
    String alert = "Folkmoot[A-Z]\\w+";
    assertThat(all(alert, Files.readString(RULES)))
        .isEqualTo(all(alert, tests))
        .isEqualTo(all(alert, Files.readString(Path.of("../docs/metrics.md"))));
    assertThat(shapes(all(NAME + "\\{.*}", tests))).isSubsetOf(shapes(SCRAPED.keySet()));
  }

  @Test
  void theRulesNameRunbooksAndAlertsThatExist() throws IOException {
    String rules = Files.readString(RULES);
    ClusterNode node = ground.cluster().nodes().get(0);
    assertThat(all("docs/\\w+\\.md", rules)).allMatch(page -> Files.exists(Path.of("..", page)));
    assertThat(Http.get(node, "/v1/runbooks").text()).contains(all("(?<=moot runbook ).+", rules));
    List<String> critical =
        Http.get(node, "/v1/alerts").json().findParents("critical").stream()
            .filter(alert -> alert.path("critical").asBoolean())
            .map(alert -> alert.path("name").asText())
            .toList();
    assertThat(all("(?<=name[=!]~\")[^\"]+", rules)).containsExactly(String.join("|", critical));
  }

  @Test
  void theGaugesMeanWhatTheRulesTakeThemFor() throws IOException {
    double now = System.currentTimeMillis() / 1000.0;
    assertThat(value("folkmoot_tls_expires_seconds")).isBetween(14 * 86400.0, 400 * 86400.0);
    assertThat(value("folkmoot_export_finished_seconds")).isBetween(now - 3600, now + 1);
    String commit = Files.readString(ground.installation().libraries().resolve("commit")).strip();
    assertThat(SCRAPED.keySet()).anyMatch(series -> series.contains("commit=\"" + commit + "\""));
  }

  @Test
  void eachRuleFiresOnlyForItsCause() throws IOException, InterruptedException {
    promtool("check", RULES);
    promtool("test", RULE_TESTS);
  }

  /**
   * Each series grows by its scraped value every minute. A percentile of nothing is not a number.
   */
  @Test
  void eachPanelShowsANumber() throws IOException, InterruptedException {
    ObjectNode file = JSON.createObjectNode();
    ObjectNode test = file.putArray("tests").addObject().put("interval", "1m");
    SCRAPED.forEach((series, value) ->
        test.withArray("input_series")
            .addObject()
            .put("series", series)
            .put("values", "0+" + Math.abs(value.longValue()) + "x5"));
    List<String> queries = JSON.readTree(DASHBOARD.toFile()).findValuesAsText("expr");
    assertThat(queries).isNotEmpty();
    for (String query : queries) {
      String filled =
          query
              .replace("$job", "folkmoot")
              .replace("$instance", ".*")
              .replace("$__rate_interval", "5m");
      ObjectNode check = test.withArray("promql_expr_test").addObject();
      check.put("expr", "group((" + filled + ") >= 0)").put("eval_time", "5m");
      check.putArray("exp_samples").addObject().put("labels", "{}").put("value", 1);
    }
    promtool("test", Files.writeString(ground.file("panels.json"), file.toPrettyString()));
  }

  /** Prometheus fails to scrape b, and no longer knows c. */
  @Test
  void aDeadNodeIsShownAsNotReady() throws IOException, InterruptedException {
    String query =
        JSON.readTree(DASHBOARD.toFile())
            .at("/panels/0/targets/0/expr")
            .asText()
            .replace("$job", "f")
            .replace("$instance", ".*");
    String test =
        """
        tests:
          - interval: 1m
            input_series:
              - { series: 'folkmoot_ready{job="f",instance="a"}', values: 1x30 }
              - { series: 'up{job="f",instance="a"}', values: 1x30 }
              - { series: 'up{job="f",instance="b"}', values: 0x30 }
              - { series: 'folkmoot_ready{job="f",instance="c"}', values: 1x20 stale }
            promql_expr_test:
              - expr: 'sum by (instance) (%s)'
                eval_time: 30m
                exp_samples:
                  - { labels: '{instance="a"}', value: 1 }
                  - { labels: '{instance="b"}', value: 0 }
                  - { labels: '{instance="c"}', value: 0 }
        """;
    promtool("test", Files.writeString(ground.file("ready.yaml"), test.formatted(query)));
  }

  private static double value(String name) {
    return SCRAPED.get(
        SCRAPED.keySet().stream()
            .filter(series -> series.startsWith(name))
            .findFirst()
            .orElseThrow());
  }

  /** Leaves out the values of those labels that differ from run to run. */
  private static List<String> shapes(Set<String> series) {
    return series.stream()
        .map(each -> each.replaceAll("(instance|job)=\"[^\"]*\",?", ""))
        .map(
            each -> each.replaceAll("(commit|le|level|peer|route|status|version)=\"[^\"]*\"", "$1"))
        .toList();
  }

  private static Set<String> all(String pattern, String text) {
    Set<String> found =
        new TreeSet<>(
            Pattern.compile(pattern).matcher(text).results().map(MatchResult::group).toList());
    assertThat(found).as(pattern).isNotEmpty();
    return found;
  }

  private static void promtool(String command, Path file) throws IOException, InterruptedException {
    Process process;
    try {
      process =
          new ProcessBuilder("promtool", command, "rules", file.toString())
              .redirectErrorStream(true)
              .start();
    } catch (IOException missing) {
      assumeTrue(System.getenv("REQUIRE_TOOLS") != null, "promtool is not installed");
      throw missing;
    }
    String said = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(said).isZero();
  }

  private static void moot(String... words) {
    Said said = ground.moot(words);
    assertThat(said.code()).as(said.toString()).isZero();
  }
}
