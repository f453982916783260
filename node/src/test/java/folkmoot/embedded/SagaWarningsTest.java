package folkmoot.embedded;

import static folkmoot.embedded.Nodes.failure;
import static folkmoot.embedded.Nodes.within;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import folkmoot.client.FolkmootException;
import folkmoot.node.Poll;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A saga names what it leaves undone, and a repeated resolution skips no further step. */
@Tag("slow")
@Tag("long")
class SagaWarningsTest {
  private static final List<String> REQUESTS = new CopyOnWriteArrayList<>();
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
          exchange.sendResponseHeaders(Integer.parseInt(path.substring(1, 4)), 0);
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
    return "{'name':'%s','retries':0,'keepResult':true,'action':%s%s}"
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

  private static JsonNode warningsOf(String... steps) {
    return await(begin(steps), "compensated").get("warnings");
  }

  @Test
  void eachStepThatMayHaveRunWithoutACompensationIsNamed() {
    String pay = step("pay", "'/200'", "'/200'");
    assertThat(warningsOf(step("mail", "'/200'", ""), pay, step("ship", "'/500'", "")))
        .map(JsonNode::asText)
        .containsExactly(
            "ship may have run, and has no compensation",
            "mail may have run, and has no compensation");
    assertThat(warningsOf(pay, step("ship", "'/422'", ""))).isEmpty();
  }

  @Test
  void aPointerOfACompensationThatFindsNothingIsNamed() {
    String inputs = "'/200/refund','inputs':{'amount':'/pay/amuont','sum':'/pay/amount'}";
    assertThat(warningsOf(step("pay", "'/200'", inputs), step("ship", "'/422'", "")))
        .map(JsonNode::asText)
        .containsExactly("the compensation of pay got null for /pay/amuont");
    assertThat(REQUESTS).contains("/200/refund {\"amount\":null,\"sum\":30}");
  }

  @Test
  void aResolutionThatNamesItsStepResolvesNoOther() {
    String saga = begin(step("pay", "'/200'", "'/400'"), step("ship", "'/422'", "'/400'"));
    await(saga, "stuck");
    String ofShip = "{\"as\":\"done\",\"note\":\"by hand\",\"step\":\"ship\"}";
    HttpResponse<String> first = Nodes.send(node, "POST", saga + "/resolve", ofShip);
    assertThat(first.statusCode()).isEqualTo(200);
    assertThat(Nodes.warning(first)).isEmpty();

    assertThat(await(saga, "stuck").get("stepName").asText()).isEqualTo("pay");
    assertThat(failure(node.client().call("POST", saga + "/resolve", ofShip)))
        .returns(409, FolkmootException::status)
        .hasMessageContaining("stuck at another step, pay, and not at ship");

    String ofAny = "{\"as\":\"done\",\"note\":\"by hand\"}";
    assertThat(Nodes.warning(Nodes.send(node, "POST", saga + "/resolve", ofAny)))
        .contains("Name the step");
    await(saga, "compensated");
  }
}
