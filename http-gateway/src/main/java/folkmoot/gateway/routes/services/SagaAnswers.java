package folkmoot.gateway.routes.services;

import folkmoot.gateway.json.JsonWriter;
import folkmoot.protocol.saga.Saga;
import folkmoot.protocol.saga.SagaStep;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Writes sagas as clients see them. */
final class SagaAnswers {
  private SagaAnswers() {}

  /** Writes what the record of a saga has. */
  static JsonWriter summary(Saga saga) {
    return new JsonWriter(400)
        .field("id", saga.id())
        .field("name", saga.header().name())
        .field("state", saga.state().label())
        .field("step", saga.step())
        .field("failures", saga.failures())
        .field("waitsFor", orNull(saga.waitsFor()))
        .field("lastError", orNull(saga.lastError()))
        .field("cause", orNull(saga.cause()))
        .field("createdAt", saga.header().createdMillis())
        .field("deadlineAt", saga.header().deadlineMillis())
        .list("warnings", saga.warnings())
        .objects("notes", saga.notes().stream().map(note -> note(note, saga)).toList());
  }

  /** Adds the names and the results of its steps. */
  static JsonWriter whole(Saga saga, List<SagaStep> steps) {
    JsonWriter body =
        summary(saga)
            .field("stepName", steps.get(saga.step()).name())
            .list("steps", steps.stream().map(SagaStep::name).toList())
            .begin("results");
    for (SagaStep step : steps)
      step.result().ifPresent(json -> body.raw(step.name(), json.getBytes(StandardCharsets.UTF_8)));
    return body.end();
  }

  private static JsonWriter note(Saga.Note note, Saga saga) {
    String byHand = saga.state() == Saga.State.COMPLETED ? "completed" : "done";
    return new JsonWriter(100)
        .field("step", note.step())
        .field("as", note.isDone() ? byHand : "retry")
        .field("note", note.text())
        .field("at", note.atMillis());
  }

  private static String orNull(String text) {
    return text.isEmpty() ? null : text;
  }
}
