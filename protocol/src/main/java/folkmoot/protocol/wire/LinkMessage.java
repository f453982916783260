package folkmoot.protocol.wire;

import com.fasterxml.jackson.annotation.JsonIgnore;

/**
 * The two ends of a link exchange these messages for flow control. No other actor gets them.
 *
 * <p>They name positions instead of counts, so any later one makes up for those that were lost.
 */
public sealed interface LinkMessage extends WireMessage {
  @Override
  @JsonIgnore
  default String channel() {
    return "link";
  }

  /** Travels behind the data, and says how many bytes the sender has sent before it in all. */
  record Position(long bytes) implements LinkMessage {}

  /** Answers a {@link Position}: all that was sent before it has been read, or is lost. */
  record Confirmation(long bytes) implements LinkMessage {}
}
