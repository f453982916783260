package folkmoot.protocol.quorum;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.protocol.quorum.KeyState.Latest;
import folkmoot.protocol.quorum.KeyState.Nothing;
import folkmoot.protocol.quorum.KeyState.Siblings;
import folkmoot.protocol.quorum.QuorumModel.Have;
import folkmoot.protocol.quorum.QuorumModel.Meant;
import folkmoot.protocol.quorum.QuorumModel.Message;
import folkmoot.protocol.quorum.QuorumModel.Mistake;
import folkmoot.protocol.quorum.QuorumModel.Read;
import folkmoot.protocol.quorum.QuorumModel.Store;
import folkmoot.protocol.quorum.QuorumModel.Whole;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** A member of the partition of a {@link QuorumModel}. */
final class ModelMember {

  final Writer writer;
  private final QuorumModel model;
  private final int node;
  private final Map<String, KeyState> states = new HashMap<>();
  private final Map<String, Set<Dot>> known = new HashMap<>();

  /** The keys of the latest writes; what is older is told with all keys. */
  private final LinkedHashMap<Dot, String> recent = new LinkedHashMap<>();

  private final Set<String> comparedWith = new HashSet<>();
  private SeenWrites seen = SeenWrites.NONE;
  private Reports reports;
  private long count;
  private long time;
  private long durableTime;
  long skew;
  int mostRecent = 50;

  /** False while the member may lack what its lost store had. */
  private boolean serves;

  ModelMember(QuorumModel model, int node, Writer writer, boolean serves) {
    this.model = model;
    this.node = node;
    this.writer = writer;
    this.serves = serves;
    forgetReports();
  }

  boolean serves() {
    return serves;
  }

  Optional<KeyState> state(String key) {
    return Optional.ofNullable(states.get(key));
  }

  Set<Dot> known(String key) {
    return known.computeIfAbsent(key, first -> new HashSet<>());
  }

  /** The writes whose values a reader gets. */
  Set<Dot> shown(String key) {
    KeyState state = states.get(key);
    if (state == null || state.isDeleted()) return Set.of();
    return state instanceof Siblings siblings
        ? new TreeSet<>(siblings.versions().keySet())
        : Set.of(((Latest) state).dot());
  }

  // ---- clients

  Read read(String key) {
    KeyState state = states.get(key);
    VersionVector past =
        state instanceof Siblings siblings
            ? siblings.past()
            : state == null ? seen.prefix() : VersionVector.EMPTY;
    return new Read(new ReadContext(past, time), Set.copyOf(known(key)));
  }

  /**
   * @param read empty for a client that sends no context
   */
  void write(String key, boolean deletes, Optional<Read> read) {
    Optional<ReadContext> context = read.map(Read::context);
    tick(context.map(ReadContext::timeMicros).orElse(0L));
    Dot dot = new Dot(writer, ++count);
    Optional<byte[]> value =
        deletes ? Optional.empty() : Optional.of(dot.toString().getBytes(UTF_8));
    Latest meant =
        new Latest(time, dot, Optional.empty(), value.map(bytes -> new Version(time, bytes)));
    Set<Dot> replaced = read.map(Read::known).orElseGet(() -> Set.copyOf(known(key)));
    Meant before = model.writes.put(dot, new Meant(meant, replaced));
    QuorumModel.check(before == null, "%s names two writes", dot);

    KeyState next =
        model
            .rules
            .write()
            .apply(model.policy, state(key), seen, new Write(dot, time, value, context));
    states.put(key, next);
    note(List.of(dot), key);
    known(key).add(dot);
    known(key).addAll(replaced);
    for (int other = 0; other < QuorumModel.MEMBERS; other++) {
      if (other != node) tell(other, key, List.of(dot));
    }
  }

  private void tick(long context) {
    time = model.rules.time().next(model.wall + skew, time, context);
  }

  private void note(List<Dot> dots, String key) {
    seen = seen.with(dots);
    dots.forEach(dot -> recent.put(dot, key));
    while (recent.size() > mostRecent) recent.remove(recent.keySet().iterator().next());
  }

  private void tell(int to, String key, List<Dot> dots) {
    KeyState state = state(key).orElseGet(() -> new Nothing(seen.prefix()));
    model.send(writer, to, new Store(key, state, dots, Set.copyOf(known(key))));
  }

