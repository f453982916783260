package folkmoot.deploy.endtoend;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.client.transport.Bundle;
import folkmoot.client.transport.BundleCodec;
import folkmoot.deploy.endtoend.RecordedRequest.Answer;
import folkmoot.deploy.endtoend.Recording.Exchange;
import folkmoot.node.Poll;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sends recorded requests to a node of today, and finds where its answers differ. */
final class Replay {
  private static final ObjectMapper JSON =
      new ObjectMapper().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

  private static final Pattern FENCING_TOKEN = Pattern.compile("(fencingToken\"?[:=])(\\d+)");

  /** A node sends these only while it knows them. */
  private static final Set<String> OPTIONAL_HEADERS = Set.of("x-leader-id", "x-staleness-ms");

  /**
   * These fields and headers depend on who leads and serves, or are sentences for people. Each list
   * is for the targets that contain its pattern.
   */
  private static final Map<String, String> OF_THE_MOMENT =
      Map.of(
          "/",
          "error detail promises index leaderId nodeRole servedBy x-request-id x-served-by"
              + " x-session-token x-causal-context access-control-expose-headers",
          "/locks/",
          "remainingMs",
          "/export",
          "cursor",
          "details=true",
          "attempts waitsFor",
          "/chain/",
          "confirmations rivalShare undoChance",
          "/v1/keyspaces/\\w+(/verify)?(\\?|$)",
          "groups");

  /** These depend on the place of a write in the log, on its time, or on chance. */
  private static final Map<String, String> OF_THE_WRITE =
      Map.of(
          "/", "etag at expiresAt versions copies",
          "^(?!.*/streams/.*/events)", "version",
          "/locks/", "fencingToken",
          // 1.1.0 was recorded on Java 25, where it has hashed 2e23 with other digits than today.
          "/entities/scale\\?", "keys",
          "/later[^/]*details=true", "id since deadline time",
          "/watch|/sagas", "id location createdAt deadlineAt");

  /** All values in these answers describe the moment. */
  private static final Pattern STATUS = Pattern.compile("/status|/v1/cluster.*");

  private final int port;
  private final List<String> differences = new ArrayList<>();
  private String sessionToken = "";
  private String fencingToken = "";

  Replay(int port) {
    this.port = port;
  }

  List<String> differences() {
    return differences;
  }

  /** Replays reads of what the release has written, so versions and times must be the same. */
  void exactly(List<Exchange> exchanges) throws IOException, InterruptedException {
    for (Exchange recorded : exchanges) {
      RecordedRequest request = recorded.request();
      Answer answer = request.await(port, recorded.answer().status());
      compare(recorded, request, answer, List.of(OF_THE_MOMENT));
    }
  }

  /** Replays requests about data that today's code writes. */
  void withNewVersions(List<Exchange> exchanges) throws IOException, InterruptedException {
    for (Exchange recorded : exchanges) {
      if (isTooOld(recorded.answer())) continue;
      AtomicReference<Answer> answer = new AtomicReference<>();
      Poll.until(
          () -> "a stamp that is new enough: " + answer.get(),
          () -> {
            RecordedRequest request = renewed(recorded.request());
            Answer first = request.await(port, recorded.answer().status());
            answer.set(LeftOutCommands.complete(request, first, port));
            return !isTooOld(answer.get());
          });
      compare(recorded, recorded.request(), answer.get(), List.of(OF_THE_MOMENT, OF_THE_WRITE));
    }
  }

  /** A restore refuses the stamps from before its start, and its client then takes a new one. */
  private static boolean isTooOld(Answer answer) {
    return answer.status() == 409 && answer.body().contains("stamp_too_old");
  }

  /** A client takes its tokens from earlier answers, and its stamps from its clock. */
  private RecordedRequest renewed(RecordedRequest old) {
    String stamp = System.currentTimeMillis() + "000";
    Map<String, String> headers = new TreeMap<>(old.headers());
    headers.replace("x-session-token", sessionToken);
    headers.computeIfPresent("x-call-stamp", (name, stamps) -> stamps.replaceAll("\\d+", stamp));
    String target = old.target().replaceFirst("timeout=\\d+", "timeout=30000");
    return new RecordedRequest(
        old.method(), withFencingToken(target), headers, withFencingToken(old.body()), old.until());
  }

