package folkmoot.embedded;

import static folkmoot.embedded.Nodes.within;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.client.EventFilter;
import folkmoot.client.EventStream;
import folkmoot.client.KeyspaceClient;
import folkmoot.client.NewEvent;
import folkmoot.client.StoredEvent;
import folkmoot.client.Versioned;
import folkmoot.client.WriteOptions;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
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
                  .filter(
                      event ->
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
}
