package folkmoot.deploy.command;

import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.client.KeyPath;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import folkmoot.gateway.json.InvalidJson;
import folkmoot.gateway.json.JsonReader;
import folkmoot.gateway.json.UnicodeText;
import java.io.CharConversionException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "put",
    description = "Sets a key to a JSON value.",
    footer = {
      "",
      "Sent again while no node takes it, each time with the same Idempotency-Key: it is applied "
          + "once. Ends with 6 if it may have been applied when patience ends, with 5 if not."
    })
final class PutCommand extends WriteCommand {
  /**
   * Reading takes stack for each level of a value. How deep a value may be is up to the node: 512
   * as delivered.
   */
  private static final int MOST_DEPTH = 2_000;

  @Parameters(index = "1", paramLabel = "JSON", description = "The value; - for standard input.")
  String value;

  @Option(
      names = "--w",
      paramLabel = "W",
      description =
          "Durable copies to wait for: a number, majority, local_majority, all (majority).")
  String concern;

  PutCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) throws IOException {
    String path = path();
    if (concern != null) path += "?" + KeyPath.query("w", concern);
    byte[] body =
        value.equals("-")
            ? utf8(surroundings.in().readAllBytes())
            : value.getBytes(StandardCharsets.UTF_8);
    requireJson(body);
    return write("PUT", path, body, PutCommand::sentence, terminal);
  }

  @Override
  String inOwnWords(HttpAnswer answer) {
    return answer.code().equals("unread_siblings")
        ? answer.error() + " (`moot get --json` shows it, and --context sends it)"
        : answer.error().replaceAll("\\bw(?=[ =])", "--w");
  }

  private static String sentence(HttpAnswer answer) {
    return "put, version " + answer.json().path("version").asText("?");
  }

  static byte[] utf8(byte[] text) {
    try {
      return UnicodeText.of(text).getBytes(StandardCharsets.UTF_8);
    } catch (CharConversionException notText) {
      throw Failure.usage("the value cannot be read: " + notText.getMessage());
    }
  }

  /** Said here, since the shell's quotes are the usual reason. */
  static void requireJson(byte[] body) {
    try {
      JsonReader.requireValue(body, MOST_DEPTH);
    } catch (InvalidJson wrong) {
      throw Failure.usage(
          "the value is not JSON; a text needs its quotes: '\"text\"' ("
              + wrong.getMessage()
              + ")");
    }
  }
}
