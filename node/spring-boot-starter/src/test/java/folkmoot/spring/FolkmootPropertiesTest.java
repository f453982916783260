package folkmoot.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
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

  private static Config given(String key, Object value) throws IOException {
    return read("folkmoot." + key + ": '" + value + "'", Map.of()).node().getConfig("folkmoot");
  }

  /** A new setting that is no text needs a default that shows its type, or a line there. */
  @Test
  void eachSettingTakesTheFormsOfSpringAndOfHocon() throws IOException {
    List<String> texts = new ArrayList<>();
    Map<String, String> ofSpring = new TreeMap<>();
    Map<String, String> ofHocon = new TreeMap<>();
    Map<String, Function<Config, Object>> readers = new TreeMap<>();
    FolkmootProperties.defaults()
        .forEach((key, usual) -> {
          PropertyType type = PropertyType.of(key, usual.unwrapped().toString());
          List<String> forms =
              switch (type) {
                case BOOLEAN -> List.of("YES", "true");
                case INTEGER -> List.of("0x10", "16");
                case DURATION -> List.of("pt1m30s", "90 seconds");
                case SIZE -> List.of("64KB", "64 KiB");
                case PATH -> List.of("file:/a/b", "/a/b");
                case LIST, TEXT -> List.of("off", "off");
              };
          if (type == PropertyType.TEXT) texts.add(key);
          ofSpring.put(key, forms.get(0));
          ofHocon.put(key, forms.get(1));
          readers.put(
              key,
              config ->
                  switch (type) {
                    case DURATION -> config.getDuration(key);
                    case SIZE -> config.getBytes(key);
                    default -> config.getString(key);
                  });
        });

    Config wanted = ConfigFactory.parseMap(ofHocon);
    for (Map<String, String> forms : List.of(ofSpring, ofHocon)) {
      String yaml = "folkmoot: " + new ObjectMapper().writeValueAsString(forms);
      Config read = read(yaml, Map.of()).node().getConfig("folkmoot");
      readers.forEach(
          (key, reader) -> assertThat(reader.apply(read)).as(key).isEqualTo(reader.apply(wanted)));
    }
    assertThat(String.join(" ", texts))
        .isEqualTo(
            "bind-host datacenter gateway.allow-origin gateway.interface gateway.read-quorum"
                + " gateway.write-quorum host log-format node-id region tls.peer-name write-quorum");
  }

  @ParameterizedTest
  @CsvSource({
    "repair.spare-after, PT10M, 600000ms",
    "repair.spare-after, 10m, 10m",
    "repair.spare-after, off, off",
    "raft.batch-delay, 1500US, 1500000ns",
    "raft.batch-delay, 2, 2ms",
    "raft.batch-delay, soon, soon",
    "raft.batch-delay, P999999999999999D, P999999999999999D",
    "crdt.max-bytes, 32MB, 33554432",
    "crdt.max-bytes, 32m, 32m",
    "crdt.max-bytes, 1.5 MiB, 1.5 MiB",
    "crdt.max-bytes, auto, auto",
    "resources.threads, auto, auto",
    "http-port, 99999999999, 99999999999",
    "insecure, off, false",
    "insecure, '', ''",
    "data-dir, folkmoot, folkmoot",
    "participants.pay.max-in-flight, 0x10, 16",
    "participants.pay.headers.timeout, false, false"
  })
  void aValueIsTranslatedOrLeftToTheNode(String key, String value, String wanted)
      throws IOException {
    assertThat(given(key, value).getString(key)).isEqualTo(wanted);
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
          b: {members: "n1,n2", partition-by: key}
          default:
        """;
    assertThat(read(yaml, Map.of()).keyspaces())
        .isEqualTo(
            Map.of(
                "a", Map.of("members", List.of("n1", "n2"), "replicas", 2),
                "b", Map.of("members", List.of("n1", "n2"), "partitionBy", "key"),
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
