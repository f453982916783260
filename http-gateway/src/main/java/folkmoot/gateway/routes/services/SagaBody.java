package folkmoot.gateway.routes.services;

import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.KeyspaceCache;
import folkmoot.gateway.client.GroupLookup;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.outgoing.PathRule;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Clearance;
import folkmoot.gateway.routes.common.JsonFields;
import folkmoot.gateway.routes.common.Names;
import folkmoot.gateway.routes.data.Offers;
import folkmoot.gateway.routes.data.TransactionBody;
import folkmoot.protocol.access.AccessRole;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceContent;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.engine.Feature;
import folkmoot.protocol.saga.SagaStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * Reads the request that creates a saga, and refuses steps that could never run or are not allowed.
 */
record SagaBody(GatewaySettings settings, KeyspaceCache keyspaces, Clearance clearance) {
  static final int MAX_BYTES = 64 << 10;
  static final String INVALID = "invalid_saga";
  static final String UNKNOWN_KEYSPACE = "unknown_keyspace";

  private static final int MAX_STEPS = 32;
  private static final long DEFAULT_DEADLINE_MILLIS = 60_000;
  private static final long MAX_DEADLINE_MILLIS = Duration.ofDays(1).toMillis();
  private static final long DEFAULT_TIMEOUT_MILLIS = 5000;
  private static final int DEFAULT_RETRIES = 3;
  private static final int MAX_RETRIES = 100;

  /** Holds what the request asks for; the deadline counts from the creation. */
  record Definition(String name, long deadlineMillis, List<SagaStep> steps) {}

  Definition parse(byte[] text) throws BadRequest {
    JsonFields saga =
        JsonFields.of(
            text, INVALID, settings.limits().maxJsonDepth(), "name", "deadlineMs", "steps");
    String name = saga.line("name", Names.MAX_BYTES);
    long deadline = saga.number("deadlineMs", 1, MAX_DEADLINE_MILLIS, DEFAULT_DEADLINE_MILLIS);
    List<SagaStep> steps = new ArrayList<>();
    for (JsonFields step :
        saga.objects(
            "steps",
            MAX_STEPS,
            "name",
            "action",
            "compensation",
            "timeoutMs",
            "retries",
            "keepResult")) steps.add(step(step, steps));
    return new Definition(name, deadline, steps);
  }

  private SagaStep step(JsonFields step, List<SagaStep> earlier) throws BadRequest {
    String name = step.line("name", Names.MAX_BYTES);
    boolean keepsResult = step.flag("keepResult");
    List<String> kept = earlier.stream().filter(SagaStep::keepsResult).map(SagaStep::name).toList();
    if (keepsResult && kept.contains(name))
      throw step.wrong("name", "must differ from that of each other step with keepResult");
    SagaStep.Task action = task(step, "action", new SagaInputs(kept, Optional.empty()));
    if (keepsResult && action instanceof SagaStep.Txn)
      throw step.wrong("keepResult", "is only for calls: a repeated transaction has no answer");
    Optional<SagaStep.Task> compensation =
        step.has("compensation")
            ? Optional.of(
                task(
                    step,
                    "compensation",
                    new SagaInputs(kept, Optional.of(name).filter(own -> keepsResult))))
            : Optional.empty();
    if (compensation.isPresent() && !group(action).equals(group(compensation.get())))
      throw step.wrong(
          group(action).isPresent() == group(compensation.get()).isPresent()
              ? "must have both transactions on one keyspace"
              : "must have two calls, or two transactions, as action and compensation");
    if (action instanceof SagaStep.Txn txn) {
      String group = groupOf(step, txn, compensation.map(SagaStep.Txn.class::cast));
      action = new SagaStep.Txn(group, txn.transaction());
      compensation =
          compensation.map(task -> new SagaStep.Txn(group, ((SagaStep.Txn) task).transaction()));
    }
    return new SagaStep(
        name,
        action,
        compensation,
        Duration.ofMillis(step.number("timeoutMs", 1, MAX_DEADLINE_MILLIS, DEFAULT_TIMEOUT_MILLIS)),
        (int) step.number("retries", 0, MAX_RETRIES, DEFAULT_RETRIES),
        keepsResult,
        Optional.empty());
  }

