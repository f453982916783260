package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Option;

/** What every command has: {@code --json}, {@code --help}, and one way to end. */
abstract class MootCommand implements Callable<Integer> {
  @Option(names = "--json", description = "One JSON object as the last line of output.")
  boolean json;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "This text.")
  boolean help;

  final Dependencies surroundings;

  MootCommand(Dependencies dependencies) {
    this.surroundings = dependencies;
  }

  /** Does it, and says how that ended. */
  abstract ExitCode run(Terminal terminal) throws IOException;

  @Override
  public final Integer call() throws IOException {
    Terminal terminal = surroundings.terminal(json);
    try {
      return numberOf(run(terminal));
    } catch (Failure failure) {
      return report(failure, terminal).number();
    }
  }

  /** Returns the exit code of the process after a run without a failure. */
  int numberOf(ExitCode code) {
    return code.number();
  }

  static ExitCode report(Failure failure, Terminal terminal) {
    // A message may quote a word that was given in the wrong place: a URL or a token.
    String message =
        failure
            .getMessage()
            .replaceAll("((?:https?|s3)://)\\S*@", "$1***@")
            .replaceAll("fmt_[\\w-]{43}", "fmt_***");
    terminal.complain(message);
    failure.evidence().forEach(terminal::detail);
    terminal.result(object().put("error", message).put("exitCode", failure.exitCode().number()));
    return failure.exitCode();
  }

  /**
   * @throws Failure that names the option and what is allowed
   */
  static void requireBetween(String option, int value, int least, int most) {
    if (value < least || value > most) {
      throw Failure.usage(option + " " + value + ": from " + least + " to " + most);
    }
  }

  static ObjectNode object() {
    return JsonNodeFactory.instance.objectNode();
  }
}
