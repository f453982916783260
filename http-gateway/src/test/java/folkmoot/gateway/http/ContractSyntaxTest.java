package folkmoot.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/** {@code openapi.yaml} means the same in YAML 1.1, which this parser reads, and in YAML 1.2. */
class ContractSyntaxTest {
  private final Map<Node, Boolean> seen = new IdentityHashMap<>();
  private final List<String> different = new ArrayList<>();

  @Test
  void theContractMeansTheSameInEveryVersionOfYaml() throws IOException {
    look(compose(contract()));
    assertThat(different).isEmpty();
  }

  @Test
  void whatDiffersIsFound() {
    String text =
        "a: &a {b: 1}\nc: {<<: *a, d: yes, e: 010, f: 1:30, g: 1_000, h: 2001-01-01, on: 0b1,"
            + " i: [1, -2.5, true, null, 'yes', text]}";
    look(compose(text));
    assertThat(different)
        .containsExactly("<<", "yes", "010", "1:30", "1_000", "2001-01-01", "on", "0b1");
  }

  /** A key that comes twice is an error in YAML, which many parsers pass over. */
  @Test
  void noKeyComesTwice() throws IOException {
    LoaderOptions options = new LoaderOptions();
    options.setAllowDuplicateKeys(false);
    Map<String, Object> read = new Yaml(new SafeConstructor(options)).load(contract());
    assertThat(read).containsKey("paths");
  }

  private static String contract() throws IOException {
    try (InputStream in = ContractSyntaxTest.class.getResourceAsStream("/openapi.yaml")) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static Node compose(String text) {
    return new Yaml().compose(new StringReader(text));
  }

  private void look(Node node) {
    if (seen.put(node, true) != null) return;
    if (node instanceof MappingNode mapping) {
      for (NodeTuple field : mapping.getValue()) {
        look(field.getKeyNode());
        look(field.getValueNode());
      }
    } else if (node instanceof SequenceNode sequence) {
      sequence.getValue().forEach(this::look);
    } else if (node instanceof ScalarNode scalar && scalar.isPlain()) {
      if (!scalar.getTag().equals(core(scalar.getValue()))) different.add(scalar.getValue());
    }
  }

  /**
   * The type of a plain scalar by YAML 1.2.2 §10.3.2; a decimal with a leading 0 counts as text.
   */
  private static Tag core(String text) {
    if (text.matches("null|Null|NULL|~|")) return Tag.NULL;
    if (text.matches("true|True|TRUE|false|False|FALSE")) return Tag.BOOL;
    if (text.matches("[-+]?(0|[1-9][0-9]*)|0x[0-9a-fA-F]+")) return Tag.INT;
    boolean isFloat = text.matches("[-+]?(\\.[0-9]+|[0-9]+(\\.[0-9]*)?)([eE][-+]?[0-9]+)?");
    return isFloat && !text.matches("[-+]?[0-9]+") ? Tag.FLOAT : Tag.STR;
  }

  /** Generators take 32 bits for an integer that does not say more. */
  @Test
  void eachIntegerSaysItsSize() throws IOException {
    JsonNode contract = new ObjectMapper().valueToTree(new Yaml().load(contract()));
    assertThat(contract.findParents("type"))
        .filteredOn(schema -> schema.get("type").toString().matches("(\\[.*)?\"integer\".*"))
        .hasSizeGreaterThan(100)
        .allMatch(schema -> schema.has("format") || schema.path("maximum").isInt());
    assertThat(
            Stream.of("version", "index", "term", "fencingToken")
                .flatMap(name -> contract.findValues(name).stream()))
        .noneMatch(schema -> schema.path("format").asText().equals("int32"));
  }
}
