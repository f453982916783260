package folkmoot.node.entity;

import folkmoot.entity.Activity;
import folkmoot.entity.Answer;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityType;
import folkmoot.gateway.outgoing.PathRule;
import folkmoot.protocol.TextRule;
import folkmoot.protocol.entity.Attachment;
import folkmoot.protocol.entity.Call;
import folkmoot.protocol.entity.Effects;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.EntityLimits;
import folkmoot.protocol.entity.Message;
import folkmoot.protocol.entity.Receipt;
import folkmoot.protocol.entity.StoredEntity;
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
final class CommandContext<C> implements EntityContext<C> {
  private static final Duration LONGEST_DELAY = Duration.ofDays(36_500);

  private final EntityType<C, ?, ?> type;
  private final EntityCode.Invocation invocation;
  private final SplittableRandom nonces;
  private final RandomGenerator random;
  private final SortedMap<String, Long> timers;
  private final SortedMap<String, Message> scheduled = new TreeMap<>();
  private final List<Message> sent = new ArrayList<>();
  private final List<Call> calls = new ArrayList<>();
  private final SortedMap<String, Long> parkedTimers;
  private boolean hasReadAnswer;

  CommandContext(EntityType<C, ?, ?> type, EntityCode.Invocation invocation) {
    this.type = type;
    this.invocation = invocation;
    this.nonces = new SplittableRandom(invocation.seed());
    this.random = nonces.split();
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
    sent.add(message(target, id, command));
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
    Message message = message(target, id, command);
    Attachment.Question question =
        new Attachment.Question(
            message(type, id(), onReply), message(type, id(), onFailure), hasDeadline);
    sent.add(message.with(question));
    return question;
  }

  private long deadlines() {
    return timers.keySet().stream().filter(EntityKeys::isDeadline).count();
  }

  private static long limitMillis(Duration deadline, String what) {
    LimitExceeded.check(
        deadline.compareTo(Duration.ZERO) > 0, "The deadline of " + what + " is above zero");
    LimitExceeded.check(
        deadline.compareTo(LONGEST_DELAY) <= 0, "The deadline of " + what + " is within 100 years");
    return deadline.plusNanos(999_999).toMillis();
  }

  @Override
  public Answer answer() {
    Optional<Attachment.Outcome> outcome = invocation.message().attached(Attachment.Outcome.class);
    hasReadAnswer = outcome.isPresent();
    return outcome
        .<Answer>map(told -> new StoredAnswer(type, told))
        .orElseGet(EntityContext.super::answer);
  }

  boolean hasReadAnswer() {
    return hasReadAnswer;
  }

  @Override
  public void schedule(String name, Duration delay, C command) {
    requireName(name, "The name of a timer");
    LimitExceeded.check(delay.compareTo(LONGEST_DELAY) <= 0, "A timer is due within 100 years");
    LimitExceeded.check(
        timers.size() - deadlines() < EntityLimits.TIMERS || timers.containsKey(name),
        "An entity has at most " + EntityLimits.TIMERS + " timers");
    scheduled.put(name, message(type, id(), command));
    parkedTimers.remove(name);
    timers.put(
        name,
        invocation.nowMillis() + (delay.isNegative() ? 0 : delay.plusNanos(999_999).toMillis()));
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
        .ifPresent(
            objection -> {
              throw new LimitExceeded("The path of a call is not allowed: " + objection);
            });
    requireRoom();
    calls.add(
        new Call(
            participant,
            path,
            BoundedJson.write(body, "The body of a call", type),
            message(type, id(), onSuccess),
            message(type, id(), onFailure),
            limitMillis));
  }

  @Override
  public <I> void run(
      Activity<I, ?> activity, I input, Duration deadline, C onSuccess, C onFailure) {
    calls.add(
        new Call(
            target(activity),
            "",
            input(activity, input),
            message(type, id(), onSuccess),
            message(type, id(), onFailure),
            limitMillis(deadline, "an activity")));
  }

  @Override
  public <I> void run(Activity<I, ?> activity, I input, Duration deadline) {
    Message origin =
        new Message(nonces.nextLong(), invocation.message().to(), type.version(), "", new byte[0]);
    calls.add(
        Call.unanswered(
            target(activity),
            input(activity, input),
            origin,
            nonces.nextLong(),
            limitMillis(deadline, "an activity")));
  }

  private String target(Activity<?, ?> activity) {
    String target = Call.ACTIVITY + activity.name();
    LimitExceeded.check(
        invocation.participants().contains(target),
        "The host of " + type.name() + " has no worker for the " + activity);
    requireRoom();
    return target;
  }

  private <I> byte[] input(Activity<I, ?> activity, I input) {
    return BoundedJson.writeFaithfully(
        input,
        activity.inputClass(),
        EntityLimits.MESSAGE_BYTES,
        "The input of the " + activity + " from an entity",
        type);
  }

  /** Drops all timers, also those of this command. Open asks keep their deadlines. */
  void cancelAll() {
    timers.keySet().removeIf(name -> !EntityKeys.isDeadline(name));
    scheduled.keySet().removeIf(name -> !EntityKeys.isDeadline(name));
    parkedTimers.clear();
  }

  Effects accepted(byte[] state, SortedMap<String, String> indexValues, byte[] answer) {
    return effects(
        new StoredEntity(type.version(), state, timers, indexValues, parkedTimers), answer);
  }

  /** The stored bytes keep their version, so older code can go on with them. */
  Effects acceptedWithSameState(byte[] answer) {
    StoredEntity stored = invocation.stored();
    int version = stored.isEmpty() ? type.version() : stored.version();
    return effects(
        new StoredEntity(version, stored.state(), timers, stored.indexValues(), parkedTimers),
        answer);
  }

  private Effects effects(StoredEntity next, byte[] answer) {
    return new Effects(
        next,
        new TreeMap<>(scheduled),
        List.copyOf(sent),
        List.copyOf(calls),
        Receipt.REPLIED,
        answer,
        "",
        false);
  }

  private <T> Message message(EntityType<T, ?, ?> target, String id, T command) {
    return new Message(
        nonces.nextLong(),
        new EntityId(target.name(), id),
        target.version(),
        command.getClass().getSimpleName(),
        BoundedJson.writeFaithfully(
            command, command.getClass(), EntityLimits.MESSAGE_BYTES, "A message", target));
  }

  private void requireRoom() {
    LimitExceeded.check(
        sent.size() + calls.size() < EntityLimits.MESSAGES,
        "A command sends at most " + EntityLimits.MESSAGES + " messages, calls and activities");
  }

  private static void requireName(String name, String what) {
    Optional<String> fault =
        name == null ? Optional.of("is null") : TextRule.faultOfLine(name, EntityLimits.ID_BYTES);
    if (fault.isPresent())
      throw new LimitExceeded(
          what
              + " "
              + fault.get()
              + ": allowed are 1 to "
              + EntityLimits.ID_BYTES
              + " bytes and no control characters");
  }
}