  /** Returns the group under which a step is stored, given transactions that name a keyspace. */
  private String groupOf(JsonFields step, SagaStep.Txn action, Optional<SagaStep.Txn> compensation)
      throws BadRequest {
    Keyspace keyspace = find(action.group());
    SortedSet<String> keys = action.transaction().keys();
    compensation.ifPresent(txn -> keys.addAll(txn.transaction().keys()));
    List<Keyspace.Group> groups = keys.stream().map(keyspace::groupOf).distinct().toList();
    if (groups.size() > 1 && !new Offers(keyspaces.types()).type(keyspace).hasHolds())
      throw step.wrong("is not valid. " + GroupLookup.refusal(keyspace, groups).reason());
    return groups.get(0).id();
  }

  private static Optional<String> group(SagaStep.Task task) {
    return task instanceof SagaStep.Txn txn ? Optional.of(txn.group()) : Optional.empty();
  }

  private SagaStep.Task task(JsonFields step, String name, SagaInputs inputs) throws BadRequest {
    JsonFields task = step.object(name, "txn", "call");
    if (task.has("txn") == task.has("call")) throw task.wrong("must have either txn or call");
    return task.has("txn")
        ? txn(task.object("txn", "keyspace", "compare", "then"))
        : call(task.object("call", "participant", "method", "path", "body", "inputs"), inputs);
  }

  private SagaStep.Call call(JsonFields call, SagaInputs allowed) throws BadRequest {
    String participant = call.line("participant", Names.MAX_BYTES);
    String method =
        call.has("method") ? call.choice("method", "POST", "PUT", "PATCH", "DELETE") : "POST";
    String path = call.string("path");
    SortedMap<String, String> inputs = allowed.read(call);
    String example = path;
    for (String input : inputs.keySet()) example = example.replace("{" + input + "}", "x");
    Optional<String> objection = PathRule.objection(example);
    if (objection.isPresent()) throw call.wrong("path", "is not allowed: " + objection.get());
    if (!settings.participants().containsKey(participant))
      throw BadRequest.unknown(
          "participant \"" + participant + "\" (the setting folkmoot.participants names them)",
          "unknown_participant",
          List.copyOf(settings.participants().keySet()));
    return new SagaStep.Call(participant, method, path, call.raw("body", ""), inputs);
  }

  /** Returns a transaction with the name of its keyspace in the place of a group. */
  private SagaStep.Txn txn(JsonFields txn) throws BadRequest {
    Keyspace keyspace = keyspace(txn);
    byte[] text =
        new JsonWriter(256)
            .raw("compare", txn.raw("compare", "[]"))
            .raw("then", txn.raw("then"))
            .toBytes();
    Transaction transaction;
    try {
      transaction = TransactionBody.parse(text, settings.limits());
    } catch (BadRequest refusal) {
      throw txn.wrong("is not valid. " + refusal.getMessage());
    }
    if (transaction.then().stream().anyMatch(Transaction.Step.Get.class::isInstance))
      throw txn.wrong("then", "must have no get: nobody would see its result");
    return new SagaStep.Txn(keyspace.name(), transaction);
  }

  private Keyspace keyspace(JsonFields txn) throws BadRequest {
    String name = txn.line("keyspace", Names.MAX_BYTES);
    if (name.equals(Keyspace.SERVICES)) throw txn.wrong("keyspace", "must not be internal");
    clearance.require(AccessRole.WRITE, name);
    Keyspace keyspace = find(name);
    KeyspaceContent content = KeyspaceContent.of(keyspace.settings());
    if (content != KeyspaceContent.KEYS)
      throw BadRequest.bad(
          "The keyspace \"" + name + "\" holds " + content.label() + ": a step needs one with keys",
          "internal_keyspace");
    EngineType type = new Offers(keyspaces.types()).type(keyspace);
    if (!type.features().contains(Feature.TRANSACTION))
      throw txn.wrong(
          "keyspace", "must offer transactions, and a " + type.strategy() + " keyspace does not");
    return keyspace;
  }

  private Keyspace find(String name) throws BadRequest {
    return keyspaces
        .find(name)
        .orElseThrow(() ->
            BadRequest.bad(
                "There is no keyspace \"" + name + "\": create it first", UNKNOWN_KEYSPACE));
  }
}
