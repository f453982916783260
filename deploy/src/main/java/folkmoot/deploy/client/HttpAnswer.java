package folkmoot.deploy.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import folkmoot.client.transport.AnswerCheck;
import folkmoot.client.transport.AttemptResult;
import folkmoot.client.transport.Response;
import folkmoot.client.transport.RetryAfter;
import folkmoot.deploy.terminal.Terminal;
import folkmoot.gateway.json.JsonParts;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * What a node answered.
 *
 * @param headers by name, whatever the case
 */
public record HttpAnswer(int status, SortedMap<String, String> headers, byte[] body) {
  /** No answer has the value of a user deeper than this. */
  private static final int ANSWER_LEVELS = 5;

  /** A value is printed inside a result, and Jackson writes at most 1000 levels. */
  private static final StreamReadConstraints PRINTABLE =
      StreamReadConstraints.builder().maxNestingDepth(900).build();

  private static final ObjectMapper JSON =
      JsonMapper.builder(JsonFactory.builder().streamReadConstraints(PRINTABLE).build())
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
          .build();

  public boolean ok() {
    return status >= 200 && status < 300;
  }

  /** Judges a refusal. Some proxies set {@code X-Served-By} on their own pages. */
  boolean isOfNode() {
    return AnswerCheck.isOfNode(headers) && json().isObject();
  }

  /** Returns the pause that it asks of a client with so many URLs. */
  public Duration retryAfter(int urls) {
    return RetryAfter.of(headers.getOrDefault("Retry-After", ""), status, urls);
  }

  /** Returns what the node warns of. */
  public List<String> warnings() {
    return Response.warningsIn(headers.getOrDefault("Warning", ""));
  }

  public String code() {
    return json().path("code").asText();
  }

  /** Returns what it means for the attempt that has got it. Only the fields of a node count. */
  public AttemptResult result() {
    if (ok()) return AttemptResult.SUCCESS;
    if (!isOfNode()) return AttemptResult.error(status, "", "");
    ObjectNode error = (ObjectNode) json();
    // A node that answers 503 has applied nothing, unless it says otherwise.
    if (status == 503 && !error.has("outcome")) error.put("outcome", AttemptResult.NOT_APPLIED);
    return code().equals(AnswerCheck.CODE)
        ? AttemptResult.WRONG_ANSWER
        : AttemptResult.read(
            status, name -> error.path(name).asText(""), name -> error.path(name).asLong());
  }

  /**
   * Returns this answer, or a 502 {@code invalid_answer} if it is none to the request. That keeps
   * the headers only if a node has served a changed request.
   */
  HttpAnswer checked(String method, String target) {
    String text = ok() && AnswerCheck.isExport(target) ? "" : new String(body, UTF_8);
    Optional<AnswerCheck.Problem> problem =
        AnswerCheck.problem(method, target, new Response(status, headers, text));
    if (problem.isEmpty()) return this;
    ObjectNode error =
        JSON.createObjectNode()
            .put("error", Terminal.plain(problem.get().message()))
            .put("code", AnswerCheck.CODE);
    return new HttpAnswer(
        502,
        problem.get().isFinal() ? headers : Collections.emptySortedMap(),
        error.toString().getBytes(UTF_8));
  }

  /**
   * The body as JSON; something missing if it is not JSON. A value that the parser refuses, though
   * a node has taken it, is there by its text.
   */
  public JsonNode json() {
    try {
      return JSON.readTree(body);
    } catch (IOException | NumberFormatException refused) {
      return fields(body).isEmpty() ? JSON.missingNode() : inParts(body, ANSWER_LEVELS);
    }
  }

  private static JsonNode parsed(byte[] text, int levels) {
    try {
      return JSON.readTree(text);
    } catch (IOException | NumberFormatException refused) {
      return inParts(text, levels);
    }
  }

  /** Takes valid JSON apart, so that one refused value does not hide the list that it is in. */
  private static JsonNode inParts(byte[] text, int levels) {
    if (levels > 0 && text[0] == '[')
      return JSON.createArrayNode()
          .addAll(JsonParts.items(text).stream().map(item -> parsed(item, levels - 1)).toList());
    ObjectNode object = JSON.createObjectNode();
    if (levels > 0)
      fields(text).forEach((name, value) -> object.set(name, parsed(value, levels - 1)));
    return object.isEmpty() ? object.rawValueNode(new RawValue(oneLine(text))) : object;
  }

  public String text() {
    return new String(body, UTF_8).strip();
  }

  /** The node's sentence about what is wrong, or its status if it gave none. */
  public String error() {
    String sentence = json().path("error").asText("");
    if (!sentence.isEmpty()) return sentence;
    return "status " + status + (isOfNode() ? "" : " from a proxy or another server");
  }

  /**
   * The text of a field as it was sent, in one line: a parsed tree would not promise to keep
   * numbers, repeated fields or half a surrogate pair.
   */
  public Optional<String> rawField(String field) {
    return Optional.ofNullable(fields(body).get(field)).map(HttpAnswer::oneLine);
  }

  /** Returns the fields of an object, each as it was written; none if the text is no object. */
  private static Map<String, byte[]> fields(byte[] text) {
    try {
      return JsonParts.fields(text);
    } catch (IllegalArgumentException noObject) {
      return Map.of();
    }
  }

  /** In JSON a raw line break can only stand between tokens. */
  private static String oneLine(byte[] json) {
    return new String(json, UTF_8).replace('\n', ' ').replace('\r', ' ').strip();
  }
}
