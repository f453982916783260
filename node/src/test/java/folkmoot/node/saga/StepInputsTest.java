package folkmoot.node.saga;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.data.JsonValue;
import folkmoot.protocol.saga.SagaStep;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StepInputsTest {
  private static SagaStep.Call callAfter(String id) throws StepInputs.Unusable {
    byte[] results = ("{\"reserve\":{\"id\":" + id + "}}").getBytes(UTF_8);
    SagaStep.Call call =
        new SagaStep.Call(
            "post",
            "POST",
            "/labels/{id}",
            new byte[0],
            new TreeMap<>(Map.of("id", "/reserve/id", "whole", "/reserve")));
    return new StepInputs((JsonValue.Fields) JsonValue.parse(results).orElseThrow())
        .fill(call, false);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "7",
        "-1000000000000000000000",
        "1180591620717411303424",
        "115792089237316195423570985008687907853269984665640564039457584007913129639935"
      })
  void aWholeNumberOfUpTo256BitsIsPassedOnAsItCame(String id) throws Exception {
    SagaStep.Call call = callAfter(id);
    assertThat(call.path()).isEqualTo("/labels/" + id);
    assertThat(call.body())
        .asString(UTF_8)
        .isEqualTo("{\"id\":" + id + ",\"whole\":{\"id\":" + id + "}}");
  }

  @Test
  void aHugeExponentIsNotWrittenOut() throws Exception {
    assertThat(callAfter("1e999999").body()).asString(UTF_8).startsWith("{\"id\":1e+999999,");
  }
}
