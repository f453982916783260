package folkmoot.gateway.routes.entities;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.gateway.client.EntitySuspension;
import folkmoot.gateway.client.StoreClient;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.JsonFields;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.VersionPin;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.entity.EntityRefusals;
import folkmoot.protocol.entity.OfferedCode;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Pauses the entities of a keyspace, and pins the versions of their types. */
record ControlRoute(ControlRequest request) {
  private static final String INVALID_PIN = "invalid_pin";

  CompletionStage<HttpResponse> pause() throws BadRequest {
    request.query().allow();
    StoreClient store = request.shared().behind().store();
    EntitySuspension pause =
        new EntitySuspension(store, request.keyspace, request.options(), request::fail);
    return switch (request.info().method()) {
      case "POST" -> request.run(() -> pause.set(true, request::succeed));
      case "DELETE" -> request.run(() -> pause.set(false, request::succeed));
      default -> request.run(() -> pause.read(this::answer));
    };
  }

  private void answer(List<Boolean> paused) {
    JsonWriter body = new JsonWriter(64).field("paused", paused.contains(true));
    request.succeedWith(() -> body.raw("partitions", partitions(paused.size(), paused::get)));
  }

  /** Returns those that fit as a JSON list. */
  static byte[] partitions(int count, IntPredicate fits) {
    return Arrays.toString(IntStream.range(0, count).filter(fits).toArray())
        .replace(" ", "")
        .getBytes(UTF_8);
  }

  CompletionStage<HttpResponse> pin(String type, Body body) throws BadRequest {
    boolean sets = request.info().method().equals("PUT");
    if (sets) request.query().allow("force");
    else request.query().allow();
    boolean needsCode = !request.query().flag("force", false);
    Keyspace keyspace = request.keyspace;
    // Where members may lie, each node hosts for itself.
    EngineTypes types = request.shared().behind().keyspaces().types();
    if (types.of(keyspace).filter(EngineType::needsKeys).isPresent())
      throw BadRequest.notOfferedBy("A version pin", keyspace.settings().strategy(), List.of());
    Optional<VersionPin> pin = sets ? Optional.of(pinOf(body)) : Optional.empty();
    Collection<OfferedCode> offered =
        request.shared().behind().entityTypes().get().getOrDefault(type, new TreeMap<>()).values();
    if (needsCode && offered.isEmpty() && !keyspace.pins().containsKey(type))
      throw new BadRequest(404, "No node has the entity type " + type, EntityRefusals.UNKNOWN_TYPE);
    if (needsCode && pin.isPresent()) requireCode(type, pin.get(), offered);
    Duration timeout = request.left();
    return request
        .shared()
        .catalog()
        .ask(timeout, to -> new CatalogRequest.Pin(keyspace.name(), type, pin, timeout, to))
        .thenApply(this::response);
  }

  private VersionPin pinOf(Body body) throws BadRequest {
    JsonFields fields = request.fields(body, INVALID_PIN, "version", "except");
    int partitions = request.keyspace.groups().size();
    int version = (int) fields.number("version", 1, Integer.MAX_VALUE);
    return new VersionPin(version, fields.numbersBelow("except", partitions), partitions);
  }

  /** The partitions of a canary exchange messages with the others, and keep their indexes. */
  private static void requireCode(String type, VersionPin pin, Collection<OfferedCode> offered)
      throws BadRequest {
    String pinned = "version " + pin.version() + " of " + type;
    List<OfferedCode> fitting =
        offered.stream().filter(code -> code.serves(pin.version())).toList();
    OfferedCode newest =
        OfferedCode.newest(fitting)
            .orElseThrow(() -> unfit(pinned + ", or newer code that is compatible with it"));
    if (pin.except().isEmpty()) return;
    if (newest.version() == pin.version())
      throw unfit("newer code that is compatible with " + pinned + ", which except needs");
    for (OfferedCode code : fitting)
      if (code.version() == pin.version() && !newest.indexes().containsAll(code.indexes()))
        throw unfit("a version " + newest.version() + " with all indexes of " + pinned);
  }

  private static BadRequest unfit(String missing) {
    return new BadRequest(409, "No node has " + missing + ": deploy it first", "not_compatible");
  }

  private HttpResponse response(CatalogReply reply) {
    Responses responses = request.shared().responses();
    if (reply instanceof CatalogReply.Altered)
      return responses.json(request.info(), 200, new JsonWriter(20).field("success", true));
    if (reply instanceof CatalogReply.NoKeyspace gone)
      return responses.noKeyspace(request.info(), gone.name());
    return reply instanceof CatalogReply.Refused no
        ? responses.refusal(request.info(), BadRequest.bad("A pin " + no.reason(), INVALID_PIN))
        : request.shared().catalog().failure(request.info(), reply);
  }
}
