package folkmoot.node.saga;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.gateway.json.InvalidJson;
import folkmoot.gateway.json.JsonParts;
import folkmoot.gateway.json.JsonReader;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.outgoing.PathRule;
import folkmoot.protocol.call.CallResult;
import folkmoot.protocol.data.JsonPointer;
import folkmoot.protocol.data.JsonValue;
import folkmoot.protocol.saga.SagaStep;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Puts the results of steps into the path and the body of a call.
 *
 * @param results by the names of their steps
 */
record StepInputs(JsonValue.Fields results) {
  /** An input has no value that fits its place. */
  static final class Unusable extends Exception {
    private static final long serialVersionUID = 1;

    Unusable(String input, String pointer, String problem) {
      super("the input " + input + " (" + pointer + ") " + problem, null, false, false);
    }
  }

  static StepInputs of(List<SagaStep> steps) {
    SortedMap<String, JsonValue> results = new TreeMap<>();
    for (SagaStep step : steps)
      step.result()
          .flatMap(json -> JsonValue.parse(json.getBytes(UTF_8)))
          .ifPresent(result -> results.put(step.name(), result));
    return new StepInputs(new JsonValue.Fields(results));
  }

  /** Returns the answer as a result, if it is JSON. No body stands for null. */
  static Optional<String> resultOf(CallResult.Succeeded success) {
    return success
        .answer()
        .map(body -> body.replaceFirst("^\uFEFF", "").strip())
        .map(body -> body.isEmpty() ? "null" : body)
        .filter(body -> isJson(body.getBytes(UTF_8)));
  }

  private static boolean isJson(byte[] text) {
    try {
      JsonReader.requireValue(text, 100);
      return true;
    } catch (InvalidJson invalid) {
      return false;
    }
  }

  /**
   * Returns a call with its inputs.
   *
   * @param isCompensation if so, the values of a step without a result are null in the body, since
   *     its action may never have answered
   */
  SagaStep.Call fill(SagaStep.Call call, boolean isCompensation) throws Unusable {
    if (call.inputs().isEmpty()) return call;
    String path = call.path();
    JsonWriter body = new JsonWriter(call.body().length + 200);
    if (call.body().length > 0) JsonParts.fields(call.body()).forEach(body::raw);
    for (Map.Entry<String, String> input : call.inputs().entrySet()) {
      String place = "{" + input.getKey() + "}";
      Optional<JsonValue> value = JsonPointer.parse(input.getValue()).orElseThrow().find(results);
      boolean mayBeNull =
          isCompensation && !hasResultFor(input.getValue()) && !path.contains(place);
      if (value.isEmpty() && !mayBeNull)
        throw new Unusable(input.getKey(), input.getValue(), "has no value");
      if (path.contains(place))
        path =
            path.replace(
                place,
                value
                    .flatMap(PathRule::segment)
                    .orElseThrow(() ->
                        new Unusable(
                            input.getKey(), input.getValue(), "cannot be a segment of a path")));
      body.raw(input.getKey(), value.orElse(JsonValue.Null.NULL).plainText().getBytes(UTF_8));
    }
    Optional<String> objection = PathRule.objection(path);
    if (objection.isPresent())
      throw new Unusable(
          call.inputs().firstKey(),
          call.inputs().get(call.inputs().firstKey()),
          "gives no valid path: " + objection.get());
    return new SagaStep.Call(call.participant(), call.method(), path, body.toBytes());
  }

  private boolean hasResultFor(String pointer) {
    return results.values().containsKey(JsonPointer.parse(pointer).orElseThrow().segments().get(0));
  }

  /** Tells whether an action has all the results that it needs, and cannot be sent with them. */
  boolean wasNeverSent(SagaStep.Call action) {
    try {
      fill(action, false);
      return false;
    } catch (Unusable unusable) {
      return action.inputs().values().stream().allMatch(this::hasResultFor);
    }
  }
}
