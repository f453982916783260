package folkmoot.gateway.routes.entities;

import folkmoot.gateway.json.JsonParts;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.workflow.HistoryEntry;
import folkmoot.workflow.RunInfo;
import folkmoot.workflow.run.Entry;
import folkmoot.workflow.run.Happening;
import folkmoot.workflow.run.Json;
import folkmoot.workflow.run.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/** Writes runs as clients see them. Times are milliseconds since 1970. */
final class RunAnswers {
  private RunAnswers() {}

  /** Writes what a list has of a run. */
  static JsonWriter summary(String id, Run run) {
    return summary(id, run, _ -> Map.of());
  }

  private static JsonWriter summary(
      String id, Run run, Function<Entry, Map<String, byte[]>> attempts) {
    JsonWriter json =
        new JsonWriter(400)
            .field("id", id)
            .field("phase", Run.indexValue(run.phase()))
            .field("startedAt", run.started());
    if (run.phase().hasEnded()) json.field("endedAt", run.ended());
    if (run.cancelled()) json.field("cancelRequested", true);
    if (!run.status().isNull()) json.raw("status", run.status().bytes());
    Run.Problem problem = run.problem();
    if (problem != null)
      json.begin("problem")
          .field("reason", problem.reason())
          .field("path", problem.path())
          .field("text", problem.text())
          .end();
    run.journal().stream()
        .mapToInt(Entry::version)
        .min()
        .ifPresent(oldest -> json.field("oldestVersion", oldest));
    List<JsonWriter> waits = new ArrayList<>();
    for (Entry call : run.journal()) {
      if (!call.waits()) continue;
      JsonWriter wait = call(call);
      attempts.apply(call).forEach(wait::raw);
      waits.add(wait);
    }
    return json.objects("waits", waits);
  }

  /**
   * Writes all of a run but its journal.
   *
   * @param attempts returns further fields of an open call
   */
  static JsonWriter whole(String id, Run run, Function<Entry, Map<String, byte[]>> attempts) {
    JsonWriter json = summary(id, run, attempts).raw("input", run.input().bytes());
    if (run.phase() == RunInfo.Phase.COMPLETED) json.raw("result", run.result().bytes());
    return json.list("signals", run.signals().stream().map(Run.Signal::name).toList());
  }

  static List<JsonWriter> entries(List<Entry> journal) {
    return journal.stream().map(RunAnswers::entry).toList();
  }

  private static JsonWriter call(Entry call) {
    JsonWriter json = new JsonWriter(160).field("path", call.path()).field("call", call.call());
    return call.due() == 0 ? json : json.field("until", call.due());
  }

  private static JsonWriter entry(Entry entry) {
    JsonWriter json =
        call(entry)
            .field("version", entry.version())
            .field("hasEffect", entry.kind().isStep() || entry.kind() == Entry.Kind.LOOP);
    if (entry.end() != null) json.field("end", entry.end().name().toLowerCase(Locale.ROOT));
    if (entry.round() > 0) json.field("round", entry.round());
    return entry.value().isNull() ? json : json.raw("value", entry.value().bytes());
  }

  /** Writes an entry of the history, given the fields of its event. */
  static JsonWriter happening(Map<String, byte[]> event) throws BadRequest {
    Happening told =
        JsonParts.string(event.get("kind")).equals("emitted")
            ? RunCalls.read(event.get("body"), Happening.class)
            : new Happening(
                HistoryEntry.Kind.REPAIRED, "", "", Json.NULL, JsonParts.string(event.get("name")));
    return new JsonWriter(200)
        .raw("number", event.get("number"))
        .raw("at", event.get("at"))
        .field("kind", told.kind().name().toLowerCase(Locale.ROOT))
        .field("path", told.path())
        .field("name", told.name())
        .raw("value", told.value().bytes())
        .field("text", told.text());
  }
}
