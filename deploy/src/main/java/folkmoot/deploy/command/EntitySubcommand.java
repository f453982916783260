package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.client.ClusterClient;
import folkmoot.deploy.client.ClusterClient.Reply;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.client.KeyPath;
import folkmoot.deploy.client.Verdict;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import picocli.CommandLine.Parameters;

/** Makes the paths for the parts of {@code moot entity} and {@code moot workflow}. */
abstract class EntitySubcommand extends AskingCommand {
  static final int PAGE = 1000;

  @Parameters(index = "0", paramLabel = "KEYSPACE", description = "A keyspace of entities.")
  String keyspace;

  EntitySubcommand(Dependencies dependencies) {
    super(dependencies);
  }

  final String path(String... segments) {
    StringBuilder path = new StringBuilder("/v1/keyspaces/" + KeyPath.segmentOf(keyspace));
    for (String segment : segments) path.append('/').append(KeyPath.segmentOf(segment));
    return path.toString();
  }

  /** Sends a write without a body, once, and says this sentence if it succeeds. */
  final ExitCode write(String method, String target, String sentence, Terminal terminal) {
    return tell(
        client().write(method, target, new byte[0]),
        true,
        body -> terminal.say(sentence),
        terminal);
  }

  /** Adds a pause to a result. A partition that cannot answer must not hold up that result. */
  final void sayIfPaused(Reply shown, JsonNode result, Terminal terminal) {
    String target = path("entity-pause") + "?timeout=2000";
    try {
      if (!ClusterClient.ask(shown.node(), target, Duration.ofSeconds(3))
          .json()
          .path("paused")
          .asBoolean()) return;
      ((ObjectNode) result).put("paused", true);
      terminal.say("the keyspace is paused: no timer, message, call or activity runs");
    } catch (IOException silent) {
      terminal.complain("the node did not say whether the keyspace is paused");
    }
  }

  /**
   * Reads the pages of a list until the visitor wants no more.
   *
   * @param target has a query
   * @return the cursor of the next page, or null after the last
   */
  final String readPages(
      String target, String cursor, IntSupplier wanted, Consumer<JsonNode> visitor) {
    String after = cursor;
    while (after != null && wanted.getAsInt() > 0) {
      String page =
          target
              + "&limit="
              + Math.min(PAGE, wanted.getAsInt())
              + (after.isEmpty() ? "" : "&" + KeyPath.query("cursor", after));
      JsonNode answer = requireOk(client().read(page).answer()).json();
      visitor.accept(answer);
      after = answer.path("cursor").textValue();
    }
    return after;
  }

  static HttpAnswer requireOk(HttpAnswer answer) {
    if (answer.ok()) return answer;
    throw Failure.of(Verdict.of(answer, false), Terminal.plain(answer.error()));
  }

  /** Shows one field of an answer as it was sent. */
  static ExitCode tellField(Reply reply, boolean write, String field, Terminal terminal) {
    return tell(
        reply,
        write,
        body -> terminal.say(Terminal.plain(reply.answer().rawField(field).orElse("null"))),
        terminal);
  }
}
