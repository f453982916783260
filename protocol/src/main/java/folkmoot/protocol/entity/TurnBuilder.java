package folkmoot.protocol.entity;

import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.data.TimeWindow;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.stream.StreamEvent;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/** Joins the effects of commands of one entity in one transaction, as long as they fit. */
public final class TurnBuilder {
  /** What a step or a comparison takes beside its key and its value, at most. */
  private static final int OVERHEAD_BYTES = 24;

  /** What the value of an index takes in the record and as an entry, at most. */
  private static final int INDEX_BYTES = 850;

  /** What a step or a comparison for a {@link RequestCount} takes, at most. */
  private static final int COUNT_BYTES = 80;

  /** Is kept free for the keys that every turn names. */
  static final int SPARE_BYTES = 8 * (EntityLimits.ID_BYTES + OVERHEAD_BYTES);

  private final TurnRule rule;
  private final IndexRule indexRule;
  private final NonceRule nonceRule;
  private final Turn.Basis basis;
  private final EntityId entity;
  private final StoredEntity before;
  private final Function<EntityId, String> streamTo;
  private final List<Comparison> comparisons = new ArrayList<>();
  private final List<Step> steps = new ArrayList<>();
  private final List<Step> otherwise = new ArrayList<>();
  private final SortedMap<String, List<byte[]>> appends = new TreeMap<>();
  private final List<Turn.Taken> taken = new ArrayList<>();
  private final Set<String> changedTimers = new TreeSet<>();
  private StoredEntity present;
  private Optional<TimeWindow> window = Optional.empty();
  private int bytes;
  private int events;
  private boolean hasStoredCommand;
  private Optional<RequestCount> requests = Optional.empty();
  private Predicate<Asked> isCounted = _ -> false;
  private boolean hasCounted;

  /**
   * Begins a turn. {@code streamTo} gives the inbox or the outbox for the messages to an entity.
   */
  public TurnBuilder(EntityRules rules, Turn.Basis basis, Function<EntityId, String> streamTo) {
    this.rule = rules.turn();
    this.indexRule = rules.index();
    this.nonceRule = rules.nonce();
    this.basis = basis;
    this.entity = basis.entity();
    this.before = basis.record();
    this.present = before;
    this.streamTo = streamTo;
    comparisons.add(EntityKeys.notPaused());
    comparisons.addAll(rule.requiresRecord(entity, basis.version()));
    comparisons.addAll(indexRule.requiresList(entity.type(), basis.listVersion()));
    bytes = before.indexValues().size() * INDEX_BYTES;
  }

  /** Makes it count the chosen commands of clients that make a request. */
  public void countFrom(RequestCount stored, Predicate<Asked> chosen) {
    isCounted = chosen;
    requests = Optional.of(stored);
    bytes += 2 * COUNT_BYTES;
  }

  /** Returns the count before a command, if that is one of those which are counted. */
  public Optional<RequestCount> countBefore(Input input) {
    return requests.filter(_ -> input instanceof Asked asked && isCounted.test(asked));
  }

  /** Returns the record after the commands so far. */
  public StoredEntity present() {
    return present;
  }

  public boolean isEmpty() {
    return taken.isEmpty();
  }

  /**
   * Comparisons see only the state before the turn, so a timer that it has changed must wait for
   * the next one. So must a change that names a version.
   */
  public boolean mayTake(Input input) {
    if (Repairs.isChange(input.message().command())) return isEmpty();
    return !(input instanceof Due due && due.timer().filter(changedTimers::contains).isPresent());
  }

  /** Adds a command. Returns false, and changes nothing, if there is no room for it. */
  public boolean add(Input input, Effects effects) {
    List<Step> onConflict = input instanceof Asked asked ? rule.onConflict(asked) : List.of();
    int conditionBytes = size(input.key()) + size(onConflict);
    boolean fits =
        add(
            input,
            effects,
            consumption(input, effects),
            EntityLimits.TURN_BYTES - SPARE_BYTES - conditionBytes,
            EntityLimits.APPENDS);
    if (!fits) return false;
    bytes += conditionBytes;
    otherwise.addAll(onConflict);
    comparisons.addAll(rule.requires(input));
    if (input instanceof Due && !hasStoredCommand) comparisons.addAll(rule.requiresNoPause());
    hasStoredCommand |= input instanceof Due;
    if (effects.hasRequests() && countBefore(input).isPresent()) {
      requests = requests.map(RequestCount::next);
      hasCounted = true;
    }
    if (input instanceof Asked asked) window = TimeWindow.both(window, rule.window(asked));
    return true;
  }

  /** Adds a command whose bundle has the receipt, if the turn grows by no more than this. */
  boolean addOfBundle(Asked input, Effects effects, int moreBytes, int moreEvents) {
    return add(
        input, effects, List.of(), size() + moreBytes - recordKeyBytes(), events + moreEvents);
  }

  /** Returns at least as many bytes as the turn adds to a joint one. */
  int size() {
    return isEmpty() ? 0 : bytes + recordBytes(present) + recordKeyBytes();
  }

  private int recordKeyBytes() {
    return 2 * (OVERHEAD_BYTES + 3 * (entity.type().length() + entity.id().length() + 1));
  }

  public Turn.Basis basis() {
    return basis;
  }

  int events() {
    return events;
  }

