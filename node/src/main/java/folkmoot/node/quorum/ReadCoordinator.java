package folkmoot.node.quorum;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.quorum.Change;
import folkmoot.protocol.quorum.KeyState;
import folkmoot.protocol.quorum.KeyState.Latest;
import folkmoot.protocol.quorum.KeyState.Nothing;
import folkmoot.protocol.quorum.KeyState.Siblings;
import folkmoot.protocol.quorum.KeyStateCodec;
import folkmoot.protocol.quorum.QuorumMessage.Fetch;
import folkmoot.protocol.quorum.QuorumMessage.Fetched;
import folkmoot.protocol.quorum.QuorumMessage.Store;
import folkmoot.protocol.quorum.QuorumRules;
import folkmoot.protocol.quorum.Writer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Reads keys at several members, merges what they have, and gives those that lack something the
 * result.
 */
final class ReadCoordinator {
  /** Before the members are asked that were not needed at first. */
  private static final long PATIENCE_NANOS = Duration.ofMillis(100).toNanos();

  /** A message without an answer is repeated after this time, which then doubles. */
  private static final long REPEAT_NANOS = Duration.ofSeconds(1).toNanos();

  /** As long a client waits for the copies of members that do not answer. */
  private static final long LISTING_NANOS = Duration.ofSeconds(1).toNanos();

  private static final byte[] NO_OUTLINE = {};

  /** A read that its client waits for. */
  private static final class Pending {
    private final KeyRequest request;
    private final boolean isListing;
    private final ValueBudget.Share share;

    /** The state of this copy at the start. It also stands for the members that have the same. */
    private final KeyState own;

    /** A large value is left out of {@link #own}, since it is read again at the end. */
    private final boolean isOwnEmptied;

    private final long sinceNanos;

    /** The write that takes the result in place of a client. */
    private final Optional<Consumer<KeyState>> write;

    private final SortedSet<String> asked = new TreeSet<>();
    private final SortedMap<Writer, KeyState> states = new TreeMap<>();

    /** The members that have the merged state, once there is one. */
    private final List<Writer> repaired = new ArrayList<>();

    private Optional<KeyState> merged = Optional.empty();
    private long repeatAfterNanos = REPEAT_NANOS;
    private boolean isToldToAll;
    private boolean isAnswered;

    Pending(
        KeyRequest request,
        Optional<Consumer<KeyState>> write,
        KeyState own,
        ValueBudget.Share share,
        long nowNanos) {
      this.request = request;
      this.isListing = request.isListing();
      this.write = write;
      this.share = share;
      this.isOwnEmptied = !isListing && ValueBudget.isLarge(StateValues.bytes(own));
      this.own = isOwnEmptied ? StateValues.emptied(own) : own;
      this.sinceNanos = nowNanos;
    }

    void end() {
      isAnswered = true;
      share.release();
    }
  }

  private final Writer self;
  private final Partition partition;
  private final QuorumRules rules;
  private final Peers peers;
  private final Members members;
  private final Answers answers;
  private final ValueBudget budget;
  private final LongSupplier numbers;
  private final BiConsumer<Change, Runnable> mergeHere;
  private final SortedMap<Long, Pending> reads = new TreeMap<>();

  /** Reads that wait for a member to take the merged state, by the number of the message. */
  private final SortedMap<Long, Pending> repairs = new TreeMap<>();

  private int turn;

  /**
   * @param numbers gives a number to each message that is answered
   * @param mergeHere merges a state into that of this node, and then runs something once that is
   *     durable
   */
  ReadCoordinator(
      Writer self,
      Partition partition,
      QuorumRules rules,
      Peers peers,
      Members members,
      Answers answers,
      ValueBudget budget,
      LongSupplier numbers,
      BiConsumer<Change, Runnable> mergeHere) {
    this.self = self;
    this.partition = partition;
    this.rules = rules;
    this.peers = peers;
    this.members = members;
    this.answers = answers;
    this.budget = budget;
    this.numbers = numbers;
    this.mergeHere = mergeHere;
  }

  int waiting() {
    return reads.size();
  }

  /** Reads for a write. It repairs no copy, since the write will send the whole state to all. */
  void beginForWrite(KeyRequest request, Consumer<KeyState> write, long nowNanos) {
    begin(request, Optional.of(write), nowNanos);
  }

  void begin(KeyRequest request, long nowNanos) {
    begin(request, Optional.empty(), nowNanos);
  }

