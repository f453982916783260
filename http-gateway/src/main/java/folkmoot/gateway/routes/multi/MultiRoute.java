package folkmoot.gateway.routes.multi;

import folkmoot.client.transport.CallStamps;
import folkmoot.gateway.routes.common.AnswerParts;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.InnerRequests;
import folkmoot.gateway.routes.common.PlainHeader;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.gateway.routes.common.Route;
import folkmoot.gateway.routes.common.RouteDependencies;
import folkmoot.gateway.routes.common.SessionTokens;
import folkmoot.protocol.heap.Share;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.MediaTypes;
import org.apache.pekko.http.javadsl.model.RemoteAddress;
import org.apache.pekko.http.javadsl.model.ResponseEntity;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * Serves {@code POST /v1/multi}. Each line goes the way of a request of its own, so rights, limits,
 * the audit log and the metrics count it.
 */
public final class MultiRoute {
  private static final ContentType LINES =
      ContentTypes.create(MediaTypes.applicationBinary("x-ndjson", true));
  private static final List<String> INHERITED =
      List.of("x-type-versions", "authorization", "origin", "host", "x-client-id", "prefer");

  private final RouteDependencies shared;
  private final Function<HttpRequest, CompletionStage<HttpResponse>> pipeline;
  private final LongConsumer admission;

  /**
   * Creates the route.
   *
   * @param admission counts more bytes of requests, or fewer
   */
  public MultiRoute(
      RouteDependencies shared,
      Function<HttpRequest, CompletionStage<HttpResponse>> pipeline,
      LongConsumer admission) {
    this.admission = admission;
    this.shared = shared;
    this.pipeline = pipeline;
  }

  public CompletionStage<HttpResponse> serve(RequestInfo request, Body body) throws BadRequest {
    if (!request.method().equals("POST")) throw BadRequest.method(Route.MULTI.methods());
    if (!request.target().query().isEmpty())
      throw BadRequest.bad("Parameters belong into the path of each line", "unknown_parameter");
    if (request.idempotencyKey().isPresent()) throw misplaced("Idempotency-Key");
    if (request.conditions().ifMatch().isPresent()) throw misplaced("If-Match");
    if (request.conditions().ifNoneMatch().isPresent()) throw misplaced("If-None-Match");
    if (request.notOffered().isPresent()) throw misplaced(request.notOffered().get());
    List<MultiBody.Line> lines =
        withStamps(request, MultiBody.parse(body.bytes(MultiBody.MAX_BYTES, "Request")));
    HttpRequest sender = sender(request);
    long beganNanos = System.nanoTime();
    MultiRun run =
        new MultiRun(
            lines,
            line -> pipeline.apply(inner(request, sender, line, beganNanos)),
            line -> shared.answers().busy(request, Share.UNSENT_LINES),
            shared.behind().heap().account(Share.UNSENT_LINES));
    CompletionStage<Void> due = AnswerParts.due(shared.system(), run.finished());
    run.start();
    List<HttpHeader> served = List.of(Responses.header("X-Served-By", shared.responses().self()));
    return due.thenApply(ready -> {
      // Admission control counts a request only until the head of its response.
      run.countWaitingLines(admission);
      return shared.responses().streamed(request, answers(run), served);
    });
  }

  /** Released nodes refuse an unknown header in a line, so the outer request lists the stamps. */
  private static List<MultiBody.Line> withStamps(RequestInfo outer, List<MultiBody.Line> lines)
      throws BadRequest {
    Optional<String> listed = outer.headers().apply("x-call-stamp");
    if (listed.isEmpty()) return lines;
    String[] stamps = listed.get().split(",", -1);
    if (stamps.length != lines.size())
      throw BadRequest.bad(
          "X-Call-Stamp has "
              + stamps.length
              + " places between its commas, and needs one for each of the "
              + lines.size()
              + " lines",
          "invalid_header");
    for (int at = 0; at < stamps.length; at++) {
      if (stamps[at].isBlank()) continue;
      MultiBody.Line line = lines.get(at);
      List<HttpHeader> headers = new ArrayList<>(line.headers());
      headers.add(new PlainHeader(CallStamps.HEADER, stamps[at].strip()));
      lines.set(
          at, new MultiBody.Line(line.id(), line.method(), line.path(), headers, line.body()));
    }
    return lines;
  }

  /** Returns an empty request with all that says who asks. */
  private static HttpRequest sender(RequestInfo outer) {
    List<HttpHeader> headers = new ArrayList<>();
    for (String name : INHERITED)
      outer.headers().apply(name).ifPresent(value -> headers.add(new PlainHeader(name, value)));
    HttpRequest sender =
        HttpRequest.create().withHeaders(headers).addAttribute(InnerRequests.IS_LINE, true);
    if (outer.clearance().isUnrestricted())
      sender = sender.addAttribute(InnerRequests.IS_TRUSTED, true);
    return outer.address().isEmpty()
        ? sender
        : sender.addAttribute(
            AttributeKeys.remoteAddress, RemoteAddress.create(outer.address().get()));
  }

  private HttpRequest inner(
      RequestInfo outer, HttpRequest sender, MultiBody.Line line, long beganNanos) {
    List<HttpHeader> headers = new ArrayList<>(line.headers());
    headers.replaceAll(header -> older(header, beganNanos));
    outer
        .sessionToken()
        .ifPresent(token ->
            inherit(headers, SessionTokens.HEADER, token, shared.submitter().tokens()::join));
    outer.forward().ifPresent(value -> inherit(headers, "X-Forward", value, (all, own) -> own));
    return InnerRequests.of(sender, line.method(), line.path(), headers, line.body());
  }

  /** Gives a line an outer header. If it has one of that name, {@code join} gets both values. */
  private static void inherit(
      List<HttpHeader> headers, String name, String outer, BinaryOperator<String> join) {
    Optional<HttpHeader> own =
        headers.stream().filter(header -> header.name().equals(name)).findFirst();
    own.ifPresent(headers::remove);
    headers.add(
        new PlainHeader(name, own.map(header -> join.apply(outer, header.value())).orElse(outer)));
  }

  /** A repetition has grown older while its line has waited. */
  private static HttpHeader older(HttpHeader header, long beganNanos) {
    if (!header.name().equals("X-Attempt-Age") || !header.value().matches("[0-9]{1,11}"))
      return header;
    long waitedMillis = (System.nanoTime() - beganNanos) / 1_000_000;
    return new PlainHeader(
        header.name(), Long.toString(Long.parseLong(header.value()) + waitedMillis));
  }

  private ResponseEntity answers(MultiRun run) {
    Optional<ByteString> all = run.takeAll();
    if (all.isPresent()) return HttpEntities.create(LINES, all.get().compact());
    Source<ByteString, ?> lines =
        Source.unfoldAsync(
            run, same -> run.next().thenApply(next -> next.map(bytes -> Pair.create(run, bytes))));
    return HttpEntities.create(LINES, AnswerParts.stream(shared.system(), lines, run::close));
  }

  private static BadRequest misplaced(String header) {
    return BadRequest.bad(header + " belongs into the headers of each line", "invalid_header");
  }
}
