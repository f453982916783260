package folkmoot.node.entity;

import folkmoot.entity.json.UnfaithfulValue;
import folkmoot.entity.json.SealedReplies;
import com.fasterxml.jackson.core.JsonProcessingException;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityType;
import folkmoot.entity.json.EntityJson;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.protocol.entity.Effects;
import folkmoot.protocol.entity.EntityLimits;
import folkmoot.protocol.entity.Message;
import folkmoot.protocol.entity.Receipt;
import folkmoot.protocol.entity.StoredEntity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the user's code of one type on stored bytes. Each command gets a state of its own, so one
 * that fails leaves no trace.
 */
public final class EntityCode<C, S, R> {
  /** The status of a command of a client that is not one of the type. */
  static final int INVALID = 400;

  private static final Logger LOG = LoggerFactory.getLogger(EntityCode.class);
  private static final int ERROR_CHARS = 300;

  /**
   * All that a command depends on.
   *
   * @param seed of its random numbers
   * @param participants those that it may call
   */
  public record Invocation(
      StoredEntity stored, Message message, long nowMillis, long seed, Set<String> participants) {}

  private final EntityType<C, S, R> type;
  private final AtomicLong loggedSecond = new AtomicLong();

  private volatile byte[] emptyState = new byte[0];

  /** Takes a type that is known to be sound, and loads nothing of Jackson yet. */
  public EntityCode(EntityType<C, S, R> type) {
    this.type = type;
  }

  /**
   * Tries the empty state of a type.
   *
   * @throws IllegalArgumentException if it does not survive JSON
   */
  public static EntityCode<?, ?, ?> checked(EntityType<?, ?, ?> type) {
    EntityCode<?, ?, ?> code = new EntityCode<>(type);
    try {
      code.state(StoredEntity.NONE);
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

  public String name() {
    return type.name();
  }

  public int version() {
    return type.version();
  }

  int lastMigratedVersion() {
    return type.lastMigratedVersion();
  }

  ClassLoader classes() {
    return type.handler().getClass().getClassLoader();
  }

  /** Runs a command. Whatever the user's code throws is a failure of that command. */
  public Effects run(Invocation invocation) {
    Message message = invocation.message();
    try {
      C command;
      try {
        command = command(message);
      } catch (JsonProcessingException | LimitExceeded unfit) {
        String error = brief("The command does not fit " + type + ": " + describe(unfit));
        return message.version() == Message.FROM_CLIENT
            ? Effects.none(invocation.stored(), INVALID, new byte[0], error)
            : failure(invocation.stored(), error);
      }
      return handle(invocation, command);
    } catch (Throwable failed) {
      // A broken handler fails thousands of times a second.
      long second = invocation.nowMillis() / 1000;
      if (loggedSecond.getAndSet(second) != second)
        LOG.warn(
            "the command {} of the entity {} has failed", message.command(), message.to(), failed);
      return failure(
          invocation.stored(),
          failed instanceof LimitExceeded
              ? failed.getMessage()
              : "The handler has failed: " + describe(failed));
    }
  }

  private C command(Message message) throws IOException {
    Class<? extends C> record = type.commands().get(message.command());
    if (record == null)
      throw new LimitExceeded("its commands are " + String.join(", ", type.commands().keySet()));
    // A stored command may lack the fields that were added since.
    C command =
        message.version() == Message.FROM_CLIENT
            ? EntityJson.OF_CLIENTS.readValue(message.body(), record)
            : EntityJson.MAPPER.readValue(message.body(), record);
    LimitExceeded.check(command != null, "a command is a JSON object");
    return command;
  }

  private Effects handle(Invocation invocation, C command) throws IOException {
    StoredEntity stored = invocation.stored();
    CommandContext<C> context = new CommandContext<>(type, invocation);
    Effect<S, R> effect = type.handler().handle(context, state(stored), command);
    if (effect instanceof Effect.Persist<S, R> persist)
      return context.accepted(encode(persist.state()), replied(persist.reply()));
    if (effect instanceof Effect.Reply<S, R> reply)
      return context.acceptedWithSameState(replied(reply.reply()));
    if (effect instanceof Effect.Delete<S, R> delete) {
      context.cancelAll();
      return context.accepted(new byte[0], replied(delete.reply()));
    }
    Effect.Reject<S, R> reject =
        (Effect.Reject<S, R>) Objects.requireNonNull(effect, "it has returned no effect");
    byte[] json =
        error(reject.text(), "command_rejected").field("reason", reject.reason()).toBytes();
    LimitExceeded.check(
        json.length <= EntityLimits.MESSAGE_BYTES, "The rejection has more than 32 KiB as JSON");
    return Effects.none(stored, Receipt.REJECTED, json, "");
  }

  private S state(StoredEntity stored) throws IOException {
    if (stored.hasState()) return EntityJson.state(type, stored.version(), stored.state());
    if (emptyState.length == 0) emptyState = encode(type.emptyState());
    return EntityJson.MAPPER.readValue(emptyState, type.stateClass());
  }

  private byte[] encode(S state) {
    Objects.requireNonNull(state, "the state is null");
    return BoundedJson.writeFaithfully(
        state, type.stateClass(), EntityLimits.STATE_BYTES, "The state", type);
  }

  private byte[] replied(Object reply) {
    byte[] json = BoundedJson.write(reply, EntityLimits.MESSAGE_BYTES, "The reply");
    JsonWriter answer = new JsonWriter(json.length + 16).raw("reply", json);
    SealedReplies.nameOf(type.replyClass(), reply)
        .ifPresent(name -> answer.field("replyType", name));
    // By this, a client with older code knows that the reply may have more fields.
    if (type.version() > 1) answer.field("typeVersion", type.version());
    return answer.toBytes();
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

  private static String describe(Throwable failure) {
    if (failure instanceof UncheckedIOException wrapper) return describe(wrapper.getCause());
    if (failure instanceof JsonProcessingException json) return EntityJson.describe(json);
    return failure instanceof LimitExceeded ? failure.getMessage() : failure.toString();
  }

  private static String brief(String text) {
    return text.codePointCount(0, text.length()) <= ERROR_CHARS
        ? text
        : text.substring(0, text.offsetByCodePoints(0, ERROR_CHARS));
  }
}
