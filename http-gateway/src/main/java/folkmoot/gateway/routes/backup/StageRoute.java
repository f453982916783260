package folkmoot.gateway.routes.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.gateway.client.LoadSteps;
import folkmoot.gateway.json.InvalidJson;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Keys;
import folkmoot.gateway.routes.common.ServiceQuery;
import folkmoot.protocol.client.LoadCall;
import folkmoot.protocol.load.LoadPage;
import folkmoot.protocol.load.LoadRule;
import folkmoot.protocol.load.StagedContent;
import java.util.Arrays;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongFunction;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Serves the steps of a load beside the log: {@code POST /v1/keyspaces/{name}/stage}. */
final class StageRoute {
  private final PartitionRequest request;
  private final ServiceQuery query;
  private final LoadSteps steps;

  StageRoute(PartitionRequest request) {
    this.request = request;
    this.query = request.query();
    this.steps =
        new LoadSteps(
            request.shared().submitter().store(),
            request.group(),
            LoadRule.STANDARD,
            request::left);
  }

  CompletionStage<HttpResponse> serve(byte[] body) throws BadRequest {
    if (!new ImportRoute(request).offersBulk())
      throw BadRequest.bad("A load needs a Raft keyspace of keys", "not_offered");
    String step = query.text("step").orElse("");
    if (!step.equals("page") && body.length > 0)
      throw BadRequest.bad("Only step=page takes a body", "invalid_parameter");
    return switch (step) {
      case "open" -> open();
      case "page" -> page(body);
      case "adopt" -> adopt();
      case "abort" -> abort();
      default ->
          throw BadRequest.bad(
              "The parameter step must be open, page, adopt or abort", "invalid_parameter");
    };
  }

  private CompletionStage<HttpResponse> open() throws BadRequest {
    query.allow("partition", "step", "name");
    return answer(
        steps.open(bits("name")),
        load -> new JsonWriter(200).field("load", load).list("nodes", request.group().nodes()));
  }

  private CompletionStage<HttpResponse> page(byte[] body) throws BadRequest {
    query.allow("partition", "step", "load", "page", "node");
    LoadCall.Page page =
        new LoadCall.Page(load(), query.number("page", 0, ServiceQuery.MAX_NUMBER), body);
    Optional<String> node = query.text("node");
    if (node.isPresent() && !request.group().nodes().contains(node.get()))
      throw BadRequest.bad(
          "The parameter node must be one of " + String.join(", ", request.group().nodes()),
          "invalid_parameter");
    Collection<String> nodes = node.isPresent() ? List.of(node.get()) : request.group().nodes();
    // The check reads every byte, which is too much for the thread of the connection.
    return request.after(
        CompletableFuture.completedFuture(body),
        records -> {
          check(records);
          return answer(
              steps.stage(page, nodes), pages -> new JsonWriter(30).field("pages", pages));
        });
  }

  private void check(byte[] page) throws BadRequest {
    if (page.length == 0) throw ImportRoute.invalid("a page needs a record");
    ImportRoute rules = new ImportRoute(request);
    AtomicInteger number = new AtomicInteger();
    try {
      LoadPage.<BadRequest>read(
          page,
          (key, value) -> {
            String text = new String(key, UTF_8);
            number.incrementAndGet();
            if (!Arrays.equals(key, text.getBytes(UTF_8)))
              throw ImportRoute.invalid("a key is not UTF-8");
            // A later restore may have to write this record through the log.
            if (key.length + value.length > ImportRoute.MAX_ENTRY_BYTES)
              throw BadRequest.tooLarge("Key and value", ImportRoute.MAX_ENTRY_BYTES);
            try {
              rules.checkOfKeys(Keys.require(text), value);
            } catch (InvalidJson malformed) {
              throw ImportRoute.invalid(malformed.getMessage());
            }
          });
    } catch (IllegalArgumentException cut) {
      throw ImportRoute.invalid(cut.getMessage());
    } catch (BadRequest refusal) {
      throw refusal.in("Record " + number);
    }
  }

  /** Only a seal of all voters leads to the entry, so no request can make a partition wait. */
  private CompletionStage<HttpResponse> adopt() throws BadRequest {
    query.allow("partition", "step", "load", "records", "hash");
    StagedContent content =
        new StagedContent(
            load(), query.number("records", 1, ServiceQuery.MAX_NUMBER), bits("hash"));
    return answer(steps.finish(content), index -> adopted(true));
  }

  private static JsonWriter adopted(boolean isAdopted) {
    return new JsonWriter(30).field("adopted", isAdopted);
  }

  private CompletionStage<HttpResponse> abort() throws BadRequest {
    query.allow("partition", "step", "load");
    return answer(steps.abort(load()), index -> new JsonWriter(20).field("success", true));
  }

  private long load() throws BadRequest {
    return query.number("load", 1, ServiceQuery.MAX_NUMBER);
  }

  private long bits(String name) throws BadRequest {
    return query
        .text(name)
        .filter(text -> text.matches("[0-9a-f]{16}"))
        .map(HexFormat::fromHexDigitsToLong)
        .orElseThrow(() ->
            BadRequest.bad(
                "The parameter " + name + " must have 16 hexadecimal digits", "invalid_parameter"));
  }

  private CompletionStage<HttpResponse> answer(
      CompletionStage<LoadSteps.Result> step, LongFunction<JsonWriter> success) {
    return request.after(
        step,
        result ->
            switch (result) {
              case LoadSteps.Failed failed -> request.failure(failed.answer());
              case LoadSteps.Later later ->
                  throw new BadRequest(503, later.reason(), "unavailable");
              case LoadSteps.Refused refused ->
                  throw new BadRequest(409, refused.reason(), "load_refused");
              case LoadSteps.Done done -> request.answer(200, success.apply(done.number()));
              case LoadSteps.Checking _ -> request.answer(200, adopted(false));
            });
  }
}
