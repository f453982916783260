package folkmoot.opentelemetry;

import static folkmoot.opentelemetry.Spans.as;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import com.typesafe.config.ConfigFactory;
import folkmoot.client.EventFilter;
import folkmoot.client.FolkmootClient;
import folkmoot.client.HeldLock;
import folkmoot.client.Publishers;
import folkmoot.client.transport.Bundle;
import folkmoot.client.transport.BundleCodec;
import folkmoot.embedded.EmbeddedNode;
import folkmoot.entity.EntityRef;
import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.baggage.Baggage;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanId;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.trace.data.LinkData;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@Tag("long")
@Timeout(180)
class TracingTest {
  private static final String ROUTE =
      "POST /v1/keyspaces/{keyspace}/entities/{type}/{id}/{command}";
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final Spans SPANS = new Spans();
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  /** The traceparent and the body of each request that the participant has got. */
  private static final List<String> PAYMENTS = new CopyOnWriteArrayList<>();

  private record Visit(Headers headers, String body) {}

  /** The first request to each path of the participant "shop". */
  private static final Map<String, CompletableFuture<Visit>> VISITS = new ConcurrentHashMap<>();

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
    bank.createContext(
        "/" + Jobs.SECRET,
        exchange -> {
          String path = exchange.getRequestURI().getPath().replace("/" + Jobs.SECRET, "");
          String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
          visit(path).complete(new Visit(exchange.getRequestHeaders(), body));
          exchange.sendResponseHeaders(path.equals("/declined") ? 402 : 204, -1);
          exchange.close();
        });
    bank.start();
    node = startNode();
    job(node.client(), "first").ask(new Jobs.Look()).join();
    remote =
        FolkmootClient.builder("http://127.0.0.1:" + node.httpPort()).timeout(PATIENCE).build();
    // The node has made calls already, which must not keep an application from doing this.
    GlobalOpenTelemetry.set(SPANS.sdk());
  }

  private static CompletableFuture<Visit> visit(String path) {
    return VISITS.computeIfAbsent(path, first -> new CompletableFuture<>());
  }

  private static EmbeddedNode startNode() {
    String url = "http://127.0.0.1:" + bank.getAddress().getPort();
    Map<String, String> participants = Map.of("bank.url", url, "shop.url", url + "/" + Jobs.SECRET);
    EmbeddedNode started =
        EmbeddedNode.builder(folder)
            .settings(ConfigFactory.parseMap(participants).atPath("folkmoot.participants"))
            .entities(Jobs.TYPE)
            .activities(Jobs.WORKER, Jobs.SEER)
            .timeout(PATIENCE)
            .start();
    started.ready().join();
    started.client().ensureKeyspace("jobs", Map.of("content", "entities", "partitions", 2)).join();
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
    assertThat(attribute(attempts.get(0), "error.type")).isEqualTo("500");
    assertThat(Spans.byName(attempts.get(1).getAttributes()))
        .containsEntry("http.request.resend_count", 1L);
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
        assertThat(ofHandler).isNotEqualTo(SpanId.getInvalid());
        assertThat(SPANS.of(caller)).isEmpty();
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
    return "00-" + span.getTraceId() + "-" + span.getSpanId() + "-" + span.getTraceFlags().asHex();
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
        SPANS.await(any ->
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
  void a_command_without_a_stamp_passes_its_trace_on() throws Exception {
    SpanContext caller = Spans.sampled();
    String path = "/v1/keyspaces/jobs/entities/job/raw/Call?timeout=30000";
    send(
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.httpPort() + path))
            .header("traceparent", traceparent(caller))
            .POST(BodyPublishers.ofString("{\"path\":\"/raw\"}")));

    assertThat(visit("/raw").get().headers().getFirst("traceparent")).contains(caller.getTraceId());
  }

  private static CompletableFuture<JsonNode> startSaga(FolkmootClient client, String path) {
    String saga =
        "{'name':'s','steps':[{'name':'a','action':{'call':{'participant':'shop','path':'PATH'}}}]}";
    return client.call("POST", "/v1/sagas", saga.replace('\'', '"').replace("PATH", path));
  }

  @Test
  void the_sampler_decides_anew_for_each_run_of_a_timer() throws Exception {
    as(Spans.unsampled(), () -> job(remote, "ticking").ask(new Jobs.Tick(200))).join();
    job(remote, "ticked").await("noted"::equals, PATIENCE).join();

    // A handler may run twice, and its span may end after its message has arrived.
    assertThat(SPANS.ticks()).isGreaterThanOrEqualTo(200);
    Predicate<SpanData> isTick = span -> span.getName().equals("job Tick");
    SPANS.await(span -> isTick.test(span) && SPANS.all(isTick).size() == SPANS.ticks() / 2);
    assertThat(SPANS.all(isTick)).allMatch(span -> span.getLinks().size() == 1);
  }

  /** Names the ways in which work reaches a participant. */
  enum Way {
    REMOTE,
    EMBEDDED,
    HTTP,
    LINE,
    TIMER,
    SAGA
  }

  static Stream<Arguments> ways() {
    return Stream.of(Way.values())
        .flatMap(way -> Stream.of(Arguments.of(way, true), Arguments.of(way, false)));
  }

  @ParameterizedTest
  @MethodSource("ways")
  void baggage_and_trace_reach_activities_and_calls(Way way, boolean isSampled) throws Exception {
    TraceState vendor = TraceState.builder().put("vendor", "x").build();
    SpanContext caller =
        Spans.caller(isSampled ? TraceFlags.getSampled() : TraceFlags.getDefault(), vendor);
    String path = "/" + caller.getSpanId();
    Baggage baggage = Baggage.builder().put("tenant", "ä b").put("large", "x".repeat(3000)).build();
    Context.root()
        .with(Span.wrap(caller))
        .with(baggage)
        .wrap(() -> travel(way, path, caller))
        .call();

    Visit visit = visit(path).get();
    String parent = visit.headers().getFirst("traceparent");
    assertThat(visit.headers().getFirst("baggage")).isEqualTo("tenant=%C3%A4%20b");
    if (way != Way.SAGA) assertThat(visit.body()).contains(parent.substring(3, 35) + " ä b");
    if (way == Way.TIMER) {
      assertThat(parent).doesNotContain(caller.getTraceId());
      return;
    }
    assertThat(parent).startsWith("00-" + caller.getTraceId());
    assertThat(TraceFlags.fromHex(parent, 53).isSampled()).isEqualTo(isSampled);
    assertThat(visit.headers().getFirst("tracestate")).isEqualTo("vendor=x");
    if (isSampled) assertThat(parent).contains(SPANS.await(caller, "POST shop").getSpanId());
    else assertThat(SPANS.of(caller)).isEmpty();
  }

  private static Object travel(Way way, String path, SpanContext caller) throws Exception {
    Jobs.Travel command = new Jobs.Travel(path, way == Way.TIMER);
    String target = "/v1/keyspaces/jobs/entities/job/raw/Travel?timeout=30000";
    String body = JSON.writeValueAsString(command);
    Map<String, String> headers =
        Map.of(
            "traceparent",
            traceparent(caller),
            "tracestate",
            "vendor=x",
            "baggage",
            "large=" + "x".repeat(3000) + " , tenant=%C3%A4%20b");
    return switch (way) {
      case REMOTE, TIMER -> job(remote, "leaves").ask(command).join();
      case EMBEDDED -> job(node.client(), "leaves").ask(command).join();
      case SAGA -> startSaga(remote, path).join();
      case HTTP -> {
        HttpRequest.Builder request = request(target).POST(BodyPublishers.ofString(body));
        headers.forEach(request::header);
        yield send(request);
      }
      case LINE -> {
        Map<String, Object> line =
            Map.of("id", 1, "method", "POST", "path", target, "headers", headers, "body", body);
        yield send(
            request("/v1/multi").POST(BodyPublishers.ofString(JSON.writeValueAsString(line))));
      }
    };
  }

  @Test
  void a_bundle_passes_unsampled_traces_on() throws Exception {
    SpanContext caller = Spans.unsampled();
    as(caller, () -> job(node.client(), "leaves").ask(new Jobs.Travel("/child", false))).join();
    node.client().ensureKeyspace("quiet", Map.of("content", "entities", "partitions", 1)).join();
    node.client()
        .keyspace("quiet")
        .entity(Jobs.TYPE, "a")
        .ask(new Jobs.Travel("/root", false))
        .join();

    assertThat(visit("/child").get().body()).contains(caller.getTraceId());
    String parent = visit("/root").get().headers().getFirst("traceparent");
    assertThat(TraceFlags.fromHex(parent, 53).isSampled()).isFalse();
    assertThat(visit("/root").get().body()).contains(parent.substring(3, 35));
  }

  @Test
  void a_global_sdk_keeps_its_spans_if_a_framework_offers_another() {
    Runnable withdrawal = OpenTelemetryTracing.offer(OpenTelemetrySdk.builder().build());
    try {
      SpanContext caller = ask(remote, "global", new Jobs.Look());

      assertThat(named(caller, "folkmoot POST entities")).hasSize(1);
    } finally {
      withdrawal.run();
    }
  }

  @Test
  void baggage_needs_no_traceparent() throws Exception {
    send(
        request("/v1/keyspaces/jobs/entities/job/raw/Call?timeout=30000")
            .headers("baggage", "a=1", "baggage", "b=2")
            .POST(BodyPublishers.ofString("{\"path\":\"/alone\"}")));

    assertThat(visit("/alone").get().headers().getFirst("baggage").split(",", -1))
        .containsExactlyInAnyOrder("a=1", "b=2");
  }

  @Test
  void a_call_over_https_names_its_server() throws Exception {
    SpanContext caller = Spans.sampled();
    try (ServerSocket silent = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
        FolkmootClient client =
            FolkmootClient.builder("https://127.0.0.1:" + silent.getLocalPort())
                .timeout(Duration.ofMillis(100))
                .build()) {
      assertThat(as(caller, () -> client.keyspace("default").put("a", 1))).failsWithin(PATIENCE);

      assertThat(SPANS.offered(SPANS.await(caller, "folkmoot PUT keys")))
          .containsEntry("server.address", "127.0.0.1")
          .containsEntry("server.port", (long) silent.getLocalPort());
    }
  }

  @Test
  void the_sampler_gets_the_attributes_of_the_conventions() throws Exception {
    SpanContext caller = ask(remote, "described", new Jobs.Call("/described"));
    long port = bank.getAddress().getPort();

    assertThat(SPANS.offered(SPANS.await(caller, "folkmoot POST entities")))
        .isEqualTo(
            Map.of(
                "db.system.name", "folkmoot",
                "db.namespace", "jobs",
                "db.operation.name", "POST entities",
                "server.address", "127.0.0.1",
                "server.port", (long) node.httpPort()));
    assertThat(SPANS.offered(SPANS.await(caller, ROUTE)))
        .containsEntry("http.request.method", "POST")
        .containsEntry("http.route", ROUTE.substring(5))
        .containsEntry("url.scheme", "http")
        .containsEntry("server.address", "127.0.0.1")
        .containsEntry("server.port", (long) node.httpPort())
        .containsKey("url.path");
    assertThat(SPANS.offered(SPANS.await(caller, "job Call")))
        .isEqualTo(Map.of("folkmoot.entity.type", "job", "folkmoot.entity.id", "described"));
    SpanData call = SPANS.await(caller, "POST shop");
    assertThat(SPANS.offered(call))
        .containsEntry("http.request.method", "POST")
        .containsEntry("server.address", "127.0.0.1")
        .containsEntry("server.port", port)
        .containsEntry("url.full", "http://127.0.0.1:" + port + "/REDACTED/described");
    assertThat(Spans.byName(call.getAttributes())).containsEntry("http.response.status_code", 204L);
  }

  @Test
  void no_span_has_a_key_or_an_unknown_route() throws Exception {
    SpanContext caller = Spans.sampled();
    as(caller, () -> remote.keyspace("default").put(Jobs.SECRET, 1)).join();
    as(caller, () -> remote.call("GET", "/v1/keyspaces/a/b/" + Jobs.SECRET, ""))
        .exceptionally(notFound -> null)
        .join();

    assertThat(
            attribute(SPANS.await(caller, "PUT /v1/keyspaces/{keyspace}/keys/{key}"), "url.path"))
        .isEqualTo("/v1/keyspaces/default/keys/REDACTED");
    SPANS.await(caller, "folkmoot PUT keys");
    assertThat(attribute(SPANS.await(caller, "GET"), "http.route")).isNull();
    assertThat(SPANS.of(caller).toString()).doesNotContain(Jobs.SECRET);
  }

  @Test
  void a_rejection_is_an_error_only_as_the_status_of_a_participant() throws Exception {
    SpanContext refused = Spans.sampled();
    as(refused, () -> job(remote, "no").ask(new Jobs.Refuse())).exceptionally(no -> "").join();
    SpanContext declined = ask(remote, "no", new Jobs.Decline());
    HeldLock lock = remote.lock("taken", "a", PATIENCE).join().orElseThrow();
    as(refused, () -> remote.lock("taken", "b", PATIENCE)).join();
    as(declined, lock::release).join();

    assertThat(
            List.of(
                SPANS.await(refused, "folkmoot POST entities"),
                SPANS.await(refused, "job Refuse"),
                SPANS.await(refused, "folkmoot PUT locks"),
                SPANS.await(declined, "activity see")))
        .allSatisfy(span -> {
          assertThat(span.getStatus().getStatusCode()).isEqualTo(StatusCode.UNSET);
          assertThat(attribute(span, "folkmoot.rejected")).isEqualTo("true");
        });
    SPANS.await(declined, "DELETE /v1/locks/{name}");
    SpanData call = SPANS.await(ask(remote, "no", new Jobs.Call("/declined")), "POST shop");
    assertThat(call.getStatus().getStatusCode()).isEqualTo(StatusCode.ERROR);
    assertThat(attribute(call, "error.type")).isEqualTo("402");
  }

  @Test
  void the_renewal_of_a_lock_begins_no_trace() throws Exception {
    HeldLock lock = remote.lock("kept", "a", PATIENCE).join().orElseThrow();
    String renewal = "{\"fencingToken\":" + lock.fencingToken() + ",\"ttlMs\":60000}";
    send(request("/v1/locks/kept/renew").POST(BodyPublishers.ofString(renewal)));
    lock.release().join();

    assertThat(SPANS.all(span -> span.getName().endsWith("/renew"))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void watches_and_subscriptions_continue_the_trace_of_their_subscriber(boolean isRemote)
      throws Exception {
    FolkmootClient client = isRemote ? remote : node.client();
    client.ensureKeyspace("news", Map.of("content", "streams")).join();
    for (Flow.Publisher<?> feed :
        List.<Flow.Publisher<?>>of(
            client.keyspace("default").watch(Jobs.SECRET, Long.class),
            client.keyspace("jobs").watch(Jobs.TYPE, Jobs.SECRET),
            client.keyspace("news").stream(Jobs.SECRET).subscribe(1),
            client.keyspace("news").events(EventFilter.ALL, 0))) {
      SpanContext caller = Spans.sampled();
      CompletableFuture<Void> reading = as(caller, () -> Publishers.forEach(feed, event -> {}));
      SpanData call = SPANS.await(span -> span.getParentSpanId().equals(caller.getSpanId()));
      SpanData request = SPANS.await(span -> span.getParentSpanId().equals(call.getSpanId()));
      reading.cancel(false);

      assertThat(call.getStatus().getStatusCode()).isEqualTo(StatusCode.UNSET);
      assertThat(request.getKind()).isEqualTo(SpanKind.SERVER);
      assertThat(SPANS.of(caller).toString()).doesNotContain(Jobs.SECRET);
    }
  }

  @Test
  void a_refused_watch_fails_its_span() {
    SpanContext caller = Spans.sampled();
    as(caller, () -> Publishers.list(remote.keyspace("absent").watch("", Long.class)))
        .exceptionally(refused -> null)
        .join();

    assertThat(named(caller, "folkmoot GET watch"))
        .extracting(span -> attribute(span, "db.namespace") + " " + attribute(span, "error.type"))
        .containsExactly("absent keyspace_not_found");
  }
}
