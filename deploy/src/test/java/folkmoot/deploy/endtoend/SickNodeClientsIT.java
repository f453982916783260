package folkmoot.deploy.endtoend;

import static folkmoot.deploy.endtoend.ScriptedNodes.answer;
import static folkmoot.deploy.endtoend.ScriptedNodes.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpHandler;
import folkmoot.client.FolkmootClient;
import folkmoot.client.Publishers;
import folkmoot.deploy.cluster.Installation;
import folkmoot.deploy.command.Shell;
import folkmoot.deploy.endtoend.ClientProcess.Language;
import folkmoot.deploy.endtoend.FiveClients.Kind;
import folkmoot.node.Poll;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each client turns to another node if the one at its first URL is live, but cannot serve. */
@Tag("long")
class SickNodeClientsIT {
  private static final HttpHandler DONE = answer(200, "{\"key\":\"a\",\"value\":1,\"version\":1}");
  private static final HttpHandler GRANT = answer(200, "{\"fencingToken\":7}");
  private static final HttpHandler CHANGE =
      answer(200, "id: 1\nevent: put\ndata: {\"key\":\"a\",\"value\":1,\"version\":1}\n\n");

  enum Illness {
    /** It answers with 504, and calls itself ready. */
    TIMES_OUT,
    /** It answers with 503, and is not ready. */
    REFUSES,
    /** It never answers, and calls itself ready. */
    IS_SILENT
  }

  private interface Story {
    void play(Scene scene) throws IOException;
  }

  @TempDir Path folder;

  /** The clients run side by side, since each waits for a silent node for up to 12 s. */
  @ParameterizedTest
  @EnumSource
  void allClientsTurnToTheNextNode(Illness illness) throws InterruptedException {
    Map<String, Story> stories = new TreeMap<>();
    for (Kind kind : Kind.values()) stories.put("calls of " + kind, scene -> scene.calls(kind));
    for (Language language : Language.values())
      stories.put("a watch of " + language, scene -> scene.watch(language));
    stories.put("a watch of the typed client", Scene::typedWatch);
    stories.put("a lock of the typed client", Scene::typedLock);
    stories.put("moot watch", scene -> scene.moot("watch --limit 1", CHANGE));
    stories.put("moot lock", scene -> scene.moot("lock a --ttl 10m -- true", GRANT, GRANT, GRANT));
    stories.put("moot scan", scene -> scene.moot("scan", page("\"c\""), page("null")));

    ExecutorService threads = Executors.newCachedThreadPool();
    Map<String, Future<?>> results = new TreeMap<>();
    stories.forEach((name, story) -> results.put(name, threads.submit(playing(story, illness))));
    threads.shutdown();
    List<String> failures = new ArrayList<>();
    for (Map.Entry<String, Future<?>> result : results.entrySet()) {
      try {
        result.getValue().get();
      } catch (ExecutionException failed) {
        failures.add(result.getKey() + ": " + failed.getCause());
      }
    }
    assertThat(failures).isEmpty();
  }

  private Callable<Void> playing(Story story, Illness illness) {
    Duration timeout = illness == Illness.IS_SILENT ? Duration.ofSeconds(30) : Poll.PATIENCE;
    return () -> {
      try (ScriptedNodes nodes = new ScriptedNodes();
          FiveClients clients = new FiveClients(timeout)) {
        nodes.sickenFirst(answerOf(illness), illness != Illness.REFUSES);
        story.play(new Scene(nodes, clients, illness, timeout, folder));
      }
      return null;
    };
  }

  private static HttpHandler answerOf(Illness illness) {
    return switch (illness) {
      case TIMES_OUT -> answer(504, "{\"code\":\"timeout\",\"outcome\":\"unknown\"}");
      case REFUSES -> refusal(503, "unavailable");
      case IS_SILENT -> exchange -> {};
    };
  }

