package folkmoot.deploy.endtoend;

import static folkmoot.deploy.endtoend.ScriptedNodes.HANG_UP;
import static folkmoot.deploy.endtoend.ScriptedNodes.refusal;

import com.sun.net.httpserver.HttpHandler;
import folkmoot.deploy.endtoend.FiveClients.Kind;
import folkmoot.node.Poll;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A client that runs out of time reports what it has waited for. On a busy machine that may be a
 * late answer, so each test repeats its call.
 */
@Tag("slow")
@Tag("long")
class LongestWaitTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final HttpHandler HELD = refusal(503, "key_held");

  @ParameterizedTest
  @EnumSource
  void aLostLastAttemptChangesOnlyTheOutcome(Kind kind) throws IOException {
    try (ScriptedNodes nodes = new ScriptedNodes();
        FiveClients clients = new FiveClients(TIMEOUT)) {
      HttpHandler heldForHalfTheTime =
          exchange -> {
            long nanos = System.nanoTime() - nodes.requests.get(0).nanos();
            (nanos < TIMEOUT.toNanos() / 2 ? HELD : HANG_UP).handle(exchange);
          };
      FiveClients.Caller client = clients.connect(kind, nodes.urls(), true);
      Poll.until(
          "a put tells of the held key",
          () -> {
            nodes.reset();
            nodes.play(Collections.nCopies(50, heldForHalfTheTime).toArray(HttpHandler[]::new));
            return client.call("put", "a").equals("key_held unknown");
          });
    }
  }

  @Test
  void aReadOfMootTellsOfTheNodeThatHasWaited() throws IOException {
    try (ScriptedNodes nodes = new ScriptedNodes();
        FiveClients clients = new FiveClients(TIMEOUT)) {
      HttpHandler heldForAWhile =
          exchange -> {
            Poll.during(Duration.ofMillis(300), () -> {});
            HELD.handle(exchange);
          };
      FiveClients.Caller client = clients.connect(Kind.MOOT, nodes.urls(), true);
      Poll.until(
          "a get tells of the held key",
          () -> {
            nodes.reset();
            nodes.play(heldForAWhile, refusal(503, "no_leader"), refusal(503, "shutting_down"));
            return client.call("get", "a").equals("key_held not_applied");
          });
    }
  }
}
