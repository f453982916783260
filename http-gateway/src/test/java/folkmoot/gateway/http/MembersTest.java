package folkmoot.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The routes that show, add and remove nodes. */
class MembersTest {
  private static final String NODES = "/v1/cluster/nodes";
  private static GatewayServerFixture server;

  @BeforeAll
  static void open() {
    server = new GatewayServerFixture();
  }

  @AfterAll
  static void close() {
    server.close();
  }

  private static String answer(String method, String path, String body) {
    HttpResponse<String> response = server.send(method, path, body.replace('\'', '"'));
    return response.statusCode() + " " + response.body().replace('"', '\'');
  }

  @Test
  void allAnswersShowTheMembersAndTheMoves() {
    String members =
        "{'revision':7,'nodes':[{'id':'node-1','disk':'disk-1','state':'member','address':'h:1','region':'eu','datacenter':'a'}],'spares':[],'moves':";
    assertThat(answer("GET", NODES, "")).isEqualTo("200 " + members + "[]}");
    assertThat(answer("POST", NODES, "{'nodeId':'n4'}"))
        .isEqualTo(
            "202 " + members + "[{'group':'system','add':['n4'],'remove':[],'phase':'moving'}]}");
    assertThat(answer("DELETE", NODES + "/n%32", ""))
        .isEqualTo(
            "202 " + members + "[{'group':'system','add':[],'remove':['n2'],'phase':'waiting'}]}");
  }

  @Test
  void aRefusalHasItsCauseAsCode() {
    assertThat(answer("POST", NODES, "{'nodeId':'NODE_NOT_HEARD'}"))
        .isEqualTo("404 {'error':'Why not','code':'node_not_heard','outcome':'not_applied'}");
    assertThat(answer("DELETE", NODES + "/WOULD_LOSE_MAJORITY", ""))
        .isEqualTo("409 {'error':'Why not','code':'would_lose_majority','outcome':'not_applied'}");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "{}",
        "[]",
        "{'nodeId':4}",
        "{'nodeId':''}",
        "{'nodeId':'a','force':true}",
        "{'nodeId':'a','nodeId':'b'}"
      })
  void aBodyMustNameOneNode(String body) {
    assertThat(answer("POST", NODES, body)).startsWith("400").contains("invalid_node");
  }

  @Test
  void otherMethodsAreRefused() {
    assertThat(answer("DELETE", NODES, "")).startsWith("405");
    assertThat(answer("GET", NODES + "/node-2", "")).startsWith("405");
  }
}
