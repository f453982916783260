package folkmoot.deploy.distribution;

import static folkmoot.deploy.distribution.DistributionFiles.FOLDER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.node.settings.Misspellings;
import folkmoot.node.settings.NodeSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

/** The files for systemd, Docker and Compose fit the node, and the programs that read them. */
class ServerFilesTest {
  @TempDir Path folder;

  @Test
  void theEnvironmentFileHasEveryVariableWithAValueThatIsAllowed() throws IOException {
    Map<String, String> found = new TreeMap<>();
    for (String line : Files.readAllLines(FOLDER.resolve("etc/folkmoot.env"))) {
      if (!line.matches("#[A-Z_]+=.*")) continue;
      int equals = line.indexOf('=');
      found.put(line.substring(1, equals), line.substring(equals + 1));
    }
    Set<String> expected = new TreeSet<>(DistributionFiles.variables());
    expected.addAll(List.of("JAVA_HOME", "JAVA_OPTS", "MEMORY_LIMIT", "SMALL_NODE"));
    assertThat(found.keySet()).isEqualTo(expected);
    // This machine lacks the folder of the example, and a node refuses one that is missing.
    found.replace("PLUGINS_DIR", FOLDER.toString());
    NodeSettings settings = DistributionFiles.settings(found);
    assertThat(settings.where().nodes()).isEqualTo(3);
    assertThat(settings.insecure()).isTrue();
    // Any Java on the path will do, and many machines have names like JAVA_HOME for others.
    found.remove("JAVA_HOME");
    for (String name : found.keySet())
      assertThatThrownBy(() -> Misspellings.refuseIn(Map.of("FOLKMOOT_" + name, "")))
          .hasMessageContaining("mean " + name);
  }

  @Test
  void theLatencyPanelsCountTheRoutesForData() throws IOException {
    Matcher filters =
        Pattern.compile("latency_seconds_bucket[^}]*route=~\\\\\"(.*?)\\\\\"")
            .matcher(Files.readString(FOLDER.resolve("share/grafana.json")));

    assertThat(filters.results().map(filter -> Pattern.compile(filter.group(1)).asMatchPredicate()))
        .hasSize(2)
        .allSatisfy(counts ->
            assertThat(counts)
                .accepts(
                    "/key/{key}",
                    "/v1/keyspaces/{keyspace}/keys/{key}/ops",
                    "/v1/keyspaces/{keyspace}/bundles/writes",
                    "/v1/keyspaces/{keyspace}/streams/{id}/events",
                    "/v1/keyspaces/{keyspace}/entities/{type}/{id}/{command}",
                    "/v1/streams/{id}/events")
                .rejects(
                    "/v1/keyspaces",
                    "/v1/keyspaces/{keyspace}",
                    "/v1/keyspaces/{keyspace}/export",
                    "/v1/keyspaces/{keyspace}/streams/{id}/subscribe"));
  }

  @Test
  void systemdAcceptsTheUnit() throws IOException, InterruptedException {
    Path launcher = folder.resolve("bin/folkmoot");
    Files.createDirectories(launcher.getParent());
    Files.copy(FOLDER.resolve("bin/folkmoot"), launcher);
    assertThat(launcher.toFile().setExecutable(true)).isTrue();
    String unit = Files.readString(FOLDER.resolve("share/folkmoot.service"));
    assertThat(unit).contains("ExecStart=/opt/folkmoot/bin/folkmoot\n");
    Path copy = folder.resolve("folkmoot.service");
    Files.writeString(copy, unit.replace("/opt/folkmoot", folder.toString()));
    assertThat(DistributionFiles.said("systemd-analyze", "verify", copy.toString())).isEmpty();
    // It would say so if a line were wrong.
    Files.writeString(copy, unit.replace("/opt/folkmoot", folder.toString()) + "Restart=now\n");
    assertThat(DistributionFiles.said("systemd-analyze", "verify", copy.toString()))
        .contains("Restart");
  }

  @Test
  void composeAcceptsTheFile() throws IOException, InterruptedException {
    String file = FOLDER.resolve("share/compose.yaml").toString();
    assertThat(DistributionFiles.said("docker-compose", "-f", file, "config", "-q")).isEmpty();
    String secure = FOLDER.resolve("share/compose-secure.yaml").toString();
    assertThat(
            DistributionFiles.said(
                "env", "SECRETS=/certs", "docker-compose", "-f", file, "-f", secure, "config"))
        .contains("TLS_DIR: /etc/folkmoot/tls", "/certs/node3", "NODE_ID: node-3")
        .doesNotContain("MOOT_URL: http:")
        .doesNotContainPattern("INSECURE: .true");
  }

  @Test
  void composeKeepsTheVolumesOfEarlierReleases() throws IOException, InterruptedException {
    String file = FOLDER.resolve("share/compose.yaml").toString();
    assertThat(DistributionFiles.said("docker-compose", "-f", file, "config").lines())
        .map(String::strip)
        .contains("name: folkmoot", "name: share_node1", "name: share_node2", "name: share_node3");
    assertThat(
            DistributionFiles.said(
                "env", "VOLUME_PREFIX=own", "docker-compose", "-f", file, "config"))
        .contains("name: own_node1")
        .doesNotContain("share_node");
  }

  @Test
  void theImageHasMootOnItsPath() throws IOException {
    assertThat(Files.readAllLines(FOLDER.resolve("share/Dockerfile")))
        .contains("COPY bin /opt/folkmoot/bin", "ENV PATH=/opt/folkmoot/bin:$PATH");
  }

  @Test
  void composePublishesThePortsOfTheNodes() throws IOException {
    Map<?, ?> file = new Yaml().load(Files.readString(FOLDER.resolve("share/compose.yaml")));
    Map<?, ?> services = (Map<?, ?>) file.get("services");
    assertThat(services).hasSize(3);
    for (int number = 1; number <= 3; number++) {
      Map<?, ?> service = (Map<?, ?>) services.get("node" + number);
      assertThat(service.containsKey("build"))
          .as("only one builds the image")
          .isEqualTo(number == 1);
      assertThat(service.get("hostname")).isEqualTo("node" + number);
      assertThat(service.get("ports")).isEqualTo(List.of("127.0.0.1:400" + number + ":4000"));
      assertThat((List<?>) service.get("environment"))
          .map(setting -> setting.toString().split("=")[0])
          .contains("MOOT_URL")
          .filteredOn(name -> !name.equals("MOOT_URL"))
          .isSubsetOf(DistributionFiles.variables());
    }
  }

  @Test
  void theImageCopiesWhatIsThere() throws IOException {
    List<String> copied =
        Files.readAllLines(FOLDER.resolve("share/Dockerfile")).stream()
            .filter(line -> line.startsWith("COPY "))
            .map(line -> line.split(" ")[1])
            .toList();
    assertThat(copied).contains("bin", "lib", "LICENSE", "licenses");
    // The build adds the license.
    List<String> there = Arrays.asList(FOLDER.toFile().list());
    assertThat(copied).allMatch(name -> name.equals("LICENSE") || there.contains(name));
  }
}
