package folkmoot.gateway.routes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.TestSettings;
import folkmoot.gateway.json.InvalidJson;
import folkmoot.gateway.json.JsonReader;
import folkmoot.gateway.routes.admin.DiskBody;
import folkmoot.gateway.routes.admin.FaultBody;
import folkmoot.gateway.routes.admin.KeyspaceBody;
import folkmoot.gateway.routes.admin.NodeBody;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.ContentForm;
import folkmoot.gateway.routes.crdt.OpsBody;
import folkmoot.gateway.routes.data.BatchBody;
import folkmoot.gateway.routes.data.TransactionBody;
import folkmoot.protocol.data.JsonValue;
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.engine.raft.RaftStrategy;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Fuzz target: the two JSON parsers agree, and the parsers of request bodies refuse with a 4xx. */
class JsonFuzzTest {
  private static final int DEPTH = 512;
  private static final GatewaySettings.Limits LIMITS = TestSettings.with().limits();
  private static final EngineTypes TYPES = new EngineTypes(List.of(RaftStrategy.values()));

  private interface BodyParser {
    Object parse(byte[] text) throws BadRequest;
  }

  private static final List<BodyParser> BODIES =
      List.of(
          text -> BatchBody.parse(text, LIMITS),
          text -> TransactionBody.parse(text, LIMITS),
          text -> OpsBody.parse(text, DEPTH),
          text -> KeyspaceBody.parse(text, DEPTH, TYPES),
          text -> FaultBody.parse(text, DEPTH),
          text -> NodeBody.parse(text, DEPTH),
          text -> DiskBody.parse(text, DEPTH));

  static List<byte[]> seeds() {
    return Stream.of(
            "{\"a\":[1,-0.5e+3,true,null],\"\\u00e4\\ud83d\\ude00\":\"ü\\n\"}",
            "{\"if\":[{\"key\":\"a\",\"version\":1}],\"then\":[{\"put\":\"a\",\"value\":1}]}",
            "{\"type\":\"or_set\",\"ops\":[{\"add\":1},{\"remove\":\"b\"}]}",
            "{\"strategy\":\"raft\",\"replicas\":3,\"partitions\":2,\"w\":\"all\"}",
            "{\"kind\":\"delay\",\"from\":\"node-1\",\"to\":\"node-2\",\"ms\":5}",
            "{\"address\":\"127.0.0.1:1\",\"diskId\":\"d\"}")
        .flatMap(text -> Stream.of(text.getBytes(UTF_8), text.getBytes(StandardCharsets.UTF_16)))
        .toList();
  }

  static boolean read(byte[] input) {
    byte[] text;
    try {
      ContentForm form = new ContentForm(Optional.empty(), Optional.empty(), false);
      text = ((Body.Whole) form.plain(new Body.Whole(input))).bytes();
    } catch (BadRequest refused) {
      return false;
    }
    for (BodyParser body : BODIES) {
      try {
        assertThat(body.parse(text)).isNotNull();
      } catch (BadRequest refused) {
        assertThat(refused.status()).isBetween(400, 499);
      }
    }
    Optional<JsonValue> value = JsonValue.parse(text);
    try {
      JsonReader.requireValue(text, DEPTH);
    } catch (InvalidJson refused) {
      // Only JsonReader refuses malformed UTF-8.
      if (Arrays.equals(new String(text, UTF_8).getBytes(UTF_8), text)) assertThat(value).isEmpty();
      return false;
    }
    assertThat(JsonValue.parse(value.orElseThrow().text().getBytes(UTF_8))).isEqualTo(value);
    return true;
  }

  @Test
  void theSeedsAreValid() throws Exception {
    for (byte[] seed : seeds()) assertThat(read(seed)).as(new String(seed, UTF_8)).isTrue();
  }
}