  private String withFencingToken(String text) {
    return FENCING_TOKEN.matcher(text).replaceAll(found -> found.group(1) + fencingToken);
  }

  private void compare(
      Exchange recorded, RecordedRequest request, Answer answer, List<Map<String, String>> tables)
      throws IOException {
    sessionToken = answer.headers().getOrDefault("x-session-token", sessionToken);
    Matcher token = FENCING_TOKEN.matcher(answer.body());
    if (token.find()) fencingToken = token.group(2);
    String place = request.method() + " " + request.target() + ": ";
    JsonNode old = parse(request, recorded.answer());
    Set<String> varying = new HashSet<>();
    for (Map<String, String> table : tables)
      for (var row : table.entrySet())
        if (Pattern.compile(row.getKey()).matcher(request.target()).find())
          varying.addAll(List.of(row.getValue().split(" ", -1)));
    if (STATUS.matcher(request.target()).matches())
      old.at("/body/0").fieldNames().forEachRemaining(varying::add);
    differences.addAll(Differences.of(place, old, parse(request, answer), varying));
  }

  private static JsonNode parse(RecordedRequest request, Answer answer) throws IOException {
    byte[] body = answer.body().getBytes(ISO_8859_1);
    ObjectNode parsed = head(answer.status(), JSON.valueToTree(answer.headers()));
    if (answer.hasType(BundleCodec.MEDIA_TYPE)) return parsed.set("body", results(body));
    if (answer.hasType("text/event-stream")) return parsed.set("body", events(body));
    if (request.target().startsWith("/v1/multi")) return parsed.set("body", answersById(body));
    parsed.set("body", values(body));
    // A keyspace may gain features. As fields, they may be more.
    for (JsonNode keyspace : parsed.findParents("features")) {
      JsonNode listed = keyspace.get("features");
      ObjectNode features = ((ObjectNode) keyspace).putObject("features");
      listed.forEach(feature -> features.put(feature.asText(), true));
    }
    return parsed;
  }

  private static ObjectNode head(int status, JsonNode headers) {
    ObjectNode head = JSON.createObjectNode().put("status", status);
    ObjectNode kept = head.putObject("headers");
    for (var header : headers.properties())
      kept.set(header.getKey().toLowerCase(Locale.ROOT), header.getValue());
    kept.remove(OPTIONAL_HEADERS);
    return head;
  }

  /** An export has one value in each line, and most other answers have one in all. */
  private static ArrayNode values(byte[] body) throws IOException {
    return JSON.createArrayNode()
        .addAll(JSON.readerFor(JsonNode.class).<JsonNode>readValues(body).readAll());
  }

  private static JsonNode answersById(byte[] lines) throws IOException {
    ObjectNode answers = JSON.createObjectNode();
    for (JsonNode line : values(lines))
      answers.set(
          line.path("id").asText(),
          head(line.path("status").asInt(), line.path("headers"))
              .set("body", values(line.path("body").asText().getBytes(UTF_8))));
    return answers;
  }

  private static JsonNode results(byte[] frames) throws IOException {
    ObjectNode results = JSON.createObjectNode();
    for (ByteBuffer rest = ByteBuffer.wrap(frames); rest.hasRemaining(); )
      for (Bundle.Result result : BundleCodec.readFrame(rest).orElseThrow().results())
        results
            .putObject("" + result.position())
            .put("status", result.status())
            .put("version", result.number())
            .set("body", values(result.body()));
    return results;
  }

  /** Leaves out the events that only show that the stream is alive. */
  private static JsonNode events(byte[] stream) throws IOException {
    ArrayNode events = JSON.createArrayNode();
    for (String lines : new String(stream, UTF_8).split("\n\n", -1)) {
      ObjectNode event = JSON.createObjectNode();
      for (String line : lines.lines().toList()) {
        String[] field = line.split(": ?", 2);
        if (field[0].equals("data")) event.set("data", JSON.readTree(field[1]));
        else event.put(field[0], field[1]);
      }
      if (event.has("data") && !event.path("event").asText().equals("progress")) events.add(event);
    }
    return events;
  }
}
