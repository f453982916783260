package folkmoot.gateway.outgoing;

import static folkmoot.gateway.TestSettings.PATIENCE;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.client.tracing.Tracing;
import folkmoot.gateway.ParticipantSettings;
import folkmoot.gateway.metrics.PrometheusMeters;
import folkmoot.protocol.call.CallRequest;
import folkmoot.protocol.call.CallResult;
import folkmoot.protocol.call.Participants;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Scanner;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.event.Logging;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The only participant is a socket on the loopback, which the test itself serves. */
@Tag("slow")
@Tag("long")
class ParticipantClientTest {
  private static final ActorTestKit KIT = ActorTestKit.create();
  private final PrometheusMeters meters = new PrometheusMeters();
  private ServerSocket mock;
  private ParticipantSettings settings;
  private Participants client;

  @BeforeEach
  void start() throws IOException {
    mock = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
    mock.setSoTimeout((int) PATIENCE.toMillis());
    settings =
        new ParticipantSettings(
            "pay",
            URI.create("http://127.0.0.1:" + mock.getLocalPort() + "/api"),
            1,
            new TreeMap<>(Map.of("Authorization", "Bearer hidden")));
    client =
        new ParticipantClient(
            List.of(settings), KIT.system(), Tracing.NONE, ParticipantClientTest::spawn, meters);
  }

  private static <T> ActorRef<T> spawn(Behavior<T> behavior, String name, Props props) {
    return KIT.spawn(behavior, props);
  }

  @AfterEach
  void stop() throws IOException {
    mock.close();
    meters.close();
  }

  @AfterAll
  static void stopActors() {
    KIT.shutdownTestKit();
  }

  private CompletableFuture<CallResult> call(String name, Duration timeout) {
    return call(name, timeout, false);
  }

  private CompletableFuture<CallResult> repeat() {
    return call("pay", PATIENCE, true);
  }

