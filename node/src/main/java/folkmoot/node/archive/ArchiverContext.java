package folkmoot.node.archive;

import folkmoot.gateway.Answer;
import folkmoot.node.archive.Archiver.Command;
import folkmoot.protocol.client.ClientReply;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.slf4j.Logger;

/** Lets a part of the archiver reach its node, send messages, set timers, and report problems. */
final class ArchiverContext {
  static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final Archive archive;
  private final long raftTerm;
  private final ActorContext<Command> actor;
  private final TimerScheduler<Command> timers;
  private final Map<Task, String> problems = new EnumMap<>(Task.class);

  ArchiverContext(
      Archive archive, long raftTerm, ActorContext<Command> actor, TimerScheduler<Command> timers) {
    actor.setLoggerName(Archiver.class);
    this.archive = archive;
    this.raftTerm = raftTerm;
    this.actor = actor;
    this.timers = timers;
  }

  Archive archive() {
    return archive;
  }

  Archive.Dependencies node() {
    return archive.node;
  }

  ArchiveSettings settings() {
    return archive.settings;
  }

  /** Returns the term of {@code system} in which this node leads. */
  long raftTerm() {
    return raftTerm;
  }

  /** Tells whether a strong read of {@code system} shows that no later leader has committed. */
  boolean isOfOwnTerm(Answer answer) {
    return answer.clientReply().orElse(null) instanceof ClientReply.Found found
        && found.seen().term() == raftTerm;
  }

  Logger log() {
    return actor.getLog();
  }

  /** Returns the timeout of a request to a partition. */
  Duration timeout() {
    return node().store().timeout(TIMEOUT);
  }

  Optional<String> firstProblem() {
    return problems.values().stream().findFirst();
  }

  /** Notes the problem of a task; an empty text ends it. */
  void report(Task task, String problem) {
    if (problem.isEmpty()) problems.remove(task);
    else if (problems.put(task, problem) == null) log().warn("the archive waits: {}", problem);
  }

  /** Sends the archiver a message. Any thread may call it. */
  void tell(Command command) {
    actor.getSelf().tell(command);
  }

  /** Sends the archiver a message after a delay, which may have passed already. */
  void after(Task task, Duration delay, Command command) {
    timers.cancel(task);
    if (delay.isNegative() || delay.isZero()) tell(command);
    else timers.startSingleTimer(task, command, delay);
  }

  /** Returns a callback for any thread, which sends its value to the archiver as a message. */
  <T> Consumer<T> replyAs(Function<T, Command> message) {
    return value -> tell(message.apply(value));
  }
}
