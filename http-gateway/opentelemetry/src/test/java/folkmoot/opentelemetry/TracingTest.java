package folkmoot.opentelemetry;

import static folkmoot.opentelemetry.Spans.as;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import com.typesafe.config.ConfigFactory;
import folkmoot.client.FolkmootClient;
import folkmoot.client.Publishers;
import folkmoot.client.transport.Bundle;
import folkmoot.client.transport.BundleCodec;
import folkmoot.embedded.EmbeddedNode;
import folkmoot.entity.EntityRef;
import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanId;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.sdk.trace.data.LinkData;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@Tag("long")
@Timeout(180)
class TracingTest {
  private static final String ROUTE =
      "POST /v1/keyspaces/{keyspace}/entities/{type}/{id}/{command}";
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final Spans SPANS = new Spans();
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  /** The traceparent and the body of each request that the participant has got. */
  private static final List<String> PAYMENTS = new CopyOnWriteArrayList<>();

  @TempDir private static Path folder;
  private static HttpServer bank;
  private static EmbeddedNode node;
  private static FolkmootClient remote;

  @BeforeAll
  static void start() throws IOException {
    bank = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    bank.createContext(
        "/pay",
        exchange -> {
          PAYMENTS.add(
              exchange.getRequestHeaders().getFirst("traceparent")
                  + new String(exchange.getRequestBody().readAllBytes(), UTF_8));
          exchange.sendResponseHeaders(PAYMENTS.size() == 1 ? 500 : 204, -1);
          exchange.close();
        });
    bank.start();
    String url = "http://127.0.0.1:" + bank.getAddress().getPort();
    node = start("main", Map.of("folkmoot.participants.bank.url", url));
    remote =
        FolkmootClient.builder("http://127.0.0.1:" + node.httpPort()).timeout(PATIENCE).build();
    // The node has made calls already, which must not keep an application from doing this.
    GlobalOpenTelemetry.set(SPANS.sdk());
  }

  private static EmbeddedNode start(String name, Map<String, ?> settings) {
    EmbeddedNode started =
        EmbeddedNode.builder(folder.resolve(name))
            .settings(ConfigFactory.parseMap(settings))
            .entities(Jobs.TYPE)
            .activities(Jobs.WORKER)
            .timeout(PATIENCE)
            .start();
    started.ready().join();
    started.client().ensureKeyspace("jobs", Map.of("content", "entities", "partitions", 2)).join();
    job(started.client(), "first").ask(new Jobs.Look()).join();
    return started;
  }

  @AfterAll
  static void stop() {
    remote.close();
    node.close();
    bank.stop(0);
  }

  private static EntityRef<Jobs.Command, String, String> job(FolkmootClient client, String id) {
    return client.keyspace("jobs").entity(Jobs.TYPE, id);
  }

  private static SpanContext ask(FolkmootClient client, String id, Jobs.Command command) {
    SpanContext caller = Spans.sampled();
    as(caller, () -> job(client, id).ask(command)).join();
    return caller;
  }

  private static String attribute(SpanData span, String name) {
    return span.getAttributes().get(AttributeKey.stringKey(name));
  }

  private static List<SpanData> named(SpanContext trace, String name) {
    return SPANS.of(trace).stream().filter(span -> span.getName().equals(name)).toList();
  }

  @Test
  void one_trace_runs_through_an_ask_an_activity_and_a_call() throws Exception {
    SpanContext caller = ask(remote, "whole", new Jobs.Begin());
    SPANS.await(caller, "job Note");

    String parent = caller.getSpanId();
    for (String name :
        List.of(
            "folkmoot POST entities",
            ROUTE,
            "job Begin",
            "job Look",
            "job Asked",
            "job Worked",
            "job Note")) {
      SpanData span = SPANS.await(caller, name);
      assertThat(span.getParentSpanId()).as(name).isEqualTo(parent);
      parent = span.getSpanId();
    }
    assertThat(SPANS.await(caller, ROUTE).getKind()).isEqualTo(SpanKind.SERVER);
    List<SpanData> work = named(caller, "activity work");
    assertThat(work)
        .extracting(span -> span.getStatus().getStatusCode())
        .containsExactly(StatusCode.ERROR, StatusCode.UNSET);
    assertThat(work)
        .extracting(SpanData::getParentSpanId)
        .containsOnly(SPANS.await(caller, "job Asked").getSpanId());
    List<SpanData> attempts = named(caller, "POST bank");
    assertThat(attempts).hasSize(2);
    for (int index = 0; index < 2; index++)
      assertThat(PAYMENTS.get(index))
          .startsWith("00-" + caller.getTraceId() + "-" + attempts.get(index).getSpanId())
          .as("the activity has returned its current span")
          .contains(work.get(1).getSpanId());
    assertThat(SPANS.of(caller).toString()).doesNotContain(Jobs.SECRET);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void concurrent_calls_keep_their_own_contexts(boolean isRemote) throws Exception {
    FolkmootClient client = isRemote ? remote : node.client();
    TraceState vendor = TraceState.builder().put("vendor", "x").build();
    List<SpanContext> callers = new ArrayList<>();
    List<CompletableFuture<List<String>>> answers = new ArrayList<>();
    for (int index = 0; index < 60; index++) {
      SpanContext caller =
          Spans.caller(
              index % 3 == 0 ? TraceFlags.getDefault() : TraceFlags.getSampled(),
              index % 2 == 0 ? vendor : TraceState.getDefault());
      var job = job(client, "busy-" + index % 4);
      callers.add(caller);
      answers.add(
          as(
              caller,
              () -> job.ask(new Jobs.Look()).thenApply(in -> List.of(in, Jobs.currentSpan()))));
    }
    // A thread that waits for one of the futures might run its callback.
    CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new)).join();

