package folkmoot.node.entity;

import folkmoot.entity.Activity;
import folkmoot.entity.Answer;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityType;
import folkmoot.entity.json.SealedTypes;
import folkmoot.entity.json.SortedJson;
import folkmoot.entity.json.TypeJson;
import folkmoot.gateway.outgoing.PathRule;
import folkmoot.protocol.TextRule;
import folkmoot.protocol.entity.Attachment;
import folkmoot.protocol.entity.Call;
import folkmoot.protocol.entity.CodeVersion;
import folkmoot.protocol.entity.Effects;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.EntityLimits;
import folkmoot.protocol.entity.Life;
import folkmoot.protocol.entity.Message;
import folkmoot.protocol.entity.Receipt;
import folkmoot.protocol.entity.Remark;
import folkmoot.protocol.entity.StoredEntity;
import folkmoot.protocol.entity.StoredEvent;
import folkmoot.workflow.run.Request;
import folkmoot.workflow.run.RunHost;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** Collects what a handler asks for during one command, and checks the limits. */
final class CommandContext<C> implements EntityContext<C>, RunHost, RunHost.Site {
  private static final Duration LONGEST_DELAY = Duration.ofDays(36_500);

  private final EntityType<C, ?, ?> type;
  private final EntityCode.Invocation invocation;
  private final Requests<C> requests;
  private final RandomGenerator random;
  private final SortedMap<String, Long> timers;
  private final SortedMap<String, Message> scheduled = new TreeMap<>();
  private final List<Message> sent = new ArrayList<>();
  private final List<Call> calls = new ArrayList<>();
  private final SortedMap<String, Long> parkedTimers;
  private final SortedMap<String, StoredEntity.Answers> activities;
  private final List<StoredEvent> events = new ArrayList<>();
  private final List<Remark> remarks = new ArrayList<>();
  private boolean erases;
  private boolean keepsVersion;

  CommandContext(EntityType<C, ?, ?> type, EntityCode.Invocation invocation) {
    this.type = type;
    this.invocation = invocation;
    SplittableRandom numbers = new SplittableRandom(invocation.seed());
    this.random = numbers.split();
    this.requests = new Requests<>(type, id(), new Nonces(invocation, numbers));
    this.activities = new TreeMap<>(invocation.stored().activities());
    this.timers = new TreeMap<>(invocation.stored().timers());
    this.parkedTimers = new TreeMap<>(invocation.stored().parkedTimers());
  }

  @Override
  public String id() {
    return invocation.message().to().id();
  }

  @Override
  public Instant now() {
    return Instant.ofEpochMilli(invocation.nowMillis());
  }

  @Override
  public RandomGenerator random() {
    return random;
  }

  @Override
  public <T> void send(EntityType<T, ?, ?> target, String id, T command) {
    requireName(id, "An id");
    requireRoom();
    sent.add(requests.send(target, id, command));
  }

  @Override
  public <T> void ask(EntityType<T, ?, ?> target, String id, T command, C onReply, C onFailure) {
    addAsk(target, id, command, onReply, onFailure, false);
  }

  @Override
  public <T> void ask(
      EntityType<T, ?, ?> target, String id, T command, Duration deadline, C onReply, C onFailure) {
    long limitMillis = limitMillis(deadline, "an ask");
    LimitExceeded.check(
        deadlines() < EntityLimits.OPEN_ASKS,
        "An entity awaits at most " + EntityLimits.OPEN_ASKS + " asks with a deadline");
    Message failure = addAsk(target, id, command, onReply, onFailure, true).onFailure();
    String timer = EntityKeys.deadline(failure);
    scheduled.put(
        timer,
        failure.with(
            Attachment.Outcome.withoutBody(
                Attachment.Outcome.Kind.UNKNOWN, 0, "the deadline has passed")));
    timers.put(timer, invocation.nowMillis() + limitMillis);
  }

  private <T> Attachment.Question addAsk(
      EntityType<T, ?, ?> target,
      String id,
      T command,
      C onReply,
      C onFailure,
      boolean hasDeadline) {
    requireName(id, "An id");
    requireRoom();
    Message message =
        requests.ask(target, id, command, requests.results(onReply, onFailure), hasDeadline);
    sent.add(message);
    return message.attached(Attachment.Question.class).orElseThrow();
  }

  private long deadlines() {
    return timers.keySet().stream().filter(EntityKeys::isDeadline).count();
  }

  private long limitMillis(Duration deadline, String what) {
    LimitExceeded.check(
        deadline.compareTo(Duration.ZERO) > 0, "The deadline of " + what + " is above zero");
    LimitExceeded.check(
        deadline.compareTo(LONGEST_DELAY) <= 0, "The deadline of " + what + " is within 100 years");
    return deadline.plusNanos(999_999).toMillis() + invocation.doubtMillis();
  }

  @Override
  public Answer answer() {
    return invocation
        .message()
        .attached(Attachment.Outcome.class)
        .<Answer>map(told -> new StoredAnswer(type, told))
        .orElseGet(EntityContext.super::answer);
  }

  @Override
  public void schedule(String name, Duration delay, C command) {
    addTimer(name, delay, Optional.empty(), command);
  }