  private boolean add(
      Input input, Effects effects, List<Step> consumption, int maxBytes, int maxEvents) {
    List<Step> own = new ArrayList<>(consumption);
    List<String> timers = timerSteps(effects, own);
    List<Step.Append> appended = appends(input, effects);
    int more = size(own) + size(appended);
    if (bytes + more + recordBytes(effects.next()) > maxBytes
        || events + appended.size() > maxEvents) return false;

    bytes += more;
    events += appended.size();
    steps.addAll(own);
    for (Step.Append append : appended)
      appends.computeIfAbsent(append.key(), first -> new ArrayList<>()).addAll(append.events());
    changedTimers.addAll(timers);
    taken.add(new Turn.Taken(input, effects));
    present = effects.next();
    return true;
  }

  private List<Step> consumption(Input input, Effects effects) {
    if (!(input instanceof Asked asked)) return ((Due) input).deletion();
    if (!rule.keepsReceipt(effects.status())) return List.of();
    Receipt receipt =
        new Receipt(asked.request(), effects.status(), effects.json(), asked.sorted());
    return List.of(new Step.PutFor(asked.key(), receipt.encode(), asked.rememberMillis()));
  }

  /** Adds the steps for the timers that end or begin, and returns their names. */
  private List<String> timerSteps(Effects effects, List<Step> into) {
    List<String> names = new ArrayList<>(effects.scheduled().keySet());
    present
        .timers()
        .forEach((name, dueMillis) -> {
          if (dueMillis.equals(effects.next().timers().get(name))) return;
          into.add(new Step.Delete(EntityKeys.timer(entity, name, dueMillis)));
          names.add(name);
        });
    effects
        .scheduled()
        .forEach((name, command) ->
            into.add(
                new Step.Put(
                    EntityKeys.timer(entity, name, effects.next().timers().get(name)),
                    command.encode())));
    return names;
  }

  private List<Step.Append> appends(Input input, Effects effects) {
    List<Step.Append> appended = new ArrayList<>();
    for (Message message : rule.messages(effects))
      appended.add(append(streamTo.apply(message.to()), message.encode()));
    for (Call call : effects.calls())
      appended.add(append(EntityKeys.calls(entity.type()), call.encode()));
    for (StoredEvent event : effects.events())
      appended.add(append(EventKeys.stream(entity), event.encode()));
    if (input instanceof Due && effects.status() == Receipt.FAILED)
      appended.add(
          append(EntityKeys.PARKED, new Parked(input.message(), effects.error()).encode()));
    return appended;
  }

  /** Returns the step that adds one message, call or parked command to its stream. */
  public static Step.Append append(String stream, byte[] data) {
    return new Step.Append(stream, List.of(StreamEvent.proposed("", data)));
  }

  private static int recordBytes(StoredEntity stored) {
    return stored.state().length
        + (isGone(stored) ? COUNT_BYTES : 0)
        + (stored.life() == Life.NONE ? 0 : OVERHEAD_BYTES)
        + (stored.timers().size()
                + stored.parkedTimers().size()
                + stored.activities().size()
                + (stored.isErased() ? 2 : 0))
            * (EntityLimits.ID_BYTES + OVERHEAD_BYTES)
        + stored.indexValues().size() * INDEX_BYTES;
  }

  private static boolean isGone(StoredEntity stored) {
    return stored.isEmpty() || stored.isErased();
  }

  static int size(String key) {
    return key.getBytes(StandardCharsets.UTF_8).length + OVERHEAD_BYTES;
  }

  static int size(List<? extends Step> some) {
    int size = 0;
    for (Step step : some) {
      size += size(step.key());
      switch (step) {
        case Step.Put put -> size += put.value().length;
        case Step.PutFor put -> size += put.value().length;
        case Step.Append append -> {
          for (byte[] event : append.events()) size += event.length;
        }
        case Step.Delete _, Step.Get _, Step.Extend _, Step.Increment _, Step.Marker _ -> {}
      }
    }
    return size;
  }

  /** Ends the turn. If it changes the record, that is its first step. */
  public Turn build() {
    List<Step> all = new ArrayList<>();
    String key = EntityKeys.record(entity);
    if (!present.isSameAs(before))
      all.add(present.isEmpty() ? new Step.Delete(key) : new Step.Put(key, present.encode()));
    all.addAll(indexRule.entries(entity, before, present));
    all.addAll(steps);
    if (present.isErased() && !before.isErased())
      all.add(new Step.Put(EventKeys.erasure(entity, 0), Counters.encode(0)));
    List<Comparison> conditions = new ArrayList<>(comparisons);
    if (hasCounted) {
      conditions.add(requests.orElseThrow().isUnchanged());
      all.add(requests.orElseThrow().write());
    }
    // This step stores nothing if there is no count, so it needs no newer format.
    boolean erases = present.isErased() && !before.isErased();
    if (isGone(present) && (hasCounted || erases || !isGone(before)))
      all.add(nonceRule.afterDeletion(entity, present.isErased()));
    appends.forEach((stream, some) -> all.add(new Step.Append(stream, some)));
    return new Turn(
        entity,
        before,
        present,
        List.copyOf(taken),
        new Transaction(conditions, all, otherwise, 0, window),
        !all.stream().allMatch(Step.PutFor.class::isInstance));
  }
}
