package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.client.ClusterClient.Reply;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.client.KeyPath;
import folkmoot.deploy.client.Verdict;
import folkmoot.deploy.cluster.NodeProcess;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Reads and shows sagas for the parts of {@code moot saga}. */
abstract class SagaSubcommand extends AskingCommand {
  static final String PATH = "/v1/sagas";

  private static final long WAIT_MILLIS = 2000;
  private static final Duration PAUSE = Duration.ofMillis(100);

  SagaSubcommand(Dependencies dependencies) {
    super(dependencies);
  }

  static String path(String id) {
    if (id.isEmpty()) throw Failure.usage("the id of the saga is empty");
    return PATH + "/" + KeyPath.segmentOf(id);
  }

  /** Reads pages until it has so many sagas, or all. A filter that is null is not used. */
  final List<JsonNode> find(String state, String name, int most) {
    String query = parameter("state", state) + parameter("name", name);
    List<JsonNode> found = new ArrayList<>();
    String cursor = null;
    do {
      HttpAnswer answer =
          client()
              .read(PATH + (query + parameter("cursor", cursor)).replaceFirst("&", "?"))
              .answer();
      if (!answer.ok()) throw Failure.of(Verdict.of(answer, false), Terminal.plain(answer.error()));
      JsonNode page = answer.json();
      page.path("sagas").forEach(found::add);
      cursor = page.path("cursor").textValue();
    } while (cursor != null && found.size() < most);
    return found.subList(0, Math.min(most, found.size()));
  }

  private static String parameter(String name, String value) {
    return value == null ? "" : "&" + name + "=" + KeyPath.segmentOf(value);
  }

  /**
   * Waits until the saga is finished or stuck, also through elections. The exit code tells its
   * state.
   */
  final ExitCode await(String id, long millis, Terminal terminal) {
    String path = path(id);
    long end = System.nanoTime() + Duration.ofMillis(millis).toNanos();
    for (int turn = 0; ; turn++) {
      long left = Math.max(0, (end - System.nanoTime()) / 1_000_000);
      Duration asked = Duration.ZERO;
      try {
        Reply reply = client().rotated(turn).read(path + "?waitMs=" + Math.min(left, WAIT_MILLIS));
        asked = reply.answer().retryAfter(candidates().size());
        ExitCode code = outcome(reply.answer());
        if (code != ExitCode.UNKNOWN_OUTCOME || left == 0) {
          show(reply, false, terminal);
          return code;
        }
      } catch (Failure failure) {
        if (failure.exitCode() != ExitCode.UNAVAILABLE) throw failure;
        if (left <= asked.toMillis())
          throw Failure.of(
              ExitCode.UNKNOWN_OUTCOME,
              "the state of saga " + Terminal.plain(id) + " is unknown: " + failure.getMessage());
      }
      NodeProcess.rest(PAUSE.plus(asked));
    }
  }

  private static ExitCode outcome(HttpAnswer answer) {
    ExitCode code = Verdict.of(answer, false);
    if (code == ExitCode.UNAVAILABLE) throw Failure.unavailable(answer.error());
    if (code != ExitCode.OK) return code;
    return switch (answer.json().path("state").asText()) {
      case "completed" -> ExitCode.OK;
      case "compensated" -> ExitCode.PRECONDITION;
      case "stuck" -> ExitCode.VIOLATION;
      default -> ExitCode.UNKNOWN_OUTCOME;
    };
  }

  /** Resolves sagas by their ids, and skips those that are stuck no longer. */
  static ExitCode resolveAll(
      List<JsonNode> stuck, Function<String, Reply> resolve, Terminal terminal) {
    ObjectNode result = object();
    ArrayNode resolved = result.putArray("resolved");
    for (JsonNode saga : stuck) {
      String each = saga.path("id").asText();
      try {
        HttpAnswer answer = resolve.apply(each).answer();
        if (answer.ok()) resolved.add(each);
        else if (!answer.json().path("code").asText().equals("saga_state"))
          throw Failure.of(Verdict.of(answer, true), answer.error());
      } catch (Failure failure) {
        throw Failure.of(
            failure.exitCode(),
            progress(resolved, stuck) + "; at " + each + ": " + failure.getMessage());
      }
    }
    terminal.say(progress(resolved, stuck));
    terminal.result(result);
    return ExitCode.OK;
  }

  private static String progress(ArrayNode resolved, List<JsonNode> stuck) {
    return "resolved " + resolved.size() + " of " + stuck.size() + " stuck sagas";
  }

  static ExitCode show(Reply reply, boolean write, Terminal terminal) {
    return tell(
        reply,
        write,
        saga -> lines(saga).forEach(line -> terminal.say(Terminal.plain(line))),
        terminal);
  }

  private static List<String> lines(JsonNode saga) {
    String state = saga.path("state").asText();
    boolean isFinished = state.equals("completed") || state.equals("compensated");
    List<String> steps = new ArrayList<>();
    saga.path("steps").forEach(step -> steps.add(step.asText()));
    List<String> lines = new ArrayList<>();
    lines.add(
        saga.path("name").asText()
            + " "
            + saga.path("id").asText()
            + " is "
            + state
            + (isFinished ? "" : " at " + saga.path("stepName").asText()));
    lines.add("steps: " + String.join(", ", steps));
    if (saga.hasNonNull("cause")) lines.add("cause: " + saga.get("cause").asText());
    if (saga.hasNonNull("waitsFor")) lines.add("waits for: " + saga.get("waitsFor").asText());
    if (saga.path("failures").asInt() > 0) lines.add("failures: " + saga.get("failures"));
    if (saga.hasNonNull("lastError")) lines.add("last error: " + saga.get("lastError").asText());
    saga.path("warnings").forEach(warning -> lines.add("warning: " + warning.asText()));
    for (JsonNode note : saga.path("notes"))
      lines.add(
          steps.get(note.path("step").asInt())
              + " was resolved as "
              + note.path("as").asText()
              + ": "
              + note.path("note").asText());
    return lines;
  }
}
