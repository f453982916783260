package folkmoot.deploy.command;

import folkmoot.deploy.client.ClusterClient.Reply;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.cluster.NodeProcess;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import picocli.CommandLine.Option;

/** A command that changes the members or a keyspace, and waits until the copies have moved. */
abstract class MovingCommand extends MembershipCommand {
  static final Duration POLL = Duration.ofMillis(250);

  /** A cluster that answers nothing for so long will hardly finish by itself. */
  private static final Duration SILENCE = Duration.ofMinutes(1);

  private static final String NO_ANSWER = "waiting for the cluster to answer";

  @Option(
      names = "--no-wait",
      description = "Return when the change is accepted; the copies move afterwards.")
  boolean noWait;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      description = "How long to wait for the moves (no limit).")
  int timeoutSeconds = Integer.MAX_VALUE;

  private OptionalLong firstWaitNanos = OptionalLong.empty();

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
    long heard = beginToWait();
    for (int failures = 0; ; NodeProcess.rest(POLL)) {
      Optional<Reply> reply = poll(NODES, failures);
      String stage = NO_ANSWER;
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
      requireTimeLeft(heard, stage, "moot node list");
    }
  }

  /**
   * Waits until a keyspace has so many partitions. It only reads, so it never undoes a
   * cancellation.
   */
  final void awaitSplit(String name, int partitions, Terminal terminal) {
    long heard = beginToWait();
    for (int failures = 0; ; NodeProcess.rest(POLL)) {
      Optional<HttpAnswer> answer = poll(KeyspaceCommand.path(name), failures).map(Reply::answer);
      if (answer.isPresent() && answer.get().code().equals("keyspace_not_found"))
        throw Failure.of(ExitCode.NOT_FOUND, name + " was dropped during its split");
      String stage = NO_ANSWER;
      if (answer.isPresent() && answer.get().ok()) {
        heard = System.nanoTime();
        SplitReport split = new SplitReport(answer.get().json());
        if (split.hasReached(partitions)) return;
        stage = split.progress(terminal.live() ? 1 : 10);
      } else {
        failures++;
      }
      terminal.progress(stage, "");
      requireTimeLeft(heard, stage, "moot keyspace describe " + name);
    }
  }

  /** Returns the present time. The timeout counts from the first wait of the command. */
  private long beginToWait() {
    long now = System.nanoTime();
    if (firstWaitNanos.isEmpty()) firstWaitNanos = OptionalLong.of(now);
    return now;
  }

  private void requireTimeLeft(long heardNanos, String stage, String command) {
    long now = System.nanoTime();
    if (now - heardNanos > SILENCE.toNanos()
        || now - firstWaitNanos.orElseThrow() > TimeUnit.SECONDS.toNanos(timeoutSeconds))
      throw Failure.of(
              ExitCode.UNKNOWN_OUTCOME, "the change is accepted and not finished: " + stage)
          .because(List.of("the cluster goes on with it; `" + command + "` shows how far it is"));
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