  private void begin(KeyRequest request, Optional<Consumer<KeyState>> write, long nowNanos) {
    KeyState own = partition.told(request.key());
    Pending read = new Pending(request, write, own, budget.newShare(), nowNanos);
    if (!holdOrRefuse(read, read.own)) return;
    read.states.put(self, read.own);
    long number = numbers.getAsLong();
    reads.put(number, read);
    if (decide(read)) {
      reads.remove(number);
      return;
    }
    ask(number, read, read.isListing ? peers.others() : needed(request));
  }

  /** Counts a state that a read keeps. Returns false if the read was refused instead. */
  private boolean holdOrRefuse(Pending read, KeyState state) {
    if (read.share.add(StateValues.bytes(state))) return true;
    answer(read, answers.noRoom(read.request));
    return false;
  }

  /** As many members as it takes, another one each time. */
  private SortedSet<String> needed(KeyRequest request) {
    List<String> candidates = members.reachable();
    List<String> chosen = new ArrayList<>(candidates.subList(0, 1));
    int others = candidates.size() - 1;
    turn = (turn + 1) & Integer.MAX_VALUE;
    for (int i = 0; i < others && !members.areEnough(request.level(), chosen); i++)
      chosen.add(candidates.get(1 + (turn + i) % others));
    SortedSet<String> needed = new TreeSet<>(chosen);
    needed.remove(self.nodeId());
    return members.areEnough(request.level(), chosen) ? needed : peers.others();
  }

  private void ask(long number, Pending read, SortedSet<String> some) {
    SortedSet<String> news = new TreeSet<>(some);
    news.removeAll(read.asked);
    read.asked.addAll(news);
    fetch(number, read, news);
  }

  private void fetch(long number, Pending read, SortedSet<String> some) {
    byte[] outline = read.isListing ? NO_OUTLINE : KeyStateCodec.outline(read.own);
    int replies = read.isListing ? 1 : read.request.level().least(members.count());
    peers.send(some, new Fetch(number, read.request.key(), replies, outline));
  }

  /** Another member has told what it has. */
  void fetched(Writer member, Fetched fetched, long nowNanos) {
    Pending read = reads.get(fetched.number());
    if (read == null || read.merged.isPresent()) return;
    if (fetched.state().isPresent() && !holdOrRefuse(read, fetched.state().get())) {
      reads.remove(fetched.number());
      return;
    }
    if (members.counts(member, fetched.counts()) || read.isListing)
      read.states.put(member, fetched.state().orElse(read.own));
    else ask(fetched.number(), read, peers.others());
    if (decide(read)) reads.remove(fetched.number());
  }

  /**
   * @return true if the client was answered and nothing is left to do
   */
  private boolean decide(Pending read) {
    if (read.isListing) {
      if (read.states.size() <= peers.others().size()) return false;
      list(read);
      return true;
    }
    if (!members.haveAnswered(read.request.level(), read.states.keySet())) return false;
    // It may have changed since, and what was seen since and is not there counts as replaced.
    read.states.put(self, partition.told(read.request.key()));
    KeyState merged = merged(read);
    if (read.write.isPresent()) {
      read.end();
      read.write.get().accept(merged);
      return true;
    }
    List<Writer> lacking = new ArrayList<>();
    read.states.forEach(
        (member, state) -> (isSame(state, merged) ? read.repaired : lacking).add(member));
    read.merged = Optional.of(merged);
    if (lacking.isEmpty() || !rules.repair().waits(read.request.level(), members.count()))
      answer(read);
    else if (!holdOrRefuse(read, merged)) return true;
    lacking.forEach(member -> repair(read, member));
    return read.isAnswered;
  }

  private KeyState merged(Pending read) {
    KeyState merged = read.states.get(self);
    for (KeyState state : read.states.values()) {
      if (read.isOwnEmptied && state == read.own) continue;
      Optional<KeyState> known = Optional.of(merged).filter(own -> !(own instanceof Nothing));
      merged =
          rules
              .merge()
              .merge(known, state, partition.durable().seen())
              .orElseGet(() -> new Nothing(partition.durable().seen().prefix()));
    }
    return merged;
  }

  /** Whether a member with this state has all that the merged one has. */
  private static boolean isSame(KeyState state, KeyState merged) {
    return switch (state) {
      case Nothing nothing when merged instanceof Siblings siblings ->
          siblings.isDeleted() && nothing.seen().covers(siblings.past());
      case Nothing nothing when merged instanceof KeyState.Fields fields ->
          fields.isDeleted() && nothing.seen().covers(fields.reach());
      case Nothing nothing when merged instanceof Latest latest ->
          latest.isDeleted() && nothing.seen().covers(latest.dot());
      case Siblings _, KeyState.Fields _, Latest _, Nothing _ ->
          merged instanceof Nothing
              || Arrays.equals(KeyStateCodec.outline(state), KeyStateCodec.outline(merged));
    };
  }

