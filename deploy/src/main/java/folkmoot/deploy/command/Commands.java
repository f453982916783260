package folkmoot.deploy.command;

import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.FileProblem;
import folkmoot.deploy.terminal.Terminal;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Lists the commands of {@code moot}, and runs a command line to its exit code. */
public final class Commands {

  private static final Map<String, Function<Dependencies, MootCommand>> COMMANDS = commands();

  private Commands() {}

  /** In the order of the help. */
  private static Map<String, Function<Dependencies, MootCommand>> commands() {
    Map<String, Function<Dependencies, MootCommand>> commands = new LinkedHashMap<>();
    commands.put("up", UpCommand::new);
    commands.put("down", DownCommand::new);
    commands.put("status", StatusCommand::new);
    commands.put("get", GetCommand::new);
    commands.put("put", PutCommand::new);
    commands.put("delete", DeleteCommand::new);
    commands.put("scan", ScanCommand::new);
    commands.put("watch", WatchCommand::new);
    commands.put("increment", IncrCommand::new);
    commands.put("crdt", CrdtCommand::new);
    commands.put("load", LoadCommand::new);
    commands.put("backup", BackupCommand::new);
    commands.put("restore", RestoreCommand::new);
    commands.put("archive", ArchiveCommand::new);
    commands.put("verify", VerifyCommand::new);
    commands.put("lock", LockCommand::new);
    commands.put("saga", SagaCommand::new);
    commands.put("entity", EntityCommand::new);
    commands.put("workflow", WorkflowCommand::new);
    commands.put("check", CheckCommand::new);
    commands.put("demo", DemoCommand::new);
    commands.put("runbook", RunbookCommand::new);
    commands.put("advise", AdviseCommand::new);
    commands.put("token", TokenCommand::new);
    commands.put("keyspace", KsCommand::new);
    commands.put("node", NodeCommand::new);
    commands.put("recover", RecoverCommand::new);
    commands.put("certs", CertsCommand::new);
    commands.put("kill", KillCommand::new);
    commands.put("restart", RestartCommand::new);
    commands.put("pause", PauseCommand::new);
    commands.put("resume", ResumeCommand::new);
    commands.put("partition", PartitionCommand::new);
    commands.put("delay", DelayCommand::new);
    commands.put("throttle", ThrottleCommand::new);
    commands.put("loss", LossCommand::new);
    commands.put("duplicate", DuplicateCommand::new);
    commands.put("byzantine", ByzantineCommand::new);
    commands.put("heal", HealCommand::new);
    commands.put("logs", LogsCommand::new);
    commands.put("simulate", SimulateCommand::new);
    return commands;
  }

  /** Runs the command line of this process, with the surroundings that the launcher sets. */
  public static int runProcess(PrintStream out, PrintStream err, String... arguments) {
    try {
      // Java puts U+FFFD for each byte that it cannot decode, so two keys might become one.
      for (String word : arguments)
        if (word.contains("\uFFFD"))
          throw Failure.usage("'" + word + "' is not text in UTF-8: use a UTF-8 terminal");
      return run(Dependencies.ofProcess(out, err), arguments);
    } catch (RuntimeException failure) {
      boolean json = Arrays.asList(arguments).contains("--json");
      return report(failure, err, new Terminal(out, err, false, json));
    }
  }

  /** Runs one command line; says what is wrong with it in one line. */
  public static int run(Dependencies dependencies, String... arguments) {
    Terminal terminal = dependencies.terminal(Arrays.asList(arguments).contains("--json"));

    CommandLine line = commandLine(dependencies, terminal, arguments);
    int code = line.execute(arguments);
    line.getOut().flush();
    line.getErr().flush();
    return code;
  }

