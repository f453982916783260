package folkmoot.gateway.routes.entities;

import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.json.JsonParts;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.Continuation;
import folkmoot.gateway.routes.common.PercentDecoding;
import folkmoot.gateway.routes.common.Route;
import folkmoot.gateway.routes.common.ServiceQuery;
import folkmoot.gateway.routes.services.KeyPoller;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.OfferedCode;
import folkmoot.workflow.RunInfo;
import folkmoot.workflow.run.Run;
import folkmoot.workflow.run.RunCommand;
import folkmoot.workflow.run.RunRefusal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Starts, signals, shows and repairs the runs of workflows. */
record RunRoute(RunCalls calls, KeyPoller poller) {
  /** A waiting step shows these fields of its open call. */
  private static final Set<String> OF_ATTEMPTS =
      Set.of("attempts", "lastError", "nextAttempt", "waitsFor", "input");

  private static final List<String> PHASES =
      Stream.of(RunInfo.Phase.values()).map(Run::indexValue).toList();

  /** Takes the segments of the path after {@code /workflows/}, still percent-encoded. */
  CompletionStage<HttpResponse> serve(Body body, String[] segments) throws BadRequest {
    Route route = calls.request().route();
    if (route == Route.WORKFLOW_TYPES) return types();
    String type = calls.workflowType(PercentDecoding.decode(segments[0]));
    if (route == Route.RUNS) return list(type);
    EntityId run = EntityRoute.entity(type, PercentDecoding.decode(segments[1]));
    if (route == Route.RUN) return calls.request().writes() ? start(run, body) : show(run);
    if (route == Route.RUN_HISTORY) return history(run);
    calls.query("remember");
    return switch (route) {
      case RUN_SIGNAL ->
          calls.command(
              run,
              RunCommand.SignalRun.class,
              new JsonWriter(200)
                  .field("name", PercentDecoding.decode(segments[3]))
                  .raw("value", calls.json(body, "Signal", "{}")));
      case RUN_CANCEL -> calls.command(run, RunCommand.CancelRun.class, new JsonWriter(2));
      case RUN_TERMINATE -> calls.command(run, RunCommand.TerminateRun.class, new JsonWriter(2));
      case RUN_RETRY ->
          calls.command(
              run, RunCommand.RetryRun.class, new JsonWriter(2), taken -> hurry(run, taken));
      case RUN_REWIND -> rewind(run, calls.fields(body, "to", "dryRun"));
      case RUN_RESOLVE -> resolve(run, calls.fields(body, "path", "result", "rejected"));
      default -> throw new IllegalStateException("no case for the route " + route);
    };
  }

  private CompletionStage<HttpResponse> types() throws BadRequest {
    calls.query();
    List<JsonWriter> types = new ArrayList<>();
    calls
        .shared()
        .behind()
        .entityTypes()
        .get()
        .forEach((name, byNode) -> {
          if (RunCalls.isWorkflow(byNode.values()))
            types.add(
                new JsonWriter(80)
                    .field("name", name)
                    .numbers(
                        "versions",
                        byNode.values().stream()
                            .map(OfferedCode::version)
                            .distinct()
                            .sorted()
                            .toList()));
        });
    return CompletableFuture.completedFuture(
        calls
            .shared()
            .responses()
            .json(calls.request(), 200, new JsonWriter(256).objects("types", types)));
  }

  private CompletionStage<HttpResponse> list(String type) throws BadRequest {
    Map<String, String> parameters =
        new TreeMap<>(
            calls
                .query(
                    "phase", "index", "value", "prefix", "from", "to", "reverse", "limit", "cursor")
                .values());
    String phase = parameters.remove("phase");
    if (phase != null && !PHASES.contains(phase.toLowerCase(Locale.ROOT)))
      throw BadRequest.unknown("phase", "invalid_parameter", PHASES);
    if (phase != null && (parameters.containsKey("index") || parameters.containsKey("value")))
      throw BadRequest.bad("Either phase or index: a list goes by one index", "invalid_parameter");
    if (phase != null)
      parameters.putAll(Map.of("index", Run.PHASE_INDEX, "value", phase.toLowerCase(Locale.ROOT)));
    return calls.onSuccess(
        calls.ask("GET", Route.ENTITIES, type, parameters),
        listed -> {
          Map<String, byte[]> page = RunCalls.fieldsOf(listed);
          List<JsonWriter> runs = new ArrayList<>();
          for (byte[] item : JsonParts.items(page.get("entities"))) {
            Map<String, byte[]> entity = JsonParts.fields(item);
            runs.add(RunAnswers.summary(JsonParts.string(entity.get("id")), runOf(entity)));
          }
          return calls.answer(
              listed, new JsonWriter(1024).objects("runs", runs).raw("cursor", page.get("cursor")));
        });
  }

