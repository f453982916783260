package folkmoot.node.simulation;

import folkmoot.node.simulation.machine.ViolationLog;
import folkmoot.node.statemachine.StateMachine;
import folkmoot.protocol.hold.HoldCommand;
import folkmoot.protocol.once.Keeping;
import folkmoot.protocol.once.Keyed;
import folkmoot.protocol.once.Outcome;
import folkmoot.protocol.once.Stamps;
import folkmoot.protocol.once.Turn;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.split.SplitCommand;
import folkmoot.protocol.split.SplitRules;
import folkmoot.protocol.split.SplitStage;
import folkmoot.protocol.store.Growth;
import folkmoot.protocol.store.StoreCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Each command is applied at most once, and whoever asks again is told the same (thesis §6.3):
 * judged by what the state machines say that they did, entry by entry, against a model that never
 * forgets. Every replica says the same of every entry.
 */
final class Applications {
  /** A write of a session. */
  private record Place(long session, long sequence) implements Comparable<Place> {
    @Override
    public int compareTo(Place other) {
      int bySession = Long.compare(session, other.session);
      return bySession != 0 ? bySession : Long.compare(sequence, other.sequence);
    }
  }

  /** The latest entry that was applied with an idempotency key. */
  private record Answered(long index, long untilMillis, Outcome outcome, Keyed by) {}

  private final ViolationLog log;
  private final List<LogEntry> committed;
  private final StateModel model;
  private final List<Outcome> outcomes = new ArrayList<>();
  private final SortedMap<Place, Outcome> byPlace = new TreeMap<>();
  private final SortedMap<Long, StoreCommand.OpenSession> sessions = new TreeMap<>();
  private final SortedMap<String, Answered> byName = new TreeMap<>();
  private final SortedMap<Long, Long> latestBySession = new TreeMap<>();
  private final SortedMap<Long, Long> lowestBySession = new TreeMap<>();

  /** The log times of the entries that were applied with an idempotency key, by their indices. */
  private final TreeMap<Long, Long> keyedEntries = new TreeMap<>();

  /** The indices of those whose keys last their whole lifetime. They push out no other key. */
  private final TreeSet<Long> lasting = new TreeSet<>();

  /** The indices of the others whose keys callers have chosen. */
  private final TreeSet<Long> ofCallers = new TreeSet<>();

  /** The times until which the keys that can be pushed out were to be kept. */
  private final List<Long> keptUntil = new ArrayList<>();

  /** Has the same for the keys of callers, and for the others. */
  private final Map<Boolean, List<Long>> shares = new TreeMap<>();

  private SplitCommand split = SplitCommand.NONE;
  private long nowMillis;
  private long highestStamp;

  /**
   * @param committed the entries that somebody has held to be committed; grows
   * @param model what they make of a state
   */
  Applications(ViolationLog log, List<LogEntry> committed, StateModel model) {
    this.log = log;
    this.committed = committed;
    this.model = model;
  }

  /** Takes over the time and the idempotency keys of a sealed parent, but not its sessions. */
  void inherit(Applications parent, int sealIndex) {
    parent.addUntold(sealIndex);
    outcomes.addAll(parent.outcomes.subList(0, sealIndex));
    byName.putAll(parent.byName);
    keyedEntries.putAll(parent.keyedEntries);
    lasting.addAll(parent.lasting);
    ofCallers.addAll(parent.ofCallers);
    keptUntil.addAll(parent.keptUntil);
    parent.shares.forEach((isOfCaller, share) -> shares.put(isOfCaller, new ArrayList<>(share)));
    nowMillis = parent.nowMillis;
    highestStamp = parent.highestStamp;
  }

  /** What the entry came to, if anybody has applied it. */
  Optional<Outcome> outcome(long index) {
    return index > outcomes.size() ? Optional.empty() : Optional.of(outcomes.get((int) index - 1));
  }

  /** True if the entry was judged on its own: no repetition, and not refused as one. */
  static boolean isOwn(Outcome outcome, long index) {
    return outcome.version() == index && outcome.kind().isOwn();
  }

  private boolean hadEffect(long index) {
    return outcome(index).map(outcome -> isOwn(outcome, index)).orElse(true);
  }

  /** Holds what entries came to against what the rules of the papers make of the log. */
  void judge() {
    for (int at = 0; at < outcomes.size(); at++) {
      Outcome expected = model.outcomeAt(at + 1L);
      log.check(
          expected.equals(outcomes.get(at)),
          "state machine: %s came to %s, and should to %s",
          committed.get(at),
          outcomes.get(at),
          expected);
      if (!log.none()) return;
    }
  }

  void applied(Voter self, List<StateMachine.Result> results) {
    for (StateMachine.Result result : results) {
      int at = (int) result.index() - 1;
      if (at < outcomes.size()) {
        log.check(
            outcomes.get(at).equals(result.outcome()),
            "state machine safety: at %s %s came to %s, elsewhere to %s",
            self,
            committed.get(at),
            result.outcome(),
            outcomes.get(at));
      } else if (at < committed.size()) {
        addUntold(at);
        add(result.outcome());
      }
    }
  }

