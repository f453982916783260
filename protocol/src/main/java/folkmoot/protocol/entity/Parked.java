package folkmoot.protocol.entity;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import java.util.Optional;

/** A message or a timer whose handler has failed. It waits for an operator. */
public record Parked(Message message, String error) {
  public byte[] encode() {
    return message.writeAttachment(message.write(new ByteWriter()).text(error)).toBytes();
  }

  public static Parked decode(byte[] bytes) {
    return ByteReader.readAll(
        bytes,
        from -> {
          Message message = Message.read(from);
          String error = from.text();
          return new Parked(message.withAttachmentOf(from), error);
        });
  }

  /** Returns the message that its deletion sends: to the one who asked, or to a timer's entity. */
  public Optional<Message> onDeletion() {
    Attachment.Outcome failure =
        Attachment.Outcome.withoutBody(
            Attachment.Outcome.Kind.REJECTED, Receipt.FAILED, "handler_failed");
    return message
        .attached(Attachment.Question.class)
        .map(question -> question.answered(failure))
        .or(
            () ->
                message
                    .attached(Attachment.ParkedTimer.class)
                    .map(timer -> message.with(new Attachment.ParkedTimer(timer.name(), true))));
  }
}
