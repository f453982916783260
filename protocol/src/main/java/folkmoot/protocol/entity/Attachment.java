package folkmoot.protocol.entity;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;

/** Travels with a {@link Message}, beside its body. */
public sealed interface Attachment {
  /**
   * The sender wants an answer, which is one of these two commands.
   *
   * @param hasDeadline true if the sender has a timer for it, which ends the wait
   */
  record Question(Message onReply, Message onFailure, boolean hasDeadline) implements Attachment {
    /** Returns the message that takes an answer to the sender. */
    public Message answered(Outcome outcome) {
      return (outcome.kind() == Outcome.Kind.SUCCEEDED ? onReply : onFailure)
          .with(hasDeadline ? new Awaited(EntityKeys.deadline(onFailure), outcome) : outcome);
    }
  }

  /** The message is an answer that runs only while its entity has the timer of this name. */
  record Awaited(String deadline, Outcome outcome) implements Attachment {}

  /**
   * The message stands for an activity without result commands that has not succeeded. It has the
   * name and the input of the activity, and is parked without a handler.
   */
  record FailedActivity(long successNonce, long limitMillis, String error) implements Attachment {
    static Message of(Call call, Outcome outcome) {
      Message origin = call.onFailure();
      String error =
          outcome.kind() == Outcome.Kind.REJECTED
              ? " was rejected: " + outcome.reason() + ": " + new String(outcome.body(), UTF_8)
              : " was given up: " + outcome.reason();
      return new Message(
              origin.nonce(), origin.to(), origin.code(), call.participant(), call.body())
          .with(origin.trace())
          .with(
              new FailedActivity(
                  call.onSuccess().nonce(),
                  call.limitMillis(),
                  "The activity " + call.activity().orElse("") + error));
    }
  }

  /**
   * The message is the answer to a call or to a question.
   *
   * @param status of HTTP; 0 if nothing was answered
   * @param form the simple name of a sealed reply, or {@link #AS_STORED}; without a body, why that
   *     was not kept; else empty text
   * @param body no bytes if there is none, or if it was not kept
   */
  @SuppressWarnings("ArrayRecordComponent") // Nobody calls equals.
  record Outcome(Kind kind, int status, String reason, String form, byte[] body)
      implements Attachment {
    /** The position of a constant is stored. */
    public enum Kind {
      SUCCEEDED,
      REJECTED,
      UNKNOWN
    }

    /** The form of a body that is written as a message is. */
    public static final String AS_STORED = "@";

    public static Outcome withoutBody(Kind kind, int status, String reason) {
      return new Outcome(kind, status, reason, "", new byte[0]);
    }

    @SuppressWarnings("EnumOrdinal") // The reader takes the constant by its position.
    private ByteWriter writeFields(ByteWriter into) {
      return into.code(kind.ordinal()).number(status).text(reason).text(form).block(body);
    }

    private static Outcome readFields(ByteReader from) {
      return new Outcome(
          from.oneOf(Kind.values()), from.smallNumber(), from.text(), from.text(), from.block());
    }
  }

  /**
   * The message is a timer that was parked. It runs only while the record of its entity names it.
   *
   * @param isDeleted true if an operator has deleted it, so that the record must forget it
   */
  record ParkedTimer(String name, boolean isDeleted) implements Attachment {}

  default ByteWriter write(ByteWriter into) {
    return switch (this) {
      case Question question ->
          question
              .onFailure()
              .write(question.onReply().write(into.code(question.hasDeadline() ? 4 : 1)));
      case ParkedTimer timer -> into.code(2).text(timer.name()).flag(timer.isDeleted());
      case Awaited awaited -> awaited.outcome().writeFields(into.code(5).text(awaited.deadline()));
      case FailedActivity failed ->
          into.code(6)
              .bits(failed.successNonce())
              .number(failed.limitMillis())
              .text(failed.error());
      case Outcome outcome -> outcome.writeFields(into.code(3));
    };
  }

  /** Reads the one whose code has been read. */
  static Attachment read(int code, ByteReader from) {
    return switch (code) {
      case 1 -> new Question(Message.read(from), Message.read(from), false);
      case 2 -> new ParkedTimer(from.text(), from.flag());
      case 3 -> Outcome.readFields(from);
      case 4 -> new Question(Message.read(from), Message.read(from), true);
      case 5 -> new Awaited(from.text(), Outcome.readFields(from));
      case 6 -> new FailedActivity(from.bits(), from.number(), from.text());
      default -> throw new IllegalArgumentException("an unknown attachment");
    };
  }
}
