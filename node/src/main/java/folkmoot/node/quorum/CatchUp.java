package folkmoot.node.quorum;

import folkmoot.node.store.CatchUpPlaces;
import folkmoot.node.store.DiskBudget;
import folkmoot.protocol.monitor.LagClock;
import folkmoot.protocol.monitor.ReplicaReport;
import folkmoot.protocol.quorum.Change;
import folkmoot.protocol.quorum.Dot;
import folkmoot.protocol.quorum.QuorumMessage.FetchKeys;
import folkmoot.protocol.quorum.QuorumMessage.FetchWrites;
import folkmoot.protocol.quorum.QuorumMessage.Have;
import folkmoot.protocol.quorum.QuorumMessage.Keys;
import folkmoot.protocol.quorum.QuorumMessage.Writes;
import folkmoot.protocol.quorum.QuorumRules;
import folkmoot.protocol.quorum.SeenWrites;
import folkmoot.protocol.quorum.Writer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Fetches from other members what this one lacks, a part at a time. There are no stored hints: what
 * a member lacks is the difference of two sets of writes.
 *
 * <p>A member that was away asks for single writes. One with an empty disk, and one that nobody can
 * tell the keys of its missing writes, compares all keys.
 */
final class CatchUp {
  private static final long PATIENCE_NANOS = Duration.ofSeconds(5).toNanos();

  /** A member that is heard is asked so often for one part, since its link may only be slow. */
  private static final int MOST_REPEATS = 24;

  /** Fetches writes or keys from one other member, a part at a time. */
  private static final class Transfer {
    private final String member;
    private final boolean isOfKeys;

    /** The writes that the other member had seen when the transfer began. */
    private SeenWrites target;

    private Optional<String> after = Optional.empty();
    private long number;
    private long untilNanos;
    private int repeats;

    /** A report of the member has come since it was last asked. */
    private boolean hasReported;

    /** So many parts of all partitions had come from the member when it was last asked. */
    private long partsWhenAsked;

    /** It keeps its position, and goes on when the disk has room. */
    private boolean isPaused;

    Transfer(String member, boolean isOfKeys, SeenWrites target) {
      this.member = member;
      this.isOfKeys = isOfKeys;
      this.target = target;
    }
  }

  private final Partition partition;
  private final QuorumRules rules;
  private final Peers peers;
  private final Members members;
  private final LongSupplier numbers;
  private final Consumer<List<Change>> merge;
  private final Consumer<Runnable> whenDurable;
  private final LongSupplier nanos;
  private final LagClock lagClock = new LagClock();
  private final CatchUpPlaces.Place place;
  private final DiskBudget.Room room;
  private final int partBytes;

  /** The latest report of each other member. */
  private final SortedMap<String, Have> latest = new TreeMap<>();

  /** Their writes at the last look. If one is still missing here, its message was lost. */
  private SortedMap<String, SeenWrites> before = new TreeMap<>();

  /** Members that no longer know the keys of some of the missing writes. */
  private final SortedSet<String> unable = new TreeSet<>();

  /** Members that have not answered a fetch, and have not reported since. */
  private final SortedSet<String> silent = new TreeSet<>();

  private Optional<Transfer> transfer = Optional.empty();

  /** The transfer that the last look has chosen, while it waits for its place. */
  private Optional<Transfer> waiting = Optional.empty();

  /**
   * @param numbers gives a number to each message that is answered
   * @param merge takes over writes that other members had, and counts them
   * @param whenDurable runs something once all changes until now are durable
   * @param nanos a clock that never goes back
   * @param partBytes most bytes of states in one answer; the last state may be larger
   */
  CatchUp(
      Partition partition,
      QuorumRules rules,
      Peers peers,
      Members members,
      LongSupplier numbers,
      Consumer<List<Change>> merge,
      Consumer<Runnable> whenDurable,
      LongSupplier nanos,
      CatchUpPlaces.Place place,
      DiskBudget.Room room,
      int partBytes) {
    this.partition = partition;
    this.rules = rules;
    this.peers = peers;
    this.members = members;
    this.numbers = numbers;
    this.merge = merge;
    this.whenDurable = whenDurable;
    this.nanos = nanos;
    this.place = place;
    this.room = room;
    this.partBytes = partBytes;
  }

  void heard(Have have) {
    latest.put(have.report().writer().nodeId(), have);
    silent.remove(have.report().writer().nodeId());
    transfer
        .filter(under -> under.member.equals(have.report().writer().nodeId()))
        .ifPresent(under -> under.hasReported = true);
  }

