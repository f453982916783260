package folkmoot.deploy.command;

import folkmoot.deploy.terminal.Terminal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.ParseResult;

/**
 * Finds the options of a command line that have no effect. They get a warning and no refusal, since
 * scripts that have them work.
 */
final class UnusedOptions {
  private final ParseResult parsed;
  private final List<String> warnings = new ArrayList<>();

  private UnusedOptions(ParseResult parsed) {
    this.parsed = parsed;
  }

  /** Returns a warning for each of them. */
  static List<String> of(ParseResult parsed) {
    if (parsed.hasSubcommand()) return of(parsed.subcommand());
    UnusedOptions unused = new UnusedOptions(parsed);
    unused.findInCombinations();
    unused.findRepeated();
    return unused.warnings;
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
          warn("without the name of a runbook", "--keyspace", "--deep", "--node", "--url");
      }
      case "byzantine" -> {
        if (parsed.matchedOptionValue("--mode", "").equals("none"))
          warn("with --mode none", "--for", "--node");
      }
      default -> {}
    }
  }

  private void findInCheck() {
    with("--history", "--keyspace", "--workload", "--seconds", "--clients", "--keys");
    with("--history", "--pause", "--timeout", "--levels", "--seed");
    if (!parsed.hasMatchedOption("--nemesis"))
      warn("without --nemesis", "--fault-interval", "--fault-duration");
    if (!parsed.hasMatchedOption("--history")
        && !parsed.matchedOptionValue("--workload", "keys").equals("keys"))
      warn("with this --workload", "--max-staleness", "--patience");
  }

  /** Picocli refuses every other option that is given twice. */
  private void findRepeated() {
    if (!parsed.hasMatchedOption("--set")) return;
    Set<String> settings = new HashSet<>();
    for (String pair : parsed.matchedOption("--set").originalStringValues()) {
      String name = Terminal.plain(pair.split("=", 2)[0]);
      if (!settings.add(name))
        warnings.add("--set " + name + " is given twice: only the last value is used");
    }
  }

  private void with(String cause, String... options) {
    if (parsed.hasMatchedOption(cause)) warn("with " + cause, options);
  }

  private void warn(String when, String... options) {
    for (String option : options)
      if (parsed.hasMatchedOption(option)) warnings.add(option + " has no effect " + when);
  }
}
