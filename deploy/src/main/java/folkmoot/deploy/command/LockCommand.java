package folkmoot.deploy.command;

import folkmoot.deploy.lock.Lease;
import folkmoot.deploy.lock.LockClient;
import folkmoot.deploy.lock.LockedRun;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "lock",
    description = "Runs a command while it holds a lock.",
    customSynopsis = "moot lock [OPTIONS] NAME -- COMMAND...",
    footer = {
      "",
      "The fencing token is in MOOT_FENCE. Ends with the exit code of the command; "
          + "with 4 if another holder has the lock, with 6 if the lock was lost."
    })
final class LockCommand extends AskingCommand {
  private static final long SHORTEST_TTL_MILLIS = 2000;
  private static final long LONGEST_TTL_MILLIS = 3_600_000;

  @Parameters(index = "0", paramLabel = "NAME", description = "The lock.")
  String name;

  @Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "COMMAND",
      description = "The program and its arguments.")
  List<String> command;

  @Option(
      names = "--ttl",
      paramLabel = "TIME",
      description = "How long the lock lasts without a renewal: 2s to 60m (15s).")
  String ttl = "15s";

  @Option(
      names = "--wait",
      paramLabel = "TIME",
      description = "How long to wait while another holder has it (0s).")
  String wait = "0s";

  @Option(
      names = "--owner",
      paramLabel = "TEXT",
      description = "The label that others see (moot-PID).")
  String owner = "moot-" + ProcessHandle.current().pid();

  private int codeOfCommand;

  LockCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    if (name.isEmpty()) throw Failure.usage("the name of the lock is empty");
    long ttlMillis = FaultCommand.millis("--ttl", ttl);
    if (ttlMillis < SHORTEST_TTL_MILLIS || ttlMillis > LONGEST_TTL_MILLIS)
      throw Failure.usage("--ttl " + ttl + ": from 2s to 60m");
    Duration longest = Duration.ofMillis(FaultCommand.millis("--wait", wait));
    Lease lease =
        new LockClient(candidates(), name, Duration.ofMillis(ttlMillis)).acquire(owner, longest);
    codeOfCommand = new LockedRun(lease, surroundings.environment(), terminal).run(command);
    terminal.result(object().put("fencingToken", lease.token()).put("exitCode", codeOfCommand));
    return ExitCode.OK;
  }

  @Override
  int numberOf(ExitCode code) {
    return codeOfCommand;
  }
}