  @Override
  public void scheduleAt(String name, Instant time, C command) {
    addTimer(name, Duration.between(now(), time), Optional.of(time), command);
  }

  /** The nonce has the given time even if that has passed, so a late replay gives the same one. */
  private void addTimer(String name, Duration delay, Optional<Instant> given, C command) {
    requireName(name, "The name of a timer");
    LimitExceeded.check(delay.compareTo(LONGEST_DELAY) <= 0, "A timer is due within 100 years");
    LimitExceeded.check(
        timers.size() - deadlines() < EntityLimits.TIMERS || timers.containsKey(name),
        "An entity has at most " + EntityLimits.TIMERS + " timers");
    LimitExceeded.check(
        parkedTimers.size() < EntityLimits.PARKED_TIMERS
            || parkedTimers.containsKey(name)
            || timers.containsKey(name),
        "An entity sets no new timer while it has "
            + EntityLimits.PARKED_TIMERS
            + " parked timers: retry or delete some with moot entity parked");
    long dueMillis =
        invocation.nowMillis() + (delay.isNegative() ? 0 : delay.plusNanos(999_999).toMillis());
    if (given.isEmpty() && delay.isPositive()) dueMillis += invocation.doubtMillis();
    // Unlike toEpochMilli, this does not fail for Instant.MIN.
    long namedMillis =
        given
            .map(time -> time.getEpochSecond() * 1000 + time.getNano() / 1_000_000)
            .orElse(dueMillis);
    scheduled.put(name, requests.timer(name, namedMillis, command));
    parkedTimers.remove(name);
    timers.put(name, dueMillis);
  }

  @Override
  public void cancel(String name) {
    if (EntityKeys.isDeadline(name)) return;
    timers.remove(name);
    scheduled.remove(name);
    parkedTimers.remove(name);
  }

  @Override
  public void call(String participant, String path, Object body, C onSuccess, C onFailure) {
    addCall(participant, path, body, 0, onSuccess, onFailure);
  }

  @Override
  public void call(
      String participant, String path, Object body, Duration deadline, C onSuccess, C onFailure) {
    addCall(participant, path, body, limitMillis(deadline, "a call"), onSuccess, onFailure);
  }

  private void addCall(
      String participant, String path, Object body, long limitMillis, C onSuccess, C onFailure) {
    LimitExceeded.check(
        invocation.participants().contains(participant) && !participant.startsWith(Call.ACTIVITY),
        "The participant \"" + participant + "\" is missing in folkmoot.participants");
    PathRule.objection(path)
        .ifPresent(objection -> {
          throw new LimitExceeded("The path of a call is not allowed: " + objection);
        });
    requireRoom();
    Nonces.Body json =
        new Nonces.Body(
            "",
            body == null ? Void.class : body.getClass(),
            BoundedJson.write(body, "The body of a call", type),
            () -> SortedJson.withSortedSets(TypeJson.of(type).plain(), body));
    calls.add(
        requests.call(
            participant, path, json, requests.results(onSuccess, onFailure), limitMillis));
  }

  @Override
  public <I> void run(
      Activity<I, ?> activity, I input, Duration deadline, C onSuccess, C onFailure) {
    calls.add(activity("", activity, input, deadline, requests.results(onSuccess, onFailure)));
  }

  @Override
  public <I> void run(Activity<I, ?> activity, I input, Duration deadline) {
    calls.add(activity("", activity, input, deadline, Requests.Results.NONE));
  }

  @Override
  public <I> void run(
      String name, Activity<I, ?> activity, I input, Duration deadline, C onSuccess, C onFailure) {
    requireName(name, "The name of an activity");
    LimitExceeded.check(
        !activities.containsKey(name),
        "The name " + name + " is in use by an activity: await its answer, or cancel it");
    LimitExceeded.check(
        activities.size() < EntityLimits.NAMED_ACTIVITIES,
        "An entity has at most " + EntityLimits.NAMED_ACTIVITIES + " activities with a name");
    Call call = activity(name, activity, input, deadline, requests.results(onSuccess, onFailure));
    calls.add(call);
    activities.put(name, StoredEntity.Answers.of(call));
  }

  private <I> Call activity(
      String name, Activity<I, ?> activity, I input, Duration deadline, Requests.Results results) {
    String target = Call.ACTIVITY + activity.name();
    LimitExceeded.check(
        invocation.participants().contains(target),
        "The host of " + type.name() + " has no worker for the " + activity);
    requireRoom();
    String what = "The input of the " + activity + " from an entity";
    byte[] json =
        BoundedJson.writeFaithfully(
            input, activity.inputClass(), EntityLimits.MESSAGE_BYTES, what, type);
    Nonces.Body body = Nonces.Body.of("", activity.inputClass(), input, json, type);
    return requests.call(target, name, body, results, limitMillis(deadline, "an activity"));
  }

  @Override
  public void cancelActivity(String name) {
    activities.remove(name);
  }

