package folkmoot.node.entity;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectReader;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityType;
import folkmoot.entity.json.EntityJson;
import folkmoot.entity.json.NewerJson;
import folkmoot.entity.json.SealedTypes;
import folkmoot.entity.json.TypeJson;
import folkmoot.entity.json.UnfaithfulValue;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.protocol.ShortenedException;
import folkmoot.protocol.entity.Asked;
import folkmoot.protocol.entity.Attachment;
import folkmoot.protocol.entity.Effects;
import folkmoot.protocol.entity.EntityLimits;
import folkmoot.protocol.entity.EntityRefusals;
import folkmoot.protocol.entity.EntityRules;
import folkmoot.protocol.entity.Lives;
import folkmoot.protocol.entity.Message;
import folkmoot.protocol.entity.OfferedCode;
import folkmoot.protocol.entity.Receipt;
import folkmoot.protocol.entity.Remark;
import folkmoot.protocol.entity.Repairs;
import folkmoot.protocol.entity.StepList;
import folkmoot.protocol.entity.StoredEntity;
import folkmoot.protocol.entity.StoredEvent;
import folkmoot.protocol.membership.TypeDetails;
import folkmoot.protocol.once.Digest;
import folkmoot.workflow.run.Run;
import folkmoot.workflow.run.RunCommand;
import folkmoot.workflow.run.RunHandler;
import folkmoot.workflow.run.Schedule;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the user's code of one type on stored bytes. Each command gets a state of its own, so one
 * that fails leaves no trace.
 */
public final class EntityCode<C, S, R> {
  /** The status of a command of a client that is not one of the type. */
  static final int INVALID = 400;

  /** The status of a command that must wait for newer code. Nothing of it is committed. */
  static final int WAITS = 503;

  /** The error of an answer that is parked because its entity was deleted. */
  static final String EARLIER_LIFE =
      "The entity was deleted after its request. A retry gives the answer to the one that has its id now";

  private static final Logger LOG = LoggerFactory.getLogger(EntityCode.class);
  private static final int ERROR_CHARS = 300;

  /** Answers all that comes to a tombstone. */
  static final Attachment.Outcome ERASED =
      new Attachment.Outcome(
          Attachment.Outcome.Kind.REJECTED,
          Receipt.REJECTED,
          EntityRefusals.ERASED,
          "",
          error(
                  "The entity was erased. Its id is free again after ten minutes",
                  EntityRefusals.ERASED)
              .field("reason", EntityRefusals.ERASED)
              .toBytes());

  /**
   * All that a command depends on.
   *
   * @param doubtMillis the delays that it begins are longer by this, since the time may be later
   * @param seed of its random numbers
   * @param participants those that it may call, and its activities as a {@link Call} names them
   * @param indexes the names of those that the partition lists
   */
  public record Invocation(
      StoredEntity stored,
      Message message,
      long nowMillis,
      long doubtMillis,
      long seed,
      Set<String> participants,
      Set<String> indexes,
      Options options) {}

  /**
   * Says how the host runs a command.
   *
   * @param keyspaceOfNonces is present if the nonces follow from the command
   * @param client says how the command of a client is read
   * @param steps the migrations that the partition has recorded
   * @param namesEventClasses true if the format lets an event have the name of its class
   * @param earlierFailure says why an attempt at this command of a run was given up
   */
  public record Options(
      EntityRules rules,
      Optional<String> keyspaceOfNonces,
      ClientCode client,
      StepList steps,
      boolean namesEventClasses,
      Optional<String> earlierFailure) {
    public Options(
        EntityRules rules,
        Optional<String> keyspaceOfNonces,
        ClientCode client,
        StepList steps,
        boolean namesEventClasses) {
      this(rules, keyspaceOfNonces, client, steps, namesEventClasses, Optional.empty());
    }
  }

  /** Tells how the code of a client relates to that of the host. */
  public enum ClientCode {
    /** Its command may lack the fields that were added since. */
    OLDER,
    /** It is the same, or it is not known. */
    SAME,
    /** Its command may have unknown fields that are null, 0 or false. */
    COMPATIBLE_NEWER
  }

  private final EntityType<C, S, R> type;
  private final OfferedCode offered;
  private final AtomicLong loggedSecond = new AtomicLong();

  private final StateCodec<S> states;

  /** Takes a type that is known to be sound, and loads nothing of Jackson yet. */
  public EntityCode(EntityType<C, S, R> type) {
    this.type = type;
    this.states = new StateCodec<>(type);
    this.offered = new OfferedCode(type.version(), Optional.of(details()));
  }

