package folkmoot.node.raft;

import folkmoot.node.statemachine.StateMachine;
import folkmoot.node.statemachine.StateMachineRef;
import folkmoot.node.store.StateStore;
import folkmoot.node.time.Clock;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.hold.HoldReplies;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.LogTerms;
import folkmoot.protocol.raft.SeenRule.Verdict;
import folkmoot.protocol.token.SessionToken;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Serves reads from the state machine of this replica, each at or after a given index. A read waits
 * until the entries up to its index were passed to the state machine, which handles entries and
 * reads in order.
 *
 * <p>A read fails if its session token names an entry that was lost, whatever its read level.
 */
final class LocalReads {
  /** After so long a read that waits here had better ask the leader, who is never behind. */
  private static final Duration PATIENCE = Duration.ofMillis(250);

  private final StateMachineRef stateMachine;
  private final AppliedTermIndex terms;
  private final StalenessTracker staleness;
  private final Clock clock;
  private final Supplier<ClientReply.Served> served;
  private final SortedMap<Long, List<PendingRead>> waiting = new TreeMap<>();
  private final SortedMap<Long, PendingRead> asked = new TreeMap<>();
  private final HeldReads held;

  /** The reads among {@link #asked} that have waited for holds, and so wait for no others. */
  private final Set<Long> released = new HashSet<>();

  private long token;
  private int size;

  LocalReads(
      StateMachineRef stateMachine,
      AppliedTermIndex terms,
      StalenessTracker staleness,
      Clock clock,
      Supplier<ClientReply.Served> served,
      HeldReads held) {
    this.held = held;
    this.stateMachine = stateMachine;
    this.terms = terms;
    this.staleness = staleness;
    this.clock = clock;
    this.served = served;
  }

  int size() {
    return size + asked.size() + held.size();
  }

  /** Returns the highest index that a read waits for; 0 if none waits. */
  long highestAwaited() {
    return waiting.isEmpty() ? 0 : waiting.lastKey();
  }

  void serveAt(long index, PendingRead read) {
    Verdict verdict = terms.judge(read.seen());
    if (verdict == Verdict.LOST) {
      lost(read);
      return;
    }
    boolean awaits = verdict == Verdict.AHEAD && read.query().level().awaitsToken();
    long least = awaits ? Math.max(index, read.seen().index()) : index;
    await(Math.max(least, read.query().notBefore()), read);
  }

  private void await(long index, PendingRead read) {
    if (index <= terms.lastIndex()) {
      ask(read);
      return;
    }
    waiting.computeIfAbsent(index, at -> new ArrayList<>()).add(read);
    size++;
  }

  /** These entries were handed to the state machine. */
  void handed(List<LogEntry> entries) {
    long term = terms.lastTerm();
    terms.extend(entries);
    moved(term);
  }

  /** The state is another one. */
  void become(LogTerms applied) {
    long term = terms.lastTerm();
    terms.become(applied);
    moved(term);
  }

  private void moved(long termBefore) {
    long index = terms.lastIndex();
    if (terms.lastTerm() != termBefore) takeOut(this::isLost).forEach(this::lost);
    while (!waiting.isEmpty() && waiting.firstKey() <= index) {
      List<PendingRead> due = waiting.remove(waiting.firstKey());
      size -= due.size();
      due.forEach(this::askUnlessLost);
    }
  }

  /**
   * What comes to the index that it waited for may be of an earlier term than it has seen there.
   */
  private void askUnlessLost(PendingRead read) {
    if (isLost(read)) lost(read);
    else ask(read);
  }

  private boolean isLost(PendingRead read) {
    return terms.judge(read.seen()) == Verdict.LOST;
  }

  private void lost(PendingRead read) {
    read.onAnswer()
        .accept(
            new ClientReply.SeenLost(read.requestId(), terms.at(terms.lastIndex()), served.get()));
  }

