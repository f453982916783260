package folkmoot.gateway.routes.bundle;

import folkmoot.client.transport.Bundle;
import folkmoot.gateway.Answer;
import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.client.BundlePart;
import folkmoot.gateway.client.BundleRule;
import folkmoot.gateway.client.BundleSplit;
import folkmoot.gateway.client.RequestOptions;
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
import folkmoot.protocol.stream.Slices;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Checks the calls of one bundle, submits its parts, and turns their answers into results. */
final class BundleRun {
  /** So a few bundles of a hot key do not take all places of the gateway. */
  private static final int MAX_OPEN_PARTS = 64;

  private final RouteDependencies shared;
  private final BundleRoute.Accounts accounts;
  private final RequestInfo request;
  private final Keyspace keyspace;
  private final BundleRequest bundle;
  private final long beganNanos = System.nanoTime();
  private final WriteConcern concern;
  private final Map<Integer, Append> appends = new HashMap<>();
  private final List<Bundle.Result> refusals = new ArrayList<>();
  private final Deque<Runnable> unsent = new ArrayDeque<>();

  BundleRun(
      RouteDependencies shared,
      BundleRoute.Accounts accounts,
      RequestInfo request,
      BundleRequest bundle) {
    this.shared = shared;
    this.accounts = accounts;
    this.request = request;
    this.keyspace = request.keyspace().orElseThrow();
    this.bundle = bundle;
    this.concern =
        request.route() == Route.APPEND_BUNDLE
            ? new WriteConcern.Majority()
            : Parameters.usualConcern(request.keyspace(), shared.settings().quorums());
  }

  /** Returns the results of each part. The stages never fail, and complete by the timeout. */
  List<CompletableFuture<Bundle.Results>> start() throws BadRequest {
    boolean mayForward = request.mayForward();
    BundleSplit split = new BundleSplit(BundleRule.STANDARD);
    for (int position = 0; position < bundle.items().size(); position++) add(position, split);
    List<BundlePart> parts =
        bundle.key().isPresent() ? split.writes(bundle.key().get(), concern) : split.reads();
    accounts.admitted(request, Math.max(1, bundle.items().size() - bundle.done().cardinality()));
    List<CompletableFuture<Bundle.Results>> results = new ArrayList<>(parts.size() + 1);
    if (!refusals.isEmpty()) results.add(CompletableFuture.completedFuture(counted("", refusals)));
    for (BundlePart part : parts) {
      CompletableFuture<Answer> answer = new CompletableFuture<>();
      results.add(
          answer.thenApplyAsync(told -> results(part, told), shared.submitter().responders()));
      unsent.add(() -> submit(part, mayForward, answer));
    }
    for (int open = Math.min(parts.size(), MAX_OPEN_PARTS); open > 0; open--) submitNext();
    return results;
  }

  private synchronized void submitNext() {
    if (!unsent.isEmpty()) unsent.remove().run();
  }

  private void submit(BundlePart part, boolean mayForward, CompletableFuture<Answer> answer) {
    Duration left = bundle.timeout().minusNanos(System.nanoTime() - beganNanos);
    Consumer<Answer> end =
        told -> {
          answer.complete(told);
          submitNext();
        };
    if (left.isNegative()) end.accept(new Answer.TooMany(MAX_OPEN_PARTS));
    else
      part.submit(
          shared.submitter().store(),
          RequestOptions.of(left, mayForward, request.requestId()).withDefaultConcern(true),
          end);
  }

  private void add(int position, BundleSplit split) {
    Bundle.Item item = bundle.items().get(position);
    Optional<Operation> operation = Optional.empty();
    try {
      if (!bundle.done().get(position)) operation = Optional.of(operation(position, item));
    } catch (BadRequest refusal) {
      refusals.add(failure(position, shared.responses().refusal(request, refusal)));
    }
    switch (item.verb()) {
      case GET -> split.addRead(keyspace.groupOf(item.key()).id(), operation);
      case PUT, DELETE, INCREMENT ->
          split.addWrite(
              keyspace.groupOf(item.key()).id(),
              item.key(),
              item.verb() == Bundle.Verb.DELETE,
              operation);
      case APPEND -> {
        int partition = Slices.partitionOf(Slices.of(item.key()), keyspace.groups().size());
        split.addAppend(keyspace.groups().get(partition).id(), item.value().length, operation);
      }
    }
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

  private Bundle.Results results(BundlePart part, Answer answer) {
    int[] positions = part.positions();
    List<Bundle.Result> results = new ArrayList<>(positions.length);
    Optional<List<ClientReply>> replies = BundlePart.replies(answer);
    if (replies.isEmpty()) {
      HttpResponse response = shared.answers().failure(request, answer);
      Bundle.Result all = failure(0, response);
      if (all.status() >= 500)
        shared.log().answered(request, all.status(), System.nanoTime() - beganNanos);
      for (int position : positions)
        results.add(new Bundle.Result(position, all.status(), all.number(), all.body()));
      return counted(header(response, "X-Leader-Id").orElse(""), results);
    }
    Iterator<ClientReply> next = replies.get().iterator();
    for (int position : positions)
      results.add(
          next.hasNext()
              ? result(position, next.next())
              : withoutBody(position, Bundle.Result.SEND_ALONE, 0));
    ClientReply whole = answer.clientReply().orElseThrow();
    ClientReply.Served served =
        whole instanceof ClientReply.Ran ran ? ran.served() : ((ClientReply.Page) whole).served();
    return counted(DataAnswers.leader(served).orElse(""), results);
  }

  private Bundle.Result result(int position, ClientReply reply) {
    if (reply instanceof ClientReply.Found found)
      return new Bundle.Result(position, 200, found.version(), found.value());
    if (reply instanceof ClientReply.Written written)
      return withoutBody(position, 200, written.version());
    if (reply instanceof ClientReply.Counted counted)
      return withoutBody(position, 200, counted.value());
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

  private static Bundle.Result withoutBody(int position, int status, long number) {
    return new Bundle.Result(position, status, number, Bundle.Item.NO_VALUE);
  }

  private static Bundle.Result failure(int position, HttpResponse response) {
    return new Bundle.Result(
        position,
        response.status().intValue(),
        header(response, "Retry-After").map(Long::parseLong).orElse(0L),
        ((HttpEntity.Strict) response.entity()).getData().toArray());
  }

  private static Optional<String> header(HttpResponse response, String name) {
    return response.getHeader(name).map(HttpHeader::value);
  }

  private Bundle.Results counted(String leader, List<Bundle.Result> results) {
    long nanos = System.nanoTime() - beganNanos;
    for (Bundle.Result result : results)
      if (result.status() != Bundle.Result.SEND_ALONE)
        accounts.answered(bundle.items().get(result.position()).verb(), result.status(), nanos);
    return new Bundle.Results(leader, results);
  }
}
