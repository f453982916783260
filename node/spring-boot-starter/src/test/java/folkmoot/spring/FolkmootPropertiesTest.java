package folkmoot.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.ByteArrayResource;

class FolkmootPropertiesTest {
  private static FolkmootProperties read(String yaml, Map<String, Object> variables)
      throws IOException {
    StandardEnvironment environment = new StandardEnvironment();
    String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
    var sources = environment.getPropertySources();
    sources.replace(name, new SystemEnvironmentPropertySource(name, variables));
    new YamlPropertySourceLoader()
        .load("application.yaml", new ByteArrayResource(yaml.getBytes(UTF_8)))
        .forEach(sources::addLast);
    ConfigurationPropertySources.attach(environment);
    return new FolkmootProperties(environment);
  }

  private static Map<String, Object> flat(Config config) {
    Map<String, Object> all = new TreeMap<>();
    config
        .getConfig("folkmoot")
        .entrySet()
        .forEach(each -> all.put(each.getKey(), each.getValue().unwrapped()));
    return all;
  }

  @Test
  void theNodeGetsItsSettingsAsSpringUsersWriteThem() throws IOException {
    String yaml =
        """
        secret: Bearer x
        folkmoot:
          nodeId: n1
          peers: ["a:1", "b:2"]
          raft.heartbeat-interval: PT0.1S
          scrub.interval: off
          monitor.enabled: false
          timeout: 3s
          participants.Pay_1:
            url: http://pay
            maxInFlight: 3
            timeout: PT1M
            headers.Authorization: ${secret}
        """;
    assertThat(flat(read(yaml, Map.of()).node()))
        .isEqualTo(
            Map.of(
                "node-id", "n1",
                "peers", "a:1,b:2",
                "raft.heartbeat-interval", "100ms",
                "scrub.interval", "off",
                "monitor.enabled", "false",
                "participants.Pay_1.url", "http://pay",
                "participants.Pay_1.max-in-flight", "3",
                "participants.Pay_1.timeout", "60000ms",
                "participants.Pay_1.headers.Authorization", "Bearer x"));
  }

  @Test
  void variablesWinUnlessKubernetesHasSetThemForAService() throws IOException {
    String yaml =
        """
        folkmoot:
          http-port: 4001
          node-id: n1
          peers: ["a:1", "b:2"]
          participants.pay: {url: "http://old", headers.Authorization: old}
          keyspaces.my-shop: {content: entities, partitions: 4}
        """;
    Map<String, Object> variables =
        Map.of(
            "FOLKMOOT_PORT", "tcp://10.0.0.1:4000",
            "FOLKMOOT_HTTP_PORT", "tcp://10.0.0.1:4000",
            "FOLKMOOT_SERVICE_HOST", "10.0.0.1",
            "FOLKMOOT_NODE_ID", "n2",
            "FOLKMOOT_DATADIR", "/data",
            "FOLKMOOT_PEERS", "c:3",
            "FOLKMOOT_KEYSPACES_MYSHOP_PARTITIONS", "8",
            "FOLKMOOT_PARTICIPANTS_PAY_URL", "http://new",
            "FOLKMOOT_PARTICIPANTS_PAY_HEADERS_AUTHORIZATION", "new");
    FolkmootProperties properties = read(yaml, variables);
    assertThat(flat(properties.node()))
        .isEqualTo(
            Map.of(
                "http-port", "4001",
                "node-id", "n2",
                "data-dir", "/data",
                "peers", "c:3",
                "participants.pay.url", "http://new",
                "participants.pay.headers.authorization", "new"));
    assertThat(properties.keyspaces())
        .isEqualTo(Map.of("my-shop", Map.of("content", "entities", "partitions", 8)));
  }

  @Test
  void keyspacesHaveNumbersAndListsOrNoSettings() throws IOException {
    String yaml =
        """
        folkmoot.keyspaces:
          a: {members: [n1, n2], replicas: 2}
          b: {members: "n1,n2", w: all}
          default:
        """;
    assertThat(read(yaml, Map.of()).keyspaces())
        .isEqualTo(
            Map.of(
                "a", Map.of("members", List.of("n1", "n2"), "replicas", 2),
                "b", Map.of("members", List.of("n1", "n2"), "w", "all"),
                "default", Map.of()));
  }

  @ParameterizedTest
  @CsvSource({
    "folkmoot.data-dri: x, folkmoot.data-dri",
    "folkmoot.raft.hartbeat-interval: 1s, folkmoot.raft.hartbeat-interval",
    "folkmoot.keyspace.shop.content: keys, folkmoot.keyspace.shop.content",
    "folkmoot.host: [a], folkmoot.host[0]",
    "folkmoot.raft: fast, folkmoot.raft"
  })
  void aMisspelledPropertyIsRefusedByName(String yaml, String name) {
    assertThatThrownBy(() -> read(yaml, Map.of()))
        .hasMessageStartingWith("Folkmoot has no such property: " + name + " (");
  }
}
