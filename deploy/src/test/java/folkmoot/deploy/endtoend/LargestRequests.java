package folkmoot.deploy.endtoend;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.client.transport.Bundle;
import folkmoot.client.transport.BundleCodec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Lists the largest request of every kind for {@link LimitsIT}, and the data that they need. */
final class LargestRequests {
  static final int STEPS = 128;
  static final String PLAIN = "/v1/keyspaces/default";
  static final String WIDE = "/v1/keyspaces/wide";
  static final String SIBLINGS = "/v1/keyspaces/siblings";
  static final String MERGED = "/v1/keyspaces/merged";
  static final String CRDT = "/v1/keyspaces/crdt";
  static final String JOURNAL = "/v1/keyspaces/journal";
  static final String ENTITIES = "/v1/keyspaces/entities";

  private static final int MIB = 1 << 20;
  private static final int QUARTER = MIB / 4;
  private static final String ONE_STEP = "\"then\":[{\"delete\":{\"key\":\"none\"}}]";

  /**
   * So many clients send a request at the same time. In its target and its body, {@code @} stands
   * for a number below {@code variants}, which the clients take in turn.
   */
  record Burst(int clients, int variants, String method, String target, String body) {
    String target(int client) {
      return target.replace("@", Integer.toString(client % variants));
    }

    String body(int client) {
      return body.replace("@", Integer.toString(client % variants));
    }

    Burst over(int count) {
      return new Burst(clients, count, method, target, body);
    }

    @Override
    public String toString() {
      return clients + " times " + method + " " + target;
    }
  }

  private final Random random;
  final String largest;

  /** Its tree of JSON values would take fifty times the bytes of its text. */
  private final String dense = "[" + "1,".repeat(MIB / 2 - 100) + "1]";

  LargestRequests(Random random) {
    this.random = random;
    this.largest = text(MIB);
  }

  /** Returns the writes that must succeed before the bursts, in their order. */
  List<Burst> preparations() {
    return List.of(
        create("small", "\"partitions\":1"),
        create("wide", "\"partitions\":64"),
        create("siblings", "\"strategy\":\"multi_master\",\"partitions\":4"),
        create("merged", "\"strategy\":\"quorum\",\"conflicts\":\"merge\",\"partitions\":4"),
        create("crdt", "\"strategy\":\"crdt\""),
        create("journal", "\"content\":\"streams\",\"partitions\":4"),
        create("entities", "\"content\":\"entities\",\"partitions\":4"),
        put(1, "/key/quarter", text(QUARTER)),
        put(1, "/key/dense", dense),
        put(STEPS, "/key/large-@", largest),
        post(1, PLAIN + "/txn", extendAll()),
        put(64, WIDE + "/keys/large-@", largest),
        put(8, WIDE + "/keys/quarter-@", text(QUARTER)),
        put(4, SIBLINGS + "/keys/large-@", largest),
        post(4, "/v1/multi", sibling()),
        new Burst(4, 4, "PATCH", MERGED + "/keys/large", "{\"@\":" + text(MIB - 20) + "}"),
        post(2, CRDT + "/keys/text-@/ops", insertion()),
        post(8, "/v1/streams/large/events", events(1, MIB - 1000)),
        post(8, JOURNAL + "/streams/large/events", events(1, MIB - 1000)),
        post(1, ENTITIES + "/entities/large/0/Store", command(32_000, "")));
  }

  List<Burst> bursts() {
    List<Burst> all = new ArrayList<>();
    List.of(
            ofOnePartition(),
            ofManyPartitions(),
            ofQuorums(),
            ofCrdts(),
            ofServices(),
            ofEntities())
        .forEach(all::addAll);
    return all;
  }