  /** The roster has changed, or the replica stops. */
  void forget() {
    latest.clear();
    before.clear();
    unable.clear();
    waiting = Optional.empty();
    end();
  }

  private void end() {
    transfer = Optional.empty();
    place.release();
    room.close();
  }

  /**
   * How many writes each member lacks of those that all have reported together.
   *
   * @return by node id; empty for a member that has reported nothing
   */
  SortedMap<String, Optional<Long>> behind() {
    SortedMap<String, SeenWrites> seen = new TreeMap<>();
    seen.put(partition.durable().writer().nodeId(), partition.durable().seen());
    latest.forEach((member, have) -> seen.put(member, have.report().seen()));
    SeenWrites all = SeenWrites.NONE;
    for (SeenWrites each : seen.values()) all = all.with(each);
    SortedMap<String, Optional<Long>> behind = new TreeMap<>();
    for (String member : partition.durable().roster().members().keySet()) {
      SeenWrites together = all;
      behind.put(
          member, Optional.ofNullable(seen.get(member)).map(own -> together.minus(own).count()));
    }
    return behind;
  }

  /**
   * Tells how many writes of this copy the others lack, and for how long.
   *
   * @param delay how old the word of another member may be while all is well
   */
  List<ReplicaReport.Peer> lags(Duration delay) {
    SeenWrites own = partition.durable().seen();
    SortedMap<String, Long> shared = new TreeMap<>();
    latest.forEach((member, have) ->
        shared.put(member, own.count() - own.minus(have.report().seen()).count()));
    return lagClock.peers(own.count(), shared, delay, nanos.getAsLong());
  }

  /** Begins to fetch what is missing, if anything is. */
  void look() {
    if (transfer.filter(under -> under.isPaused).isPresent()) {
      ask(transfer.get());
      return;
    }
    long nowNanos = nanos.getAsLong();
    if (transfer.filter(under -> under.untilNanos - nowNanos > 0).isPresent()) return;
    if (transfer.filter(this::mayBeOnlyLate).isPresent()) {
      transfer.get().repeats++;
      ask(transfer.get());
      return;
    }
    transfer.ifPresent(late -> silent.add(late.member));
    // The partitions in line must not wait for a silent member one after the other.
    waiting
        .filter(next -> !members.reachable().contains(next.member))
        .ifPresent(next -> silent.add(next.member));
    waiting = comparison().or(this::missing);
    if (transfer.isPresent() || waiting.isEmpty()) end();
    before = new TreeMap<>();
    latest.forEach((member, have) -> before.put(member, have.report().seen()));
    resume();
  }

  /** Begins the waiting transfer if the node has a place for it. */
  void resume() {
    if (waiting.filter(next -> place.take(next.member)).isEmpty()) return;
    transfer = waiting;
    waiting = Optional.empty();
    transfer.ifPresent(this::fetch);
  }

  private boolean mayBeOnlyLate(Transfer late) {
    // A report that has waited behind the part of another partition may be older than the question.
    boolean isLinkBusy = place.partsFrom(late.member) > late.partsWhenAsked;
    return rules.patience().mayBeOnlyLate(late.repeats, late.hasReported && !isLinkBusy)
        && late.repeats < MOST_REPEATS
        && members.reachable().contains(late.member);
  }

  private Optional<Transfer> missing() {
    SeenWrites seen = partition.now().seen();
    List<String> ahead = new ArrayList<>();
    before.forEach((member, theirs) -> {
      if (!silent.contains(member) && !theirs.minus(seen).isEmpty()) ahead.add(member);
    });
    if (ahead.isEmpty()) {
      unable.clear();
      return Optional.empty();
    }
    return ahead.stream()
        .filter(member -> !unable.contains(member))
        .findFirst()
        .or(() -> Optional.of(ahead.get(0)))
        .map(member -> new Transfer(member, unable.contains(member), before.get(member)));
  }

  /** Finds a member for the copy on a new disk. Members whose own data are complete come first. */
  private Optional<Transfer> comparison() {
    Progress now = partition.now();
    if (now.isComplete() || now.isNewcomer()) return Optional.empty();
    return latest.entrySet().stream()
        .filter(each -> now.roster().settled().contains(each.getKey()))
        .filter(each -> !now.compared().contains(each.getKey()) && !silent.contains(each.getKey()))
        .min(Comparator.comparing(each -> !each.getValue().isComplete()))
        .map(each -> new Transfer(each.getKey(), true, SeenWrites.NONE));
  }

