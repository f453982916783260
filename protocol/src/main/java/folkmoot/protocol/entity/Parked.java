package folkmoot.protocol.entity;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.data.Transaction.Step;
import java.util.Optional;

/** A message, a timer or an activity that has failed. It waits for an operator. */
public record Parked(Message message, String error) {
  public byte[] encode() {
    return message.writeRest(message.write(new ByteWriter()).text(error)).toBytes();
  }

  public static Parked decode(byte[] bytes) {
    return ByteReader.readAll(
        bytes,
        from -> {
          Message message = Message.read(from);
          String error = from.text();
          return new Parked(message.withRestOf(from), error);
        });
  }

  /**
   * Returns the step that runs it again. An activity keeps its key, and gets its time anew. Either
   * begins a new trace.
   */
  public Step retry() {
    String type = message.to().type();
    Optional<Trace> link = message.trace().map(Trace::asLink);
    return message
        .attached(Attachment.FailedActivity.class)
        // An earlier release has imported any name, and a retry must not call a participant.
        .filter(failed -> message.namesActivity())
        .map(failed ->
            Call.unanswered(
                message.command(),
                message.body(),
                message,
                failed.successNonce(),
                failed.limitMillis()))
        .map(call -> TurnBuilder.append(EntityKeys.calls(type), call.with(link).encode()))
        .orElseGet(() -> TurnBuilder.append(EntityKeys.inbox(type), message.with(link).encode()));
  }

  /** Returns the message that its deletion sends: to the one who asked, or to a timer's entity. */
  public Optional<Message> onDeletion() {
    Attachment.Outcome failure =
        Attachment.Outcome.withoutBody(
            Attachment.Outcome.Kind.REJECTED, Receipt.FAILED, "handler_failed");
    return message
        .attached(Attachment.Question.class)
        .map(question -> question.answered(failure).with(message.trace()))
        .or(() ->
            message
                .attached(Attachment.ParkedTimer.class)
                .map(timer -> message.with(new Attachment.ParkedTimer(timer.name(), true))));
  }
}