  private List<Burst> ofOnePartition() {
    String compareAll = list(STEPS, "{\"key\":\"large-#\",\"op\":\"eq\",\"value\":1}", ",");
    String records = list(1000, "{\"key\":\"many-#\",\"value\":" + text(1000) + "}", "\n");
    String lines = list(7, "{\"id\":#,\"method\":\"GET\",\"path\":\"/key/large-#\"}", "\n");
    return List.of(
        get(250, "/key/large-1"),
        get(8, PLAIN + "/keys/large-1/replicas"),
        put(60, "/key/replaced?ttl=600000", largest),
        get(100, PLAIN + "/keys?limit=1000"),
        get(8, PLAIN + "/keys?prefix=large&values=false&reverse=true"),
        get(8, PLAIN + "/export?partition=0"),
        get(8, "/status"),
        post(2, JOURNAL + "/verify", ""),
        post(2, PLAIN + "/txn", extendAll()),
        post(1, PLAIN + "/txn", "{\"compare\":[" + compareAll + "]," + ONE_STEP + "}"),
        post(8, PLAIN + "/txn", steps("{\"get\":{\"key\":\"large-#\"}}")),
        post(8, PLAIN + "/txn", steps("{\"increment\":{\"key\":\"large-#\",\"by\":1}}")),
        post(2, PLAIN + "/keys/dense/increment", "{\"by\":1}"),
        post(300, PLAIN + "/txn", "{\"then\":[{\"get\":{\"key\":\"quarter\"}}]}"),
        post(30, PLAIN + "/batch", batch(text(85))),
        post(100, PLAIN + "/batch", batch("1")),
        post(30, PLAIN + "/import?partition=0", records),
        post(30, PLAIN + "/import?partition=0&mode=bulk", records),
        delete(8, PLAIN + "/keys?prefix=many-"),
        post(30, "/v1/multi", lines));
  }

  List<Burst> bundles() {
    return List.of(
        post(200, PLAIN + "/bundles/reads", reads("quarter")),
        post(30, PLAIN + "/bundles/reads", reads("large-1")));
  }

  /** All bytes of this bundle are ASCII. */
  private static String reads(String key) {
    Bundle.Item get = new Bundle.Item(Bundle.Verb.GET, key, Bundle.Item.NO_VALUE, 0, 0);
    return new String(BundleCodec.write(Collections.nCopies(Bundle.MAX_CALLS, get)), UTF_8);
  }

  private List<Burst> ofManyPartitions() {
    return List.of(
        get(64, WIDE + "/keys/large-@"),
        put(60, WIDE + "/keys/large-@", largest),
        get(6, WIDE + "/keys?limit=1000"),
        get(100, WIDE + "/keys?prefix=none"),
        get(4, WIDE + "/keys?values=false&limit=1000"),
        get(8, WIDE + "/export?partition=@"),
        post(40, WIDE + "/txn", "{\"then\":[{\"get\":{\"key\":\"quarter-@\"}}]}").over(8),
        delete(20, WIDE + "/keys?prefix=many-"));
  }

  private List<Burst> ofQuorums() {
    return List.of(
        put(4, SIBLINGS + "/keys/large-@", largest).over(4),
        get(8, SIBLINGS + "/keys/large-@").over(4),
        get(4, SIBLINGS + "/keys/conflict"),
        get(4, SIBLINGS + "/keys?limit=1000"),
        get(4, SIBLINGS + "/keys?values=false"),
        get(8, SIBLINGS + "/export?partition=@").over(4),
        put(4, MERGED + "/keys/dense-@", "{\"a\":" + dense + "}"),
        put(2, MERGED + "/keys/fields-@", "{\"a\":{" + list(100_000, "\"#\":1", ",") + "}}"),
        new Burst(60, 60, "PATCH", MERGED + "/keys/large", "{\"small\":@}"),
        get(4, MERGED + "/keys/large"),
        get(2, MERGED + "/keys/large/replicas"),
        get(2, MERGED + "/keys"),
        get(8, MERGED + "/export?partition=@").over(4));
  }

  private List<Burst> ofCrdts() {
    String set = "{\"type\":\"lww_register\",\"op\":\"set\",\"value\":%s}";
    return List.of(
        post(4, CRDT + "/keys/dense/ops", set.formatted(dense)),
        post(30, CRDT + "/keys/register-@/ops", set.formatted(text(60_000))),
        post(12, CRDT + "/keys/new-text-@/ops", insertion()),
        get(12, CRDT + "/keys/text-@").over(2),
        get(8, CRDT + "/keys/text-0/replicas"),
        get(12, CRDT + "/keys?limit=1000"),
        get(8, CRDT + "/export?partition=0"),
        post(12, CRDT + "/keys/text-@/ops", insertion()).over(2));
  }

