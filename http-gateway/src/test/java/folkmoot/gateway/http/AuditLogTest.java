package folkmoot.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import folkmoot.gateway.access.AccessFile;
import folkmoot.gateway.routes.common.Route;
import folkmoot.protocol.access.AccessTokens;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/** Tests which requests the audit log has, and what it says of them. JSON has single quotes. */
@Tag("long")
class AuditLogTest {
  /** The requests that have no line. A route that is not named here must have one. */
  private static final String ORDINARY =
      "\\w+ (KEY|KEYSPACE_KEY|KEYS|INCREMENT|OPS|REPLICAS|BATCH|TRANSACTION|\\w+_BUNDLE|WATCH|MULTI"
          + "|(KEYSPACE_)?(STREAMS?|STREAM_EVENTS|STREAM_SUBSCRIPTION|SUBSCRIPTION)|STREAM_KEY"
          + "|WORKFLOW_TYPES|RUNS?|RUN_HISTORY|RUN_SIGNAL|RUN_CANCEL|SCHEDULES?"
          + "|ENTITY_COMMAND|LOCK|LOCK_RENEWAL|CONSUMER|SAGAS|ADVISE|OTHER)"
          + "|GET (ENTITIES|ENTITY|ENTITY_TYPES|PARKED|CALLS|LOCKS|LOCK_WATCH|CONSUMERS|SAGA|STATUS"
          + "|KEYSPACES?|CONFLICTS|CLUSTER|EVENTS|ALERTS|CHECKS|FORECAST|RUNBOOKS|PAGE|PAGE_FILE"
          + "|NODES|ARCHIVE|LIVE|READY|METRICS|CONTRACT|ENTITY_EVENTS|ENTITY_PAUSE|FEEDS?)|PUT FEED";

