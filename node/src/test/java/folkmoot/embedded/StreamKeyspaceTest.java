package folkmoot.embedded;

import static folkmoot.embedded.Nodes.within;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.client.EventFilter;
import folkmoot.client.EventStream;
import folkmoot.client.FolkmootException;
import folkmoot.client.KeyspaceClient;
import folkmoot.client.NewEvent;
import folkmoot.client.StoredEvent;
import folkmoot.client.Versioned;
import folkmoot.client.WriteOptions;
import folkmoot.node.KeyspaceSplit;
import folkmoot.node.Poll;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
@Tag("long")
class StreamKeyspaceTest {
  private static EmbeddedNode node;
  private static KeyspaceClient shop;

  @BeforeAll
  static void start(@TempDir Path folder) {
    node = Nodes.ready(folder, "");
    within(node.client().createKeyspace("shop", Map.of("content", "streams", "partitions", 4)));
    shop = node.client().keyspace("shop");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static HttpResponse<String> send(String request, String body) {
    String[] words = request.split(" ", -1);
    return Nodes.send(
        node,
        words[0],
        words[1].replace("~", "/v1/keyspaces/shop"),
        body == null ? "" : body.replace('\'', '"'));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          POST /v1/keyspaces | {'name':'x','content':'files'} | 400 | is keys, streams or entities
          POST /v1/keyspaces | {'name':'x','content':'streams','partitions':3} | 400 | power of two
          POST /v1/keyspaces | {'name':'x','content':'streams','w':1} | 400 | is majority
          POST /v1/keyspaces | {'name':'x','content':'streams','partitionBy':'tag'} | 400 | partitionBy
          POST /v1/keyspaces | {'name':'x','content':'streams','strategy':'crdt'} | 400 | not a setting
          PATCH ~ | {'content':'keys'} | 400 | cannot change
          PATCH ~ | {'w':1} | 400 | is majority
          PUT ~/keys/position | 1 | 400 | internal_keyspace
          GET ~/keys | | 400 | internal_keyspace
          GET ~/watch | | 400 | internal_keyspace
          POST ~/txn | {} | 400 | internal_keyspace
          POST /v1/sagas | {'name':'s','steps':[{'name':'a','action':{'txn':{'keyspace':'shop','then':[{'put':{'key':'a','value':1}}]}}}]} | 400 | internal_keyspace
          GET /v1/keyspaces/default/streams/a/events | | 400 | holds keys
          GET /v1/keyspaces/none/streams/a/events | | 404 | keyspace_not_found
          GET ~/streams/a%01/keys/b | | 400 | invalid_name
          PUT ~/streams/a/keys/b?w=1 | 1 | 400 | invalid_w
          PATCH ~/streams/a/keys/b | 1 | 405 | method_not_allowed
          GET ~/streams/a/keys/b/c | | 404 | not_found
          GET ~/streams/subscribe | | 400 | cross_group
          GET ~/streams/subscribe?partition=4 | | 400 | from 0 to 3
          GET ~/streams/subscribe?slices=255-256 | | 400 | cross_group
          GET ~/streams/subscribe?slices=9-1 | | 400 | MIN-MAX
          GET ~/streams/subscribe?slices=0-1&partition=1 | | 400 | partition 0
          GET ~/streams/a/subscribe?consumer=c | | 400 | unknown_parameter
          GET /v1/streams/subscribe?follow=false | | 400 | unknown_parameter
          POST ~/streams/a/events | {'firstVersion':0,'events':[{'type':'t'}]} | 400 | firstVersion must be a whole number from 1
          POST ~/streams/a/events | {'firstVersion':5,'expectedVersion':4,'events':[{'type':'t'}]} | 400 | never had an event
          PUT ~/streams/a/keys/b?change=%7B | 1 | 400 | change must be JSON
          GET ~/streams/a/keys/b?change=1 | | 400 | unknown_parameter
          GET ~/streams/subscribe?partition=0&changes=1 | | 400 | true or false
          GET ~/streams?cursor=AXg | | 400 | invalid_cursor
          GET ~/streams?after=%01 | | 400 | no control characters
          POST ~/streams | {} | 405 | method_not_allowed
          GET ~/streams/a | | 405 | method_not_allowed
          DELETE ~/streams/ | | 400 | invalid_name
          DELETE ~/streams/a%02 | | 400 | invalid_name
          DELETE /v1/keyspaces/default/streams/a | | 400 | holds keys
          POST ~/import?partition=0 | {'key':'other','value':1} | 400 | belongs to no stream
          POST ~/import?partition=1 | {'key':'s/a','value':1} | 400 | another partition
          POST ~/import?partition=0 | {'key':'e/a\\u0001x','value':1} | 400 | names no event
          POST ~/import?partition=0 | {'key':'e/a\\u00010000000000000000001','value':1} | 400 | invalid_record
          """)
  void badInputIsRefusedWithItsCause(String request, String body, int status, String cause) {
    HttpResponse<String> answer = send(request, body);
    assertThat(answer.body()).contains(cause);
    assertThat(answer.statusCode()).isEqualTo(status);
  }

  @Test
  void theLimitOfAKeyAtAStreamIsTheTrueOne() {
    assertThat(send("PUT ~/streams/z/keys/" + "k".repeat(508), "1").statusCode()).isEqualTo(200);
    for (int length : List.of(509, 513))
      assertThat(send("PUT ~/streams/z/keys/" + "k".repeat(length), "1").body())
          .contains("key_too_long", "at most 508 bytes");
    assertThat(send("PUT ~/streams/a/keys/b?change=" + "1".repeat(2049), "1").body())
        .contains("change has 2049 bytes");
  }

  @Test
  void aKeyBelongsToItsStream() {
    EventStream stream = shop.stream("with/keys");
    long version = within(stream.put("ж/1", 1, WriteOptions.ifAbsent()));
    assertThat(Nodes.failure(stream.put("ж/1", 2, WriteOptions.ifAbsent())).code())
        .isEqualTo("precondition_failed");
    assertThat(within(stream.get("ж/1", Integer.class)))
        .contains(new Versioned<>("ж/1", 1, version));
    assertThat(within(shop.stream("with").get("keys/ж/1", Integer.class))).isEmpty();
    assertThat(within(stream.version())).isZero();
    assertThat(within(stream.delete("ж/1", WriteOptions.ifVersion(version)))).isTrue();
    assertThat(within(stream.delete("ж/1", WriteOptions.NONE))).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          If-Match      | *         | 200
          If-Match      | "1", NOW  | 200
          If-Match      | "1", "2"  | 412
          If-Match      | W/NOW     | 412
          If-None-Match | *         | 412
          If-None-Match | "1", NOW  | 412
          If-None-Match | "1"       | 200
          """)
  void aPutAtAStreamHasTheConditionsOfAnyKey(String header, String tags, int status) {
    long now = within(shop.stream("conditions").put("k", 1, WriteOptions.NONE));
    HttpResponse<String> answer =
        Nodes.send(
            node,
            "PUT",
            "/v1/keyspaces/shop/streams/conditions/keys/k",
            "2",
            header,
            tags.replace("NOW", "\"" + now + "\""));
    assertThat(answer.statusCode()).isEqualTo(status);
    long stored = within(shop.stream("conditions").get("k", Integer.class)).orElseThrow().version();
    assertThat(stored == now).isEqualTo(status == 412);
    assertThat(answer.headers().firstValue("ETag")).contains("\"" + stored + "\"");
  }

  private static KeyspaceClient fresh(String name) {
    within(node.client().createKeyspace(name, Map.of("content", "streams", "partitions", 2)));
    return node.client().keyspace(name);
  }

  @Test
  void onlyANewStreamMayBeginAtAnyVersionAndTheListHasItsPages() {
    KeyspaceClient keyspace = fresh("begun");
    List<NewEvent> two = List.of(new NewEvent("a", 1), new NewEvent("b", 2));
    assertThat(within(keyspace.stream("Ϩ").beginAt(7, two))).isEqualTo(8);
    assertThat(Collector.all(keyspace.stream("Ϩ").read(1)))
        .map(StoredEvent::version)
        .containsExactly(7L, 8L);
    within(keyspace.stream("Ϩ").trim(9));
    assertThat(Nodes.failure(keyspace.stream("Ϩ").beginAt(20, two)).code())
        .isEqualTo("version_mismatch");
    for (String id : List.of("a", "a b")) {
      within(keyspace.stream(id).append(0, two));
      within(keyspace.stream(id).put("k", 1, WriteOptions.change("1")));
    }
    within(keyspace.stream("only keys").put("k", 1, WriteOptions.NONE));
    within(keyspace.stream("Ϩ").put("k2", 1, WriteOptions.NONE));

    List<String> listed = new ArrayList<>();
    for (String cursor = ""; cursor != null; ) {
      JsonNode page =
          within(node.client().call("GET", "/v1/keyspaces/begun/streams?limit=1" + cursor, ""));
      page.get("streams")
          .forEach(each -> listed.add(each.get("id").asText() + " " + each.get("version")));
      cursor = page.get("cursor").isNull() ? null : "&cursor=" + page.get("cursor").asText();
    }
    assertThat(listed).containsExactly("a 2", "a b 2", "Ϩ 8");
    assertThat(Collector.all(keyspace.streams("a"))).containsExactly("a b", "Ϩ");
    assertThat(Collector.all(keyspace.streamsWith("k", "a"))).containsExactly("a b", "only keys");
  }

  @Test
  void theNodeSendsOnlyTheEventsOfATag() {
    KeyspaceClient keyspace = fresh("tagged");
    List<Object> data =
        List.of(
            Map.of("tags", List.of("x", "ж \"&")),
            Map.of("tags", "ж \"&"),
            Map.of("in", Map.of("tags", List.of("ж \"&"))),
            Map.of("tags", List.of()),
            5);
    within(
        keyspace.stream("a")
            .append(0, data.stream().map(each -> new NewEvent("t", each)).toList()));
    assertThat(
            Collector.all(keyspace.events(EventFilter.ALL.partition(0).tag("ж \"&").current(), 0)))
        .map(StoredEvent::version)
        .containsExactly(1L);
  }

  /** The id is that of a route, too. */
  @Test
  void anErasureLeavesOnlyItsMarkWhateverIsWrittenMeanwhile() {
    KeyspaceClient keyspace = fresh("erased");
    EventStream stream = keyspace.stream("subscribe");
    List<NewEvent> many = Collections.nCopies(1000, new NewEvent("t", 1));
    for (int page = 0; page < 3; page++) within(stream.append(EventStream.ANY_VERSION, many));
    within(keyspace.stream("subscribe2").append(0, many.subList(0, 1)));
    List<CompletableFuture<String>> writers =
        List.of(
            untilRefused(() -> stream.append(EventStream.ANY_VERSION, many.subList(0, 1))),
            untilRefused(() -> stream.put(UUID.randomUUID().toString(), 1, WriteOptions.NONE)),
            untilRefused(() -> stream.put("state", 1, WriteOptions.change("1"))));
    Poll.until("a change", () -> within(stream.get("state", Integer.class)).isPresent());

    for (int time = 0; time < 2; time++) within(stream.erase());

    assertThat(writers).map(Nodes::within).containsOnly("stream_erased");
    assertThat(Nodes.failure(stream.append(0, many)).code()).isEqualTo("stream_erased");
    assertThat(Nodes.failure(stream.beginAt(5, many)).code()).isEqualTo("stream_erased");
    assertThat(within(stream.isErased())).isTrue();
    assertThat(Collector.all(keyspace.streams(""))).containsExactly("subscribe2");
    String records =
        send("GET /v1/keyspaces/erased/export?partition=0", "").body()
            + send("GET /v1/keyspaces/erased/export?partition=1", "").body();
    assertThat(
            records
                .lines()
                .filter(line -> line.contains("subscribe") && !line.contains("subscribe2")))
        .singleElement()
        .asString()
        .contains("s/subscribe", "erased", "expiresAt");
    assertThat(records.lines().filter(line -> line.contains("\"p/"))).hasSize(1);
  }

  private static CompletableFuture<String> untilRefused(Supplier<CompletableFuture<Long>> write) {
    return write
        .get()
        .thenCompose(version -> untilRefused(write))
        .exceptionally(failure -> ((FolkmootException) failure.getCause()).code());
  }

  @Test
  void eachPartitionHasTheStreamsOfItsSlicesWithPositionsWithoutGaps() {
    List<String> names = IntStream.range(0, 1200).mapToObj(number -> "cart-" + number).toList();
    names.stream()
        .map(name -> shop.stream(name).append(0, List.of(new NewEvent("made", name))))
        .toList()
        .forEach(Nodes::within);
    for (int partition = 0; partition < 4; partition++) {
      int first = partition * 256;
      List<StoredEvent> events =
          Collector.all(shop.events(EventFilter.ALL.partition(partition).current(), 0));
      assertThat(events)
          .extracting(StoredEvent::stream)
          .containsExactlyInAnyOrderElementsOf(
              names.stream()
                  .filter(name -> Math.abs(name.hashCode() % 1024) / 256 == first / 256)
                  .toList());
      assertThat(events)
          .extracting(StoredEvent::position)
          .isEqualTo(LongStream.rangeClosed(1, events.size()).boxed().toList());
      assertThat(
              Collector.all(
                  shop.events(
                      EventFilter.ALL.slices(first, first + 99).prefix("cart-1").current(), 0)))
          .isEqualTo(
              events.stream()
                  .filter(event ->
                      event.stream().startsWith("cart-1")
                          && Math.abs(event.stream().hashCode() % 1024) < first + 100)
                  .toList());
    }
    assertThat(send("GET ~/streams/cart-7/subscribe?follow=false", "").body())
        .contains("\"cart-7\"")
        .endsWith("{\"reason\":\"complete\"}\n\n");
  }

  @Test
  void aSubscriptionEndsWithItsKeyspace() throws InterruptedException {
    within(node.client().createKeyspace("brief", Map.of("content", "streams")));
    KeyspaceClient brief = node.client().keyspace("brief");
    Collector<StoredEvent> live = new Collector<>(brief.events(EventFilter.ALL, 0));
    within(brief.stream("a").append(0, List.of(new NewEvent("made", 1))));
    live.next(any -> true);
    within(node.client().call("DELETE", "/v1/keyspaces/brief", ""));
    assertThat(Nodes.failure(live.ended()).code()).isEqualTo("keyspace_not_found");
  }

  private static KeyspaceClient unsplit(String name) {
    within(node.client().ensureKeyspace(name, Map.of("content", "streams", "partitions", 1)));
    return node.client().keyspace(name);
  }

  /** The stream "a" has the slice 97, and "Ϩ" has 1000. */
  private static void append(KeyspaceClient keyspace, String... streams) {
    for (String stream : streams)
      within(
          keyspace.stream(stream).append(EventStream.ANY_VERSION, List.of(new NewEvent("t", 1))));
  }

  @Test
  void aSubscriptionGoesOnAfterASplitOnlyWithAllItsEvents() throws InterruptedException {
    KeyspaceClient grown = unsplit("grown");
    EventFilter upper = EventFilter.ALL.slices(512, 1023);
    append(grown, "Ϩ", "a");
    Collector<StoredEvent> ofSlices = new Collector<>(grown.events(upper, 0));
    Collector<StoredEvent> ofStream = new Collector<>(grown.stream("Ϩ").subscribe(1));
    Collector<StoredEvent> ofAll = new Collector<>(grown.events(EventFilter.ALL, 0));
    Collector<StoredEvent> ofPartition =
        new Collector<>(grown.events(EventFilter.ALL.partition(0), 0));
    for (Collector<StoredEvent> each : List.of(ofSlices, ofStream, ofAll, ofPartition))
      each.next(any -> true);
    Stream<String> lines = Nodes.lines(node, "/v1/keyspaces/grown/streams/subscribe");

    KeyspaceSplit.begin(node.client(), "grown", 2).await();
    append(grown, "a", "a", "Ϩ");

    assertThat(lines.filter(line -> line.contains("reason")))
        .containsExactly("data: {\"reason\":\"unavailable\"}");
    for (Collector<StoredEvent> each : List.of(ofSlices, ofStream)) {
      assertThat(each.next(any -> true))
          .returns(2L, StoredEvent::version)
          .returns(3L, StoredEvent::position);
      each.close();
    }
    assertThat(Nodes.failure(ofAll.ended()).code()).isEqualTo("cross_group");
    assertThat(Nodes.failure(ofPartition.ended()).code()).isEqualTo("partitions_changed");
    assertThat(Nodes.failure(grown.lastPosition(0)).status()).isEqualTo(409);
    assertThat(within(grown.lastPosition(upper.partition(1)))).isEqualTo(3);
    assertThat(within(grown.lastPosition(EventFilter.ALL.slices(0, 9)))).isEqualTo(4);
  }

  @Test
  void theGapsOfASplitAreNotToldAsDeletions() {
    KeyspaceClient gaps = unsplit("gaps");
    append(gaps, "Ϩ", "a", "Ϩ", "a", "Ϩ");
    KeyspaceSplit.begin(node.client(), "gaps", 4).await();
    String current = "GET /v1/keyspaces/gaps/streams/subscribe?follow=false&slices=";

    for (String slices : List.of("0-255", "256-511"))
      assertThat(send(current + slices, "").body()).doesNotContain("oldest").contains("complete");
    append(gaps, "a", "a");
    assertThat(send(current + "0-255", "").body())
        .doesNotContain("oldest")
        .contains("id: 2", "id: 4", "id: 6", "id: 7");

    within(gaps.stream("a").trim(4));
    assertThat(send(current + "0-255", "").body()).contains("\"oldest\":7");
    assertThat(send("GET /v1/keyspaces/gaps/streams/a/subscribe?follow=false", "").body())
        .contains("\"oldest\":4");
    within(gaps.stream("Ϩ").erase());
    assertThat(Collector.all(gaps.streams(""))).containsExactly("a");
    assertThat(Collector.all(gaps.events(EventFilter.ALL.slices(768, 1023).current(), 0)))
        .isEmpty();
  }

  /**
   * For one of the readers, the last page is waiting in the node when the split ends its answer.
   */
  @Test
  void slowReadersOfCurrentEventsGetAllOfThemThroughASplit() throws InterruptedException {
    KeyspaceClient slow = unsplit("slow");
    int page = 256;
    // The embedded client reads up to 16 pages ahead.
    int pages = 22;
    for (int each = 0; each < pages; each++)
      within(
          slow.stream("a")
              .append(EventStream.ANY_VERSION, Collections.nCopies(page, new NewEvent("t", 1))));
    CompletableFuture<Void> resumed = new CompletableFuture<>();
    List<Collector<StoredEvent>> readers = new ArrayList<>();
    for (int skipped = 0; skipped < pages; skipped++) {
      readers.add(
          new Collector<>(
              slow.events(EventFilter.ALL.slices(0, 255).current(), (long) skipped * page),
              resumed));
      readers.get(skipped).next(any -> true);
    }

    for (int partitions : List.of(2, 4))
      KeyspaceSplit.begin(node.client(), "slow", partitions).await();
    resumed.complete(null);

    for (int skipped = 0; skipped < pages; skipped++)
      assertThat(readers.get(skipped).rest().size()).isEqualTo((pages - skipped) * page - 1);
  }

  @Test
  void aKeyspaceIsEnsuredWithEachNumberOfPartitionsThatItHasHad() {
    unsplit("ensured");
    for (int partitions : List.of(2, 8))
      KeyspaceSplit.begin(node.client(), "ensured", partitions).await();

    for (Object partitions : List.<Object>of(1, "2", 8))
      within(node.client().ensureKeyspace("ensured", Map.of("partitions", partitions)));
    for (Map<String, Integer> other : List.of(Map.of("partitions", 4), Map.of("replicas", 2)))
      assertThat(Nodes.failure(node.client().ensureKeyspace("ensured", other)).code())
          .isEqualTo("keyspace_exists");
    within(node.client().call("DELETE", "/v1/keyspaces/ensured", ""));
  }
}