  /**
   * Tries the empty state of a type.
   *
   * @throws IllegalArgumentException if it does not survive JSON, or a module would be ignored, or
   *     its declarations contradict each other
   */
  public static EntityCode<?, ?, ?> checked(EntityType<?, ?, ?> type) {
    EntityCode<?, ?, ?> code = new EntityCode<>(type);
    type.requireConsistent();
    var _ = TypeJson.of(type); // It refuses the modules that would be skipped.
    try {
      code.states.read(StoredEntity.NONE);
      return code;
    } catch (IOException | RuntimeException unfit) {
      throw new IllegalArgumentException(
          "the empty state of the entity type "
              + type.name()
              + " does not survive JSON: "
              + describe(unfit.getCause() instanceof UnfaithfulValue cause ? cause : unfit),
          unfit);
    }
  }

  /** Adds the type of schedules to types among which is that of a workflow. */
  public static List<EntityCode<?, ?, ?>> withSchedules(List<EntityCode<?, ?, ?>> types) {
    if (types.stream().noneMatch(EntityCode::isWorkflow)
        || types.stream().anyMatch(code -> code.name().equals(Schedule.TYPE_NAME))) return types;
    return Stream.concat(types.stream(), Stream.of(new EntityCode<>(Schedule.TYPE))).toList();
  }

  boolean isWorkflow() {
    return Run.isStateOf(type);
  }

  /** Tells whether the nonces of a command follow from the number of earlier such commands. */
  boolean isCounted(Asked asked) {
    return isWorkflow()
        ? asked.message().command().equals(RunCommand.StartRun.class.getSimpleName())
        : asked.hasKeyOfCaller() && !type.hasKeysFromCommands();
  }

  public String name() {
    return type.name();
  }

  public int version() {
    return type.version();
  }

  EntityType<C, S, R> type() {
    return type;
  }

  TypeDetails details() {
    return new TypeDetails(
        type.lastMigratedVersion(),
        List.copyOf(indexes()),
        Optional.of(type.compatibleWith()).filter(older -> older < type.version()));
  }

  OfferedCode offered() {
    return offered;
  }

  /** Returns the names under which its indexes are stored. */
  Set<String> indexes() {
    return states.indexNames();
  }

  boolean isInternal(String command) {
    return type.isInternal(command);
  }

  /** Returns the digest of a client's command with its maps and sets in order, if it has any. */
  Optional<Digest> sortedDigest(Asked asked) {
    return digest(asked, TypeJson.of(type).sorted()::of);
  }

  /** Returns a digest that the same command of each version has, if its client has named one. */
  Optional<Digest> sharedDigest(Asked asked) {
    return asked
        .caller()
        .flatMap(named -> digest(asked, TypeJson.of(type).sorted()::withoutDefaults));
  }

  /** Returns the second digest of a receipt. */
  Optional<Digest> digestOfRetries(Asked asked) {
    return sharedDigest(asked).or(() -> sortedDigest(asked));
  }

  private Optional<Digest> digest(
      Asked asked, BiFunction<Class<?>, byte[], Optional<String>> form) {
    return type.command(Repairs.plainName(asked.message().command()))
        .flatMap(record -> form.apply(record, asked.message().body()))
        .map(
            sorted -> Digest.of(asked.message().command().getBytes(UTF_8), sorted.getBytes(UTF_8)));
  }

  /**
   * Returns the values of these indexes for a record.
   *
   * @throws LimitExceeded with the cause if the user's code fails
   */
  SortedMap<String, String> indexValuesOf(StoredEntity stored, Set<String> names) {
    try {
      return stored.hasState() && !names.isEmpty()
          ? states.indexValues(states.read(stored).state(), names)
          : new TreeMap<>();
    } catch (Throwable failed) {
      throw new LimitExceeded(brief(describe(failed)));
    }
  }

  ClassLoader classes() {
    Object code = type.handler() instanceof RunHandler runs ? runs.type().code() : type.handler();
    return code.getClass().getClassLoader();
  }

  /** Runs a command. Whatever the user's code throws is a failure of that command. */
  public Effects run(Invocation invocation) {
    StoredEntity stored = invocation.stored();
    return invocation.options().rules().parking().missesItsEntity(invocation.message(), stored)
            && !type.expects(EntityRefusals.DELETED)
        ? failure(stored, EARLIER_LIFE)
        : runInThisLife(invocation);
  }

  /** Tells whether nobody learns of a rejection, and the type does not expect it. */
  private boolean isLoss(Invocation rejected, String reason) {
    return !rejected.options().rules().parking().isHeard(rejected.message())
        && !type.expects(reason);
  }

  /** A parked command would keep the data of an erased entity. */
  private List<Remark> droppedForErasure(Invocation invocation) {
    return isLoss(invocation, EntityRefusals.ERASED) ? List.of(Remark.ERASED) : List.of();
  }

