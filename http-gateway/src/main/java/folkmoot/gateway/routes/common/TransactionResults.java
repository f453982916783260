package folkmoot.gateway.routes.common;

import folkmoot.gateway.json.JsonWriter;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.data.StepResult;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/** Writes what a transaction came to: for each step an object that is named as the step is. */
final class TransactionResults {
  private TransactionResults() {}

  static JsonWriter written(Transaction asked, ClientReply.Ran ran) {
    List<Step> steps = asked.steps(ran.succeeded());
    List<JsonWriter> results = new ArrayList<>();
    for (int at = 0; at < steps.size(); at++)
      results.add(result(steps.get(at), ran.results().get(at)));
    return new JsonWriter(128)
        .field("succeeded", ran.succeeded())
        .objects("results", results)
        .field("version", ran.version());
  }

  /** Names the limit and the first keys. A replica tells neither the branch nor the step. */
  static String tooLarge(Transaction asked) {
    List<String> keys =
        Stream.concat(asked.then().stream(), asked.otherwise().stream())
            .filter(Transaction.Step.Get.class::isInstance)
            .map(step -> '"' + BadRequest.brief(step.key()) + '"')
            .distinct()
            .toList();
    int named = Math.min(keys.size(), 3);
    return "The values that a transaction reads may have "
        + asked.mostResultBytes()
        + " bytes together (gateway.max-txn-result-bytes), and this one gets "
        + String.join(", ", keys.subList(0, named))
        + (named < keys.size() ? " and " + (keys.size() - named) + " more keys" : "");
  }

  /** Writes what a batch across partitions came to. */
  static JsonWriter ofBatch(Collection<String> keys, ClientReply.Ran ran) {
    JsonWriter versions = new JsonWriter(32 * keys.size());
    Iterator<StepResult> results = ran.results().iterator();
    for (String key : keys) versions.field(key, results.next().version());
    return new JsonWriter(60)
        .field("success", true)
        .field("count", keys.size())
        .field("version", 0)
        .raw("versions", versions.toBytes());
  }

  private static JsonWriter result(Step step, StepResult result) {
    JsonWriter writer = new JsonWriter(80 + result.value().length);
    return switch (step) {
      case Step.Extend _ -> {
        writer.begin("extend").field("key", step.key()).field("found", result.found());
        if (result.found()) writer.field("version", result.version());
        yield writer.end();
      }
      case Step.Increment _ ->
          writer
              .begin("increment")
              .field("key", step.key())
              .raw("value", result.value())
              .field("version", result.version())
              .end();
      case Step.Put _, Step.PutFor _ ->
          writer.begin("put").field("key", step.key()).field("version", result.version()).end();
      case Step.Delete _ ->
          writer.begin("delete").field("key", step.key()).field("found", result.found()).end();
      case Step.Get _, Step.Append _, Step.Marker _ -> {
        writer.begin("get").field("key", step.key()).field("found", result.found());
        if (result.found()) writer.raw("value", result.value()).field("version", result.version());
        yield writer.end();
      }
    };
  }
}
