package folkmoot.embedded;

import static folkmoot.embedded.Nodes.within;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import folkmoot.node.Poll;
import folkmoot.protocol.access.AccessTokens;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sends {@code POST /v1/multi} to a node with tokens and a rate limit. */
@Tag("slow")
@Tag("long")
class MultiRouteTest {
  private static final String WRITE =
      "{'id':0,'method':'PUT','path':'/key/untouched','body':'1'}\n";
  private static final int BURST = 600;

  private static EmbeddedNode node;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    StringBuilder tokens =
        new StringBuilder("reader read default " + AccessTokens.hash("reader") + "\n");
    for (String name : List.of("writer", "eager", "lazy"))
      tokens.append(name + " write default " + AccessTokens.hash(name) + "\n");
    Path file = Files.writeString(folder.resolve("access"), tokens);
    node =
        Nodes.ready(
            folder.resolve("data"),
            "folkmoot.gateway { access.file = \""
                + file
                + "\", client-rate = 2, client-burst = "
                + BURST
                + " }");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static HttpResponse<String> multi(String token, String lines) {
    return Nodes.send(
        node, "POST", "/v1/multi", lines.replace('\'', '"'), "Authorization", "Bearer " + token);
  }

  private static SortedMap<Long, JsonNode> answers(String token, String lines) throws IOException {
    HttpResponse<String> response = multi(token, lines);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    SortedMap<Long, JsonNode> answers = new TreeMap<>();
    for (String line : response.body().lines().toList()) {
      JsonNode answer = new ObjectMapper().readTree(line);
      answers.put(answer.path("id").asLong(), answer);
    }
    return answers;
  }

  private static List<Integer> statuses(String token, String lines) throws IOException {
    return answers(token, lines).values().stream()
        .map(answer -> answer.path("status").asInt())
        .toList();
  }

  private static String gets(int count, String key) {
    return IntStream.range(0, count)
        .mapToObj(id -> "{'id':" + id + ",'method':'GET','path':'/key/" + key + "'}\r\n")
        .collect(Collectors.joining());
  }

  @Test
  void eachLineHasItsOwnRightsAndAnswer() throws IOException {
    String lines =
        """
        {'id':1,'method':'PUT','path':'/key/a%2Fb?ttl=9000','headers':{'idempotency-key':'k'},'body':'[\\'ж\\',\\n1]'}
        {'id':2,'method':'GET','path':'/v1/keyspaces/secret/keys/a'}
        {'id':3,'method':'GET','path':'/v1/keyspaces/default/watch'}
        {'id':4,'method':'POST','path':'/v1/multi'}
        {'id':5,'method':'GET','path':'/status'}
        {'id':6,'method':'GET','path':'/key/none'}
        """;
    assertThat(statuses("reader", lines)).containsExactly(403, 403, 400, 400, 400, 404);
    assertThat(multi("stranger", lines).statusCode()).isEqualTo(401);
    assertThat(statuses("writer", lines)).containsExactly(200, 403, 400, 400, 400, 404);
    JsonNode again = answers("writer", lines).get(1L);
    assertThat(again.at("/headers/Idempotent-Replay").asText()).isEqualTo("true");
    assertThat(again.path("body").asText()).contains("[\"ж\",\n1]");
    assertThat(
            Nodes.metric(
                node,
                "folkmoot_access_refusals_total",
                "forbidden",
                "Authorization",
                "Bearer reader"))
        .isEqualTo(4);
  }

  @Test
  void theRateLimitCountsLines() throws IOException {
    List<Integer> all = new ArrayList<>();
    for (int request = 0; request < 4; request++) all.addAll(statuses("eager", gets(256, "none")));
    assertThat(all.stream().filter(status -> status == 404).count())
        .isBetween((long) BURST, BURST + 120L);
    assertThat(all).containsOnly(404, 429);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          [1]                                                                   | a JSON object
          {'id':1,'method':'GET'                                                | no valid JSON
          {'id':1,'method':'GET'}                                               | path is missing
          {'id':0,'method':'GET','path':'/key/a'}                               | comes twice
          {'id':1.5,'method':'GET','path':'/key/a'}                             | whole number
          {'id':1,'id':2,'method':'GET','path':'/key/a'}                        | twice
          {'id':1,'method':'HEAD','path':'/key/a'}                              | method is
          {'id':1,'method':'GET','path':'key'}                                  | begins with /
          {'id':1,'method':'GET','path':'/key/ä b'}                             | visible ASCII
          {'id':1,'method':'GET','path':'/key/a','headers':{'Authorization':''}} | allowed are the headers
          {'id':1,'method':'GET','path':'/key/a','headers':{'If-Match':'a\\nb'}} | visible ASCII
          {'id':1,'method':'PUT','path':'/key/a','body':{}}                     | is a string
          {'id':1,'method':'PUT','path':'/key/a','body':'\\ud800'}              | surrogate
          """)
  void aMalformedLineRunsNothing(String line, String cause) {
    HttpResponse<String> refusal = multi("writer", WRITE + line);
    assertThat(refusal.statusCode()).isEqualTo(400);
    assertThat(refusal.body()).contains("invalid_multi", "Line 2", cause, "not_applied");
    assertThat(within(node.client().keyspace("default").get("untouched", Integer.class))).isEmpty();
  }

  @Test
  void theSizeIsLimited() {
    assertThat(multi("writer", "").body()).contains("at least one line");
    assertThat(multi("writer", gets(257, "a")).body()).contains("at most 256 lines");
    assertThat(multi("writer", WRITE + " ".repeat(1 << 20)).statusCode()).isEqualTo(413);
  }

  @Test
  void aClientThatReadsNothingStopsItsLines() throws IOException {
    within(node.client().keyspace("default").put("large", "x".repeat(1_000_000)));
    byte[] body = gets(256, "large").replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    double before = served();
    try (Socket idle = new Socket()) {
      idle.setReceiveBufferSize(4096);
      idle.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), node.httpPort()));
      idle.getOutputStream()
          .write(
              ("POST /v1/multi HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer lazy\r\nContent-Length: "
                      + body.length
                      + "\r\n\r\n")
                  .getBytes(StandardCharsets.UTF_8));
      idle.getOutputStream().write(body);
      Poll.until("the first lines run", () -> served() >= before + 4);
      for (int other = 0; other < 100; other++)
        within(node.client().keyspace("default").put("other", other));
      assertThat(served() - before).isLessThan(150);
    }
    Poll.until(
        "the memory is free again",
        () -> !multi("writer", gets(2, "large")).body().contains("held_bytes"));
  }

  private static double served() {
    return Nodes.metric(
        node,
        "folkmoot_http_requests_total",
        "method=\"GET\",route=\"/key/{key}\"",
        "Authorization",
        "Bearer reader");
  }
}