  private List<Burst> ofServices() {
    String lock = "{\"owner\":\"@\",\"ttlMs\":600000,\"waitMs\":500,\"data\":" + text(2000) + "}";
    String step =
        "{\"name\":\"#\",\"action\":{\"txn\":{\"keyspace\":\"default\",\"then\":"
            + "[{\"put\":{\"key\":\"saga-#\",\"value\":%s}}]}}}".formatted(text(1900));
    return List.of(
        post(30, "/v1/streams/many/events", events(1000, 1000)),
        get(100, "/v1/streams/large/events"),
        delete(8, "/v1/streams/many/events?before=3000"),
        post(8, JOURNAL + "/streams/" + "s".repeat(190) + "@/events", events(1000, 3)),
        get(12, JOURNAL + "/streams/large/events?reverse=true"),
        get(12, JOURNAL + "/streams/large/subscribe?follow=false&from=8"),
        put(30, JOURNAL + "/streams/@/keys/snapshot", largest),
        put(30, "/v1/consumers/" + "c".repeat(190) + "@", "{\"position\":1}"),
        put(60, "/v1/locks/@", lock).over(40),
        get(12, "/v1/locks?limit=1000"),
        get(30, "/v1/streams?limit=1000"),
        get(30, "/v1/consumers?limit=1000"),
        post(4, "/v1/sagas", "{\"name\":\"large\",\"steps\":[" + list(32, step, ",") + "]}"),
        get(30, "/v1/sagas?limit=1000"));
  }

  private List<Burst> ofEntities() {
    String entity = ENTITIES + "/entities/large/";
    return List.of(
        post(20, entity + "@/Store", command(32_000, "")),
        post(8, entity + "0/Store", command(32_000, "")),
        post(4, entity + "@/Spread", command(14_000, ",\"messages\":7")),
        post(2, entity + "@/Spread", command(1_300, ",\"messages\":64")),
        post(2, entity + "@/Remind", command(6_000, "")),
        get(30, entity + "0"),
        get(12, ENTITIES + "/parked?limit=1000"));
  }

  /** Returns a transaction that compares two dense values, and succeeds. */
  String denseComparison() {
    return "{\"compare\":[{\"key\":\"dense\",\"value\":" + dense + "}]," + ONE_STEP + "}";
  }

  private static Burst create(String name, String settings) {
    return post(1, "/v1/keyspaces", "{\"name\":\"" + name + "\"," + settings + "}");
  }

  private static Burst get(int clients, String target) {
    return new Burst(clients, clients, "GET", target, "");
  }

  private static Burst delete(int clients, String target) {
    return new Burst(clients, clients, "DELETE", target, "");
  }

  private static Burst put(int clients, String target, String body) {
    return new Burst(clients, clients, "PUT", target, body);
  }

  private static Burst post(int clients, String target, String body) {
    return new Burst(clients, clients, "POST", target, body);
  }

  private static String extendAll() {
    return steps("{\"extend\":{\"key\":\"large-#\",\"ttl\":3600000}}");
  }

  private static String steps(String step) {
    return "{\"then\":[" + list(STEPS, step, ",") + "]}";
  }

  private static String batch(String value) {
    return "{\"updates\":{" + list(10_000, "\"many-#\":" + value, ",") + "}}";
  }

  /** Returns a line of a multi request whose empty context makes its value a sibling. */
  private String sibling() {
    return """
    {"id":1,"method":"PUT","path":"%s/keys/conflict","headers":{"X-Causal-Context":""},"body":"[@,%s]"}\
    """
        .formatted(SIBLINGS, text(MIB - 200).replace("\"", "\\\""));
  }

  private String insertion() {
    return "{\"type\":\"text\",\"op\":\"insert\",\"position\":0,\"text\":" + text(MIB - 100) + "}";
  }

  private String command(int bytes, String moreFields) {
    return "{\"text\":" + text(bytes) + moreFields + "}";
  }

  private String events(int count, int bytes) {
    return "{\"events\":["
        + list(count, "{\"type\":\"t\",\"data\":" + text(bytes) + "}", ",")
        + "]}";
  }

  private static String list(int count, String template, String separator) {
    return IntStream.range(0, count)
        .mapToObj(number -> template.replace("#", Integer.toString(number)))
        .collect(Collectors.joining(separator));
  }

  /** Returns a JSON string of this size that cannot be compressed much. */
  private String text(int bytes) {
    byte[] noise = new byte[bytes];
    random.nextBytes(noise);
    return '"' + Base64.getEncoder().encodeToString(noise).substring(0, bytes - 2) + '"';
  }
}