  private static final Logger AUDIT = (Logger) LoggerFactory.getLogger(AccessFile.AUDIT_LOGGER);
  private static final Map<String, String> LINES = new ConcurrentHashMap<>();
  private static final AppenderBase<ILoggingEvent> APPENDER =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent line) {
          LINES.put(
              line.getMDCPropertyMap().getOrDefault("requestId", ""), line.getFormattedMessage());
        }
      };
  private static GatewayServerFixture server;

  @BeforeAll
  static void open(@TempDir Path folder) throws IOException {
    Path tokens =
        Files.write(
            folder.resolve("access"),
            List.of(
                "ops admin * " + AccessTokens.hash("ops"),
                "shop write * " + AccessTokens.hash("shop")));
    server = new GatewayServerFixture("access.file = \"" + tokens + "\"");
    APPENDER.start();
    AUDIT.addAppender(APPENDER);
  }

  @AfterAll
  static void close() {
    AUDIT.detachAppender(APPENDER);
    server.close();
  }

  /** Returns the line of a request, or empty text if it has none. */
  private static String line(String token, String request, String body) {
    String[] words = request.replace("…", "/v1/keyspaces/shop").split(" ", -1);
    String id = UUID.randomUUID().toString();
    server.send(
        words[0],
        words[1],
        body.replace('\'', '"'),
        "Authorization",
        "Bearer " + token,
        "X-Request-Id",
        id);
    return LINES.getOrDefault(id, "");
  }

  @Test
  void everyRouteHasALineWithItsTargetUnlessItIsDeclaredOrdinary() {
    List<String> wrong = new ArrayList<>();
    for (Route route : Route.values())
      for (String method : route.methods().split(", ", -1)) {
        if (method.equals("HEAD") || method.equals("OPTIONS")) continue;
        String template = route == Route.OTHER ? "/nowhere" : route.template();
        String path = template.replace("{key}", "secret").replaceAll("\\{(\\w+)}", "my-$1");
        // An unknown parameter ends each request at once, also one for a stream.
        String line = line("ops", method + " " + path + "?odd=secret", "{'odd':'secret'}");
        boolean isRight =
            (method + " " + route).matches(ORDINARY)
                ? line.isEmpty()
                : line.contains(" method=" + method + " route=" + template + " ")
                    && line.endsWith(" path=" + path.replace("secret", "-") + " query.odd=-");
        if (!isRight) wrong.add(method + " " + route + ": " + line);
      }
    assertThat(wrong).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          POST /v1/cluster/nodes | {'nodeId':'node-4'} | admin | body.nodeId=node-4
          POST /v1/cluster/nodes | { 'node\\u0049d' : 'a b=c\\n' } | admin | body.nodeId=a+b%3Dc%0A
          PUT /v1/cluster/nodes/n/disk | {'diskId':'d7'} | admin | body.diskId=d7
          POST /v1/cluster/recovery | {'lost':['a', 'b'],'preview':true} | admin | body.lost=[a,b] body.preview=true
          PATCH …?timeout=1 | {'partitions':4} | admin | body.partitions=4
          PATCH …?timeout=1 | {'w':'majority','r':2} | admin | body.r=2 body.w=majority
          PATCH …?timeout=1 | {'replicas':1,'members':['a']} | admin | body.members=[a] body.replicas=1
          PATCH … | {'w':1, | admin |
          POST /v1/keyspaces | {'name':'a','strategy':'crdt','password':'secret'} | admin | body.strategy=crdt
          POST /v1/faults | {'kind':'partition','groups':[['a'],['b']]} | admin | body.groups=[[a],[b]] body.kind=partition
          POST /v1/sagas/7/resolve | {'as':'done','note':'secret'} | admin | body.as=done
          PUT …/entity-types/cart/pin | {'version':2,'except':[0, 1]} | admin | body.except=[0,1] body.version=2
              DELETE …/entities/cart/7?erase=true | "" | admin | query.erase=true
              DELETE …/feeds/cart/report | "" | operation |
              POST /v1/sagas/7/cancel | "" | operation |
          DELETE /v1/locks/door?force=true | "" | admin | query.force=true
          GET /v1/runbooks/capacity?keyspace=default&deep=true | "" | admin | query.deep=true query.keyspace=default
          PUT …/entities/cart/7?timeout=900 | {'members':'secret','w':'secret'} | admin |
          POST …/import?partition=2&mode=bulk | {'key':'secret','value':1} | admin | query.mode=bulk query.partition=2
          POST …/import?versions=new | "" | admin | query.versions=new
          POST …/stage?step=abort&load=7 | "" | admin | query.load=7 query.step=abort
          POST …/cuts | "" | backup |
          POST …/cuts/close | {'cut':'c1'} | backup | body.cut=c1
          GET …/export?cut=c1&purpose=salvage | "" | backup | query.cut=c1 query.purpose=salvage
          GET …/export?partition=3&cursor=secret&secret0123 | "" | backup | query.cursor=- query.partition=3
          """)
  void aLineNamesTheActAndItsTargetButNoData(
      String request, String body, String event, String details) {
    String path = request.replace("…", "/v1/keyspaces/shop").replaceAll("^\\w+ |\\?.*", "");
    assertThat(line("ops", request, body))
        .startsWith("event=" + event + " token=ops ")
        .endsWith(" path=" + path + (details == null ? "" : " " + details))
        .doesNotContain("secret");
  }

  @Test
  void aShortenedIdGetsAHashAndTheRestOfThePathStays() {
    String start = "x".repeat(100);
    for (String id : List.of(start + "1", start + "2"))
      assertThat(line("ops", "PUT …/entities/cart/" + id, "1"))
          .endsWith("/entities/cart/" + start + "~" + AccessTokens.hash(id).substring(0, 32));
    assertThat(line("ops", "POST …/calls/" + start + "1/retry", "")).endsWith("/retry");
    assertThat(line("ops", "DELETE …/entities/cart/" + start, "")).endsWith("/" + start);
  }

  @Test
  void aRefusedRepairNamesItsTargetAndARefusedKeyDoesNot() {
    assertThat(line("shop", "DELETE …/entities/cart/7", ""))
        .startsWith("event=refused token=shop ")
        .endsWith(" path=/v1/keyspaces/shop/entities/cart/7");
    assertThat(line("nobody", "GET …/entities/cart/secret?secret=1", ""))
        .startsWith("event=refused token=- ")
        .doesNotContain("secret");
  }

  @Test
  void aLineHasALimit() {
    StringBuilder target = new StringBuilder("/v1/faults" + "/a".repeat(300) + "?");
    for (int number = 0; number < 150; number++) target.append("p").append(number).append("=1&");
    assertThat(line("ops", "DELETE " + target, "")).contains("~").hasSizeLessThan(600);
  }
}
