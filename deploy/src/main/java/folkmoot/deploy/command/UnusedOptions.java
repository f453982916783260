package folkmoot.deploy.command;

import folkmoot.deploy.terminal.Terminal;
import java.util.HashSet;
import java.util.Set;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** Refuses an option that would have no effect with the others. */
final class UnusedOptions {
  private final ParseResult parsed;

  private UnusedOptions(ParseResult parsed) {
    this.parsed = parsed;
  }

  static void refuseIn(ParseResult line) {
    UnusedOptions unused = new UnusedOptions(line.asCommandLineList().getLast().getParseResult());
    unused.findInCombinations();
    unused.findRepeated();
  }

  private void findInCombinations() {
    with("--no-wait", "--timeout");
    switch (parsed.commandSpec().name()) {
      case "backup" -> {
        with("--data-dir", "--no-cut", "--url", "--retry-for");
        with("--archive", "--no-cut", "--url", "--retry-for");
        with("--stored", "--compress");
      }
      case "restore" -> with("--check", "--dry-run", "--above-token", "--url", "--retry-for");
      case "recover" -> with("--preview", "--no-wait", "--timeout");
      case "check" -> findInCheck();
      case "parked", "calls" -> {
        with("--retry", "--limit", "--type", "--entity");
        with("--delete", "--limit", "--type", "--entity");
      }
      case "runbook" -> {
        if (parsed.matchedPositionals().isEmpty())
          refuse("without the name of a runbook", "--keyspace", "--deep", "--node", "--url");
      }
      case "byzantine" -> {
        if (parsed.matchedOptionValue("--mode", "").equals("none"))
          refuse("with --mode none", "--for", "--node");
      }
      default -> {}
    }
  }

  private void findInCheck() {
    with("--history", "--keyspace", "--workload", "--seconds", "--clients", "--keys");
    with("--history", "--pause", "--timeout", "--levels", "--seed");
    if (!parsed.hasMatchedOption("--nemesis"))
      refuse("without --nemesis", "--fault-interval", "--fault-duration");
    if (!parsed.hasMatchedOption("--history")
        && !parsed.matchedOptionValue("--workload", "keys").equals("keys"))
      refuse("with this --workload", "--max-staleness", "--patience");
  }

  /** Picocli refuses every other option that is given twice. */
  private void findRepeated() {
    if (!parsed.hasMatchedOption("--set")) return;
    Set<String> settings = new HashSet<>();
    for (String pair : parsed.matchedOption("--set").originalStringValues()) {
      String name = Terminal.plain(pair.split("=", 2)[0]);
      if (!settings.add(name)) throw refusal("--set " + name + " is given twice: keep one value");
    }
  }

  private void with(String cause, String... options) {
    if (parsed.hasMatchedOption(cause)) refuse("with " + cause, options);
  }

  private void refuse(String when, String... options) {
    for (String option : options)
      if (parsed.hasMatchedOption(option))
        throw refusal(option + " has no effect " + when + ": leave it out");
  }

  private ParameterException refusal(String reason) {
    return new ParameterException(parsed.commandSpec().commandLine(), reason);
  }
}