  private void addUntold(int lastIndex) {
    while (outcomes.size() < lastIndex) add(model.outcomeAt(outcomes.size() + 1L));
  }

  /**
   * Of the next entry. If the only node that had applied it crashed before it told, and the others
   * have it from a snapshot, it is what the model makes of it.
   */
  private void add(Outcome outcome) {
    LogEntry entry = committed.get(outcomes.size());
    outcomes.add(outcome);
    judge(entry, outcome);
  }

  private void judge(LogEntry entry, Outcome outcome) {
    boolean isSealed = split.stage() == SplitStage.SEALED;
    if (!isSealed) nowMillis = Math.max(nowMillis, entry.timeMillis());
    StoreCommand command = History.command(entry).orElse(null);
    if (command instanceof StoreCommand.Split next
        && SplitRules.STANDARD.stages().follows(next.command(), split)) split = next.command();
    if (command instanceof StoreCommand.OpenSession open) {
      sessions.put(entry.index(), open);
      latestBySession.put(entry.index(), nowMillis);
    }
    if (!(command instanceof StoreCommand.Once once)) return;
    boolean repeats = once.turn().isPresent() && judge(once.turn().get(), entry, outcome);
    if (isSealed)
      log.check(
          repeats || outcome.kind() == Outcome.Kind.SPLITTING,
          "split: %s comes to %s behind a seal",
          entry,
          outcome);
    else if (once.keyed().isPresent() && !repeats && !judgeBound(once, entry, outcome))
      judge(once.keyed().get(), entry, outcome);
  }

  /** True if the outcome is that of the session, and not of the command. */
  private boolean judge(Turn turn, LogEntry entry, Outcome outcome) {
    Place place = new Place(turn.session(), turn.sequence());
    Outcome first = byPlace.get(place);
    boolean refused =
        outcome.kind() == Outcome.Kind.NO_SESSION || outcome.kind() == Outcome.Kind.FORGOTTEN;
    boolean expired =
        !sessions.containsKey(turn.session())
            || nowMillis - latestBySession.get(turn.session())
                >= sessions.get(turn.session()).keeping().millis();
    log.check(refused || !expired, "thesis §6.3: %s of no session comes to %s", entry, outcome);
    if (expired) return true;
    log.check(
        outcome.kind() != Outcome.Kind.FORGOTTEN
            || turn.sequence() < lowestBySession.getOrDefault(turn.session(), 0L),
        "thesis §6.3: %s is forgotten, though it is awaited",
        entry);
    if (!refused) {
      latestBySession.put(turn.session(), nowMillis);
      lowestBySession.merge(turn.session(), turn.lowest(), Math::max);
    }
    if (first == null && !refused) {
      if (!outcome.kind().mayBeTriedAgain()) byPlace.put(place, outcome);
      return false;
    }
    log.check(
        first == null || refused || first.equals(outcome),
        "thesis §6.3: %s, asked again, comes to %s, and first to %s",
        entry,
        outcome,
        first);
    return true;
  }

  /** Returns true if the entry was refused at the bound of lasting keys. */
  private boolean judgeBound(StoreCommand.Once once, LogEntry entry, Outcome outcome) {
    Keyed keyed = once.keyed().orElseThrow();
    // A transaction across partitions is admitted with its hold.
    boolean isDecision = Growth.bare(once) instanceof StoreCommand.Holding(HoldCommand.Decide _);
    boolean isFull =
        keyed.lasts()
            && !isDecision
            && byName.values().stream().filter(this::isLasting).count()
                >= keyed.keeping().mostOfCallers();
    boolean isRefused = outcome.kind() == Outcome.Kind.TOO_MANY_KEYS;
    log.check(
        !isRefused || (isFull && !mustBeRemembered(keyed, byName.get(keyed.name().toString()))),
        "keys of callers: %s is refused without a cause",
        entry);
    log.check(
        !isFull || !hadEffect(entry.index()),
        "keys of callers: %s is taken beyond their bound",
        entry);
    return isRefused;
  }

  private boolean isLasting(Answered known) {
    return known.by().lasts() && nowMillis < known.untilMillis();
  }

  /** Under a lasting key, either half of a digest stands for the request. */
  private static boolean asksTheSame(Keyed first, Keyed again) {
    boolean hasBytes = first.request().high() == again.request().high();
    boolean hasContent = first.request().low() == again.request().low();
    return (first.lasts() || again.lasts()) ? (hasBytes || hasContent) : (hasBytes && hasContent);
  }