  private void fetch(Transfer next) {
    next.number = numbers.getAsLong();
    next.repeats = 0;
    ask(next);
  }

  /** A repeated question keeps its number, so the answer to either of them counts. */
  private void ask(Transfer next) {
    boolean isNewCopy = partition.now().isNewcomer() || !partition.now().isComplete();
    boolean hasRoom = !isNewCopy || room.claim(partBytes, DiskBudget.Purpose.NEW_COPY);
    if (!hasRoom) place.release();
    next.isPaused = !hasRoom || !place.take(next.member);
    if (next.isPaused) return;
    next.hasReported = false;
    next.partsWhenAsked = place.partsFrom(next.member);
    next.untilNanos = nanos.getAsLong() + PATIENCE_NANOS;
    peers.send(
        next.member,
        next.isOfKeys
            ? new FetchKeys(next.number, next.after)
            : new FetchWrites(next.number, partition.now().seen()));
  }

  // ---- answers

  private Optional<Transfer> transfer(String member, long number) {
    return transfer.filter(under -> under.member.equals(member) && under.number == number);
  }

  /** An answer has found no room in the heap. The transfer keeps its position, and asks again. */
  void dropped() {
    transfer.ifPresent(under -> under.repeats = 0);
  }

  void told(Writer member, Writes writes) {
    place.onPart(member.nodeId());
    Optional<Transfer> under = transfer(member.nodeId(), writes.number());
    if (under.isEmpty()) return;
    Transfer current = under.get();
    merge.accept(writes.changes());
    List<Dot> told = new ArrayList<>();
    writes.changes().forEach(change -> told.addAll(change.dots()));
    partition.claim(rules.claim().claim(SeenWrites.NONE.with(told), current.target, false));
    if (writes.isUnable() && partition.now().isNewcomer()) {
      // The others have forgotten the keys of old writes, too.
      transfer = Optional.of(new Transfer(current.member, true, SeenWrites.NONE));
      continueOrEnd(transfer.get(), true);
      return;
    }
    if (writes.isUnable()) unable.add(member.nodeId());
    boolean goesOn =
        !writes.changes().isEmpty() && !current.target.minus(partition.now().seen()).isEmpty();
    continueOrEnd(current, goesOn);
  }

  void told(Writer member, Keys keys) {
    place.onPart(member.nodeId());
    Optional<Transfer> under = transfer(member.nodeId(), keys.number());
    if (under.isEmpty()) return;
    Transfer current = under.get();
    if (current.after.isEmpty()) current.target = keys.seen();
    partition.merge(
        current.after, new PartitionReader.Page(keys.changes(), keys.through()), keys.seen());
    for (Change change : keys.changes())
      room.onReceived(change.key().length() + StateValues.bytes(change.state()));
    partition.pass(keys.timeMicros());
    boolean isLast = keys.through().isEmpty();
    partition.claim(rules.claim().claim(SeenWrites.NONE, current.target, isLast));
    if (isLast) {
      if (!partition.durable().isNewcomer()) partition.compared(member.nodeId());
      unable.clear();
    }
    current.after = keys.through();
    continueOrEnd(current, !isLast);
  }

  /** The next part is fetched when this one is on the disk: others wait for that disk, too. */
  private void continueOrEnd(Transfer current, boolean goesOn) {
    if (!goesOn) {
      end();
      return;
    }
    current.untilNanos = nanos.getAsLong() + PATIENCE_NANOS;
    // A second answer must not count for the next part, which is not asked for before the disk.
    current.number = numbers.getAsLong();
    current.repeats = MOST_REPEATS;
    whenDurable.accept(() -> {
      if (transfer.equals(Optional.of(current))) fetch(current);
    });
  }

  // ---- questions

  void asked(Writer member, FetchWrites fetch) {
    PartitionReader.Lacking lacking =
        partition.reader().lacking(partition.durable().seen(), fetch.seen(), partBytes);
    peers.answerOnce(
        member.nodeId(),
        fetch.number(),
        new Writes(fetch.number(), lacking.changes(), lacking.isUnable()));
  }

  void asked(Writer member, FetchKeys fetch) {
    Progress durable = partition.durable();
    // Until then this copy may still confirm writes that count the lost disk of that member.
    if (!durable.roster().has(member)) return;
    PartitionReader.Page page = partition.reader().page(fetch.after(), partBytes);
    peers.answerOnce(
        member.nodeId(),
        fetch.number(),
        new Keys(
            fetch.number(), page.changes(), page.through(), durable.seen(), durable.timeMicros()));
  }
}