    for (int index = 0; index < callers.size(); index++) {
      SpanContext caller = callers.get(index);
      String ofHandler = answers.get(index).join().get(0);
      assertThat(answers.get(index).join().get(1)).isEqualTo(caller.getSpanId());
      if (caller.isSampled()) {
        SpanContext span = SPANS.await(any -> any.getSpanId().equals(ofHandler)).getSpanContext();
        assertThat(span.getTraceId()).isEqualTo(caller.getTraceId());
        assertThat(span.getTraceState()).isEqualTo(caller.getTraceState());
      } else {
        assertThat(ofHandler).isEqualTo(SpanId.getInvalid());
      }
    }
  }

  @Test
  void waits_and_pages_keep_the_context_of_their_caller() {
    SpanContext caller = Spans.sampled();
    CompletableFuture<String> afterWait =
        as(
            caller,
            () ->
                job(remote, "awaited")
                    .await("noted"::equals, PATIENCE)
                    .thenApply(state -> Jobs.currentSpan()));
    ask(remote, "awaited", new Jobs.Note());
    List<String> ofItems = new CopyOnWriteArrayList<>();
    CompletableFuture<?> listed =
        as(
            caller,
            () ->
                Publishers.forEach(
                    remote.keyspace("jobs").entities(Jobs.TYPE, "awaited"),
                    item -> ofItems.add(Jobs.currentSpan())));
    CompletableFuture.allOf(afterWait, listed).join();

    assertThat(afterWait.join()).isEqualTo(caller.getSpanId());
    assertThat(ofItems).containsExactly(caller.getSpanId());
    assertThat(named(caller, "folkmoot GET entities")).hasSizeGreaterThan(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void commands_stay_in_their_bundles(boolean isSampled) throws Exception {
    long before = bundles();
    // The client pauses its bundles for a second after a slow turn.
    while (bundles() == before)
      as(
              isSampled ? Spans.sampled() : Spans.unsampled(),
              () -> job(node.client(), "quiet").ask(new Jobs.Look()))
          .join();

    assertThat(bundles()).isGreaterThan(before);
  }

  @Test
  void each_command_of_a_bundle_continues_its_own_trace() throws Exception {
    SpanContext first = Spans.sampled();
    SpanContext last = Spans.sampled();
    Bundle.Item item =
        new Bundle.Item(
            Bundle.Verb.COMMAND, "job|joint|Send", "{\"fails\":false}".getBytes(UTF_8), 0, 0);
    String traces =
        "0="
            + traceparent(first)
            + ",1=nonsense,=,200="
            + traceparent(first)
            + ", 2="
            + traceparent(last);
    // A slow machine may leave commands out of the joint turn.
    for (int attempt = 0;
        named(last, "job Send").stream().noneMatch(TracingTest::isCommitted);
        attempt++)
      send(
          request("/v1/keyspaces/jobs/bundles/commands?timeout=30000")
              .headers(
                  "Content-Type",
                  BundleCodec.MEDIA_TYPE,
                  "Idempotency-Key",
                  "joint-" + attempt,
                  "X-Call-Traces",
                  traces)
              .POST(
                  HttpRequest.BodyPublishers.ofByteArray(
                      BundleCodec.write(List.of(item, item, item)))));

    for (SpanContext caller : List.of(first, last)) {
      SpanData note = SPANS.await(caller, "job Note");
      assertThat(named(caller, "job Send"))
          .extracting(SpanData::getSpanId)
          .contains(note.getParentSpanId());
      assertThat(SPANS.await(caller, ROUTE).getParentSpanId()).isEqualTo(caller.getSpanId());
    }
    assertThat(named(first, ROUTE)).hasSameSizeAs(named(last, ROUTE));
  }

  private static String traceparent(SpanContext span) {
    return "00-" + span.getTraceId() + "-" + span.getSpanId() + "-01";
  }

  private static boolean isCommitted(SpanData span) {
    return Objects.equals(attribute(span, "folkmoot.turn"), "committed");
  }

  private static long bundles() throws Exception {
    return send(request("/metrics"))
        .lines()
        .filter(line -> line.matches("folkmoot_http_requests_total.*bundles/commands.*"))
        .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .sum();
  }

  private static HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.httpPort() + path));
  }

  private static String send(HttpRequest.Builder request) throws Exception {
    HttpResponse<String> response =
        HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return response.body();
  }

  /** Sends a command with these headers, and returns the span of the request. */
  private static SpanData post(String... headers) throws Exception {
    String reply =
        send(
            request("/v1/keyspaces/jobs/entities/job/raw/Look?timeout=30000")
                .headers(headers)
                .POST(HttpRequest.BodyPublishers.noBody()));
    SpanData handler = SPANS.await(span -> reply.contains(span.getSpanId()));
    return SPANS.await(span -> span.getSpanId().equals(handler.getParentSpanId()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "nonsense",
        "ff-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01",
        "00-0AF7651916CD43DD8448EB211C80319C-b7ad6b7169203331-01",
        "00-0af7651916cd43dd8448eb211c80319c-0000000000000000-01",
        "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01-more"
      })
  void a_malformed_traceparent_begins_a_new_trace_without_its_tracestate(String header)
      throws Exception {
    SpanData server = post("traceparent", header, "tracestate", "vendor=x");

    assertThat(server.getParentSpanContext().isValid()).isFalse();
    assertThat(server.getSpanContext().getTraceState().isEmpty()).isTrue();
  }

  @Test
  void a_long_tracestate_is_cut_and_a_malformed_one_is_dropped() throws Exception {
    String parent = "00-1af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
    String tooLong =
        IntStream.range(0, 20)
            .mapToObj(number -> "v" + number + "=" + "x".repeat(200))
            .collect(Collectors.joining(","));

    assertThat(
            post("traceparent", parent, "tracestate", tooLong)
                .getSpanContext()
                .getTraceState()
                .asMap())
        .containsOnlyKeys("v0", "v1");
    SpanData malformed = post("traceparent", parent, "tracestate", "no member");
    assertThat(malformed.getParentSpanId()).isEqualTo("b7ad6b7169203331");
    assertThat(malformed.getSpanContext().getTraceState().isEmpty()).isTrue();
  }

  @Test
  void a_retry_in_another_trace_is_the_same_command_and_its_turn_is_discarded() throws Exception {
    SpanContext first = Spans.sampled();
    SpanContext retry = Spans.sampled();
    String reply = as(first, () -> job(remote, "twice").ask(new Jobs.Look(), "key")).join();

    assertThat(as(retry, () -> job(remote, "twice").ask(new Jobs.Look(), "key")).join())
        .isEqualTo(reply);
    assertThat(attribute(SPANS.await(first, "job Look"), "folkmoot.turn")).isEqualTo("committed");
    assertThat(attribute(SPANS.await(retry, "job Look"), "folkmoot.turn")).isEqualTo("discarded");
  }

  private static SpanData linkedTo(SpanData cause) throws InterruptedException {
    SpanData span =
        SPANS.await(
            any ->
                any.getLinks().stream()
                    .map(LinkData::getSpanContext)
                    .anyMatch(link -> link.getSpanId().equals(cause.getSpanId())));
    assertThat(span.getTraceId()).isNotEqualTo(cause.getTraceId());
    return span;
  }

  @Test
  void a_timer_begins_a_new_trace_with_a_link() throws Exception {
    SpanContext caller = ask(remote, "timed", new Jobs.Remind());

    assertThat(linkedTo(SPANS.await(caller, "job Remind")).getName()).isEqualTo("job Note");
  }

  @Test
  void the_retry_of_a_parked_command_begins_a_new_trace_with_a_link() throws Exception {
    SpanContext caller = ask(remote, "parks", new Jobs.Send(true));
    SpanData failed = SPANS.await(span -> span.getName().equals("job Fail") && isCommitted(span));
    assertThat(attribute(failed, "error.type")).isEqualTo("handler_failed");
    assertThat(failed.toString()).contains(caller.getTraceId()).doesNotContain(Jobs.SECRET);

    String parked = "/v1/keyspaces/jobs/parked";
    JsonNode listed = remote.call("GET", parked, "").join();
    remote.call("POST", parked + "/" + listed.at("/parked/0/id").asText() + "/retry", "").join();

    assertThat(linkedTo(SPANS.await(caller, "job Send")).getName()).isEqualTo("job Fail");
  }

  @Test
  void the_largest_command_also_fits_with_a_trace() {
    int fits = 240_000;
    for (int step = 4096; step >= 16; step /= 2)
      if (flood(Spans.unsampled(), fits + step)) fits += step;

    assertThat(flood(Spans.unsampled(), fits + 16)).isFalse();
    assertThat(flood(Spans.sampled(), fits)).isTrue();
  }

  private static boolean flood(SpanContext caller, int chars) {
    String key = caller.getTraceId();
    return as(caller, () -> job(remote, "flood").ask(new Jobs.Flood(chars), key))
        .handle((reply, failure) -> failure == null)
        .join();
  }

  @Test
  void below_its_format_a_message_arrives_without_its_trace() throws Exception {
    try (EmbeddedNode held = start("held", Map.of("folkmoot.max-format", "17"))) {
      SpanContext caller = ask(held.client(), "sender", new Jobs.Send(false));
      job(held.client(), "other").await("noted"::equals, PATIENCE).join();

      assertThat(attribute(SPANS.await(caller, "job Send"), "folkmoot.turn"))
          .isEqualTo("committed");
      assertThat(named(caller, "job Note")).isEmpty();
    }
  }
}
