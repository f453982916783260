package folkmoot.node.entity;

import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.entity.Asked;
import folkmoot.protocol.entity.Attachment;
import folkmoot.protocol.entity.Due;
import folkmoot.protocol.entity.Effects;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.EntityLimits;
import folkmoot.protocol.entity.EntityRefusals;
import folkmoot.protocol.entity.EntityRules;
import folkmoot.protocol.entity.Input;
import folkmoot.protocol.entity.Message;
import folkmoot.protocol.entity.NonceRule;
import folkmoot.protocol.entity.Receipt;
import folkmoot.protocol.entity.Remark;
import folkmoot.protocol.entity.Repairs;
import folkmoot.protocol.entity.Stored;
import folkmoot.protocol.entity.StoredEntity;
import folkmoot.protocol.entity.Turn;
import folkmoot.protocol.entity.TurnBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/**
 * Runs the commands of one turn on a worker. It stops early when the turn is full.
 *
 * @param inputs those of the {@code take} that this code can read
 * @param indexes the names of those that are listed
 * @param wasErased true if an earlier entity with this id is known to have been erased
 * @param seed of the random numbers of all commands
 */
record TurnRun(
    HostParts host,
    String group,
    TurnBuilder builder,
    List<Input> inputs,
    ActiveEntity.Take take,
    Set<String> indexes,
    boolean wasErased,
    long seed,
    TurnSpans spans,
    Consumer<Result> then)
    implements Workers.Job {
  /**
   * What the commands have come to.
   *
   * @param turn empty if there is nothing to commit
   * @param transaction of the turn
   * @param verdicts of the inputs that need no commit, by their indices
   */
  record Result(
      Optional<Turn> turn,
      Optional<Transaction> transaction,
      SortedMap<Integer, Verdict> verdicts) {}

  private static final String TOO_LARGE =
      "The effects of the command have more than "
          + (EntityLimits.TURN_BYTES >> 10)
          + " KiB together";

  @Override
  public void run(IntPredicate mayBegin) {
    SortedMap<Integer, Verdict> verdicts = new TreeMap<>();
    SplittableRandom seeds = new SplittableRandom(seed);
    boolean hasRoom = true;
    for (int index = 0;
        hasRoom && index < inputs.size() && builder.mayTake(inputs.get(index));
        index++) {
      if (!mayBegin.test(index)) return;
      Input input = inputs.get(index);
      // The job may have waited while others got stuck.
      if (host.workers().stuck() >= Workers.MAX_STUCK
          && !take.failures().containsKey(input.key())) {
        verdicts.put(index, new Verdict.Held(EntityRefusals.stuck(host.code().name())));
        break;
      }
      if (isEarly(input)) {
        if (builder.isEmpty()) verdicts.put(index, new Verdict.Held("The timer is not due yet"));
        break;
      }
      StoredEntity stored = withoutTimerOf(input);
      Effects effects = effects(input, stored, seeds.nextLong());
      if (effects.status() == EntityCode.WAITS) {
        if (builder.isEmpty())
          verdicts.put(index, new Verdict.Held(EntityRefusals.needsNewerCode(effects.error())));
        break;
      }
      if (effects.status() == EntityCode.INVALID) {
        verdicts.put(index, new Verdict.Invalid(effects.error()));
        continue;
      }
      // Refusals get a turn that commits nothing, and that looks for their receipts instead.
      if (host.refuses(group, input, effects)) {
        if (!builder.isEmpty()) break;
        verdicts.put(index, new Verdict.Overfull());
        continue;
      }
      if (verdicts.containsValue(new Verdict.Overfull())) break;
      input = withPlainAnswer(input);
      // A retry is the operator's decision that the present entity gets the answer.
      if (effects.error().equals(EntityCode.EARLIER_LIFE) && input instanceof Due due)
        input = due.with(due.message().in(Optional.empty()));
      hasRoom = add(input, effects) || (builder.isEmpty() && addSmaller(input, stored, effects));
      if (builder.isEmpty())
        verdicts.put(index, new Verdict.Held("The stored entity or command exceeds the limits"));
    }
    if (!mayBegin.test(Workers.END)) return;
    Optional<Turn> turn = builder.isEmpty() ? Optional.empty() : Optional.of(builder.build());
    then.accept(
        new Result(
            turn,
            turn.map(built ->
                host.node()
                    .setup()
                    .observer()
                    .proposed(group, List.of(built), built.transaction())),
            verdicts));
  }

  /** The time of the node may have been set back since a timer was found due. */
  private boolean isEarly(Input input) {
    return input instanceof Due due
        && due.timer().isPresent()
        && due.atMillis() > host.node().clock().wallMillis();
  }

  /**
   * Returns the input from whose nonce those of its requests follow; nothing if they are random.
   */
  private Optional<Input> asCause(Input input) {
    if (!(input instanceof Asked asked)) return Optional.of(input);
    if (host.code().type().hasKeysFromCommands() && !asked.request().equals(Asked.NO_REQUEST))
      return Optional.of(asked.withNonce(NonceRule.ofCommand(asked)));
    return builder
        .countBefore(asked)
        // A start of a run that is sent again after a restore may have another key, or none.
        .map(earlier ->
            asked.withNonce(
                host.code().isWorkflow()
                    ? earlier.count()
                    : rules().nonce().ofCommand(asked, earlier)));
  }

  private EntityRules rules() {
    return host.node().setup().rules();
  }

  /** An answer that has come in time no longer depends on its deadline, also if it is parked. */
  private static Input withPlainAnswer(Input input) {
    return input
        .message()
        .attached(Attachment.Awaited.class)
        .<Input>map(answer -> ((Due) input).with(input.message().with(answer.outcome())))
        .orElse(input);
  }

  /** Tells whether a parked timer was cancelled or replaced, or an answer is too late. */
  private boolean isDropped(Message message) {
    return switch (message.attachment().orElse(null)) {
      case null -> false;
      case Attachment.Awaited answer -> !rules().call().takesAnswer(builder.present(), answer);
      case Attachment.ParkedTimer timer ->
          timer.isDeleted() || !builder.present().hasParked(timer.name(), message.nonce());
      case Attachment.Question _, Attachment.FailedActivity _, Attachment.Outcome _ -> false;
    };
  }

  /** The sender may have undone its part, since it was told that the outcome is unknown. */
  private List<Remark> lateSuccess(Message dropped) {
    return dropped.attachment().orElse(null) instanceof Attachment.Awaited answer
            && answer.outcome().kind() == Attachment.Outcome.Kind.SUCCEEDED
        ? unlessExpected(Remark.TOO_LATE)
        : List.of();
  }

  private List<Remark> unlessExpected(Remark remark) {
    return host.code().type().expects(remark.text()) ? List.of() : List.of(remark);
  }

  private boolean isOutdated(Message message) {
    return Repairs.isChange(message.command())
        && Stored.read(() -> Repairs.Change.decode(message.body()))
            .filter(change -> rules().turn().allows(change, builder.basis().version()))
            .isEmpty();
  }

  private Effects effects(Input input, StoredEntity stored, long ownSeed) {
    if (isDropped(input.message()))
      return Effects.none(stored, Receipt.REJECTED, new byte[0], "")
          .remarking(lateSuccess(input.message()));
    if (wasErased && rules().parking().mayFollowErasure(input.message(), stored))
      return Effects.none(stored, Receipt.REJECTED, EntityCode.ERASED.body(), "")
          .remarking(unlessExpected(Remark.ERASED));
    if (!stored.isErased() && isOutdated(input.message()))
      return EntityCode.outdated(stored, builder.basis().version());
    Optional<String> failure = Optional.ofNullable(take.failures().get(input.key()));
    // A run stores what has arrived, and is stuck, without another try of its code.
    if (!stored.isErased() && failure.isPresent() && !host.code().isWorkflow())
      return EntityCode.failure(stored, failure.get());
    HandlerRun earlier = take.earlierRuns().get(input.key());
    Optional<Input> cause = asCause(input);
    return spans.run(
        input,
        () ->
            earlier != null && cause.isEmpty() && earlier.beganWith(stored, indexes)
                ? earlier.effects()
                : host.run(
                        group,
                        stored,
                        withPlainAnswer(cause.orElse(input)),
                        ownSeed,
                        indexes,
                        cause.map(_ -> Keyspace.nameOf(group)),
                        failure)
                    .effects());
  }

  /** Returns false if the turn has no room for the command. */
  private boolean add(Input input, Effects effects) {
    Turn.Taken taken = asStored(input, effects);
    return builder.add(taken.input(), taken.effects());
  }

  /** Adds a command that does not fit an empty turn: without its trace, or else as a failure. */
  private boolean addSmaller(Input input, StoredEntity stored, Effects effects) {
    Input untraced =
        input instanceof Due due ? due.with(due.message().with(Optional.empty())) : input;
    return add(untraced, effects.withoutTrace())
        || add(untraced, EntityCode.failure(stored, TOO_LARGE));
  }

  /** A receipt gets the sorted digest, and a timer that is parked stays in its record. */
  private Turn.Taken asStored(Input input, Effects effects) {
    return switch (input) {
      case Asked asked -> {
        boolean mayBeRepeated = !asked.request().equals(Asked.NO_REQUEST);
        yield new Turn.Taken(
            mayBeRepeated ? asked.withSorted(host.code().digestOfRetries(asked)) : asked, effects);
      }
      case Due due -> {
        Optional<String> timer =
            due.timer()
                .or(() ->
                    due.message()
                        .attached(Attachment.ParkedTimer.class)
                        .map(Attachment.ParkedTimer::name));
        if (effects.status() != Receipt.FAILED
            || timer.filter(name -> !EntityKeys.isDeadline(name)).isEmpty()
            || !rules().parking().namesParkedTimer(effects.next()))
          yield new Turn.Taken(input, effects);
        yield new Turn.Taken(
            due.with(due.message().with(new Attachment.ParkedTimer(timer.get(), false))),
            effects.withNext(effects.next().withParked(timer.get(), due.message().nonce())));
      }
    };
  }

  /**
   * A timer is over when it fires, is retried, or its ask is answered, whatever the handler does.
   * An answer frees the name of its activity in the same way.
   */
  private StoredEntity withoutTimerOf(Input input) {
    StoredEntity stored = builder.present().withoutAnswered(input.message().nonce());
    if (input instanceof Due due && due.timer().isPresent())
      return stored.withoutTimer(due.timer().get(), due.atMillis());
    Optional<Attachment.Awaited> answer = input.message().attached(Attachment.Awaited.class);
    if (answer.isPresent()) return rules().call().afterAnswer(stored, answer.get());
    return input
        .message()
        .attached(Attachment.ParkedTimer.class)
        .filter(timer -> stored.hasParked(timer.name(), input.message().nonce()))
        .map(timer -> stored.withoutParked(timer.name()))
        .orElse(stored);
  }

  @Override
  public void onGivenUp(int index, String error) {
    spans.giveUp(inputs.get(index));
    then.accept(
        new Result(
            Optional.empty(),
            Optional.empty(),
            new TreeMap<>(Map.of(index, new Verdict.Failed(error)))));
  }
}
