package folkmoot.gateway.routes.entities;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.entity.json.TypeJson;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.json.JsonParts;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.Continuation;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.gateway.routes.common.Route;
import folkmoot.gateway.routes.common.RouteDependencies;
import folkmoot.gateway.routes.common.ServiceQuery;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.EntityRefusals;
import folkmoot.protocol.entity.OfferedCode;
import folkmoot.protocol.entity.Repairs;
import folkmoot.protocol.entity.Stored;
import folkmoot.protocol.entity.StoredEntity;
import folkmoot.workflow.run.Run;
import folkmoot.workflow.run.RunCommand;
import folkmoot.workflow.run.RunRefusal;
import folkmoot.workflow.run.RunValues;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Serves one request about runs or schedules by the routes of the entities that they are. So their
 * rights, pauses, pins and traces are the same.
 */
record RunCalls(RouteDependencies shared, EntityRoute entities, RequestInfo request) {
  static final String UNKNOWN_TYPE = "workflow_type_not_found";

  ServiceQuery query(String... allowed) throws BadRequest {
    ServiceQuery query = new ServiceQuery(request.target().parameters());
    query.allow(allowed);
    return query;
  }

  static boolean isWorkflow(Collection<OfferedCode> offered) {
    return offered.stream().anyMatch(code -> code.indexes().contains(Run.PHASE_INDEX));
  }

  /**
   * Refuses the name of a type of plain entities. The runs of a type that no node has are still
   * read.
   */
  String workflowType(String name) throws BadRequest {
    var offered = shared.behind().entityTypes().get().get(EntityRoute.type(name));
    if (offered != null
        && offered.values().stream().anyMatch(code -> code.details().isPresent())
        && !isWorkflow(offered.values()))
      throw new BadRequest(
          404, name + " is a type of entities, and not of workflows", UNKNOWN_TYPE);
    return name;
  }

  /** Returns a body that is one JSON value, or else the given text if it is empty. */
  byte[] json(Body body, String what, String ifEmpty) throws BadRequest {
    byte[] sent = body.bytes(RunValues.MOST_BYTES, what);
    byte[] json = sent.length == 0 ? ifEmpty.getBytes(UTF_8) : sent;
    EntityRoute.requireJson(json, shared.settings().limits());
    return json;
  }

  /** Returns the JSON of the fields of a body, which may have only these. */
  Map<String, byte[]> fields(Body body, String... allowed) throws BadRequest {
    byte[] json = json(body, "Body", "{}");
    if (!new String(json, UTF_8).strip().startsWith("{"))
      throw BadRequest.bad("The body must be a JSON object", "invalid_body");
    Map<String, byte[]> fields = JsonParts.fields(json);
    for (String name : fields.keySet())
      if (!List.of(allowed).contains(name))
        throw BadRequest.unknown(
            "field " + BadRequest.quoted(name), "invalid_body", List.of(allowed));
    return fields;
  }

  static String text(Map<String, byte[]> fields, String name) throws BadRequest {
    byte[] json = fields.get(name);
    if (json == null || json[0] != '"')
      throw BadRequest.bad("The body needs the text " + name, "invalid_body");
    return JsonParts.string(json);
  }

  static boolean flag(Map<String, byte[]> fields, String name) throws BadRequest {
    String json = new String(fields.getOrDefault(name, "false".getBytes(UTF_8)), UTF_8);
    if (!json.matches("true|false"))
      throw BadRequest.bad(name + " must be true or false", "invalid_body");
    return json.equals("true");
  }

  /** Sends a command under the idempotency key of the request, and goes on if it is taken. */
  CompletionStage<HttpResponse> command(
      EntityId to, Class<?> command, JsonWriter json, Continuation<HttpResponse> then)
      throws BadRequest {
    String name = command.getSimpleName();
    return onSuccess(
        entities.submit(
            request,
            new ServiceQuery(request.target().parameters()),
            to,
            RunCommand.Inner.class.isAssignableFrom(command) ? Repairs.send(name) : name,
            json.toBytes()),
        then);
  }

  CompletionStage<HttpResponse> command(EntityId to, Class<?> command, JsonWriter json)
      throws BadRequest {
    return command(
        to, command, json, taken -> answer(taken, new JsonWriter(20).field("success", true)));
  }

