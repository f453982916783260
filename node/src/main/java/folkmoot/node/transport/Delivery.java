package folkmoot.node.transport;

import java.util.Optional;
import java.util.function.Consumer;

/**
 * Tells a link how to treat one message if the peer is slow.
 *
 * @param subject names the content of a message that may be asked for again. The link does not send
 *     it while one of the same channel with an equal subject waits, or is large and unconfirmed
 * @param onRefusal is told that the message has certainly not been sent, on the thread of the link
 */
public record Delivery(Optional<Object> subject, Consumer<Refusal> onRefusal) {
  public static final Delivery PLAIN = new Delivery(Optional.empty(), refusal -> {});

  /** Says why a link has not sent a message. */
  public enum Refusal {
    NO_ROOM,
    /** An earlier message with the same subject has not arrived yet. */
    ON_ITS_WAY
  }

  /** Returns the delivery of a message that is not repeated while it is on its way. */
  public static Delivery once(Object subject) {
    return new Delivery(Optional.of(subject), PLAIN.onRefusal);
  }

  public Delivery whenRefused(Consumer<Refusal> action) {
    return new Delivery(subject, action);
  }
}
