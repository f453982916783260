package folkmoot.node.transport;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.PriorityQueue;

/**
 * Keeps the messages that wait for the window of one link. The channels take turns by bytes, and
 * each keeps its order. Used by one link.
 */
final class SendQueue {
  /** A message up to this size is a notice, such as the answer to a write or a refusal. */
  static final int NOTICE_BYTES = 512;

  /** Each waiting message uses about this much heap in addition to its content. */
  private static final int OVERHEAD_BYTES = 96;

  /**
   * An encoded message.
   *
   * @param isHeartbeat true if the next heartbeat of its channel says all that this one says
   * @param deadlineNanos after which it is dropped if it still waits
   */
  @SuppressWarnings("ArrayRecordComponent") // Messages are never compared.
  record Message(
      String channel,
      byte[] bytes,
      Optional<Object> subject,
      boolean isHeartbeat,
      OptionalLong deadlineNanos) {
    /** Makes a message that may wait for any time. */
    Message(String channel, byte[] bytes, Optional<Object> subject, boolean isHeartbeat) {
      this(channel, bytes, subject, isHeartbeat, OptionalLong.empty());
    }

    boolean isOverdue(long nowNanos) {
      return deadlineNanos.isPresent() && nowNanos - deadlineNanos.getAsLong() > 0;
    }

    int weight() {
      return bytes.length + OVERHEAD_BYTES;
    }
  }

  /** The place of a message. Places are served by their turn, and equal turns by their number. */
  private static final class Place {
    final long turn;
    final long number;
    Message message;

    Place(long turn, long number, Message message) {
      this.turn = turn;
      this.number = number;
      this.message = message;
    }
  }

  /** A channel that has waiting messages. */
  private static final class Channel {
    long bytes;
    Place last;
  }

  private final PriorityQueue<Place> places =
      new PriorityQueue<>(
          Comparator.<Place>comparingLong(place -> place.turn)
              .thenComparingLong(place -> place.number));
  private final Map<String, Channel> channels = new HashMap<>();
  private final FlowRule rule;
  private long servedTurn;
  private long lastNumber;
  private long bytes;
  private long noticeBytes;

  SendQueue(FlowRule rule) {
    this.rule = rule;
  }

  long noticeBytes() {
    return noticeBytes;
  }

  boolean isEmpty() {
    return places.isEmpty();
  }

  long bytes() {
    return bytes;
  }

  long bytesOf(String channel) {
    Channel waiting = channels.get(channel);
    return waiting == null ? 0 : waiting.bytes;
  }

  /** A heartbeat takes the place of the one directly before it in its channel. */
  void add(Message message) {
    Channel channel = channels.computeIfAbsent(message.channel(), name -> new Channel());
    Place last = channel.last;
    if (last != null && last.message.isHeartbeat() && message.isHeartbeat()) {
      count(channel, last.message, -1);
      last.message = message;
    } else {
      long turn = rule.turn(last == null ? servedTurn : last.turn, message.weight());
      channel.last = new Place(turn, ++lastNumber, message);
      places.add(channel.last);
    }
    count(channel, message, 1);
  }

  Message remove() {
    Place next = places.remove();
    servedTurn = next.turn;
    Channel channel = channels.get(next.message.channel());
    count(channel, next.message, -1);
    if (channel.bytes == 0) channels.remove(next.message.channel());
    return next.message;
  }

  private void count(Channel channel, Message message, int sign) {
    int weight = sign * message.weight();
    if (message.bytes().length <= NOTICE_BYTES) noticeBytes += weight;
    channel.bytes += weight;
    bytes += weight;
  }
}
