package folkmoot.gateway.routes.bundle;

import static folkmoot.gateway.routes.bundle.BundleCalls.failure;
import static folkmoot.gateway.routes.bundle.BundleCalls.withoutBody;

import folkmoot.client.transport.Bundle;
import folkmoot.gateway.Answer;
import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.client.BundlePart;
import folkmoot.gateway.client.BundleRule;
import folkmoot.gateway.client.BundleSplit;
import folkmoot.gateway.client.Origins;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.DataAnswers;
import folkmoot.gateway.routes.common.Keys;
import folkmoot.gateway.routes.common.Names;
import folkmoot.gateway.routes.common.Parameters;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.gateway.routes.common.Route;
import folkmoot.gateway.routes.common.RouteDependencies;
import folkmoot.gateway.routes.data.KeyRoute;
import folkmoot.gateway.routes.services.Append;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.data.Precondition;
import folkmoot.protocol.hold.HoldRules;
import folkmoot.protocol.split.SplitRules;
import folkmoot.protocol.stream.Slices;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Holds the calls of a bundle to keys or streams. */
final class DataCalls implements BundleCalls {
  private final RouteDependencies shared;
  private final RequestInfo request;
  private final Keyspace keyspace;
  private final BundleRequest bundle;
  private final WriteConcern concern;
  private final BundleSplit split;
  private final Map<Integer, Append> appends = new HashMap<>();

  DataCalls(RouteDependencies shared, RequestInfo request, BundleRequest bundle) {
    this.shared = shared;
    this.request = request;
    this.keyspace = request.keyspace().orElseThrow();
    this.bundle = bundle;
    this.split =
        new BundleSplit(
            BundleRule.STANDARD, new Origins(keyspace, SplitRules.STANDARD.ancestors()));
    this.concern =
        request.route() == Route.APPEND_BUNDLE
            ? new WriteConcern.Majority()
            : Parameters.usualConcern(request.keyspace(), shared.settings().quorums());
  }

  @Override
  public void add(int position, Bundle.Item item, boolean isDone) throws BadRequest {
    Optional<Operation> operation = Optional.empty();
    try {
      if (!isDone) operation = Optional.of(operation(position, item));
    } finally {
      place(item, operation);
    }
  }

  private void place(Bundle.Item item, Optional<Operation> operation) {
    if (item.verb() == Bundle.Verb.APPEND) {
      int partition = Slices.partitionOf(Slices.of(item.key()), keyspace.groups().size());
      split.addAppend(keyspace.groups().get(partition).id(), item.value().length, operation);
      return;
    }
    String group = keyspace.groupOf(item.key()).id();
    if (item.verb() == Bundle.Verb.GET) split.addRead(group, operation);
    else split.addWrite(group, item.key(), item.verb() == Bundle.Verb.DELETE, operation);
  }

  private Operation operation(int position, Bundle.Item item) throws BadRequest {
    GatewaySettings.Limits limits = shared.settings().limits();
    String key =
        item.verb() == Bundle.Verb.APPEND ? Names.require(item.key()) : Keys.require(item.key());
    return switch (item.verb()) {
      case GET -> new Operation.Read(key, ReadLevel.STRONG, 0);
      case PUT -> {
        byte[] value = KeyRoute.value(new Body.Whole(item.value()), limits);
        yield conditional(
            item,
            item.number() == 0
                ? new Operation.Put(key, value, concern)
                : new Operation.PutFor(key, value, Parameters.ttl(item.number()), concern));
      }
      case DELETE -> conditional(item, new Operation.Delete(key, concern));
      case INCREMENT -> new Operation.Increment(key, item.number(), concern);
      case COMMAND -> throw new IllegalStateException("a command among calls to data");
      case APPEND -> {
        Append append = Append.of(new Body.Whole(item.value()), limits);
        appends.put(position, append);
        yield new Operation.Transact(append.to(key), concern);
      }
    };
  }

  private static Operation.Write conditional(Bundle.Item item, Operation.Single write) {
    if (item.condition() == Bundle.Item.ALWAYS) return write;
    return new Operation.Conditional(
        item.condition() == Bundle.Item.IF_ABSENT
            ? Precondition.absent()
            : Precondition.at(item.condition()),
        write);
  }

  @Override
  public List<BundlePart> parts() {
    return bundle.key().isPresent() ? split.writes(bundle.key().get(), concern) : split.reads();
  }

  @Override
  public Optional<Bundle.Results> results(BundlePart part, Answer answer) {
    Optional<List<ClientReply>> replies = BundlePart.replies(answer);
    if (replies.isEmpty()) return Optional.empty();
    List<Bundle.Result> results = new ArrayList<>(part.positions().length);
    Iterator<ClientReply> next = replies.get().iterator();
    for (int position : part.positions())
      results.add(
          next.hasNext()
              ? result(position, next.next())
              : withoutBody(position, Bundle.Result.SEND_ALONE, 0));
    ClientReply whole = answer.clientReply().orElseThrow();
    ClientReply.Served served =
        whole instanceof ClientReply.Ran ran ? ran.served() : ((ClientReply.Page) whole).served();
    return Optional.of(new Bundle.Results(DataAnswers.leader(served).orElse(""), results));
  }

  private Bundle.Result result(int position, ClientReply reply) {
    if (reply instanceof ClientReply.Found found)
      return new Bundle.Result(position, 200, found.version(), found.value());
    if (reply instanceof ClientReply.Written written)
      return withoutBody(position, 200, written.version());
    if (reply instanceof ClientReply.Counted counted)
      return withoutBody(position, 200, counted.value());
    // This outcome is stored with the others, so no repetition of the bundle applies the write.
    if (HoldRules.STANDARD.hold().maySendAlone(reply instanceof ClientReply.Unavailable))
      return withoutBody(position, Bundle.Result.SEND_ALONE, 0);
    if (reply instanceof ClientReply.Absent) return withoutBody(position, 404, 0);
    if (reply instanceof ClientReply.Ran ran) {
      if (ran.succeeded()) return withoutBody(position, 200, Append.version(ran));
      JsonWriter mismatch = appends.get(position).mismatch(ran);
      return new Bundle.Result(
          position, 409, 0, mismatch.field("outcome", Responses.NOT_APPLIED).toBytes());
    }
    String key = bundle.items().get(position).key();
    return failure(position, shared.answers().failure(request, key, new Answer.Replied(reply)));
  }
}
