package folkmoot.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.ConfigValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * The metadata for editors has all properties. Those of the starter are written by hand, and {@code
 * -Dfolkmoot.docs=write} writes those of the node from {@code reference.conf}.
 */
class MetadataTest {
  private static final Path FILE =
      Path.of("src/main/resources/META-INF/spring-configuration-metadata.json");
  private static final ObjectMapper JSON = new ObjectMapper();

  @Test
  void theFileHasEveryProperty() throws IOException {
    JsonNode listed = JSON.readTree(FILE.toFile()).get("properties");
    List<JsonNode> wanted = new ArrayList<>();
    for (JsonNode property : listed) if (isByHand(property)) wanted.add(property);
    assertThat(wanted)
        .hasSize(FolkmootProperties.OWN.size() + FolkmootProperties.BLOCKS.size() + 1);
    FolkmootProperties.defaults().forEach((key, value) -> wanted.add(describe(key, value)));
    String text =
        wanted.stream()
            .map(JsonNode::toString)
            .collect(Collectors.joining(",\n  ", "{\"properties\": [\n  ", "\n]}\n"));
    if (System.getProperty("folkmoot.docs", "").equals("write")) Files.writeString(FILE, text);
    assertThat(FILE).as("run this test with -Dfolkmoot.docs=write").hasContent(text);
  }

  private static boolean isByHand(JsonNode property) {
    String name = property.get("name").asText();
    String key = name.substring(FolkmootProperties.PREFIX.length());
    return name.equals("management.health.folkmoot.enabled")
        || FolkmootProperties.OWN.contains(key)
        || FolkmootProperties.BLOCKS.contains(key);
  }

  private static JsonNode describe(String key, ConfigValue setting) {
    Object value = setting.unwrapped();
    String type = value instanceof Boolean ? "java.lang.Boolean" : "java.lang.String";
    String comment = String.join("", setting.origin().comments()).strip();
    assertThat(comment).as("the comment of %s", key).isNotEmpty();
    ObjectNode property =
        JSON.createObjectNode()
            .put("name", FolkmootProperties.PREFIX + key)
            .put(
                "type",
                FolkmootProperties.LISTS.contains(key) ? "java.util.List<java.lang.String>" : type)
            .put(
                "description",
                key.equals("data-dir")
                    ? "Folder for the data of the embedded node. It has no default."
                    : comment.replaceAll("\\[([^]]+)]\\([^)]+\\)", "$1"));
    return value.equals("") ? property : property.set("defaultValue", JSON.valueToTree(value));
  }
}