  private void repair(Pending read, Writer member) {
    if (member.equals(self)) {
      Change change = new Change(read.request.key(), List.of(), read.merged.orElseThrow());
      mergeHere.accept(change, () -> repaired(read, self));
    } else {
      tell(read, new TreeSet<>(List.of(member.nodeId())));
    }
  }

  private void tell(Pending read, SortedSet<String> some) {
    if (!budget.trySend(StateValues.bytes(read.merged.orElseThrow()))) {
      // A read that only repeats its repair goes on waiting for the first one.
      if (!read.isAnswered && !read.isToldToAll) answer(read, answers.noRoom(read.request));
      return;
    }
    long number = numbers.getAsLong();
    if (!read.isAnswered) repairs.put(number, read);
    Change change = new Change(read.request.key(), List.of(), read.merged.orElseThrow());
    peers.send(some, new Store(number, List.of(change)));
  }

  /** Another member has all of a message. */
  void stored(long number, Writer member) {
    Pending read = repairs.get(number);
    if (read != null) repaired(read, member);
  }

  private void repaired(Pending read, Writer member) {
    read.repaired.add(member);
    if (!read.isAnswered && members.haveAnswered(read.request.level(), read.repaired)) answer(read);
  }

  private void answer(Pending read) {
    KeyState state = read.merged.orElseThrow();
    answer(read, answers.read(read.request, state, partition.durable().timeMicros()));
  }

  private void list(Pending read) {
    SortedMap<String, Optional<KeyState>> copies = new TreeMap<>();
    peers.others().forEach(member -> copies.put(member, Optional.empty()));
    read.states.forEach((member, state) -> copies.put(member.nodeId(), Optional.of(state)));
    answer(read, answers.replicas(read.request, copies));
  }

  private void answer(Pending read, ClientReply reply) {
    read.end();
    budget.answer(read.request.request(), reply);
  }

  /** Asks more members for reads that are late, and answers clients that can wait no longer. */
  void look(long nowNanos) {
    for (long number : List.copyOf(reads.keySet())) {
      Pending read = reads.get(number);
      if (!read.isAnswered) look(number, read, nowNanos);
      if (read.isAnswered) reads.remove(number);
    }
    repairs.values().removeIf(read -> read.isAnswered);
  }

  private void look(long number, Pending read, long nowNanos) {
    boolean isLate = read.request.deadlineNanos() - nowNanos <= 0;
    if (read.isListing && (isLate || nowNanos - read.sinceNanos > LISTING_NANOS)) list(read);
    else if (isLate) answer(read, late(read));
    else if (nowNanos - read.sinceNanos > read.repeatAfterNanos) repeat(number, read, nowNanos);
    else if (nowNanos - read.sinceNanos > PATIENCE_NANOS) hurry(number, read);
  }

  /**
   * A message may be lost, or reach a member that has not opened its replica yet. A question about
   * a large value is not repeated, since members drop those on purpose when they get too many.
   */
  private void repeat(long number, Pending read, long nowNanos) {
    read.repeatAfterNanos = 2 * (nowNanos - read.sinceNanos);
    KeyState known = read.merged.orElseGet(() -> partition.told(read.request.key()));
    if (ValueBudget.isLarge(StateValues.bytes(known))) return;
    SortedSet<String> silent = peers.others();
    silent.removeAll(members.names(read.merged.isEmpty() ? read.states.keySet() : read.repaired));
    if (read.merged.isEmpty()) fetch(number, read, silent);
    else tell(read, silent);
  }

  private ClientReply late(Pending read) {
    List<String> replies = members.names(read.states.keySet());
    return read.write.isPresent()
        ? answers.tooFew(read.request, read.request.level().least(members.count()), replies)
        : answers.readLate(read.request, replies);
  }

  /** Some member does not answer: all others are asked, and told the result. */
  private void hurry(long number, Pending read) {
    if (read.merged.isEmpty()) {
      ask(number, read, peers.others());
      decide(read);
    } else if (!read.isToldToAll) {
      read.isToldToAll = true;
      tell(read, peers.others());
    }
  }

  /** The process of a member has ended: whoever waits for it asks the others. */
  void peerDown(String member) {
    reads.forEach((number, read) -> {
      if (read.merged.isEmpty() && read.asked.contains(member)) ask(number, read, peers.others());
    });
  }

  /** Forgets all reads, and returns the requests that are not answered yet. */
  List<KeyRequest> cancel() {
    List<KeyRequest> open = new ArrayList<>();
    for (Pending read : reads.values()) {
      if (!read.isAnswered) open.add(read.request);
      read.end();
    }
    reads.clear();
    repairs.clear();
    return open;
  }
}
