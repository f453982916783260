package folkmoot.embedded;

import static folkmoot.embedded.Nodes.failure;
import static folkmoot.embedded.Nodes.within;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import folkmoot.client.FolkmootException;
import folkmoot.node.Poll;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A saga ends as what has happened to it, and a repeated resolution skips no further step. */
@Tag("slow")
@Tag("long")
class SagaEndsTest {
  private static final List<String> REQUESTS = new CopyOnWriteArrayList<>();
  private static final Semaphore HELD = new Semaphore(0);
  private static final AtomicInteger FLAKY = new AtomicInteger();
  private static final String PAY = step("pay", "'/200'", "'/200/refund'");
  private static HttpServer participant;
  private static EmbeddedNode node;

  /** The path of a request to the participant begins with the status of its answer. */
  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    participant = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    participant.createContext(
        "/",
        exchange -> {
          String path = exchange.getRequestURI().getPath();
          REQUESTS.add(path + " " + new String(exchange.getRequestBody().readAllBytes(), UTF_8));
          if (path.endsWith("/held")) HELD.acquireUninterruptibly();
          exchange.sendResponseHeaders(
              path.equals("/flaky") ? FLAKY.get() : Integer.parseInt(path.substring(1, 4)), 0);
          exchange.getResponseBody().write("{\"amount\":30}".getBytes(UTF_8));
          exchange.close();
        });
    participant.start();
    String url = Nodes.url(participant.getAddress().getPort());
    node = Nodes.ready(folder, "folkmoot.participants.shop.url = \"" + url + "\"");
  }

  @AfterAll
  static void stop() {
    node.close();
    participant.stop(0);
  }

  private static String step(String name, String action, String compensation) {
    String call = "{'call':{'participant':'shop','path':%s}}";
    return "{'name':'%s','retries':0,'timeoutMs':600000,'keepResult':true,'action':%s%s}"
        .formatted(
            name,
            call.formatted(action),
            compensation.isEmpty() ? "" : ",'compensation':" + call.formatted(compensation));
  }

  private static String begin(String... steps) {
    String saga = "{'name':'order','steps':[" + String.join(",", steps) + "]}";
    return "/v1/sagas/"
        + within(node.client().call("POST", "/v1/sagas", saga.replace('\'', '"')))
            .get("id")
            .asText();
  }

  private static JsonNode await(String saga, String state) {
    Supplier<JsonNode> read = () -> within(node.client().call("GET", saga, ""));
    Poll.untilAsserted(() -> assertThat(read.get().get("state").asText()).isEqualTo(state));
    return read.get();
  }

  private static void resolve(String saga, String as, String step) {
    String body = "{'as':'%s','note':'by hand','step':'%s'}".formatted(as, step);
    within(node.client().call("POST", saga + "/resolve", body.replace('\'', '"')));
  }

  private static boolean wasCalled(String path) {
    return REQUESTS.stream().anyMatch(request -> request.startsWith(path + " "));
  }

  @BeforeEach
  void forgetRequests() {
    REQUESTS.clear();
  }

  private static JsonNode warningsOf(String... steps) {
    return await(begin(steps), "compensated").get("warnings");
  }

  @Test
  void anEarlierStepWithoutACompensationIsNamed() {
    assertThat(warningsOf(step("mail", "'/200'", ""), PAY, step("ship", "'/422'", "")))
        .map(JsonNode::asText)
        .containsExactly("mail may have run, and has no compensation");
  }

  @ParameterizedTest
  @CsvSource({"200, completed", "422, compensated", "503, compensated", "500, stuck"})
  void theLastCallDecidesASagaThatIsCancelledMeanwhile(int status, String state) {
    String path = "/" + status + "/held";
    String saga = begin(PAY, step("ship", "'" + path + "'", ""));
    Poll.until("the last call is under way", () -> wasCalled(path));
    within(node.client().call("POST", saga + "/cancel", ""));
    HELD.release();

    assertThat(await(saga, state).get("results").has("ship")).isEqualTo(status == 200);
    assertThat(wasCalled("/200/refund")).isEqualTo(state.equals("compensated"));
  }

  @ParameterizedTest
  @CsvSource({
    "retry, 200, completed",
    "retry, 422, compensated",
    "retry, 409, stuck",
    "done, 500, compensated",
    "completed, 500, completed"
  })
  void anOperatorSettlesALastCallWhoseOutcomeIsUnknown(String as, int status, String state) {
    FLAKY.set(500);
    String saga = begin(PAY, step("ship", "'/flaky'", ""));
    assertThat(await(saga, "stuck").get("lastError").asText()).contains("ship may have run");
    FLAKY.set(status);
    resolve(saga, as, "ship");

    assertThat(await(saga, state).at("/notes/0/as").asText()).isEqualTo(as);
    assertThat(wasCalled("/200/refund")).isEqualTo(state.equals("compensated"));
  }

  @Test
  void aCompensationWhosePointerFindsNothingInAResultIsNotSent() {
    String inputs = "'/200/refund','inputs':{'amount':'/pay/amuont','sum':'/pay/amount'}";
    String saga = begin(step("pay", "'/200'", inputs), step("ship", "'/422'", ""));
    assertThat(await(saga, "stuck").get("lastError").asText()).contains("/pay/amuont");
    assertThat(wasCalled("/200/refund")).isFalse();

    await(begin(step("pay", "'/500'", inputs)), "compensated");
    assertThat(REQUESTS).contains("/200/refund {\"amount\":null,\"sum\":null}");
  }

  @Test
  void stepsWithOneNameAreToldApartByTheirNumbers() {
    String pay = step("pay", "'/200'", "'/400'").replace("'keepResult':true,", "");
    String saga = begin(pay, pay, step("ship", "'/422'", ""));
    await(saga, "stuck");
    assertThatThrownBy(() -> resolve(saga, "done", "pay")).hasMessageContaining("pay#1");
    resolve(saga, "done", "pay#1");
    await(saga, "stuck");
    assertThatThrownBy(() -> resolve(saga, "done", "pay#1")).hasMessageContaining("pay#0");
  }

  @Test
  void aResolutionThatNamesItsStepResolvesNoOther() {
    String saga = begin(step("pay", "'/200'", "'/400'"), step("ship", "'/422'", "'/400'"));
    await(saga, "stuck");
    String ofShip = "{\"as\":\"done\",\"note\":\"by hand\",\"step\":\"ship\"}";
    within(node.client().call("POST", saga + "/resolve", ofShip));

    assertThat(await(saga, "stuck").get("stepName").asText()).isEqualTo("pay");
    assertThat(failure(node.client().call("POST", saga + "/resolve", ofShip)))
        .returns(409, FolkmootException::status)
        .hasMessageContaining("stuck at another step, pay, and not at ship");
    String ofAny = "{\"as\":\"done\",\"note\":\"by hand\"}";
    assertThat(failure(node.client().call("POST", saga + "/resolve", ofAny)))
        .returns(400, FolkmootException::status)
        .hasMessageContaining("step");
    assertThatThrownBy(() -> resolve(saga, "completed", "pay")).hasMessageContaining("last step");
    await(saga, "stuck");
  }
}
