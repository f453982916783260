package folkmoot.embedded;

import static folkmoot.embedded.Nodes.failure;
import static folkmoot.embedded.Nodes.within;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.client.Change;
import folkmoot.client.EventFilter;
import folkmoot.client.EventStream;
import folkmoot.client.FolkmootException;
import folkmoot.client.KeyspaceClient;
import folkmoot.client.NewEvent;
import folkmoot.client.StoredEvent;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Flow;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A reader that misses an event, a deletion or a sibling is told. */
@Tag("slow")
@Tag("long")
class MissedEventsTest {
  private static EmbeddedNode node;

  @BeforeAll
  static void start(@TempDir Path folder) {
    node = Nodes.ready(folder, "folkmoot.region = europe");
    within(node.client().createKeyspace("journal", Map.of("content", "streams")));
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static EventStream filled(EventStream stream, int events) {
    within(stream.append(0, Collections.nCopies(events, new NewEvent("added", 1))));
    return stream;
  }

  private static long first(Flow.Publisher<StoredEvent> events) {
    try (Collector<StoredEvent> collector = new Collector<>(events)) {
      return collector.next(any -> true).version();
    } catch (InterruptedException interrupted) {
      throw new IllegalStateException(interrupted);
    }
  }

  @Test
  void aReaderBehindATrimIsWarnedOrFails() {
    KeyspaceClient journal = node.client().keyspace("journal");
    for (EventStream stream :
        List.of(node.client().keyspace("default").stream("cart"), journal.stream("cart"))) {
      within(filled(stream, 12).trim(10));
      EventStream whole = stream.withoutGaps();
      for (Flow.Publisher<StoredEvent> late : List.of(whole.subscribe(6), whole.read(6)))
        assertThat(failure(new Collector<>(late).ended()))
            .returns("compacted", FolkmootException::code)
            .hasMessageContaining("The oldest is 10");
      assertThat(failure(whole.page(6, 100)))
          .returns("compacted", FolkmootException::code)
          .returns(FolkmootException.Outcome.NOT_APPLIED, FolkmootException::outcome);
      for (long from : List.of(0, 1, 10)) {
        assertThat(first(whole.subscribe(from))).isEqualTo(10);
        assertThat(Collector.all(whole.read(from))).hasSize(3);
      }
    }
    EventFilter all = EventFilter.ALL.withoutGaps();
    assertThat(failure(new Collector<>(journal.events(all, 5)).ended()).code())
        .isEqualTo("compacted");
    assertThat(first(journal.events(all, 0))).isEqualTo(10);
    Nodes.awaitLogOfClient(
        "cart/subscribe were deleted before they were read",
        () ->
            assertThat(first(node.client().keyspace("default").stream("cart").subscribe(6)))
                .isEqualTo(10));
  }

  private static String warningOfMailer(String stream) {
    HttpResponse<Stream<String>> answer =
        Nodes.open(node, "/v1/streams/" + stream + "subscribe?consumer=mailer");
    answer.body().close();
    assertThat(answer.statusCode()).isEqualTo(200);
    return Nodes.warning(answer);
  }

  @Test
  void aConsumerThatFollowsAnotherStreamIsWarnedUntilItIsReset() {
    for (String id : List.of("orders", "refunds"))
      filled(node.client().keyspace("default").stream(id), 8);
    assertThat(warningOfMailer("orders/")).isEmpty();
    within(node.client().call("PUT", "/v1/consumers/mailer", "{\"position\":5}"));

    assertThat(warningOfMailer("orders/")).isEmpty();
    for (String other : List.of("refunds/", ""))
      assertThat(warningOfMailer(other)).contains("mailer counts the events of the stream orders");
    within(node.client().call("PUT", "/v1/consumers/mailer", "{\"position\":2,\"reset\":true}"));
    assertThat(warningOfMailer("refunds/")).isEmpty();
    assertThat(warningOfMailer("orders/")).contains("the stream refunds");
  }

  @Test
  void aWatchOfCrdtKeysReportsDeletionsIfItAsks() throws InterruptedException {
    within(node.client().createKeyspace("likes", Map.of("strategy", "crdt")));
    KeyspaceClient likes = node.client().keyspace("likes");
    within(likes.counter("a").increment(1));
    try (var asks = new Collector<>(likes.watchWithDeletions("", JsonNode.class));
        var plain = new Collector<>(likes.watch("", JsonNode.class))) {
      for (var watch : List.of(asks, plain)) watch.next(change -> "a".equals(change.key()));
      within(likes.delete("a"));
      assertThat(asks.next(change -> change.kind() == Change.Kind.DELETE).key()).isEqualTo("a");
      within(likes.counter("b").increment(1));
      Predicate<Change<JsonNode>> isNext =
          change -> change.kind() == Change.Kind.DELETE || "b".equals(change.key());
      assertThat(plain.next(isNext).key()).isEqualTo("b");
    }
    String raft = "/v1/keyspaces/default/watch?deletions=false";
    assertThat(Nodes.send(node, "GET", raft, "").body()).contains("deletions must be true");
  }

  @Test
  void siblingsAreShownByAScanAndNotRemovedWithoutAWord() {
    Map<String, String> settings = Map.of("strategy", "quorum", "conflicts", "siblings");
    within(node.client().createKeyspace("names", settings));
    String keys = "/v1/keyspaces/names/keys";
    assertThat(Nodes.warning(Nodes.send(node, "PUT", keys + "/a", "\"old\""))).isEmpty();
    String context =
        Nodes.send(node, "GET", keys + "/a", "").headers().firstValue("X-Causal-Context").get();
    for (String name : List.of("\"ann\"", "\"bob\""))
      assertThat(
              Nodes.warning(
                  Nodes.send(node, "PUT", keys + "/a", name, "X-Causal-Context", context)))
          .isEmpty();

    HttpResponse<String> scan = Nodes.send(node, "GET", keys, "");
    assertThat(scan.body()).contains("\"value\":\"bob\",\"conflict\":true");
    assertThat(Nodes.warning(scan)).contains("siblings");
    assertThat(Nodes.warning(Nodes.send(node, "PUT", keys + "/a", "1")))
        .contains("has removed the siblings");
    assertThat(Nodes.warning(Nodes.send(node, "PUT", keys + "/a", "2"))).isEmpty();
    assertThat(Nodes.send(node, "GET", keys, "").body()).doesNotContain("conflict");
  }

  @Test
  void aRegionWithoutAMemberGetsAWarning() {
    String key = "/v1/keyspaces/default/keys/a?consistency=eventual&region=";
    assertThat(Nodes.warning(Nodes.send(node, "GET", key + "europe", ""))).isEmpty();
    Nodes.awaitLogOfClient(
        "No member is in the region euorpe",
        () -> failure(node.client().call("GET", key + "euorpe", "")));
  }
}