  @Override
  public void emit(Object event) {
    LimitExceeded.check(
        type.eventRetention().isPresent(),
        "The type " + type.name() + " has no events: declare them with events(keep)");
    LimitExceeded.check(
        event != null && SealedTypes.isNamed(SealedTypes.classOf(event)),
        "An event is a record, or of another class of yours that has a name");
    LimitExceeded.check(
        events.size() < EntityLimits.EVENTS,
        "A command emits at most " + EntityLimits.EVENTS + " events");
    events.add(requests.emitted(event, invocation.options().namesEventClasses()));
  }

  /** Tells the consumers of a repair or an erasure, if the type has events. */
  void addEvent(StoredEvent.Kind kind, String name) {
    if (type.eventRetention().isPresent())
      events.add(requests.event(kind, new Nonces.Body(name, Void.class, new byte[0]), ""));
  }

  @Override
  public void erase() {
    erases = true;
  }

  @Override
  public Site site() {
    return this;
  }

  @Override
  public long doubtMillis() {
    return invocation.doubtMillis();
  }

  @Override
  public boolean hasWorker(String activity) {
    return invocation.participants().contains(Call.ACTIVITY + activity);
  }

  @Override
  public Optional<String> faultOfId(String id) {
    return faultOfName(id, "An id");
  }

  @Override
  public String origin() {
    return invocation
        .options()
        .keyspaceOfNonces()
        .map(keyspace -> keyspace + "/" + invocation.message().nonce())
        .orElseGet(() -> Long.toString(random.nextLong()));
  }

  @Override
  public String classOfAnswer() {
    return invocation.message().attached(Attachment.Outcome.class).orElseThrow().form();
  }

  @Override
  public Optional<String> earlierFailure() {
    return invocation.options().earlierFailure();
  }

  @Override
  public void request(Request request) {
    RunRequests ofRun = new RunRequests(type, invocation);
    switch (request) {
      case Request.Step step -> {
        Call call = ofRun.call(step, limitMillis(step.deadline(), "an activity"));
        calls.add(call);
        activities.put(call.path(), StoredEntity.Answers.of(call));
      }
      case Request.EndStep end -> cancelActivity(end.key().shortName());
      case Request.Message message -> sent.add(ofRun.message(message));
    }
  }

  @Override
  public void keepVersion() {
    keepsVersion = true;
  }

  @Override
  public void noteDropped(String reason) {
    remarks.add(new Remark(reason));
  }

  /** Drops the state and all timers, also those of this command. Open asks keep their deadlines. */
  Effects deleted(byte[] answer) {
    if (erases) return erased(answer);
    timers.keySet().removeIf(name -> !EntityKeys.isDeadline(name));
    scheduled.keySet().removeIf(name -> !EntityKeys.isDeadline(name));
    parkedTimers.clear();
    return accepted(Requests.versionOf(type), new byte[0], new TreeMap<>(), answer);
  }

  private Effects erased(byte[] answer) {
    LimitExceeded.check(
        scheduled.isEmpty()
            && calls.isEmpty()
            && events.isEmpty()
            && sent.stream().allMatch(message -> message.attachment().isEmpty()),
        "A command that erases may send messages, but has no timers, asks, calls, activities or events");
    addEvent(StoredEvent.Kind.ERASED, "erased");
    return effects(StoredEntity.TOMBSTONE, answer);
  }

  Effects accepted(
      CodeVersion code, byte[] state, SortedMap<String, String> indexValues, byte[] answer) {
    LimitExceeded.check(!erases, "A command that erases must return Effect.delete");
    return effects(
        new StoredEntity(
            keepsVersion && invocation.stored().hasState() ? invocation.stored().code() : code,
            state,
            timers,
            indexValues,
            parkedTimers,
            activities,
            false,
            state.length == 0 ? Life.NONE : invocation.stored().life()),
        answer);
  }

  /** The stored bytes keep their version, so older code can go on with them. */
  Effects acceptedWithSameState(byte[] answer) {
    StoredEntity stored = invocation.stored();
    return accepted(
        stored.isEmpty() ? Requests.versionOf(type) : stored.code(),
        stored.state(),
        stored.indexValues(),
        answer);
  }

  private Effects effects(StoredEntity next, byte[] answer) {
    return new Effects(
        next,
        new TreeMap<>(scheduled),
        List.copyOf(sent),
        List.copyOf(calls),
        List.copyOf(events),
        Receipt.REPLIED,
        answer,
        "",
        List.copyOf(remarks));
  }

  private void requireRoom() {
    LimitExceeded.check(
        sent.size() + calls.size() < EntityLimits.MESSAGES,
        "A command sends at most " + EntityLimits.MESSAGES + " messages, calls and activities");
  }

  private static void requireName(String name, String what) {
    faultOfName(name, what)
        .ifPresent(fault -> {
          throw new LimitExceeded(fault);
        });
  }

  private static Optional<String> faultOfName(String name, String what) {
    Optional<String> fault =
        name == null ? Optional.of("is null") : TextRule.faultOfLine(name, EntityLimits.ID_BYTES);
    return fault.map(text ->
        what
            + " "
            + text
            + ": allowed are 1 to "
            + EntityLimits.ID_BYTES
            + " bytes and no control characters");
  }
}