  private void ask(PendingRead read) {
    token++;
    asked.put(token, read);
    switch (read.query()) {
      case Operation.Scan scan -> stateMachine.scan(token, scan.range());
      case Operation.ReadMany many -> stateMachine.read(token, many);
      case Operation.Read one -> stateMachine.read(token, one.key());
    }
  }

  /** The holds of the state have changed. */
  void onHolds() {
    for (PendingRead read : held.released()) {
      ask(read);
      released.add(token);
    }
  }

  private boolean waitsForHold(long readToken, PendingRead read) {
    return (released.isEmpty() || !released.remove(readToken)) && held.keeps(read);
  }

  void answered(StateMachine.KeyRead answer) {
    PendingRead read = asked.remove(answer.token());
    if (waitsForHold(answer.token(), read)) return;
    ClientReply.Given given = given(read, answer.appliedIndex(), answer.behind());
    read.onAnswer()
        .accept(
            answer
                .value()
                .<ClientReply>map(found ->
                    new ClientReply.Found(
                        read.requestId(), found.value(), found.version(), given, served.get()))
                .orElseGet(
                    () -> new ClientReply.Absent(read.requestId(), given, served.get(), false)));
  }

  void answered(StateMachine.RangeScanned answer) {
    PendingRead read = asked.remove(answer.token());
    if (waitsForHold(answer.token(), read)) return;
    StateStore.Page page = held.beforeHeldKey(read.query(), answer.page());
    read.onAnswer()
        .accept(
            new ClientReply.Page(
                read.requestId(),
                page.items(),
                page.more(),
                answer.shownIndex(),
                given(read, answer.appliedIndex(), answer.behind()),
                served.get()));
  }

  /** A follower names its leader, whose copy the gateway asks next. */
  void unserved(long readToken, String reason) {
    released.remove(readToken);
    refuse(asked.remove(readToken), reason);
  }

  private void refuse(PendingRead read, String reason) {
    read.onAnswer().accept(new ClientReply.Unavailable(read.requestId(), reason, served.get()));
  }

  private ClientReply.Given given(PendingRead read, long appliedIndex, SessionToken behind) {
    boolean causal = read.query().level() == ReadLevel.CAUSAL;
    return new ClientReply.Given(
        read.given(),
        terms.at(appliedIndex),
        staleness(read, appliedIndex),
        causal ? behind : SessionToken.EMPTY);
  }

  /** A strong read and a bound refer to the arrival of the read, so their staleness does, too. */
  private Optional<Long> staleness(PendingRead read, long appliedIndex) {
    if (read.given() == ReadLevel.STRONG) return Optional.of(0L);
    OptionalLong since = held.freshSince(read.query(), staleness.since(appliedIndex));
    if (since.isEmpty()) return Optional.empty();
    boolean isBounded = read.given() == ReadLevel.BOUNDED_STALENESS;
    long untilNanos = isBounded ? read.arrivedNanos() : clock.nanos();
    long nanos = Math.max(0, untilNanos - since.getAsLong());
    return Optional.of((nanos + 999_999) / 1_000_000);
  }

  /** Forgets reads whose client no longer waits, and sends away those that wait for long. */
  void expire(long nowNanos) {
    held.overdue(nowNanos).forEach(read -> refuse(read, HoldReplies.KEY_HELD_REASON));
    takeOut(read -> read.isExpired(nowNanos));
    if (waiting.isEmpty()) return;
    ClientReply.Served now = served.get();
    if (now.role() == Role.LEADER || now.leaderId().isEmpty()) return;
    takeOut(read -> nowNanos - read.arrivedNanos() > PATIENCE.toNanos())
        .forEach(read -> read.onAnswer().accept(new ClientReply.NotLeader(read.requestId(), now)));
  }

  private List<PendingRead> takeOut(Predicate<PendingRead> which) {
    List<PendingRead> out = new ArrayList<>();
    for (List<PendingRead> reads : waiting.values()) {
      for (PendingRead read : reads) if (which.test(read)) out.add(read);
      reads.removeIf(which);
    }
    waiting.values().removeIf(List::isEmpty);
    size -= out.size();
    return out;
  }
}
