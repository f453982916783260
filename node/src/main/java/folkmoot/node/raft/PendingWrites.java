package folkmoot.node.raft;

import folkmoot.node.statemachine.StateMachine;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.once.Outcome;
import folkmoot.protocol.once.RepetitionRule;
import folkmoot.protocol.raft.AnswerRule;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * Holds the writes that are in the log and not yet answered, by index, and answers each when it has
 * the copies that its client wants and is applied. A write below a majority is answered as soon as
 * it has its copies.
 *
 * <p>When leadership is lost, the writes that are not applied become {@link UndecidedWrites}: they
 * may still be committed.
 */
final class PendingWrites {
  /**
   * One write.
   *
   * @param term the term in which it was proposed
   * @param keys how many it sets, if it is to be answered early
   * @param bytes of its entry
   */
  record Write(long term, Waiters askers, int keys, int bytes, long proposedNanos) {
    int copies() {
      return askers.copies();
    }

    AckRequirement awaited() {
      return askers.awaited();
    }

    long deadlineNanos() {
      return askers.deadlineNanos();
    }
  }

  private static final Duration BEFORE_THE_END = Duration.ofMillis(150);

  private final SortedMap<Long, Write> unapplied = new TreeMap<>();

  /** Applied, with what they came to, and waiting for copies: by which of them. */
  private final SortedMap<AckRequirement, TreeMap<Long, Map.Entry<Write, Outcome>>> applied =
      new TreeMap<>();

  /** To be answered before they are applied, and waiting for copies. */
  private final SortedMap<AckRequirement, TreeMap<Long, Write>> early = new TreeMap<>();

  private final UndecidedWrites undecided;
  private final AnswerRule rule;
  private final InFlightWrites inFlight;
  private final WriteResponder responder;

  /** Bytes of the entries in {@code unapplied}. */
  private long bytes;

  PendingWrites(AnswerRule rule, RepetitionRule repetition, Supplier<ClientReply.Served> served) {
    this.rule = rule;
    this.inFlight = new InFlightWrites(repetition);
    this.responder = new WriteResponder(served);
    this.undecided = new UndecidedWrites(rule, responder);
  }

  /** Those of the leadership that lasts, proposed or about to be. */
  InFlightWrites underWay() {
    return inFlight;
  }

  /** Answers tell versions with this base from now on. */
  void versionBaseIs(long base) {
    responder.versionBaseIs(base);
  }

  /** Bytes of the entries that are not applied yet. */
  long bytes() {
    return bytes + undecided.bytes();
  }

  /** How many writes wait. */
  int size() {
    int size = unapplied.size() + undecided.size();
    for (TreeMap<Long, ?> waiting : applied.values()) size += waiting.size();
    return size;
  }

  void add(long index, Write write) {
    unapplied.put(index, write);
    bytes += write.bytes();
    if (!write.awaited().early()) return;
    early.computeIfAbsent(write.awaited(), required -> new TreeMap<>()).put(index, write);
  }

  /** The writes up to an index that are not yet applied. */
  Iterable<Write> unappliedIn(long from, long to) {
    return unapplied.subMap(from, to + 1).values();
  }

  /** An entry is applied. */
  void applied(StateMachine.Result result) {
    undecided.applied(result);
    Write write = unapplied.get(result.index());
    if (write == null || !rule.isItsEntry(write.term(), result.term())) return;
    unapplied.remove(result.index());
    bytes -= write.bytes();
    if (write.awaited().early()) early.get(write.awaited()).remove(result.index());
    if (write.askers().isAnswered()) return;
    applied
        .computeIfAbsent(write.awaited(), required -> new TreeMap<>())
        .put(result.index(), Map.entry(write, result.outcome()));
  }

  /**
   * Answers those that have their copies, and are applied unless they are to be answered before.
   *
   * @param met whether the entry at an index has these copies; if it has not, nor has a later one
   */
  void answer(BiPredicate<Long, AckRequirement> met) {
    early.forEach((required, waiting) -> {
      while (!waiting.isEmpty() && met.test(waiting.firstKey(), required)) {
        Map.Entry<Long, Write> due = waiting.pollFirstEntry();
        tellEarly(due.getKey(), due.getValue());
      }
    });
    applied.forEach((required, waiting) -> {
      while (!waiting.isEmpty() && met.test(waiting.firstKey(), required)) {
        Map.Entry<Long, Map.Entry<Write, Outcome>> due = waiting.pollFirstEntry();
        Write write = due.getValue().getKey();
        inFlight.ends(write.askers());
        responder.applied(due.getKey(), write, due.getValue().getValue());
      }
    });
  }

  private void tellEarly(long index, Write write) {
    inFlight.ends(write.askers());
    write.askers().areAnswered();
    responder.early(index, write);
  }

  /**
   * Tells those whose clients will soon no longer wait for copies which have come, and forgets
   * those whose fate stays unknown.
   *
   * @param holders the nodes that have the entry of an index on their disks
   */
  void expire(long nowNanos, LongFunction<List<String>> holders) {
    for (TreeMap<Long, Map.Entry<Write, Outcome>> waiting : applied.values()) {
      waiting
          .entrySet()
          .removeIf(each -> isOver(each.getKey(), each.getValue().getKey(), nowNanos, holders));
    }
    for (TreeMap<Long, Write> waiting : early.values()) {
      waiting
          .entrySet()
          .removeIf(each -> isOver(each.getKey(), each.getValue(), nowNanos, holders));
    }
    undecided.expire(nowNanos);
  }

  /** A little before its client gives up, so that it still hears which copies there are. */
  private boolean isOver(
      long index, Write write, long nowNanos, LongFunction<List<String>> holders) {
    long patience = write.deadlineNanos() - write.proposedNanos();
    long before = Math.min(BEFORE_THE_END.toNanos(), patience / 4);
    if (write.deadlineNanos() - before - nowNanos >= 0) return false;
    inFlight.ends(write.askers());
    write.askers().areAnswered();
    List<String> copies = holders.apply(index);
    String reason =
        String.format(
            Locale.ROOT,
            "The write needs %d copies; %d were confirmed before the deadline",
            write.copies(),
            copies.size());
    responder.unknown(write, reason, copies);
    return true;
  }

  /**
   * Ends the leadership: what becomes of the writes that are not applied is for later leaders to
   * decide, and this replica may soon see it. Whether those that are applied have their copies,
   * only a leader knows.
   *
   * @param untilNanos how long to wait for that; less if the client waits less
   */
  void leadershipLost(int majority, long untilNanos) {
    for (TreeMap<Long, Map.Entry<Write, Outcome>> waiting : applied.values()) {
      waiting.values().forEach(pending -> responder.leadershipLost(pending.getKey()));
    }
    applied.clear();
    early.clear();
    unapplied.forEach((index, write) -> undecided.add(index, write, majority, untilNanos));
    unapplied.clear();
    bytes = 0;
    inFlight.clear();
  }

  /** Answers all that are left: the replica closes, and will not see what becomes of them. */
  void abandon() {
    undecided.abandon();
  }
}