  private static HttpHandler page(String cursor) {
    return answer(200, "{\"items\":[],\"cursor\":" + cursor + "}");
  }

  /** Holds the nodes and the clients of one story. */
  private record Scene(
      ScriptedNodes nodes, FiveClients clients, Illness illness, Duration timeout, Path folder) {
    void calls(Kind kind) throws IOException {
      // Silence takes long, and does to a read what it does to a write.
      for (String verb : illness == Illness.IS_SILENT ? List.of("put") : List.of("get", "put")) {
        FiveClients.Caller client = clients.connect(kind, nodes.urls(), true);
        assertThat(nodesOf(client, verb)).containsExactly(1, 2);
        if (kind == Kind.MOOT) continue;
        // The typed client learns beside its calls that a node is not ready.
        if (kind == Kind.TYPED && illness == Illness.REFUSES)
          Poll.until("a call avoids the sick node", () -> !nodesOf(client, verb).contains(1));
        for (int call = 0; call < 3; call++) assertThat(nodesOf(client, verb)).containsExactly(2);
      }
      if (illness != Illness.IS_SILENT) writeWithoutAKey(kind);
    }

    private void writeWithoutAKey(Kind kind) throws IOException {
      FiveClients.Caller client = clients.connect(kind, nodes.urls(), false);
      if (illness == Illness.REFUSES) {
        assertThat(nodesOf(client, "crdt")).containsExactly(1, 2);
        return;
      }
      nodes.requests.clear();
      assertThat(client.call("crdt", "a")).isEqualTo("timeout unknown");
      assertThat(asked()).containsExactly(1);
      if (kind != Kind.MOOT) assertThat(nodesOf(client, "crdt")).containsExactly(2);
    }

    /** Returns the nodes that a successful call has asked. */
    private List<Integer> nodesOf(FiveClients.Caller client, String verb) throws IOException {
      nodes.requests.clear();
      nodes.play(DONE);
      assertThat(client.call(verb, "a")).as(verb).isEqualTo("ok");
      return asked();
    }

    private List<Integer> asked() {
      return nodes.requests.stream().map(ScriptedNodes.Request::node).toList();
    }

    void watch(Language language) {
      nodes.play(CHANGE, refusal(410, "other_keyspace"));
      ClientProcess client = clients.process(language);
      client.connect(nodes.urls(), "default", (int) timeout.toMillis(), true, "", "");
      client.send("watch", "a", "0").expect("a=1", "410 other_keyspace not_applied");
    }

    void typedWatch() {
      nodes.play(CHANGE, refusal(410, "other_keyspace"));
      List<String> keys = new CopyOnWriteArrayList<>();
      try (FolkmootClient client = typed()) {
        var watch = client.keyspace("default").watch("a", Integer.class);
        assertThat(
                Publishers.forEach(watch, change -> keys.add(change.key()))
                    .handle((ended, failure) -> failure)
                    .join())
            .hasMessageContaining("other_keyspace");
      }
      assertThat(keys).containsExactly("a");
    }

    void typedLock() {
      nodes.play(GRANT, GRANT);
      try (FolkmootClient client = typed()) {
        client
            .lock("a", "me", Duration.ofHours(1), Duration.ZERO)
            .join()
            .orElseThrow()
            .release()
            .join();
      }
      assertThat(asked()).startsWith(1, 2).endsWith(2);
    }

    private FolkmootClient typed() {
      return FolkmootClient.builder(nodes.urls().split(",", -1)).timeout(timeout).build();
    }

    /** Only the first request of a command goes to the sick node. */
    void moot(String line, HttpHandler... answers) {
      nodes.play(answers);
      Shell shell = new Shell(folder, new Installation(folder)).export("MOOT_URL", nodes.urls());
      assertThat(shell.run(line.split(" ", -1))).as(shell::err).isZero();
      assertThat(asked()).hasSize(1 + answers.length).startsWith(1).containsOnlyOnce(1);
    }
  }
}
