package folkmoot.protocol.entity;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.Format;
import java.util.Optional;

/** Travels with a {@link Message}, beside its body. It needs {@link Format#ASK_AND_INDEX}. */
public sealed interface Attachment {
  /** The sender wants an answer, which is one of these two commands. */
  record Question(Message onReply, Message onFailure) implements Attachment {
    /** Returns the message that takes an answer to the sender. */
    public Message answered(Outcome outcome) {
      return (outcome.kind() == Outcome.Kind.SUCCEEDED ? onReply : onFailure).with(outcome);
    }
  }

  /**
   * The message is the answer to a call or to a question.
   *
   * @param status of HTTP; 0 if nothing was answered
   * @param replyType the simple name of a sealed reply; else empty text
   * @param body no bytes if there is none, or if it was not kept
   */
  @SuppressWarnings("ArrayRecordComponent") // Nobody calls equals.
  record Outcome(Kind kind, int status, String reason, String replyType, byte[] body)
      implements Attachment {
    /** The position of a constant is stored. */
    public enum Kind {
      SUCCEEDED,
      REJECTED,
      UNKNOWN
    }

    public static Outcome withoutBody(Kind kind, int status, String reason) {
      return new Outcome(kind, status, reason, "", new byte[0]);
    }
  }

  /**
   * The message is a timer that was parked. It runs only while the record of its entity names it.
   *
   * @param isDeleted true if an operator has deleted it, so that the record must forget it
   */
  record ParkedTimer(String name, boolean isDeleted) implements Attachment {}

  @SuppressWarnings("EnumOrdinal") // The reader takes the constant by its position.
  default ByteWriter write(ByteWriter into) {
    if (this instanceof Question question)
      return question.onFailure().write(question.onReply().write(into.code(1)));
    if (this instanceof ParkedTimer timer)
      return into.code(2).text(timer.name()).flag(timer.isDeleted());
    Outcome outcome = (Outcome) this;
    return into.code(3)
        .code(outcome.kind().ordinal())
        .number(outcome.status())
        .text(outcome.reason())
        .text(outcome.replyType())
        .block(outcome.body());
  }

  /** Reads the one that the rest of the bytes has. */
  static Optional<Attachment> readRest(ByteReader from) {
    if (!from.hasMore()) return Optional.empty();
    return Optional.of(
        switch (from.code()) {
          case 1 -> new Question(Message.read(from), Message.read(from));
          case 2 -> new ParkedTimer(from.text(), from.flag());
          case 3 ->
              new Outcome(
                  from.oneOf(Outcome.Kind.values()),
                  from.smallNumber(),
                  from.text(),
                  from.text(),
                  from.block());
          default -> throw new IllegalArgumentException("an unknown attachment");
        });
  }
}
