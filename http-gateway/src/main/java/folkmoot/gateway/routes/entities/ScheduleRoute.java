package folkmoot.gateway.routes.entities;

import folkmoot.gateway.json.JsonParts;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.PercentDecoding;
import folkmoot.gateway.routes.common.Route;
import folkmoot.protocol.entity.EntityId;
import folkmoot.workflow.run.RunCommand;
import folkmoot.workflow.run.Schedule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Sets, shows and removes the schedules of workflows. */
record ScheduleRoute(RunCalls calls) {
  /** Takes the segments of the path after {@code /schedules/}, still percent-encoded. */
  CompletionStage<HttpResponse> serve(Body body, String[] segments) throws BadRequest {
    if (calls.request().route() == Route.SCHEDULES) return list();
    EntityId schedule = EntityRoute.entity(Schedule.TYPE_NAME, PercentDecoding.decode(segments[0]));
    calls.query();
    return switch (calls.request().method()) {
      case "PUT" -> set(schedule, calls.fields(body, "cron", "zone", "type"));
      case "DELETE" -> calls.command(schedule, Schedule.RemoveSchedule.class, new JsonWriter(2));
      default ->
          calls.onSuccess(
              calls.ask("GET", Route.ENTITY, RunCalls.path(schedule), Map.of()),
              found -> show(schedule, found));
    };
  }

  private CompletionStage<HttpResponse> set(EntityId schedule, Map<String, byte[]> fields)
      throws BadRequest {
    String type = calls.workflowType(RunCalls.text(fields, "type"));
    // Its runs would wait for ever.
    if (!calls.shared().behind().entityTypes().get().containsKey(type))
      throw new BadRequest(404, "No node has the workflow type " + type, RunCalls.UNKNOWN_TYPE);
    JsonWriter command =
        new JsonWriter(200)
            .field("cron", RunCalls.text(fields, "cron"))
            .field("zone", RunCalls.text(fields, "zone"))
            .field("type", type);
    // Only the code of the type knows whether it takes an instant.
    return calls.command(
        EntityRoute.entity(type, schedule.id()),
        RunCommand.CheckSchedule.class,
        new JsonWriter(2),
        _ -> calls.command(schedule, Schedule.SetSchedule.class, command));
  }

  private CompletionStage<HttpResponse> show(EntityId schedule, HttpResponse found)
      throws BadRequest {
    Optional<JsonWriter> json = written(schedule.id(), RunCalls.fieldsOf(found));
    return json.isPresent()
        ? calls.answer(found, json.get())
        : CompletableFuture.completedFuture(calls.absent(found));
  }

  private CompletionStage<HttpResponse> list() throws BadRequest {
    return calls.onSuccess(
        calls.ask(
            "GET", Route.ENTITIES, Schedule.TYPE_NAME, calls.query("limit", "cursor").values()),
        listed -> {
          Map<String, byte[]> page = RunCalls.fieldsOf(listed);
          List<JsonWriter> schedules = new ArrayList<>();
          for (byte[] item : JsonParts.items(page.get("entities"))) {
            Map<String, byte[]> entity = JsonParts.fields(item);
            written(JsonParts.string(entity.get("id")), entity).ifPresent(schedules::add);
          }
          return calls.answer(
              listed,
              new JsonWriter(1024)
                  .objects("schedules", schedules)
                  .raw("cursor", page.get("cursor")));
        });
  }

  private static Optional<JsonWriter> written(String name, Map<String, byte[]> entity)
      throws BadRequest {
    return RunCalls.read(entity.get("state"), Schedule.class)
        .info(name)
        .map(info -> {
          JsonWriter json =
              new JsonWriter(200)
                  .field("name", name)
                  .field("cron", info.cron())
                  .field("zone", info.zone().getId())
                  .field("type", info.type())
                  .field("next", info.next().toEpochMilli());
          return info.running().map(id -> json.field("running", id)).orElse(json);
        });
  }
}