  private static Run runOf(Map<String, byte[]> entity) throws BadRequest {
    Run run = RunCalls.read(entity.get("state"), Run.class);
    if (run.phase() == null)
      throw new BadRequest(404, "These entities are no runs of a workflow", RunCalls.UNKNOWN_TYPE);
    return run;
  }

  private Duration allowWait(ServiceQuery query) throws BadRequest {
    Duration wait = Duration.ofMillis(query.number("waitMs", 0, KeyPoller.MAX_WAIT_MILLIS, 0));
    calls.request().deadline().allow(query.timeout(calls.shared().settings().waits()).plus(wait));
    return wait;
  }

  private CompletionStage<HttpResponse> start(EntityId run, Body body) throws BadRequest {
    Duration wait = allowWait(calls.query("waitMs", "remember"));
    JsonWriter start = new JsonWriter(200).raw("input", calls.json(body, "Input", "null"));
    // If no place is free to wait, the run has still begun, and the client must learn that.
    return calls.command(
        run,
        RunCommand.StartRun.class,
        start,
        _ ->
            shown(
                run,
                (wait.isZero()
                        ? Optional.<CompletionStage<HttpResponse>>empty()
                        : awaitEnd(run, wait))
                    .orElseGet(() -> read(run)),
                false));
  }

  private CompletionStage<HttpResponse> show(EntityId run) throws BadRequest {
    ServiceQuery query = calls.query("waitMs", "details");
    Duration wait = allowWait(query);
    CompletionStage<HttpResponse> last =
        read(run)
            .thenCompose(first ->
                wait.isZero() || isAtRest(first)
                    ? CompletableFuture.completedFuture(first)
                    : awaitEnd(run, wait)
                        .orElseGet(() ->
                            CompletableFuture.completedFuture(
                                calls
                                    .shared()
                                    .answers()
                                    .busy(calls.request(), "waiting_requests", 1))));
    return shown(run, last, query.flag("details", false));
  }

  private CompletionStage<HttpResponse> read(EntityId run) {
    return calls.ask("GET", Route.ENTITY, RunCalls.path(run), Map.of());
  }

  private Optional<CompletionStage<HttpResponse>> awaitEnd(EntityId run, Duration wait) {
    RequestOptions options = RequestOptions.of(calls.shared().settings().waits().leaderWait());
    Supplier<CompletionStage<Optional<HttpResponse>>> look =
        () ->
            calls
                .seemsToRun(run, options)
                .thenCompose(runs ->
                    runs
                        ? CompletableFuture.completedFuture(Optional.empty())
                        : read(run).thenApply(Optional::of));
    return poller
        .repeat(calls.request(), wait, look, found -> found.filter(RunRoute::isAtRest).isPresent())
        .map(last ->
            last.thenCompose(found ->
                found.isPresent() ? CompletableFuture.completedFuture(found.get()) : read(run)));
  }

  /** Tells whether a read has failed, or its run has ended or is stuck. */
  private static boolean isAtRest(HttpResponse read) {
    try {
      return !read.status().isSuccess()
          || runOf(RunCalls.fieldsOf(read)).phase() != RunInfo.Phase.RUNNING;
    } catch (BadRequest noRun) {
      return true;
    }
  }