  static CommandLine commandLine(
      Dependencies dependencies, Terminal terminal, String... arguments) {
    CommandLine line = new CommandLine(new RootCommand());
    // Reading the annotations of one command takes a tenth of the time of reading them all.
    boolean alone = arguments.length > 0 && COMMANDS.containsKey(arguments[0]);
    for (Map.Entry<String, Function<Dependencies, MootCommand>> each : COMMANDS.entrySet()) {
      String name = each.getKey();
      if (!alone || name.equals(arguments[0]))
        line.addSubcommand(name, new CommandLine(each.getValue().apply(dependencies)));
    }
    if (!alone) line.addSubcommand(new CommandLine.HelpCommand());
    for (String name : List.of("put", "crdt")) {
      CommandLine valued = line.getSubcommands().get(name);
      if (valued != null) valued.setUnmatchedOptionsArePositionalParams(true); // -5 is a value
    }
    CommandLine keyspaces = line.getSubcommands().get("keyspace");
    if (keyspaces != null) KsCommand.parts(dependencies).forEach(keyspaces::addSubcommand);
    CommandLine entities = line.getSubcommands().get("entity");
    if (entities != null) EntityCommand.parts(dependencies).forEach(entities::addSubcommand);
    CommandLine workflows = line.getSubcommands().get("workflow");
    if (workflows != null) WorkflowCommand.parts(dependencies).forEach(workflows::addSubcommand);
    CommandLine sagas = line.getSubcommands().get("saga");
    if (sagas != null) SagaCommand.parts(dependencies).forEach(sagas::addSubcommand);
    CommandLine nodes = line.getSubcommands().get("node");
    if (nodes != null) NodeCommand.parts(dependencies).forEach(nodes::addSubcommand);
    line.setOut(new PrintWriter(dependencies.out(), true, StandardCharsets.UTF_8));
    line.setErr(new PrintWriter(dependencies.err(), true, StandardCharsets.UTF_8));
    line.setExpandAtFiles(false); // a value may begin with @
    line.setExecutionStrategy(parsed -> {
      requireNamesInLists(parsed);
      UnusedOptions.refuseIn(parsed);
      return new CommandLine.RunLast().execute(parsed);
    });
    line.setParameterExceptionHandler(
        (wrong, words) -> MootCommand.report(Failure.usage(sentence(wrong)), terminal).number());
    line.setExecutionExceptionHandler(
        (failure, command, result) -> report(failure, dependencies.err(), terminal));
    return line;
  }

  /** Two unset variables make a list without names, which several options would take for all. */
  private static void requireNamesInLists(CommandLine.ParseResult parsed) {
    for (OptionSpec option : parsed.matchedOptions())
      if (!option.splitRegex().isEmpty()
          && option.originalStringValues().stream().anyMatch(list -> list.matches(",+")))
        throw new ParameterException(
            parsed.commandSpec().commandLine(),
            option.longestName() + " has only commas: give it at least one name");
    parsed.subcommands().forEach(Commands::requireNamesInLists);
  }

  /** What a person can put right is one line; only a bug has a stack trace. */
  private static int report(Exception failure, PrintStream err, Terminal terminal) {
    Optional<Failure> known =
        failure instanceof Failure refusal ? Optional.of(refusal) : FileProblem.of(failure);
    if (known.isEmpty()) failure.printStackTrace(err);
    Failure internal = Failure.of(ExitCode.INTERNAL, "internal error: " + failure);
    return MootCommand.report(known.orElse(internal), terminal).number();
  }

  private static String sentence(ParameterException wrong) {
    CommandLine command = wrong.getCommandLine();
    String name = command.getCommandName();
    boolean isPart = command.getCommandSpec().qualifiedName().split(" ").length > 2;
    String help = name.equals("moot") ? "moot help" : "moot help " + name;
    if (isPart) help = command.getCommandSpec().qualifiedName() + " --help";
    String what = wrong.getMessage().lines().findFirst().orElse("not understood");
    if (wrong instanceof UnmatchedArgumentException unmatched && name.equals("moot")) {
      what = "no command '" + unmatched.getUnmatched().get(0) + "'";
    }
    return what + " (see `" + help + "`)";
  }
}
