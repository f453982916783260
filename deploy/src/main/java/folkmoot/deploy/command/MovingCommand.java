package folkmoot.deploy.command;

import folkmoot.deploy.client.ClusterClient.Reply;
import folkmoot.deploy.cluster.NodeProcess;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import picocli.CommandLine.Option;

/** A command that changes the members or a keyspace, and waits until the copies have moved. */
abstract class MovingCommand extends MembershipCommand {
  static final Duration POLL = Duration.ofMillis(250);

  /** A cluster that answers nothing for so long will hardly finish by itself. */
  private static final Duration SILENCE = Duration.ofMinutes(1);

  @Option(
      names = "--no-wait",
      description = "Return when the change is accepted; the copies move afterwards.")
  boolean noWait;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      description = "How long to wait for the moves (no limit).")
  int timeoutSeconds = Integer.MAX_VALUE;

  MovingCommand(Dependencies dependencies) {
    super(dependencies);
  }

  abstract ExitCode change(Terminal terminal) throws IOException;

  @Override
  final ExitCode run(Terminal terminal) throws IOException {
    if (timeoutSeconds < 1) throw Failure.usage("--timeout " + timeoutSeconds + ": at least 1");
    return change(terminal);
  }

  /**
   * Waits until nothing moves, and these nodes are gone. It only reads: a repeated removal would
   * give up a node that is merely restarting.
   *
   * @return the last list of nodes; empty if there was nothing to wait for
   */
  final Optional<Reply> awaitMoves(List<String> leaving, Terminal terminal) {
    return awaitMoves(leaving, group -> true, terminal);
  }

  /** Waits only for the moves of some groups. */
  final Optional<Reply> awaitMoves(
      List<String> leaving, Predicate<String> groups, Terminal terminal) {
    if (noWait) return Optional.empty();
    long begun = System.nanoTime();
    long heard = begun;
    for (int failures = 0; ; NodeProcess.rest(POLL)) {
      Optional<Reply> reply = poll(NODES, failures);
      if (reply.isPresent() && isTooOld(reply.get().answer())) return Optional.empty();
      String stage = "waiting for the cluster to answer";
      String detail = "";
      if (reply.isPresent() && reply.get().answer().ok()) {
        heard = System.nanoTime();
        MemberList members = new MemberList(reply.get().answer().json()).only(groups);
        local().forgetRemoved(members, terminal);
        if (members.isSettled(leaving)) return reply;
        stage = members.progress() + local().absent(members);
        if (terminal.live())
          detail =
              poll("/v1/cluster", failures)
                  .map(view -> new MemberList(view.answer().json()).busiest())
                  .orElse("");
      } else {
        failures++;
      }
      terminal.progress(stage, detail);
      long now = System.nanoTime();
      if (now - heard > SILENCE.toNanos() || now - begun > TimeUnit.SECONDS.toNanos(timeoutSeconds))
        throw Failure.of(
                ExitCode.UNKNOWN_OUTCOME, "the change is accepted and not finished: " + stage)
            .because(List.of("the cluster goes on with it; `moot node list` shows how far it is"));
    }
  }

  /** Begins at another node after each failure, since the first may be cut off. */
  private Optional<Reply> poll(String path, int failures) {
    try {
      return Optional.of(anyNode().rotated(failures).read(path));
    } catch (Failure silent) {
      return Optional.empty();
    }
  }
}