  private CompletionStage<HttpResponse> shown(
      EntityId id, CompletionStage<HttpResponse> read, boolean hasDetails) {
    return calls.onSuccess(
        read,
        found -> {
          Run run = runOf(RunCalls.fieldsOf(found));
          if (!hasDetails)
            return calls.answer(found, RunAnswers.whole(id.id(), run, _ -> Map.of()));
          return withActivities(
              id,
              byName -> {
                JsonWriter json =
                    RunAnswers.whole(
                        id.id(),
                        run,
                        call -> {
                          Map<String, byte[]> fields =
                              new TreeMap<>(
                                  byName.getOrDefault(
                                      call.key(run.origin()).shortName(), Map.of()));
                          fields.keySet().retainAll(OF_ATTEMPTS);
                          return fields;
                        });
                return calls.answer(
                    found, json.objects("journal", RunAnswers.entries(run.journal())));
              });
        });
  }

  /** Goes on with the open activities of a run, by their names. */
  private CompletionStage<HttpResponse> withActivities(
      EntityId run, Continuation<Map<String, Map<String, byte[]>>> then) {
    return calls.onSuccess(
        calls.ask("GET", Route.CALLS, "", Map.of("type", run.type(), "entity", run.id())),
        listed -> {
          Map<String, Map<String, byte[]>> byName = new TreeMap<>();
          for (byte[] item : JsonParts.items(RunCalls.fieldsOf(listed).get("calls"))) {
            Map<String, byte[]> call = JsonParts.fields(item);
            if (call.containsKey("name")) byName.put(JsonParts.string(call.get("name")), call);
          }
          return then.apply(byName);
        });
  }

  /** Begins the next attempts of the activities that have failed. One that has ended needs none. */
  private CompletionStage<HttpResponse> hurry(EntityId run, HttpResponse taken) {
    return withActivities(
        run,
        byName ->
            QueueRequest.all(
                    byName.values().stream()
                        .filter(call -> call.containsKey("lastError"))
                        .map(call ->
                            calls.ask(
                                "POST",
                                Route.CALL_RETRY,
                                JsonParts.string(call.get("id")),
                                Map.of()))
                        .toList())
                .thenCompose(_ -> calls.answer(taken, new JsonWriter(20).field("success", true))));
  }

  private CompletionStage<HttpResponse> history(EntityId run) throws BadRequest {
    return calls.onSuccess(
        calls.ask(
            "GET", Route.ENTITY_EVENTS, RunCalls.path(run), calls.query("after", "limit").values()),
        read -> {
          Map<String, byte[]> page = RunCalls.fieldsOf(read);
          List<JsonWriter> history = new ArrayList<>();
          for (byte[] event : JsonParts.items(page.get("events")))
            history.add(RunAnswers.happening(JsonParts.fields(event)));
          return calls.answer(
              read, new JsonWriter(1024).objects("history", history).raw("more", page.get("more")));
        });
  }

  private CompletionStage<HttpResponse> rewind(EntityId run, Map<String, byte[]> fields)
      throws BadRequest {
    String path = RunCalls.text(fields, "to");
    boolean isDryRun = RunCalls.flag(fields, "dryRun");
    return calls.onSuccess(
        read(run),
        found -> {
          JsonWriter dropped = dropped(runOf(RunCalls.fieldsOf(found)), path);
          return isDryRun
              ? calls.answer(found, dropped)
              : calls.command(
                  run,
                  RunCommand.RewindRun.class,
                  new JsonWriter(80).field("path", path),
                  taken -> calls.answer(taken, dropped));
        });
  }

  private static JsonWriter dropped(Run run, String path) throws BadRequest {
    try {
      return new JsonWriter(256).objects("dropped", RunAnswers.entries(run.from(path)));
    } catch (RunRefusal refusal) {
      throw new BadRequest(
          refusal.reason().status(), refusal.getMessage(), refusal.reason().code());
    }
  }

  private CompletionStage<HttpResponse> resolve(EntityId run, Map<String, byte[]> fields)
      throws BadRequest {
    boolean isRejected = RunCalls.flag(fields, "rejected");
    if (isRejected == fields.containsKey("result"))
      throw BadRequest.bad(
          "The body needs either a result, which may be null, or \"rejected\":true",
          "invalid_body");
    JsonWriter command =
        new JsonWriter(200)
            .field("path", RunCalls.text(fields, "path"))
            .field("rejected", isRejected);
    return calls.command(
        run,
        RunCommand.ResolveStep.class,
        isRejected ? command : command.raw("result", fields.get("result")));
  }
}