  private void judge(Keyed keyed, LogEntry entry, Outcome outcome) {
    Answered known = byName.get(keyed.name().toString());
    boolean effect = hadEffect(entry.index());
    if (outcome.kind() == Outcome.Kind.STAMP_TOO_OLD
        || outcome.kind() == Outcome.Kind.STAMP_TOO_NEW) {
      log.check(
          !mustBeRemembered(keyed, known) && mayBeRefused(keyed, known, outcome),
          "stamp: %s comes to %s without a cause",
          entry,
          outcome);
      return;
    }
    // No simulated client gives one key to two calls with stamps.
    log.check(
        !effect
            || known == null
            || keyed.stamp().isEmpty()
            || outcome.kind() == Outcome.Kind.HOLD_REPLY,
        "once: %s has a stamp, and is applied again",
        entry);
    if (outcome.kind() == Outcome.Kind.KEY_FORGOTTEN) {
      log.check(
          mayBeForgotten(keyed, known), "thesis §6.3: the key of %s must be remembered", entry);
      return;
    }
    if (outcome.version() == entry.index()
        && (outcome.kind().mayBeTriedAgain() || outcome.kind() == Outcome.Kind.HOLD_REPLY)) {
      log.check(
          !mustBeRemembered(keyed, known),
          "thesis §6.3: %s comes to %s, which hides its first answer",
          entry,
          outcome);
      return;
    }
    log.check(
        !effect || known == null || !isWithinAge(keyed, keyedEntries.get(known.index())),
        "thesis §6.3: %s is applied again, though it says when it was first sent",
        entry);
    if (known == null) {
      log.check(effect, "thesis §6.3: the first %s comes to %s", entry, outcome);
    } else if (nowMillis >= known.untilMillis()) {
      log.check(effect, "thesis §6.3: %s, past its time, comes to %s", entry, outcome);
    } else if (!effect) {
      Outcome expected =
          asksTheSame(known.by(), keyed)
              ? known
                  .outcome()
                  .repeating(new Outcome.First(known.by().copies(), known.by().leader()))
              : Outcome.refused(Outcome.Kind.KEY_REUSED, entry.index());
      log.check(
          expected.equals(outcome),
          "thesis §6.3: %s comes to %s, and should to %s",
          entry,
          outcome,
          expected);
    } else {
      int since = keysSince(known);
      log.check(
          !isLasting(known) && since >= keyed.keeping().most(),
          "thesis §6.3: %s is applied again, within its time and with %s keys since",
          entry,
          since);
    }
    if (!effect) return;
    highestStamp = Math.max(highestStamp, keyed.stamp().orElse(0L));
    log.check(
        Stamps.millis(highestStamp) <= nowMillis,
        "stamp: %s is applied with a stamp from the future, which will keep other calls out",
        entry);
    keyedEntries.put(entry.index(), nowMillis);
    if (keyed.lasts()) {
      lasting.add(entry.index());
    } else {
      keptUntil.add(nowMillis + keyed.keeping().millis());
      shares.computeIfAbsent(keyed.isOfCaller(), _ -> new ArrayList<>()).add(keptUntil.getLast());
      if (keyed.isOfCaller()) ofCallers.add(entry.index());
    }
    byName.put(
        keyed.name().toString(),
        new Answered(entry.index(), nowMillis + keyed.keeping().millis(), outcome, keyed));
  }

  private boolean mayBeRefused(Keyed keyed, Answered known, Outcome refusal) {
    long stamp = keyed.stamp().orElseThrow();
    return refusal.kind() == Outcome.Kind.STAMP_TOO_NEW
        ? Stamps.millis(stamp) > nowMillis
        : stamp <= highestStamp || mayBeForgotten(keyed, known);
  }

  /** Only keys of its own kind may push a key out. */
  private int keysSince(Answered known) {
    int byCallers = ofCallers.tailSet(known.index(), false).size();
    return known.by().isOfCaller()
        ? byCallers
        : keyedEntries.tailMap(known.index(), false).size()
            - byCallers
            - lasting.tailSet(known.index(), false).size();
  }

  private boolean isWithinAge(Keyed keyed, long millis) {
    return keyed.ageMillis().filter(age -> nowMillis - millis <= age).isPresent();
  }

  private boolean mustBeRemembered(Keyed keyed, Answered known) {
    return known != null
        && nowMillis < known.untilMillis()
        && (known.by().lasts() || keysSince(known) < keyed.keeping().most());
  }

  /**
   * A key goes at the end of its time, or when a full table of newer ones has come. One that is
   * kept longer, since its leader doubted the time of the log, is younger by as much. If that is
   * the oldest key of a full share, so are all that came after it.
   */
  private boolean mayBeForgotten(Keyed keyed, Answered known) {
    Keeping keeping = keyed.keeping();
    if (mustBeRemembered(keyed, known)) return false;
    return keyed.ageMillis().filter(age -> age >= keeping.millis()).isPresent()
        || keptUntil.stream().filter(until -> isWithinAge(keyed, until - keeping.millis())).count()
            >= keeping.most()
        || shares.values().stream()
            .filter(share -> share.size() >= keeping.most())
            .map(share -> share.get(share.size() - keeping.most()))
            .anyMatch(until -> isWithinAge(keyed, until - keeping.millis()));
  }
}