  // ---- other members

  void receive(Writer from, Message message) {
    if (!model.rules.epoch().isHeard(from, model.roster())) return;
    if (message instanceof Store store) {
      merge(store.key(), store.state(), store.dots(), store.known());
    } else if (message instanceof Have have) {
      learn(have.report());
      help(have.report());
    } else {
      compare(from, (Whole) message);
    }
  }

  private void merge(String key, KeyState other, List<Dot> dots, Set<Dot> knownThere) {
    Optional<KeyState> merged = model.rules.merge().merge(state(key), other, seen);
    merged.ifPresentOrElse(state -> states.put(key, state), () -> states.remove(key));
    List<Dot> told = new ArrayList<>(dots);
    if (other instanceof Siblings siblings) told.addAll(siblings.versions().keySet());
    if (other instanceof Latest latest) told.add(latest.dot());
    for (Dot dot : told) time = Math.max(time, model.writes.get(dot).write().timeMicros());
    note(told, key);
    known(key).addAll(knownThere);
  }

  /** Says where this member is. */
  void report() {
    Report report = reportNow();
    learn(report);
    for (int other = 0; other < QuorumModel.MEMBERS; other++) {
      if (other != node) model.send(writer, other, new Have(report));
    }
  }

  Report reportNow() {
    tick(0);
    if (model.mistake != Mistake.FORGETS_TIME) durableTime = time;
    return new Report(writer, count, time, seen, model.epoch);
  }

  void learn(Report report) {
    reports = reports.with(report);
  }

  void forgetReports() {
    reports = Reports.of(model.roster());
  }

  /** Tells another member what it lacks. */
  private void help(Report report) {
    Map<String, List<Dot>> lacking = new TreeMap<>();
    List<Dot> old = new ArrayList<>();
    seen.minus(report.seen())
        .forEach((by, number) -> {
          Dot dot = new Dot(by, number);
          String key = recent.get(dot);
          if (key == null) old.add(dot);
          else lacking.computeIfAbsent(key, first -> new ArrayList<>()).add(dot);
        });
    int other = Integer.parseInt(report.writer().nodeId().substring("node-".length()));
    if (old.isEmpty()) {
      lacking.forEach((key, dots) -> tell(other, key, dots));
      return;
    }
    Map<String, KeyState> all = new HashMap<>(states);
    if (model.mistake == Mistake.COMPARES_WITHOUT_DELETED)
      all.values().removeIf(KeyState::isDeleted);
    Map<String, Set<Dot>> knownHere = new HashMap<>();
    model.keys.forEach(key -> knownHere.put(key, Set.copyOf(known(key))));
    model.send(writer, other, new Whole(seen, all, knownHere));
  }

  private void compare(Writer from, Whole whole) {
    for (String key : model.keys) {
      KeyState other = whole.states().get(key);
      if (other == null) other = new Nothing(whole.seen().prefix());
      merge(key, other, List.of(), whole.known().get(key));
    }
    // Last: what was seen and is not there counts as replaced.
    seen = seen.with(whole.seen());
    comparedWith.add(from.nodeId());
    if (comparedWith.size() == QuorumModel.MEMBERS - 1) serves = true;
  }

  void collect() {
    states
        .values()
        .removeIf(state -> state.isDeleted() && model.rules.collect().mayGo(state, reports));
  }

  /** Only what was durable is known. */
  void restart() {
    long latest = durableTime;
    for (Map.Entry<Dot, Meant> write : model.writes.entrySet())
      if (seen.has(write.getKey()))
        latest = Math.max(latest, write.getValue().write().timeMicros());
    time = latest;
    recent.clear();
    forgetReports();
  }

  // ---- what must be true

  /** No member shows what was replaced by a write that it knows of. */
  void check() {
    for (String key : states.keySet()) {
      for (Dot shown : shown(key)) {
        Latest version = model.writes.get(shown).write();
        for (Dot dot : known(key)) {
          Meant other = model.writes.get(dot);
          boolean isReplaced =
              model.policy == ConflictPolicy.SIBLINGS
                  ? other.replaced().contains(shown)
                  : other.write().compareTo(version) > 0;
          QuorumModel.check(!isReplaced, "%s shows %s, which %s replaced", this, shown, dot);
        }
      }
    }
  }

  @Override
  public String toString() {
    return writer.toString();
  }
}
