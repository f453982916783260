package folkmoot.pow;

import folkmoot.node.time.Clock;
import folkmoot.pow.rules.Block;
import folkmoot.pow.rules.Header;
import folkmoot.protocol.metrics.Counter;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Searches for proofs. A node has one miner, and its groups take turns, so more keyspaces cost no
 * more hashing. A miner without a job has no timer.
 */
final class Miner {
  sealed interface Command {}

  /**
   * Replaces the job of a group. The job ends with its answer.
   *
   * @param sinceNanos when the parent became the tip
   */
  record Mine(String group, Block candidate, long sinceNanos, ActorRef<Block> replyTo)
      implements Command {}

  /** Ends the job of a group. */
  record Cancel(String group) implements Command {}

  private enum Round implements Command {
    ROUND
  }

  private final TimerScheduler<Command> timers;
  private final Budget budget;
  private final Clock clock;
  private final Counter hashes;

  /** The first job has the next round. */
  private final Map<String, Mine> jobs = new LinkedHashMap<>();

  private long nonce;

  private Miner(
      TimerScheduler<Command> timers, Budget budget, Clock clock, Counter hashes, long firstNonce) {
    this.timers = timers;
    this.budget = budget;
    this.clock = clock;
    this.hashes = hashes;
    this.nonce = firstNonce;
  }

  /** Creates a miner. Its first nonce is random, so that it repeats no work of another. */
  static Behavior<Command> create(Budget budget, Clock clock, Counter hashes, long firstNonce) {
    return Behaviors.withTimers(timers -> {
      Miner miner = new Miner(timers, budget, clock, hashes, firstNonce);
      return Behaviors.receiveMessage(miner::onCommand);
    });
  }

  private Behavior<Command> onCommand(Command command) {
    switch (command) {
      case Mine job -> jobs.put(job.group(), job);
      case Cancel cancel -> jobs.remove(cancel.group());
      case Round _ -> {
        if (!jobs.isEmpty()) round();
      }
    }
    if (budget.mines() && !jobs.isEmpty() && !timers.isTimerActive(Round.ROUND))
      timers.startSingleTimer(Round.ROUND, budget.rest());
    return Behaviors.same();
  }

  private void round() {
    Mine job = jobs.remove(jobs.keySet().iterator().next());
    long start = clock.nanos();
    long millis = Math.max(0, start - job.sinceNanos()) / 1_000_000;
    for (int i = 0;
        i < budget.hashesPerRound() && clock.nanos() - start < budget.workNanos();
        i++) {
      Header attempt = job.candidate().header().attempt(millis, nonce++);
      hashes.add(1);
      if (attempt.hasProof()) {
        job.replyTo().tell(new Block(attempt, job.candidate().writes()));
        return;
      }
    }
    jobs.put(job.group(), job);
  }
}