  /**
   * Asks a route of entities, within the timeout of this request.
   *
   * @param rest of its path, percent-encoded
   */
  CompletionStage<HttpResponse> ask(
      String method, Route route, String rest, Map<String, String> parameters) {
    RequestInfo step =
        request.step(
            method,
            route,
            parameters.entrySet().stream()
                .map(each -> each.getKey() + "=" + escaped(each.getValue()))
                .collect(Collectors.joining("&")));
    Continuation<RequestInfo> serving =
        same -> entities.serve(same, new Body.Whole(new byte[0]), rest);
    return serving.respond(step, request, shared.responses());
  }

  /** Asks the nearest copy, which costs little. It may lag, so this is only a hint. */
  CompletionStage<Boolean> seemsToRun(EntityId run, RequestOptions options) {
    return shared
        .submitter()
        .submit(
            EntityRoute.groupOf(request, run),
            new Operation.Read(EntityKeys.record(run), ReadLevel.EVENTUAL, 0),
            options)
        .thenApply(answer ->
            answer.clientReply().orElse(null) instanceof ClientReply.Found found
                && Stored.read(() -> StoredEntity.decode(found.value()))
                    .filter(stored -> Run.isRunning(stored.state()))
                    .isPresent());
  }

  static String escaped(String text) {
    return URLEncoder.encode(text, UTF_8).replace("+", "%20");
  }

  static String path(EntityId entity) {
    return entity.type() + "/" + escaped(entity.id());
  }

  /** Goes on after a success. An error gets the code and the words that fit a run. */
  CompletionStage<HttpResponse> onSuccess(
      CompletionStage<HttpResponse> asked, Continuation<HttpResponse> then) {
    return asked.thenCompose(response ->
        response.status().isSuccess()
            ? then.respond(response, request, shared.responses())
            : CompletableFuture.completedFuture(reworded(response)));
  }

  private HttpResponse reworded(HttpResponse error) {
    Map<String, byte[]> fields = fieldsOf(error);
    String code = JsonParts.string(fields.get("code"));
    if (code.equals("entity_not_found")) return absent(error);
    if (code.equals(EntityRefusals.UNKNOWN_TYPE))
      return refusal(error, 404, "No node has this type of workflows", UNKNOWN_TYPE);
    return Optional.of(code)
        .filter("command_rejected"::equals)
        .flatMap(_ -> RunRefusal.Reason.of(JsonParts.string(fields.get("reason"))))
        .map(reason ->
            refusal(error, reason.status(), JsonParts.string(fields.get("error")), reason.code()))
        .orElse(error);
  }

  /** Says that the run or the schedule of the request does not exist. */
  HttpResponse absent(HttpResponse served) {
    return request.route() == Route.SCHEDULE
        ? refusal(served, 404, "There is no such schedule", "no_schedule")
        : refusal(served, 404, "There is no such run", RunRefusal.Reason.NO_RUN.code());
  }

  private HttpResponse refusal(HttpResponse served, int status, String text, String code) {
    JsonWriter body = Responses.error(text, code);
    if (request.writes()) body.field("outcome", Responses.NOT_APPLIED);
    HttpResponse response =
        served.withStatus(status).withEntity(ContentTypes.APPLICATION_JSON, body.toBytes());
    return status == 429 ? response.addHeader(Responses.header("Retry-After", "1")) : response;
  }

  static Map<String, byte[]> fieldsOf(HttpResponse response) {
    return JsonParts.fields(((HttpEntity.Strict) response.entity()).getData().toArray());
  }

  /** Reads a stored record of the package of runs. */
  static <T> T read(byte[] json, Class<T> as) throws BadRequest {
    try {
      return TypeJson.DEFAULT.stored().readValue(json, as);
    } catch (IOException unfit) {
      throw new BadRequest(404, "These entities are no runs of a workflow", UNKNOWN_TYPE);
    }
  }

  /** Answers with the headers of the last step. */
  CompletionStage<HttpResponse> answer(HttpResponse served, JsonWriter body) {
    return CompletableFuture.completedFuture(
        served.removeHeader("ETag").withEntity(ContentTypes.APPLICATION_JSON, body.toBytes()));
  }
}