  private Effects runInThisLife(Invocation invocation) {
    Message message = invocation.message();
    // An activity without result commands has ended.
    if (message.command().isEmpty())
      return Effects.none(invocation.stored(), Receipt.REPLIED, new byte[0], "");
    if (invocation.options().rules().turn().rejectsAll(invocation.stored()))
      return answering(
              invocation,
              Effects.none(invocation.stored(), Receipt.REJECTED, ERASED.body(), ""),
              ERASED)
          .remarking(droppedForErasure(invocation));
    if (message.attachment().orElse(null) instanceof Attachment.FailedActivity failed)
      return failure(invocation.stored(), failed.error());
    CommandContext<C> context = new CommandContext<>(type, invocation);
    LogContext.enter(type.name(), message.to().id());
    try {
      if (message.version() == Message.FROM_CLIENT && Repairs.isChange(message.command()))
        return change(invocation, context);
      C command;
      try {
        command = command(message, invocation.options());
      } catch (JsonProcessingException | LimitExceeded unfit) {
        if (message.version() > type.version())
          throw new NeedsNewerCode(type, "command", message.version(), describe(unfit));
        String error = brief("The command does not fit " + type + ": " + describe(unfit));
        return message.version() == Message.FROM_CLIENT
            ? Effects.none(invocation.stored(), INVALID, new byte[0], error)
            : failure(invocation.stored(), error);
      }
      return Lives.noted(invocation.stored(), handle(invocation, context, command));
    } catch (NeedsNewerCode needed) {
      return Effects.none(invocation.stored(), WAITS, new byte[0], brief(needed.getMessage()));
    } catch (Throwable failed) {
      // A broken handler fails thousands of times a second.
      long second = invocation.nowMillis() / 1000;
      if (loggedSecond.getAndSet(second) != second)
        LOG.warn(
            "the command {} of the entity {} has failed",
            Repairs.plainName(message.command()),
            message.to(),
            ShortenedException.of(failed));
      return failure(
          invocation.stored(),
          failed instanceof LimitExceeded
              ? failed.getMessage()
              : "The handler has failed: " + describe(failed));
    } finally {
      LogContext.leave();
    }
  }

  /** Sets, deletes or erases the state for an operator, even one that cannot be read. */
  private Effects change(Invocation invocation, CommandContext<C> context) throws IOException {
    byte[] done = new JsonWriter(20).field("success", true).toBytes();
    String command = invocation.message().command();
    StoredEntity stored = invocation.stored();
    if (!command.startsWith(Repairs.SET)) {
      if (command.equals(Repairs.ERASE)) context.erase();
      else if (stored.hasState()) context.addEvent(StoredEvent.Kind.REPAIRED, "deleted");
      return context.deleted(done);
    }
    try {
      StateCodec.Read<S> given =
          states.given(
              Repairs.Change.decode(invocation.message().body()).state(),
              Repairs.stateVersionOf(command),
              stored,
              invocation.options().steps());
      LimitExceeded.check(given.state() != null, "a state is never null");
      byte[] json = states.write(given.state(), given, invocation.options().rules().rollout());
      if (type.eventRetention().isPresent() && !states.isSame(stored, json))
        context.addEvent(StoredEvent.Kind.REPAIRED, "set");
      return context.accepted(
          given.code(), json, states.indexValues(given.state(), invocation.indexes()), done);
    } catch (JsonProcessingException | LimitExceeded | StackOverflowError unfit) {
      String error = brief("The state does not fit " + type + ": " + describe(unfit));
      return Effects.none(invocation.stored(), INVALID, new byte[0], error);
    }
  }

  /** Refuses a change that names another version of the record. */
  static Effects outdated(StoredEntity unchanged, long version) {
    JsonWriter answer =
        error("The entity has another version", "precondition_failed").field("version", version);
    return Effects.none(unchanged, Receipt.OUTDATED, answer.toBytes(), "");
  }

  private C command(Message message, Options options) throws IOException {
    Class<? extends C> record =
        type.command(Repairs.plainName(message.command()))
            .orElseThrow(() ->
                new LimitExceeded(
                    "its commands are " + String.join(", ", type.commands().keySet())));
    TypeJson mappers = TypeJson.of(type);
    // A stored command may lack the fields that were added since.
    try {
      boolean isOfClient = message.version() == Message.FROM_CLIENT;
      ObjectReader reader = isOfClient ? mappers.readerOfClients() : mappers.stored().reader();
      if (options.client() == ClientCode.OLDER)
        reader = reader.without(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES);
      boolean mayBeNewer =
          isOfClient
              ? options.client() == ClientCode.COMPATIBLE_NEWER
              : message.version() > type.version();
      C command =
          mayBeNewer
              ? NewerJson.whole(type, reader, record, message.body())
              : reader.readValue(message.body(), record);
      LimitExceeded.check(command != null, "a command is a JSON object");
      return command;
    } catch (StackOverflowError tooDeep) {
      throw new LimitExceeded("it " + EntityJson.TOO_DEEP);
    }
  }

