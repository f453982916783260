package folkmoot.gateway.http;

import static folkmoot.gateway.http.GatewayServerFixture.json;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What is refused, with which status, code and words. */
class RefusalsTest {
  private static GatewayServerFixture door;

  @BeforeAll
  static void open() {
    door =
        new GatewayServerFixture(
            "max-batch-entries = 3", "max-value-bytes = 1000", "max-batch-bytes = 2000");
  }

  @AfterAll
  static void close() {
    door.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "GET    | /nowhere                           | 404 | not_found          | Not found",
        "GET    | /v1                                | 404 | not_found          | Not found",
        "GET    | /key                               | 404 | not_found          | Not found",
        "GET    | /key/a/b                           | 404 | not_found          | Not found",
        "GET    | /v1/keyspaces/other/keys/a         | 404 | keyspace_not_found | Keyspace not found",
        "GET    | /v1/keyspaces/default/keys/a/b    | 404 | not_found          | Not found",
        "POST   | /v1/keyspaces/default/txn/a       | 404 | not_found          | Not found",
        "POST   | /key/a/increment                  | 404 | not_found          | Not found",
        "POST   | /v1/keyspaces/other/txn           | 404 | keyspace_not_found | Keyspace not found",
        "GET    | /v1/keyspaces/default/txn         | 405 | method_not_allowed | Method not allowed",
        "GET    | /v1/keyspaces/default/keys/a/increment | 405 | method_not_allowed | Method not allowed",
        "POST   | /v1/keyspaces/default/keys//increment | 400 | empty_key       | Empty key",
        "POST   | /v1/keyspaces/other/batch          | 404 | keyspace_not_found | Keyspace not found",
        "GET    | /v1/keyspaces/default/nothing      | 404 | not_found          | Not found",
        "GET    | /key/                              | 400 | empty_key          | Empty key",
        "GET    | /v1/keyspaces/default/keys/        | 400 | empty_key          | Empty key",
        "POST   | /key/a                             | 405 | method_not_allowed | Method not allowed",
        "PATCH  | /key/a                             | 405 | method_not_allowed | Method not allowed",
        "PUT    | /status                            | 405 | method_not_allowed | Method not allowed",
        "DELETE | /health/live                       | 405 | method_not_allowed | Method not allowed",
        "GET    | /v1/keyspaces/default/batch        | 405 | method_not_allowed | Method not allowed",
        "GET    | /key/a?consistency=banana          | 400 | unknown_level      | strong, sequential, causal",
        "GET    | /key/a?consistency=                | 400 | unknown_level      | strong, sequential, causal",
        "GET    | /key/a?consistency=quorum          | 400 | not_offered        | not offered here; offered: strong",
        "GET    | /key/a?consistency=bounded_staleness | 400 | missing_bound    | needs max_staleness",
        "GET    | /key/a?max_staleness=5             | 400 | unexpected_bound   | are for consistency=bounded_staleness",
        "GET    | /key/a?consistency=session&max_lag=5 | 400 | unexpected_bound | are for consistency=bounded_staleness",
        "GET    | /key/a?consistency=bounded_staleness&max_staleness=-1 | 400 | invalid_max_staleness | from 0 to 86400000",
        "GET    | /key/a?consistency=bounded_staleness&max_staleness=5s | 400 | invalid_max_staleness | from 0 to 86400000",
        "GET    | /key/a?consistency=bounded_staleness&max_lag=x | 400 | invalid_max_lag | from 0 to 1000000000",
        "GET    | /v1/keyspaces/default/keys?consistency=bounded_staleness | 400 | missing_bound | needs max_staleness",
        "GET    | /v1/keyspaces/default/keys?max_lag=1 | 400 | unexpected_bound | are for consistency=bounded_staleness",
        "GET    | /key/a?consistency=each_quorum     | 400 | not_offered        | not offered here",
        "GET    | /key/a?r=2                         | 400 | not_offered        | not offered here",
        "PUT    | /key/a?ttl=0                       | 400 | invalid_ttl        | from 1 to 315360000000",
        "PUT    | /key/a?ttl=315360000001            | 400 | invalid_ttl        | from 1 to 315360000000",
        "PUT    | /key/a?ttl=5s                      | 400 | invalid_ttl        | from 1 to",
        "PUT    | /key/a?ttl=                        | 400 | invalid_ttl        | from 1 to",
        "GET    | /key/a?ttl=x                       | 400 | invalid_ttl        | from 1 to",
        "POST   | /v1/keyspaces/default/batch?ttl=5  | 400 | unknown_parameter  | w, timeout",
        "GET    | /key/a?region=                     | 400 | invalid_region     | region must be",
        "PUT    | /key/a?region=eu%2Fwest            | 400 | invalid_region     | region must be",
        "GET    | /key/a?consistancy=strong          | 400 | unknown_parameter  | consistency, w, timeout",
        "GET    | /key/a?timeout=0                   | 400 | invalid_timeout    | from 1 to 30000",
        "GET    | /key/a?timeout=30001               | 400 | invalid_timeout    | from 1 to 30000",
        "GET    | /key/a?timeout=5s                  | 400 | invalid_timeout    | from 1 to 30000",
        "GET    | /key/a?timeout=99999999999999999999 | 400 | invalid_timeout   | from 1 to 30000",
        "GET    | /key/a?timeout=1&timeout=2         | 400 | duplicate_parameter | comes twice",
        "GET    | /key/a?timeout=%C0%80              | 400 | bad_percent_escape | UTF-8",
        "PUT    | /key/a?w=0                         | 400 | invalid_w          | w must be",
        "PUT    | /key/a?w=-1                        | 400 | invalid_w          | w must be",
        "PUT    | /key/a?w=                          | 400 | invalid_w          | w must be",
        "PUT    | /key/a?w=two                       | 400 | invalid_w          | w must be",
        "PUT    | /key/a?w=1.5                       | 400 | invalid_w          | w must be",
        "PUT    | /key/a?w=99999999999               | 400 | invalid_w          | w must be",
        "PUT    | /key/a?w=causal                    | 400 | invalid_w          | local_majority",
        "GET    | /key/%ff                           | 400 | bad_percent_escape | UTF-8",
        "GET    | /key/%C0%AF                        | 400 | bad_percent_escape | UTF-8",
        "GET    | /key/%ED%A0%80                     | 400 | bad_percent_escape | UTF-8",
      })
  void aRequestIsRefused(String method, String path, int status, String code, String words) {
    HttpResponse<String> response = door.send(method, path, "");
    assertThat(response.statusCode()).isEqualTo(status);
    assertThat(json(response).get("code").asText()).isEqualTo(code);
    assertThat(json(response).get("error").asText()).contains(words);
    if (method.equals("PUT") && status == 400)
      assertThat(json(response).get("outcome").asText()).isEqualTo("not_applied");
    bearsTheCommonHeaders(response);
  }

  private static void bearsTheCommonHeaders(HttpResponse<String> response) {
    assertThat(response.headers().firstValue("Access-Control-Allow-Origin")).contains("*");
    assertThat(response.headers().firstValue("X-Request-Id")).isPresent();
    assertThat(response.headers().firstValue("Content-Type")).contains("application/json");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "POST   | /key/a                       | GET, HEAD, PUT, DELETE, OPTIONS",
        "POST   | /status                      | GET, HEAD, OPTIONS",
        "GET    | /v1/keyspaces/default/batch  | POST, OPTIONS",
      })
  void a405NamesTheMethodsThatAreThere(String method, String path, String allow) {
    assertThat(door.send(method, path, "").headers().firstValue("Allow")).contains(allow);
  }

  @ParameterizedTest
  @CsvSource({
    "PUT, /key/app/config",
    "GET, /key/app/config/",
    "DELETE, /key/a/b/c",
    "PUT, /v1/keyspaces/default/keys/app/config",
    "GET, /v1/keyspaces/default/keys/app/config/increment",
    "POST, /v1/keyspaces/default/keys/app/config/ops",
    "PUT, /v1/keyspaces/default/keys/app/replicas",
    "DELETE, /v1/keyspaces/default/keys/app/increment"
  })
  void aSlashInAKeyIsAnsweredWithHowItIsWritten(String method, String path) {
    HttpResponse<String> response = door.send(method, path, method.equals("PUT") ? "1" : "");
    assertThat(response.statusCode()).isIn(404, 405);
    assertThat(json(response).path("detail").asText()).contains("a slash in a key is written %2F");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/nowhere", "/v1/keyspaces/default/nothing", "/v1/faults/a/b"})
  void noHintAtASlashWhereThereIsNoKey(String path) {
    assertThat(json(door.get(path)).has("detail")).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = "X-Causal-Context")
  void aHeaderThatIsNotThereYetIsRefused(String name) {
    for (String method : new String[] {"GET", "PUT", "DELETE"}) {
      HttpResponse<String> response =
          door.send(method, "/key/a", method.equals("PUT") ? "1" : "", name, "\"x\"");
      assertThat(response.statusCode()).isEqualTo(400);
      assertThat(json(response).get("code").asText()).isEqualTo("not_offered");
      assertThat(json(response).get("error").asText()).contains(name);
    }
    assertThat(door.get("/key/a").statusCode()).as("and was not written").isEqualTo(404);
  }

  @Test
  void forwardingCanBeForbiddenAndNothingElse() {
    HttpResponse<String> response = door.get("/key/a", "X-Forward", "always");
    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(json(response).get("code").asText()).isEqualTo("invalid_header");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", " ", "{", "nope", "NaN", "1 2", "{\"a\":1,}", "'x'", "\"\\x\"", "[1]]"})
  void aBodyThatIsNoJsonIsRefusedAndNotWritten(String body) {
    HttpResponse<String> response = door.put("/key/bad", body);
    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(json(response).get("error").asText()).isEqualTo("Invalid JSON");
    assertThat(json(response).get("code").asText()).isEqualTo("invalid_json");
    assertThat(json(response).get("outcome").asText()).isEqualTo("not_applied");
    assertThat(door.get("/key/bad").statusCode()).isEqualTo(404);
  }

  @Test
  void aBodyThatIsNoUtf8IsRefused() {
    byte[] latin = "\"ä\"".getBytes(StandardCharsets.ISO_8859_1);
    assertThat(door.send("PUT", "/key/bad", latin).statusCode()).isEqualTo(400);
    assertThat(json(door.send("PUT", "/key/bad", latin)).get("detail").asText())
        .isEqualTo("bytes that are not UTF-8, in which JSON is sent, at byte 1");
  }

  @Test
  void aValueThatNestsTooDeepIsRefused() {
    String fits = "[".repeat(400) + "]".repeat(400);
    assertThat(door.put("/key/deep", fits).statusCode()).isEqualTo(200);
    HttpResponse<String> response = door.put("/key/deep", "[".repeat(513) + "]".repeat(480));
    assertThat(response.statusCode()).isIn(400);
  }

  @Test
  void aValueThatIsTooLargeIsA413() {
    assertThat(door.put("/key/large", "\"" + "x".repeat(998) + "\"").statusCode()).isEqualTo(200);
    for (int length : new int[] {1001, 100_000, 5_000_000}) {
      HttpResponse<String> response = door.put("/key/large", "\"" + "x".repeat(length - 2) + "\"");
      assertThat(response.statusCode()).isEqualTo(413);
      assertThat(json(response).get("error").asText()).contains("1000 bytes");
      assertThat(json(response).get("outcome").asText()).isEqualTo("not_applied");
      bearsTheCommonHeaders(response);
    }
  }

  @Test
  void aKeyThatIsTooLongIsRefused() {
    for (String key : new String[] {"k".repeat(513), "%C3%A4".repeat(257), "k".repeat(9000)}) {
      HttpResponse<String> response = door.put("/key/" + key, "1");
      assertThat(response.statusCode()).isEqualTo(400);
      assertThat(json(response).get("code").asText()).isEqualTo("key_too_long");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{\"updates\":{}}                             | empty_batch",
        "{\"updates\":[]}                             | invalid_batch",
        "{\"updates\":1}                              | invalid_batch",
        "{}                                           | invalid_batch",
        "[]                                           | invalid_batch",
        "1                                            | invalid_batch",
        "{\"update\":{\"a\":1}}                       | invalid_batch",
        "{\"updates\":{\"a\":1},\"more\":1}           | invalid_batch",
        "{\"updates\":{\"a\":1}                       | invalid_json",
        "{\"updates\":{\"a\":}}                       | invalid_json",
        "nonsense                                     | invalid_json",
        "{\"updates\":{\"\":1}}                       | empty_key",
        "{\"updates\":{\"a\":1,\"a\":2}}              | duplicate_key",
        "{\"updates\":{\"a\":1,\"\\u0061\":2}}        | duplicate_key",
        "{\"updates\":{\"a\":1,\"b\":2,\"c\":3,\"d\":4}} | too_many_updates",
        "{\"updates\":{\"\\ud800\":1}}                | invalid_json",
      })
  void aBatchIsAllOrNone(String body, String code) {
    HttpResponse<String> response = door.send("POST", "/v1/keyspaces/default/batch", body);
    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(json(response).get("code").asText()).isEqualTo(code);
    assertThat(json(response).get("outcome").asText()).isEqualTo("not_applied");
    assertThat(door.get("/key/b").statusCode()).isEqualTo(404);
  }

  @Test
  void aBatchHasItsOwnLimitOfSize() {
    String body = "{\"updates\":{\"big\":\"" + "x".repeat(1990) + "\"}}";
    HttpResponse<String> response = door.send("POST", "/v1/keyspaces/default/batch", body);
    assertThat(response.statusCode()).isEqualTo(413);
    String fits = "{\"updates\":{\"big\":\"" + "x".repeat(1900) + "\"}}";
    assertThat(door.send("POST", "/v1/keyspaces/default/batch", fits).statusCode()).isEqualTo(413);
    String small =
        "{\"updates\":{\"big\":\"" + "x".repeat(900) + "\",\"too\":\"" + "x".repeat(900) + "\"}}";
    assertThat(door.send("POST", "/v1/keyspaces/default/batch", small).statusCode()).isEqualTo(200);
  }

  /** Single quotes stand for double ones, and a number in angle brackets for so many letters. */
  private static String expanded(String text) {
    return Pattern.compile("<(\\d+)>")
        .matcher(text.replace('\'', '"').replace("~", "/v1/keyspaces/default").replace("\\n", "\n"))
        .replaceAll(count -> "k".repeat(Integer.parseInt(count.group(1))));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          PUT /key/<513> 1 | key_too_long | this one has 513
          GET ~/keys?from=<513> | key_too_long | The parameter from
          GET ~/watch?prefix=<513> | key_too_long | The parameter prefix
          GET ~/keys?prefix=b&cursor=AWE | invalid_cursor | another prefix
          GET ~/keys?to=%C0%80 | bad_percent_escape | The parameter to
          GET /key/a?region=eu%2Fwest | invalid_region | '/' as character 3
          GET /key/a?region=-eu | invalid_region | '-' as character 1
          GET /key/a?region=<65> | invalid_region | has 65 characters
          GET /v1/locks/<201> | invalid_name | has 201 bytes
          GET /v1/locks/a%09b | invalid_name | a control character as character 2
          PUT /v1/locks/a {'owner':'','ttlMs':1} | invalid_lock | owner is empty
          PUT /v1/locks/a {'owner':'a','ttl':1} | invalid_lock | unknown field 'ttl'
          PUT /v1/locks/a {'owner':'a','owner':'a'} | invalid_lock | 'owner' twice
          POST /v1/streams/s/events {'events':[]} | invalid_events | events is empty
          POST /v1/streams/s/events {'events':{}} | invalid_events | events must be a list
          POST ~/batch {'update':{}} | invalid_batch | unknown field 'update'
          POST ~/batch {'updates':[]} | invalid_batch | updates must be an object
          POST ~/batch {'updates':{'a':1,'b':'<1000>'}} | too_large | The key 'b'
          POST ~/batch {'updates':{'a':1,'a':2}} | duplicate_key | The key 'a'
          POST ~/batch {'updates':{'a':1,'':2}} | empty_key | Update 2
          POST ~/txn {'than':[]} | invalid_transaction | unknown field 'than'
          POST ~/txn {'else':{}} | invalid_transaction | else must be a list
          POST ~/txn {'then':[{'get':{'key':'a'}},{'put':{'key':'a'}}]} | invalid_step | then[1]: put needs the field value
          POST ~/txn {'then':[{'extend':{'key':'a'}}]} | invalid_step | extend needs the field ttl
          POST ~/txn {'then':[{'get':{'key':1}}]} | invalid_step | key must be a string
          POST ~/txn {'then':[{'get':{'key':'a','ttl':1}}]} | invalid_step | get has the unknown field 'ttl'
          POST ~/txn {'then':[{}]} | invalid_step | has 0
          POST ~/txn {'else':[{'put':{'key':'a','value':'<1000>'}}]} | too_large | else[0]
          POST ~/txn {'compare':[{'op':'exists'}]} | invalid_compare | compare[0]: A comparison needs the field key
          POST ~/txn {'compare':[{'key':'a'}]} | invalid_compare | eq needs version or value
          POST ~/txn {'compare':[{'key':'a','op':'absent','value':1}]} | invalid_compare | absent takes neither
          POST ~/txn {'compare':[{'key':'a','version':1,'value':1}]} | invalid_compare | not both
          POST ~/keys/a/increment {'add':1} | invalid_increment | unknown field 'add'
          POST ~/keys/a/increment {'by':1.5} | invalid_increment | by must be a whole number
          POST /v1/keyspaces {'name':'a','replica':1} | invalid_keyspace | field 'replica'
          PATCH ~ {'replica':1} | invalid_keyspace | field 'replica'
          POST /v1/keyspaces {'name':'a.b'} | invalid_keyspace | '.' as character 2
          POST /v1/keyspaces {'name':'<64>'} | invalid_keyspace | has 64 characters
          POST /v1/cluster/nodes {'id':'a'} | invalid_node | unknown field 'id'
          POST /v1/cluster/nodes {'nodeId':4} | invalid_node | nodeId must be a string
          PUT /v1/cluster/nodes/a/disk {'disk':'a'} | invalid_disk | unknown field 'disk'
          POST /v1/cluster/recovery {'lost':[],'preview':1} | invalid_node | preview must be true or false
          POST /v1/advise {'dataType':'a','untrustedNodes':1} | invalid_needs | untrustedNodes must be true or false
          GET /v1/forecast?cut=nobody | invalid_cut | no node 'nobody'
          POST /v1/multi {'id':1,'url':'/'} | invalid_multi | unknown field 'url'
          POST /v1/multi {'id':1,'id':1} | invalid_multi | 'id' twice
          POST /v1/multi {'id':1,'path':'/'} | invalid_multi | method is missing
          POST /v1/multi {'headers':{'Accept':'a'}} | invalid_multi | 'Accept'
          POST /v1/multi {'body':'<500000>'} | too_large | at most 2000 bytes
          POST ~/import?versions=old | invalid_parameter | The parameter versions must be new
          POST ~/import?versions=new&mode=bulk | invalid_parameter | versions=new takes no mode
          POST ~/import?stamps=old | invalid_parameter | The parameter stamps must be new
          POST ~/import?stamps=new&versions=new | invalid_parameter | stamps=new takes no body, mode or versions
          POST ~/import?partition=0 {'key':'a','value':1}\\n{'key':'b'} | invalid_record | Record 2: Invalid records: a record needs value or base64
          POST ~/import?partition=0 {'key':'a','value':1,'ttl':1} | invalid_record | unknown field 'ttl'
          POST /v1/sagas {'name':'a','steps':[{'name':'a','action':{'call':{'participant':'p','path':'a'}}}]} | invalid_saga | must begin with /
          POST /v1/sagas {'name':'a','steps':[{'name':'a','action':{'call':{'participant':'p','path':'/a?b'}}}]} | invalid_saga | '?' as character 3
          POST /v1/sagas {'name':'a','steps':[{'name':'a','action':{'call':{'participant':'p','path':'/a%2F'}}}]} | invalid_saga | the escape %2F
          POST /v1/sagas {'name':'a','steps':[{'name':'a','action':{'call':{'participant':'p','path':'/','inputs':{'1st':'/a'}}}}]} | invalid_saga | '1st'
          """)
  void aRefusalNamesThePartThatIsWrong(String request, String code, String words) {
    String[] parts = (expanded(request) + " ").split(" ", 3);
    HttpResponse<String> response = door.send(parts[0], parts[1], parts[2].strip());
    assertThat(json(response).path("error").asText().replace('"', '\'')).contains(words);
    assertThat(json(response).path("code").asText()).isEqualTo(code);
  }

  /** The routes differ in these codes, and programs may rely on each. HALF is a broken string. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          POST /v1/cluster/nodes | | invalid_node
          POST /v1/cluster/nodes | {'nodeId':null} | invalid_node
          POST /v1/cluster/nodes | {'nodeId':'a'}x | invalid_json
          POST /v1/cluster/nodes | {'nodeId':HALF,'x':1} | invalid_json
          POST /v1/cluster/nodes | {'x':1,'nodeId':HALF} | invalid_node
          POST /v1/cluster/nodes | {'nodeId':'a','nodeId':HALF} | invalid_node
          PUT /v1/cluster/nodes/a/disk | {'diskId':HALF} | invalid_json
          PUT /v1/cluster/nodes/a/disk | {'diskId':'',HALF:1} | invalid_disk
          POST /v1/cluster/recovery | | invalid_node
          POST /v1/cluster/recovery | {'preview':true} | invalid_node
          POST /v1/cluster/recovery | {'lost':[HALF,1]} | invalid_json
          POST /v1/cluster/recovery | {'lost':[1,HALF]} | invalid_node
          POST /v1/cluster/recovery | {'preview':null,'lost':[HALF]} | invalid_node
          POST /v1/faults | {'kind':HALF} | invalid_json
          POST /v1/faults | {'kind':HALF,'x':1} | invalid_fault
          POST /v1/faults | {'kind':'partition','groups':[[HALF]]} | invalid_fault
          POST /v1/faults | {'oneWay':1,'kind':'flood'} | unknown_kind
          POST /v1/keyspaces | | invalid_json
          POST /v1/keyspaces | {'x':1,'strategy':'banana'} | unknown_strategy
          POST /v1/keyspaces | {'strategy':'banana','name':5} | invalid_keyspace
          POST /v1/keyspaces | {'name':'a','name':HALF} | invalid_json
          POST /v1/keyspaces | {'name':'a','members':['b','b',HALF]} | invalid_keyspace
          POST /v1/keyspaces | {'name':'a','replicas':HALF} | invalid_keyspace
          PUT /v1/locks/a | {'owner':HALF,'ttlMs':1000} | invalid_lock
          """)
  void aFaultyBodyGetsTheCodeOfItsRoute(String request, String body, String code) {
    String[] parts = request.split(" ");
    String json = body == null ? "" : body.replace("HALF", "'\\ud800'").replace('\'', '"');
    HttpResponse<String> response = door.send(parts[0], parts[1], json);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(400);
    assertThat(json(response).path("code").asText()).isEqualTo(code);
  }

  @Test
  void anUnknownFieldOfAFaultIsAnsweredWithTheKnownOnes() {
    HttpResponse<String> response = door.send("POST", "/v1/faults", "{\"chance\":1}");
    assertThat(json(response).path("offered").toString()).contains("kind", "probability");
  }

  @Test
  void aPageTakesNoRecordThatIsTooLargeForAnImport() {
    // Each byte of this length is an ASCII character, so the page can be sent as text.
    int valueBytes = 0x100300;
    String page = "\0\0\0\1a" + "\0\20\3\0" + '"' + "x".repeat(valueBytes - 2) + '"';
    HttpResponse<String> response =
        door.send("POST", "/v1/keyspaces/default/stage?step=page&load=1&page=0", page);
    assertThat(json(response).path("error").asText()).contains("Record 1", "at most 1049088 bytes");
    assertThat(response.statusCode()).isEqualTo(413);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          PUT  | /key/a    | Idempotency-Key | a;a   | Idempotency-Key comes twice
          PUT  | /key/a    | Idempotency-Key | a b   | a space as character 2
          PUT  | /key/a    | X-Session-Token | a;a   | X-Session-Token comes twice
          PUT  | /key/a    | If-Match        | 7     | character 1 is no opening quote
          PUT  | /key/a    | If-Match        | "7    | closing quote
          POST | /v1/multi | If-Match        | "7"   | If-Match belongs
          """)
  void aRefusalNamesWhatIsWrongWithAHeader(
      String method, String path, String name, String values, String words) {
    List<String> headers = new ArrayList<>();
    for (String value : values.split(";", -1)) headers.addAll(List.of(name, value));
    HttpResponse<String> response = door.send(method, path, "1", headers.toArray(String[]::new));
    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(json(response).path("error").asText()).contains(words);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          PUT    | consistency=strong&ttl=9000 | 299 - "No effect on PUT: consistency"
          GET    | consistency=strong&ttl=9000 | 299 - "No effect on GET: ttl"
          DELETE | w=1&ttl=9000                | 299 - "No effect on DELETE: ttl"
          PUT    | w=1&ttl=9000&timeout=9000   |
          """)
  void aParameterWithoutEffectIsNamedInAWarning(String method, String query, String warning) {
    door.put("/key/warned", "1");
    HttpResponse<String> response =
        door.send(method, "/key/warned?" + query, method.equals("PUT") ? "1" : "");
    assertThat(response.statusCode()).isEqualTo(200);
    assertThat(response.headers().firstValue("Warning").orElse(null)).isEqualTo(warning);
  }
}
