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
import folkmoot.client.Publishers;
import folkmoot.client.StoredEvent;
import folkmoot.client.WriteOptions;
import folkmoot.node.KeyspaceSplit;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A reader gets each event, deletion and sibling, or its call fails. */
@Tag("slow")
@Tag("long")
class MissedEventsTest {
  private static final String COMPLETE = "\"reason\":\"complete\"";

  private static EmbeddedNode node;

  @BeforeAll
  static void start(@TempDir Path folder) {
    node = Nodes.ready(folder, "folkmoot.region = europe");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static KeyspaceClient journal(String name) {
    within(node.client().createKeyspace(name, Map.of("content", "streams")));
    return node.client().keyspace(name);
  }

  private static EventStream filled(EventStream stream, int events) {
    return with(stream, Collections.nCopies(events, new NewEvent("added", 1)));
  }

  private static EventStream with(EventStream stream, List<NewEvent> events) {
    within(stream.append(EventStream.ANY_VERSION, events));
    return stream;
  }

  private static NewEvent tagged(String type, String tag) {
    return new NewEvent(type, Map.of("tags", List.of(tag)));
  }

  private static long first(Flow.Publisher<StoredEvent> events) throws InterruptedException {
    try (Collector<StoredEvent> collector = new Collector<>(events)) {
      return collector.next(any -> true).version();
    }
  }

  private static void assertCompacted(CompletableFuture<?> call, long oldest) {
    assertThat(failure(call))
        .returns("compacted", FolkmootException::code)
        .returns(410, FolkmootException::status)
        .returns(oldest, FolkmootException::oldest)
        .returns(FolkmootException.Outcome.NOT_APPLIED, FolkmootException::outcome);
  }

  private static HttpResponse<String> current(KeyspaceClient journal, String query) {
    String path = "/v1/keyspaces/" + journal.name() + "/streams/subscribe?follow=false&";
    return Nodes.send(node, "GET", path + query, "");
  }

  @Test
  void aReaderBehindATrimFailsUnlessItAllowsGaps() throws InterruptedException {
    for (KeyspaceClient keyspace : List.of(node.client().keyspace("default"), journal("late"))) {
      EventStream cart = filled(keyspace.stream("cart"), 12);
      within(cart.trim(10));
      assertCompacted(cart.page(6, 100), 10);
      for (Flow.Publisher<StoredEvent> late : List.of(cart.subscribe(6), cart.read(6)))
        assertCompacted(Publishers.list(late), 10);
      for (long from : List.of(0, 1, 10)) {
        assertThat(first(cart.subscribe(from))).isEqualTo(10);
        assertThat(Collector.all(cart.read(from))).hasSize(3);
      }
      assertThat(first(cart.withGaps().subscribe(6))).isEqualTo(10);
      assertThat(Collector.all(cart.withGaps().read(6))).hasSize(3);
      assertCompacted(cart.withGaps().withoutGaps().page(6, 100), 10);

      within(cart.trim(13));
      assertCompacted(cart.page(12, 100), 13);
      assertThat(within(cart.page(13, 100))).isEmpty();
    }
    for (String path : List.of("cart/events?from=6", "cart/subscribe?from=6")) {
      HttpResponse<String> refusal = Nodes.send(node, "GET", "/v1/streams/" + path, "");
      assertThat(refusal.statusCode()).isEqualTo(410);
      assertThat(refusal.body()).contains("\"oldest\":13", "gaps=skip");
    }
    assertThat(Nodes.send(node, "GET", "/v1/streams/cart/events?gaps=no", "").body())
        .contains("invalid_parameter");
  }

  @Test
  void aTrimThatOvertakesAReaderEndsIt() throws InterruptedException {
    KeyspaceClient journal = journal("overtaken");
    EventStream cart = filled(journal.stream("cart"), 1);
    CompletableFuture<Void> resumed = new CompletableFuture<>();
    List<Collector<StoredEvent>> readers = new ArrayList<>();
    // The first reader begins before the events that it misses are appended.
    for (var events :
        List.of(
            cart.subscribe(1),
            cart.subscribe(1),
            cart.read(1),
            journal.events(EventFilter.ALL, 0))) {
      readers.add(new Collector<>(events, resumed));
      readers.getLast().next(any -> true);
      for (int times = 0; times < 3 && readers.size() == 1; times++)
        with(cart, Collections.nCopies(1000, new NewEvent("added", "x".repeat(900))));
    }

    within(cart.trim(3002));
    resumed.complete(null);

    // The node reads a little ahead, so it may notice the trim before its last page.
    for (Collector<StoredEvent> reader : readers)
      assertThat(failure(reader.ended()))
          .returns("compacted", FolkmootException::code)
          .satisfies(gap -> assertThat(gap.oldest()).isBetween(1001L, 3002L));
  }

  @Test
  void byPositionOnlyTheTrimmedEventsOfTheFilterCount() {
    KeyspaceClient journal = journal("filtered");
    filled(journal.stream("b"), 1);
    with(journal.stream("a"), List.of(tagged("added", "red"), tagged("paid", "blue")));
    filled(journal.stream("b"), 1);
    with(journal.stream("a"), List.of(tagged("added", "green")));
    filled(journal.stream("b"), 1);
    within(journal.stream("a").trim(4));

    for (String query : List.of("from=2", "from=2&prefix=a", "from=2&tag=red", "from=3&types=paid"))
      assertThat(current(journal, query))
          .as(query)
          .returns(410, HttpResponse::statusCode)
          .satisfies(refusal -> assertThat(refusal.body()).contains("\"oldest\":4"));
    assertThat(current(journal, "from=4").body())
        .containsSubsequence("id: 4", "event: compacted", "\"oldest\":6")
        .doesNotContain("id: 6");
    for (String query :
        List.of(
            "from=1",
            "from=6",
            "from=2&gaps=skip",
            "from=2&prefix=b",
            "from=2&slices=98-98",
            "from=2&changes=true",
            "from=3&tag=red",
            "from=4&types=paid",
            "from=2&types=paid&tag=red"))
      assertThat(current(journal, query).body()).as(query).contains(COMPLETE);
    assertCompacted(Publishers.list(journal.events(EventFilter.ALL, 1)), 4);
    assertThat(Collector.all(journal.events(EventFilter.ALL.current().withGaps(), 1))).hasSize(2);
  }

  @Test
  void anErasureOrAReplacedChangeIsNoGap() {
    KeyspaceClient journal = journal("erased");
    EventStream kept = filled(journal.stream("kept"), 1);
    within(filled(journal.stream("ann"), 5).trim(3));
    for (int state = 0; state < 3; state++)
      within(kept.put("state", state, WriteOptions.change("" + state)));
    within(journal.stream("ann").erase());

    for (String query : List.of("from=2", "from=2&changes=true"))
      assertThat(current(journal, query).body()).contains(COMPLETE);
    assertThat(export(journal).lines().filter(line -> line.contains("ann")))
        .singleElement()
        .asString()
        .contains("s/ann");
  }

  private static String export(KeyspaceClient keyspace) {
    return Nodes.send(node, "GET", "/v1/keyspaces/" + keyspace.name() + "/export", "").body();
  }

  @Test
  void manyTrimsLeaveFewMarksAndForgetNoKindOfEvent() {
    KeyspaceClient journal = journal("kinds");
    filled(journal.stream("other"), 1);
    EventStream cart =
        with(
            journal.stream("cart"),
            IntStream.range(0, 40).mapToObj(tag -> tagged("added", "t" + tag)).toList());
    List<CompletableFuture<Void>> trims =
        IntStream.rangeClosed(1, 8).mapToObj(step -> cart.trim(5 * step + 1)).toList();
    trims.forEach(Nodes::within);

    for (int tag : List.of(0, 20, 39))
      assertThat(current(journal, "from=2&tag=t" + tag).statusCode()).isEqualTo(410);
    assertThat(current(journal, "from=41&tag=t38").body()).contains(COMPLETE);
    assertThat(export(journal).lines().filter(line -> line.contains("\"t/cart"))).hasSize(16);
  }

  @Test
  void aReaderFromTheOldestEventResumesPastTheTrimsBeforeItsStart() {
    KeyspaceClient journal = journal("resumed");
    filled(journal.stream("b"), 1);
    within(filled(journal.stream("a"), 4).trim(3));
    String since = current(journal, "from=1").body().replaceAll("(?s).*\"since\":([0-9]+).*", "$1");

    assertThat(current(journal, "from=2&since=" + since).body()).contains("id: 4", COMPLETE);
    within(journal.stream("a").trim(4));
    assertThat(current(journal, "from=2&since=" + since).body()).contains("\"oldest\":5");
  }

  @Test
  void aSplitGivesTheMarksOfTrimsToThePartitionOfTheirStream() {
    KeyspaceClient journal = journal("split");
    filled(journal.stream("b"), 1);
    within(filled(journal.stream("Ϩ"), 3).trim(3));
    KeyspaceSplit.begin(node.client(), "split", 2).await();

    assertThat(current(journal, "from=2&slices=512-1023").statusCode()).isEqualTo(410);
    for (String query : List.of("from=2&slices=0-511", "from=1&slices=512-1023"))
      assertThat(current(journal, query).body()).as(query).contains(COMPLETE);
    assertThat(Nodes.send(node, "GET", "/v1/keyspaces/split/export?partition=0", "").body())
        .contains("s/b")
        .doesNotContain("\"t/");
  }

  @Test
  void belowFormat21ATrimLeavesNoMark(@TempDir Path folder) {
    KeyspaceClient marked = journal("marked");
    within(filled(marked.stream("cart"), 3).trim(3));
    String mark = export(marked).lines().filter(line -> line.contains("\"t/")).findAny().get();
    try (EmbeddedNode pinned = Nodes.ready(folder, "folkmoot.max-format = 20")) {
      within(pinned.client().createKeyspace("old", Map.of("content", "streams")));
      KeyspaceClient old = pinned.client().keyspace("old");
      within(filled(old.stream("cart"), 12).trim(10));

      assertThat(Nodes.send(pinned, "GET", "/v1/keyspaces/old/export", "").body())
          .contains("s/cart")
          .doesNotContain("\"t/");
      assertThat(Nodes.send(pinned, "POST", "/v1/keyspaces/old/import", mark).body())
          .contains("not_all_updated");
      assertCompacted(old.stream("cart").page(6, 100), 10);
      assertThat(Collector.all(old.events(EventFilter.ALL.current(), 5))).hasSize(3);
      assertCompacted(Publishers.list(old.events(EventFilter.ALL.withoutGaps(), 5)), 10);
    }
  }

  private static int statusOfMailer(String stream) {
    HttpResponse<Stream<String>> answer =
        Nodes.open(node, "/v1/streams/" + stream + "subscribe?consumer=mailer");
    answer.body().close();
    return answer.statusCode();
  }

  @Test
  void aConsumerCannotCommitAnEventThatDoesNotExistYet() {
    filled(node.client().keyspace("default").stream("parcels"), 4);
    String path = "/v1/consumers/courier";
    Nodes.send(node, "HEAD", "/v1/streams/parcels/subscribe?consumer=courier", "");

    var refusal = Nodes.send(node, "PUT", path, "{\"position\":5}");

    assertThat(refusal.statusCode()).isEqualTo(409);
    assertThat(refusal.body()).contains("ahead_of_stream", "the stream parcels", "\"last\":4");
    assertThat(Nodes.send(node, "PUT", path, "{\"position\":4}").body()).contains("\"position\":4");
  }

  @Test
  void aConsumerFollowsNoOtherStreamUntilItIsReset() {
    for (String id : List.of("orders", "refunds"))
      filled(node.client().keyspace("default").stream(id), 8);
    assertThat(statusOfMailer("orders/")).isEqualTo(200);
    assertThat(statusOfMailer("refunds/")).as("before the first commit").isEqualTo(409);
    within(node.client().call("PUT", "/v1/consumers/mailer", "{\"position\":5}"));

    assertThat(statusOfMailer("orders/")).isEqualTo(200);
    for (String other : List.of("refunds/", "")) assertThat(statusOfMailer(other)).isEqualTo(409);
    assertThat(Nodes.send(node, "GET", "/v1/streams/subscribe?consumer=mailer", "").body())
        .contains("other_stream", "the stream orders", "a name of its own");
    within(node.client().call("PUT", "/v1/consumers/mailer", "{\"position\":2,\"reset\":true}"));
    assertThat(statusOfMailer("refunds/")).isEqualTo(200);
    assertThat(statusOfMailer("orders/")).isEqualTo(409);
  }

  @Test
  void aWatchOfCrdtKeysReportsDeletionsAlsoAfterAnInterruption() throws InterruptedException {
    within(node.client().createKeyspace("likes", Map.of("strategy", "crdt")));
    KeyspaceClient likes = node.client().keyspace("likes");
    within(likes.counter("a").increment(1));
    within(likes.counter("b").increment(1));
    String id;
    try (var watch = new Collector<>(likes.watch("", JsonNode.class))) {
      watch.next(change -> "b".equals(change.key()));
      within(likes.delete("a"));
      within(likes.counter("c").increment(1));
      Change<JsonNode> next = watch.next(change -> change.kind() != Change.Kind.PROGRESS);
      assertThat(next).returns("a", Change::key).returns(Change.Kind.DELETE, Change::kind);
      id = next.id();
    }
    within(likes.delete("b"));

    try (var resumed = new Collector<>(likes.watch("", JsonNode.class, id));
        var fresh = new Collector<>(likes.watch("", JsonNode.class))) {
      assertThat(resumed.next(change -> change.key().matches("[bc]")))
          .returns("b", Change::key)
          .returns(Change.Kind.DELETE, Change::kind);
      assertThat(fresh.next(change -> change.kind() != Change.Kind.PROGRESS).key()).isEqualTo("c");
    }
  }

  private static KeyspaceClient withSiblings(String name, int partitions) {
    within(
        node.client()
            .createKeyspace(name, Map.of("strategy", "multi_master", "partitions", partitions)));
    KeyspaceClient names = node.client().keyspace(name);
    for (String value : List.of("ann", "bob"))
      within(names.put("a", value, WriteOptions.context("")));
    within(names.put("b", "cid"));
    return names;
  }

  @Test
  void aScanShowsAllSiblings() {
    for (int partitions : List.of(1, 4)) {
      KeyspaceClient names = withSiblings("names" + partitions, partitions);
      String keys = "/v1/keyspaces/" + names.name() + "/keys";

      HttpResponse<String> scan = Nodes.send(node, "GET", keys, "");
      assertThat(scan.body())
          .contains("{\"key\":\"a\",\"siblings\":[\"ann\",\"bob\"],\"conflict\":true")
          .contains("{\"key\":\"b\",\"value\":\"cid\",\"version\"");
      assertThat(Nodes.warning(scan)).isEmpty();
      assertThat(Nodes.send(node, "GET", keys + "?values=false", "").body())
          .contains("{\"key\":\"a\",\"conflict\":true");
      assertThat(failure(Publishers.list(names.scan("", String.class))))
          .returns("conflict", FolkmootException::code)
          .returns("a", FolkmootException::key);
    }
  }

  @Test
  void aPutWithoutAContextReplacesOneValueButNoSiblings() {
    KeyspaceClient names = withSiblings("unread", 1);

    assertThat(failure(names.put("a", "dan")))
        .returns(409, FolkmootException::status)
        .returns("unread_siblings", FolkmootException::code)
        .returns(FolkmootException.Outcome.NOT_APPLIED, FolkmootException::outcome);
    var read = within(names.siblings("a", String.class));
    assertThat(read.values()).containsExactly("ann", "bob");
    within(names.put("a", "dan", WriteOptions.context(read.context())));
    within(names.put("a", "eve"));
    assertThat(within(names.siblings("a", String.class)).values()).containsExactly("eve");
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
