package folkmoot.gateway.routes.backup;

import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.RouteDependencies;
import folkmoot.gateway.verify.CopyHashes;
import folkmoot.gateway.verify.GroupVerification;
import folkmoot.protocol.catalog.Keyspace;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Serves {@code POST /v1/keyspaces/{name}/verify}: it compares one partition after the other. */
final class VerifyRoute {
  private final RouteDependencies shared;
  private final Semaphore running = new Semaphore(1);

  VerifyRoute(RouteDependencies shared) {
    this.shared = shared;
  }

  CompletionStage<HttpResponse> serve(RequestInfo request, Keyspace keyspace, Duration timeout)
      throws BadRequest {
    if (!GroupVerification.isOffered(shared.behind().keyspaces(), keyspace))
      throw BadRequest.notOfferedBy("A verification", keyspace.settings().strategy(), List.of());
    if (!running.tryAcquire())
      throw new BadRequest(
          429, "This node runs one verification at a time", "verification_running");
    return next(request.in(keyspace), keyspace, timeout, new ArrayList<>())
        .whenComplete((response, failure) -> running.release());
  }

  private CompletionStage<HttpResponse> next(
      RequestInfo request,
      Keyspace keyspace,
      Duration timeout,
      List<GroupVerification.Compared> done) {
    if (done.size() == keyspace.groups().size())
      return CompletableFuture.completedFuture(answer(request, keyspace, done));
    UUID id = UUID.randomUUID();
    GroupVerification.Request asked =
        new GroupVerification.Request(
            keyspace,
            keyspace.groups().get(done.size()),
            id.getLeastSignificantBits(),
            done.stream().allMatch(group -> group.rebuilding().isEmpty()),
            RequestOptions.of(timeout, true, request.requestId()));
    CompletableFuture<GroupVerification.Result> result = new CompletableFuture<>();
    shared
        .system()
        .systemActorOf(
            GroupVerification.create(
                shared.behind().store(), System::nanoTime, asked, result::complete),
            "verification-" + id,
            Props.empty());
    return result.thenCompose(ended ->
        switch (ended) {
          case GroupVerification.Refused refused ->
              CompletableFuture.completedFuture(
                  shared.answers().failure(request, refused.answer()));
          case GroupVerification.Compared compared -> {
            done.add(compared);
            yield next(request, keyspace, timeout, done);
          }
        });
  }

  private HttpResponse answer(
      RequestInfo request, Keyspace keyspace, List<GroupVerification.Compared> groups) {
    byte[] list =
        groups.stream()
            .map(VerifyRoute::json)
            .collect(Collectors.joining(",", "[", "]"))
            .getBytes(StandardCharsets.UTF_8);
    return shared
        .responses()
        .json(
            request,
            200,
            new JsonWriter(list.length + 100)
                .field("keyspace", keyspace.name())
                .field("equal", groups.stream().allMatch(group -> group.copies().areEqual()))
                .raw("groups", list));
  }

  private static String json(GroupVerification.Compared group) {
    CopyHashes copies = group.copies();
    JsonWriter byNode = new JsonWriter(200);
    for (String node : copies.members()) {
      Long hash = copies.hashes().get(node);
      byNode.field(node, hash == null ? null : HexFormat.of().toHexDigits(hash));
    }
    return new String(
        new JsonWriter(400)
            .field("group", copies.group())
            .field("index", copies.index())
            .field("equal", copies.areEqual())
            .raw("hashes", byNode.toBytes())
            .field("rebuilding", group.rebuilding().orElse(null))
            .toBytes(),
        StandardCharsets.UTF_8);
  }
}