  private Effects handle(Invocation invocation, CommandContext<C> context, C command)
      throws IOException {
    StoredEntity stored = invocation.stored();
    if (stored.hasState()) states.requireSteps(stored.version(), invocation.options().steps());
    StateCodec.Read<S> before = states.read(stored);
    Effect<S, R> effect = type.handler().handle(context, before.state(), command);
    return effectsOf(effect, invocation, context, before);
  }

  private Effects effectsOf(
      Effect<S, R> effect,
      Invocation invocation,
      CommandContext<C> context,
      StateCodec.Read<S> before)
      throws IOException {
    return switch (Objects.requireNonNull(effect, "it has returned no effect")) {
      case Effect.Persist<S, R> persist -> {
        byte[] json = states.write(persist.state(), before, invocation.options().rules().rollout());
        SortedMap<String, String> values =
            states.indexValues(persist.state(), invocation.indexes());
        yield replied(
            invocation,
            persist.reply(),
            answer -> context.accepted(before.code(), json, values, answer));
      }
      case Effect.Reply<S, R> reply ->
          replied(
              invocation,
              reply.reply(),
              answer -> indexed(invocation, context.acceptedWithSameState(answer)));
      case Effect.Delete<S, R> delete -> replied(invocation, delete.reply(), context::deleted);
      case Effect.Reject<S, R> reject -> rejected(invocation, reject);
    };
  }

  /**
   * An entity that keeps changing its timers would make the walk fail again and again, so it does
   * that work itself.
   */
  private Effects indexed(Invocation invocation, Effects effects) {
    StoredEntity next = effects.next();
    if (next.isSameAs(invocation.stored())) return effects;
    try {
      return effects.withNext(next.withIndexValues(indexValuesOf(next, invocation.indexes())));
    } catch (LimitExceeded leftToTheWalk) {
      return effects;
    }
  }

  private Effects replied(Invocation invocation, Object reply, Function<byte[], Effects> effects) {
    Optional<String> replyType = SealedTypes.nameOf(type.replyClass(), reply);
    byte[] json = BoundedJson.writeReply(reply, replyType.orElse(""), type);
    JsonWriter answer = new JsonWriter(json.length + 16).raw("reply", json);
    replyType.ifPresent(name -> answer.field("replyType", name));
    // By this, a client with older code knows that the reply may have more fields.
    if (type.version() > 1) answer.field("typeVersion", type.version());
    return answering(
        invocation,
        effects.apply(answer.toBytes()),
        new Attachment.Outcome(
            Attachment.Outcome.Kind.SUCCEEDED, Receipt.REPLIED, "", replyType.orElse(""), json));
  }

  private Effects rejected(Invocation invocation, Effect.Reject<?, ?> reject) {
    if (type.isStrict() && isLoss(invocation, reject.reason()))
      return failure(
          invocation.stored(),
          "The message was rejected: " + reject.reason() + ": " + reject.text());
    byte[] json =
        error(reject.text(), "command_rejected").field("reason", reject.reason()).toBytes();
    LimitExceeded.check(
        json.length <= EntityLimits.MESSAGE_BYTES, "The rejection has more than 32 KiB as JSON");
    return answering(
        invocation,
        Effects.none(invocation.stored(), Receipt.REJECTED, json, ""),
        new Attachment.Outcome(
            Attachment.Outcome.Kind.REJECTED, Receipt.REJECTED, reject.reason(), "", json));
  }

  private static Effects answering(
      Invocation invocation, Effects effects, Attachment.Outcome outcome) {
    return invocation
        .message()
        .attached(Attachment.Question.class)
        .map(question -> effects.sending(question.answered(outcome)))
        .orElse(effects);
  }

  static Effects failure(StoredEntity unchanged, String error) {
    return Effects.none(
        unchanged, Receipt.FAILED, error(brief(error), "handler_failed").toBytes(), brief(error));
  }

  private static JsonWriter error(String text, String code) {
    return new JsonWriter(160)
        .field("error", text)
        .field("code", code)
        .field("outcome", "not_applied");
  }

  static String describe(Throwable failure) {
    if (failure instanceof UncheckedIOException wrapper) return describe(wrapper.getCause());
    if (failure instanceof JsonProcessingException json) return EntityJson.describe(json);
    return failure instanceof LimitExceeded ? failure.getMessage() : failure.toString();
  }

  static String brief(String text) {
    return text.codePointCount(0, text.length()) <= ERROR_CHARS
        ? text
        : text.substring(0, text.offsetByCodePoints(0, ERROR_CHARS));
  }
}