  private CompletableFuture<CallResult> call(String name, Duration timeout, boolean isRepetition) {
    CompletableFuture<CallResult> result = new CompletableFuture<>();
    client.call(
        new CallRequest(
            name,
            "PUT",
            "/a%20b",
            "{}".getBytes(UTF_8),
            "s.0.action",
            "s.0",
            timeout,
            isRepetition,
            false,
            Optional.empty(),
            Optional.empty()),
        result::complete);
    return result.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  private CompletableFuture<CallResult> call() {
    return call("pay", PATIENCE.multipliedBy(2));
  }

  /** Returns the request. */
  private static String answer(Socket socket, String answer) throws IOException {
    socket.setSoTimeout((int) PATIENCE.toMillis());
    String request =
        new Scanner(socket.getInputStream(), UTF_8).findWithinHorizon("(?s).*?\\{}", 0);
    socket.getOutputStream().write(answer.replace("|", "\r\n").getBytes(ISO_8859_1));
    return request;
  }

  private CallResult resultOf(String answer) throws IOException {
    CompletableFuture<CallResult> result = call();
    try (Socket socket = mock.accept()) {
      answer(socket, answer);
    }
    return result.join();
  }

  /** A socket that is only half closed would go on taking bytes. */
  private static void assertClosed(Socket socket) {
    assertThat(
            CompletableFuture.runAsync(() ->
                assertThatThrownBy(
                        () -> {
                          socket.getInputStream().readAllBytes();
                          while (true) socket.getOutputStream().write('x');
                        })
                    .isInstanceOf(SocketException.class)))
        .succeedsWithin(PATIENCE);
  }

  @Test
  void aCallHasItsHeadersAndIsCounted() throws IOException {
    CompletableFuture<CallResult> result = call();
    try (Socket socket = mock.accept()) {
      assertThat(answer(socket, "HTTP/1.1 204 None||").lines())
          .contains(
              "PUT /api/a%20b HTTP/1.1",
              "Host: 127.0.0.1:" + mock.getLocalPort(),
              "Idempotency-Key: s.0.action",
              "Saga-Step: s.0",
              "Authorization: Bearer hidden",
              "Content-Type: application/json");
      assertThat(result.join()).isInstanceOf(CallResult.Succeeded.class);
      assertClosed(socket);
    }
    String metrics = new String(meters.scrape(), UTF_8);
    assertThat(metrics).contains("calls_total{participant=\"pay\",result=\"succeeded\"} 1");
    assertThat(names("# TYPE ", metrics))
        .isEqualTo(names("\\| `", Files.readString(Path.of("../docs/metrics.md"))));
  }

  private static List<String> names(String before, String text) {
    return Pattern.compile(before + "(folkmoot_participant_\\w+)")
        .matcher(text)
        .results()
        .map(name -> name.group(1))
        .sorted()
        .toList();
  }

  private static CallResult rejected(int status, String excerpt) {
    return new CallResult.Rejected("status " + status + excerpt, false, status, Optional.empty());
  }

  @Test
  void itFollowsNoRedirectAndRepeatsNothing() throws IOException {
    assertThat(resultOf("HTTP/1.1 307 Moved|Location: /other|Content-Length: 0||"))
        .isEqualTo(rejected(307, ""));
    assertThat(resultOf("HTTP/1.1 529 Busy|Retry-After: 3||later"))
        .isEqualTo(
            new CallResult.Failed(
                CallResult.Cause.ERROR, "status 529: later", Duration.ofSeconds(3)));
    assertThat(resultOf("HTTP/1.1 400 Bad||hidden is wrong")).isEqualTo(rejected(400, ""));
    assertThat(resultOf("HTTP/1.1 103 Hints||HTTP/1.1 200 OK|Content-Length: 0||"))
        .isEqualTo(new CallResult.Succeeded());
  }

  @Test
  void aBrokenAnswerIsNeitherShownNorLogged() throws IOException {
    TestProbe<Object> errors = KIT.createTestProbe();
    KIT.system()
        .classicSystem()
        .eventStream()
        .subscribe(Adapter.toClassic(errors.ref()), Logging.Error.class);
    for (String broken : List.of("", "hidden is no HTTP||"))
      assertThat(resultOf(broken))
          .isEqualTo(
              new CallResult.Failed(
                  CallResult.Cause.UNANSWERED,
                  "the connection ended without a valid answer",
                  Duration.ZERO));
    errors.ref().tell("no error before this");
    errors.expectMessage("no error before this");
  }

  @Test
  void aLongAnswerIsCutOff() throws IOException {
    CompletableFuture<CallResult> result = call();
    try (Socket socket = mock.accept()) {
      answer(socket, "HTTP/1.1 400 Bad|Content-Length: 99999999999||" + "x".repeat(64 << 10));
      assertThat(result.join()).isEqualTo(rejected(400, ": " + "x".repeat(200)));
      assertClosed(socket);
    }
  }

  @Test
  void theTimeoutClosesTheConnection() throws IOException {
    assertThat(resultOf("HTTP/1.1 200 OK||"))
        .as("the first call loads classes")
        .isEqualTo(new CallResult.Succeeded());
    CompletableFuture<CallResult> result = call("pay", Duration.ofSeconds(1));
    try (Socket socket = mock.accept()) {
      assertThat(result.join())
          .isEqualTo(
              new CallResult.Failed(
                  CallResult.Cause.UNANSWERED, "no answer within 1000 ms", Duration.ZERO));
      assertClosed(socket);
    }
  }

  @Test
  void anUnknownParticipantMakesTheSagaWait() {
    assertThat(call("other", PATIENCE).join())
        .isInstanceOfSatisfying(
            CallResult.Waits.class, waits -> assertThat(waits.target()).isEqualTo("other"));
  }

  /** Replaces HTTP and the clock. */
  private void fake(AtomicLong seconds, Supplier<CompletionStage<CallResult>> answers) {
    var target = new ParticipantCaller.Target(settings.name(), settings.maxInFlight(), true);
    ActorRef<ParticipantCaller.Command> caller =
        KIT.spawn(
            ParticipantCaller.create(
                target,
                new ParticipantCaller.Dependencies(
                    (request, result) -> answers.get().thenAccept(result),
                    () -> TimeUnit.SECONDS.toNanos(seconds.get()),
                    new ParticipantMeters(meters, new ParticipantCaller.Target("fake", 1, true)))));
    client = (request, result) -> caller.tell(new ParticipantCaller.Call(request, result));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theQueueIsBoundedInLengthAndTime(boolean isAnswered) {
    AtomicLong seconds = new AtomicLong();
    CompletableFuture<CallResult> answer = new CompletableFuture<>();
    fake(seconds, () -> answer);
    call();
    List<CompletableFuture<CallResult>> queued =
        Stream.generate(this::call).limit(ParticipantCaller.MAX_QUEUED).toList();
    assertThat(call().join()).isInstanceOf(CallResult.Waits.class);
    assertThat(queued).noneMatch(CompletableFuture::isDone);
    if (isAnswered) answer.complete(new CallResult.Succeeded());
    else seconds.set(1);
    assertThat(queued)
        .map(CompletableFuture::join)
        .hasOnlyElementsOfType(isAnswered ? CallResult.Succeeded.class : CallResult.Waits.class);
  }

  @Test
  void anOpenBreakerAndAFailedProbeUseUpNoRetry() {
    AtomicLong seconds = new AtomicLong();
    AtomicLong sent = new AtomicLong();
    CallResult.Failed failed =
        new CallResult.Failed(CallResult.Cause.UNAVAILABLE, "down", Duration.ZERO);
    fake(
        seconds,
        () ->
            CompletableFuture.completedFuture(
                sent.incrementAndGet() <= 11 ? failed : new CallResult.Succeeded()));
    for (int i = 0; i < 10; i++) assertThat(call().join()).isEqualTo(failed);
    for (int pause : new int[] {5, 10}) {
      assertThat(repeat().join())
          .isEqualTo(
              new CallResult.Waits(
                  "pay",
                  "its circuit breaker is open",
                  Duration.ofSeconds(pause),
                  Optional.of(failed).filter(probe -> pause == 10)));
      seconds.addAndGet(pause);
    }
    assertThat(sent).hasValue(11);
    assertThat(new String(meters.scrape(), UTF_8)).contains("breaker_open{participant=\"fake\"} 1");
    for (int i = 0; i < 2; i++) assertThat(repeat().join()).isEqualTo(new CallResult.Succeeded());
    assertThat(new String(meters.scrape(), UTF_8)).contains("breaker_open{participant=\"fake\"} 0");
  }

  @Test
  void anOpenBreakerDoesNotDelayTheAttemptAfterAMissingAnswer() {
    CallResult.Failed failed =
        new CallResult.Failed(CallResult.Cause.UNANSWERED, "no answer", Duration.ZERO);
    fake(new AtomicLong(), () -> CompletableFuture.completedFuture(failed));
    for (int i = 0; i < 10; i++) call().join();

    assertThat(call().join())
        .isEqualTo(
            new CallResult.Waits(
                "pay", "its circuit breaker is open", Duration.ZERO, Optional.of(failed)));
  }

  static Stream<String> successes() {
    return Stream.of(
        "HTTP/1.1 200 OK|X-Name: Jürgen|Content-Length: 0||",
        "HTTP/1.1 200 OK|Set-Cookie: " + "x".repeat(90_000) + "|Content-Length: 0||",
        "HTTP/1.1 200 OK|" + "X: y|".repeat(500) + "|",
        "HTTP/1.1 201 Créé " + "x".repeat(2000) + "||",
        "HTTP/1.0 200 OK||until the end",
        "HTTP/1.1 299||",
        "HTTP/1.1 200 OK\nContent-Length: 0\n\n",
        "|HTTP/1.1 200 OK|Folded: a| b|no colon|Bad Name : 1||",
        "HTTP/1.1 200 OK|Content-Type: ;;|Content-Length: 1|Content-Length: x||",
        "HTTP/1.1 200 OK|Transfer-Encoding: gzip, chunked|Content-Length: 3||zz|",
        "HTTP/1.1 200 OK|Content-Length: 100||cut short",
        "HTTP/1.1 204 No Content|Content-Length: 5||",
        "HTTP/1.1 100 Continue||HTTP/1.1 102 Processing||HTTP/1.1 202 Accepted|cut sho");
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("successes")
  void theStatusDecides(String answer) throws IOException {
    int status = Integer.parseInt(answer.replaceFirst("(?s).*?HTTP/1\\.\\d (2\\d\\d).*", "$1"));
    assertThat(resultOf(answer)).isEqualTo(new CallResult.Succeeded(status, Optional.empty()));
  }

  @Test
  void anErrorShowsItsChunksAndCountsItsDateFromTheClockOfTheParticipant() throws IOException {
    assertThat(
            resultOf(
                "HTTP/1.1 503 Busy|date: Sun, 06 Nov 1994 08:49:37 GMT|X: ü|retry-after: Sun, 06"
                    + " Nov 1994 08:49:44 GMT|Transfer-Encoding: chunked||3;x=y|try|6| later|0||"))
        .isEqualTo(
            new CallResult.Failed(
                CallResult.Cause.UNAVAILABLE, "status 503: try later", Duration.ofSeconds(7)));
  }

  @Test
  void lookupsThatHangTakeNoMoreThreadsThanMaxInFlight() throws IOException {
    CompletableFuture<InetAddress[]> lookup = new CompletableFuture<>();
    Set<Thread> threads = ConcurrentHashMap.newKeySet();
    client =
        new HttpCalls(
            KIT.system().classicSystem(),
            settings,
            Tracing.NONE,
            host -> {
              threads.add(Thread.currentThread());
              return lookup.join();
            });
    for (int i = 0; i < 5; i++)
      assertThat(call("pay", Duration.ofMillis(20)).join()).isInstanceOf(CallResult.Failed.class);

    lookup.complete(new InetAddress[] {mock.getInetAddress()});

    assertThat(resultOf("HTTP/1.1 200 OK||")).isEqualTo(new CallResult.Succeeded());
    assertThat(threads).hasSize(settings.maxInFlight());
  }

  @Test
  void everyAddressIsTried() throws IOException {
    // The mock listens on the second address only.
    InetAddress[] addresses = {InetAddress.getByName("127.0.0.2"), mock.getInetAddress()};
    client = new HttpCalls(KIT.system().classicSystem(), settings, Tracing.NONE, host -> addresses);
    assertThat(resultOf("HTTP/1.1 200 OK||")).isEqualTo(new CallResult.Succeeded());

    mock.close();
    assertThat(call().join())
        .isEqualTo(
            new CallResult.Failed(
                CallResult.Cause.UNAVAILABLE, "it accepts no connection", Duration.ZERO));
  }

  @Test
  void callsThatAlwaysFailUseUpTheirRetriesAndKeepNoFirstAttemptOut() {
    AtomicLong seconds = new AtomicLong();
    CallResult error = new CallResult.Failed(CallResult.Cause.ERROR, "status 500", Duration.ZERO);
    AtomicReference<CallResult> answer = new AtomicReference<>(error);
    fake(seconds, () -> CompletableFuture.completedFuture(answer.get()));
    for (int i = 0; i < 10; i++) assertThat(repeat().join()).isEqualTo(error);
    for (int probe = 0; probe < 3; probe++) {
      assertThat(repeat().join()).isInstanceOf(CallResult.Waits.class);
      seconds.addAndGet(5);
      assertThat(repeat().join()).isEqualTo(error);
    }

    answer.set(new CallResult.Succeeded());
    assertThat(call().join()).isEqualTo(answer.get());
  }

  @Test
  void repetitionsThatHangLeaveHalfOfTheConnections() {
    settings = new ParticipantSettings("pay", settings.url(), 4, settings.headers());
    AtomicLong sent = new AtomicLong();
    fake(
        new AtomicLong(),
        () ->
            sent.incrementAndGet() <= 2
                ? new CompletableFuture<>()
                : CompletableFuture.completedFuture(new CallResult.Succeeded()));
    List<CompletableFuture<CallResult>> hanging =
        Stream.generate(this::repeat).limit(ParticipantCaller.MAX_QUEUED).toList();

    assertThat(call().join()).isEqualTo(new CallResult.Succeeded());
    assertThat(hanging).noneMatch(CompletableFuture::isDone);
  }

  @Test
  void aHostWithAnUnderscoreIsCalled() throws IOException {
    String host = "pay_service:" + mock.getLocalPort();
    Map<String, InetAddress[]> names =
        Map.of("pay_service", new InetAddress[] {mock.getInetAddress()});
    client =
        new HttpCalls(
            KIT.system().classicSystem(),
            new ParticipantSettings("pay", URI.create("http://" + host), 1, new TreeMap<>()),
            Tracing.NONE,
            names::get);
    CompletableFuture<CallResult> result = call();
    try (Socket socket = mock.accept()) {
      assertThat(answer(socket, "HTTP/1.1 204 No Content||")).contains("Host: " + host + "\r\n");
    }
    assertThat(result.join()).isNotInstanceOf(CallResult.Failed.class);
  }
}
