package folkmoot.deploy.endtoend;

import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.client.FolkmootClient;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.node.Poll;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * {@link Diaries} are pinned at version 1, and each emits one event in a step. A consumer stays one
 * step behind, so a node that is restarted finds its position and unread events.
 */
final class PinnedEvents implements GrowingData {
  private static final int PARTITIONS = 2;
  private static final List<String> IDS = List.of("a", "b", "c", "d", "e", "f");
  private static final String PIN = "/entity-types/diary/pin";
  private static final String FEED = "/feeds/diary/report";

  private final String keyspace;
  private int steps;

  /** Creates the keyspace, the pin and the consumer. */
  PinnedEvents(ClusterUnderLoad cluster, String keyspace) {
    this.keyspace = keyspace;
    String settings = "{\"name\":\"%s\",\"content\":\"entities\",\"partitions\":%d}";
    cluster.awaitAnswer(
        "POST", "/v1/keyspaces", settings.formatted(keyspace, PARTITIONS), "keyspace_exists");
    cluster.awaitAnswer("PUT", path(keyspace) + PIN, "{\"version\":1}", "\"success\":true");
    for (int port : cluster.ports) Poll.untilAsserted(() -> assertPinnedAt(port));
    Poll.until(
        "the consumer is created",
        () -> Http.put(cluster.ports.get(0), path(keyspace) + FEED, "").ok());
  }

  String keyspace() {
    return keyspace;
  }

  int steps() {
    return steps;
  }

  @Override
  public void grow(int port) {
    assertUnread(port, keyspace, steps);
    steps++;
    try (FolkmootClient client = clientOf(port)) {
      for (String id : IDS) assertThat(write(client, id)).isEqualTo(steps);
    }
  }

  @Override
  public void assertCompleteAt(int port) {
    assertPinnedAt(port);
    assertEvents(port, keyspace, steps);
  }

  /** A restored copy must have the events and the consumer as they were after so many steps. */
  static void assertRestored(int port, String copy, int steps) {
    Poll.untilAsserted(() -> assertEvents(port, copy, steps));
    assertUnread(port, copy, steps);
  }

  /** Shows that only the pin has kept the newer code from running. No step may follow. */
  void assertNewerCodeRunsWithoutThePin(int port) {
    HttpAnswer unpinned = Http.send(port, "DELETE", path(keyspace) + PIN, "");
    assertThat(unpinned.status()).as(unpinned.text()).isEqualTo(200);
    try (FolkmootClient client = clientOf(port)) {
      Poll.until(
          "the fourth node is the host",
          () -> {
            String last = "/entities/diary/a/events?after=" + (write(client, "a") - 1);
            return read(port, path(keyspace) + last).at("/events/0/typeVersion").asInt() == 2;
          });
    }
  }

  private void assertPinnedAt(int port) {
    JsonNode types = read(port, path(keyspace) + "/entity-types");
    assertThat(types.findValues("pin").stream().map(pin -> pin.path("version").asInt()))
        .as("%s", types)
        .containsExactly(1);
  }

  private static void assertEvents(int port, String keyspace, int steps) {
    for (String id : IDS) {
      JsonNode page = read(port, path(keyspace) + "/entities/diary/" + id + "/events");
      assertThat(page.path("events").valueStream().map(PinnedEvents::describe))
          .containsExactlyElementsOf(
              IntStream.rangeClosed(1, steps).mapToObj(step -> eventOf(id, step)).toList());
    }
  }

  /** Consumes all events, which must be those of this step, and of no earlier one. */
  private static void assertUnread(int port, String keyspace, int step) {
    String feed = path(keyspace) + FEED;
    Set<String> unread = new HashSet<>();
    for (int partition = 0; partition < PARTITIONS; partition++) {
      String target = feed + "?partition=" + partition;
      // A position that could not be stored, as during an election, brings the same page again.
      Poll.until(
          "the end of " + target,
          () -> {
            HttpAnswer answer = Http.get(port, target);
            if (answer.status() >= 503) return false;
            assertThat(answer.status()).as(answer.text()).isEqualTo(200);
            JsonNode page = answer.json();
            page.get("events").forEach(event -> unread.add(describe(event)));
            if (page.get("advances").asBoolean())
              Http.put(port, feed, "{\"token\":" + page.get("token") + "}");
            return page.get("events").isEmpty() && !page.get("more").asBoolean();
          });
    }
    assertThat(unread)
        .containsExactlyInAnyOrderElementsOf(
            step == 0 ? List.of() : IDS.stream().map(id -> eventOf(id, step)).toList());
  }

  private static String eventOf(String id, int step) {
    return "%s %d of version 1: {\"count\":%d}".formatted(id, step, step);
  }

  private static String describe(JsonNode event) {
    return "%s %s of version %s: %s"
        .formatted(
            event.path("entityId").asText(),
            event.path("number"),
            event.path("typeVersion"),
            event.path("body"));
  }

  private long write(FolkmootClient client, String id) {
    return client.keyspace(keyspace).entity(Diaries.TYPE, id).ask(new Diaries.Write()).join();
  }

  private static FolkmootClient clientOf(int port) {
    return FolkmootClient.builder(GrowingData.url(port)).timeout(PATIENCE).build();
  }

  private static JsonNode read(int port, String target) {
    return Http.get(port, target).json();
  }

  private static String path(String keyspace) {
    return "/v1/keyspaces/" + keyspace;
  }
}
