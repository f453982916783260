package folkmoot.node.crdt;

import folkmoot.crdt.update.ReplicatedType;
import folkmoot.node.engine.Engine;
import folkmoot.node.time.Clock;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.crdt.Copies;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Deletes keys: it raises their generation in every bucket that has them.
 *
 * <p>An update above {@code local} must not go into a generation that an earlier deletion has
 * ended. So it first reads the key at its level, once the group has deletions. Until then it only
 * makes sure, beside its write, that the group has no <em>notice</em> at that level. Such a check
 * holds for {@link #LEASE}, and a node waits longer than that between its notice and its first
 * deletion.
 */
final class Deletions {
  /** Runs a step after a wait. */
  record Later(Runnable step) implements Engine.Command {}

  static final String MEANWHILE = "The key was deleted meanwhile";

  private static final Duration LEASE = Duration.ofMillis(500);
  private static final Duration AFTER_NOTICE = LEASE.plus(LEASE.dividedBy(5));

  /** The notice is the marker of this key among the flags. No client can name it. */
  static final String NOTICE = "";

  private record Level(String group, Copies copies) {}

  /** Reads the notice once, for all updates that begin within a lease. */
  private static final class Check {
    final long begunNanos;
    boolean isAnswered;
    private final List<Runnable> waiting = new ArrayList<>();
    private boolean hasEnded;

    Check(long begunNanos) {
      this.begunNanos = begunNanos;
    }

    void then(Runnable step) {
      if (hasEnded) step.run();
      else waiting.add(step);
    }

    void end(boolean byEnoughNodes) {
      hasEnded = true;
      isAnswered = byEnoughNodes;
      waiting.forEach(Runnable::run);
      waiting.clear();
    }
  }

  private final ReplicatorClient replicator;
  private final Buckets buckets;
  private final BucketWrites writes;
  private final Clock clock;
  private final BiConsumer<Later, Duration> timer;
  private final Set<Level> announced = new HashSet<>();
  private final Map<Level, Check> checks = new HashMap<>();

  Deletions(
      ReplicatorClient replicator,
      Buckets buckets,
      BucketWrites writes,
      Clock clock,
      BiConsumer<Later, Duration> timer) {
    this.replicator = replicator;
    this.buckets = buckets;
    this.writes = writes;
    this.clock = clock;
    this.timer = timer;
  }

  void drop(String group) {
    announced.removeIf(level -> level.group().equals(group));
    checks.keySet().removeIf(level -> level.group().equals(group));
  }

  /**
   * Deletes a key, and answers.
   *
   * @param members the number of nodes that keep the group
   */
  void delete(Pending asked, String key, int members) {
    learn(
        asked,
        key,
        trouble -> {
          if (trouble.isPresent()) asked.unavailable(trouble.get());
          else if (buckets.holders(asked.group(), key).isEmpty())
            asked.answer(new ClientReply.Absent(asked.id(), asked.served()));
          else if (!isRefused(asked, key, members))
            announce(asked, () -> clear(asked, key, members));
        });
  }

  /** Learns what the nodes of a request have of a key, and tells why that has failed, if it has. */
  void learn(Pending asked, String key, Consumer<Optional<String>> then) {
    Runnable known =
        () -> buckets.whenKnown(asked.group(), key, () -> then.accept(Optional.empty()));
    if (asked.copies().isLocal()) {
      replicator.whenTold(known);
      return;
    }
    replicator.count(nodes -> {
      if (asked.isAnswered()) return;
      if (nodes < asked.copies().nodes())
        then.accept(Optional.of(Buckets.tooFew(asked.copies(), nodes)));
      else
        buckets.read(
            asked.group(),
            key,
            asked.copies(),
            asked.timeLeft(),
            trouble -> {
              if (trouble.isPresent()) then.accept(trouble);
              else known.run();
            });
    });
  }

  /** A node that has not heard of the deletion would go on selling. */
  private boolean isRefused(Pending asked, String key, int members) {
    if (asked.copies().nodes() >= members
        || !buckets.has(asked.group(), ReplicatedType.BOUNDED_COUNTER, key)) return false;
    asked.answer(
        new ClientReply.Refused(
            asked.id(),
            "needs_all_nodes",
            "A bounded_counter is deleted only with w=all, so that all nodes stop selling"));
    return true;
  }

  private void announce(Pending asked, Runnable then) {
    Level level = new Level(asked.group(), asked.copies());
    if (announced.contains(level)) {
      then.run();
      return;
    }
    Runnable step =
        () -> {
          if (asked.isAnswered()) return;
          announced.add(level);
          then.run();
        };
    write(
        asked,
        NOTICE,
        List.of(buckets.root(asked.group(), ReplicatedType.FLAG)),
        1,
        trouble -> {
          if (trouble.isPresent()) asked.unavailable("Too few nodes answered before the deadline");
          else if (asked.copies().isLocal()) step.run();
          else timer.accept(new Later(step), AFTER_NOTICE);
        });
  }

  /** The marker of a key that is gone is written again: an earlier attempt may have failed. */
  private void clear(Pending asked, String key, int members) {
    if (isRefused(asked, key, members)) return;
    boolean exists = !buckets.types(asked.group(), key).isEmpty();
    long generation = buckets.generation(asked.group(), key) + (exists ? 1 : 0);
    write(
        asked,
        key,
        buckets.holders(asked.group(), key),
        generation,
        trouble -> {
          if (trouble.isPresent()) asked.unknown(trouble.get());
          else if (exists)
            asked.answer(
                new ClientReply.Written(
                    asked.id(), generation, asked.copies().nodes(), 1, asked.served()));
          else asked.answer(new ClientReply.Absent(asked.id(), asked.served()));
        });
  }

  private void write(
      Pending asked,
      String key,
      List<BucketState> holders,
      long generation,
      Consumer<Optional<String>> then) {
    PendingAcks acks = new PendingAcks(holders.size(), then);
    for (BucketState bucket : holders)
      writes.write(
          new BucketWrite(
              asked.group(),
              key,
              bucket.name().type(),
              new BucketWrite.Clear(bucket, generation),
              asked.copies(),
              asked.timeLeft(),
              BucketWrite.counted(acks)));
  }

  /**
   * Begins the check for an update in a group that has no deletions, as far as this node knows.
   *
   * @return takes the answer to the update, and runs it if no deletion has overtaken the update
   */
  Consumer<Runnable> guard(Pending asked, String key) {
    Check check = check(asked);
    return answer -> check.then(() -> confirm(asked, key, check, answer));
  }

  private void confirm(Pending asked, String key, Check check, Runnable answer) {
    if (asked.isAnswered()) return;
    if (check.isAnswered && !buckets.hasDeletions(asked.group())) {
      answer.run();
      return;
    }
    learn(
        asked,
        key,
        trouble -> {
          if (trouble.isPresent()) asked.unknown(BucketWrites.MAY_SPREAD);
          else if (buckets.generation(asked.group(), key) > 0) asked.unknown(MEANWHILE);
          else answer.run();
        });
  }

  private Check check(Pending asked) {
    Level level = new Level(asked.group(), asked.copies());
    Check last = checks.get(level);
    if (last != null && clock.nanos() - last.begunNanos < LEASE.toNanos()) return last;
    Check check = new Check(clock.nanos());
    checks.put(level, check);
    replicator.count(nodes -> {
      if (asked.isAnswered() || nodes < asked.copies().nodes()) check.end(false);
      else
        buckets.read(
            buckets.root(asked.group(), ReplicatedType.FLAG),
            asked.copies(),
            asked.timeLeft(),
            check::end);
    });
    return check;
  }
}
