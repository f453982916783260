package folkmoot.node.transport;

import folkmoot.node.transport.SendQueue.Message;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Limits the bytes that wait for one peer. A message leaves if the {@link SendWindow} has room,
 * else it waits in the {@link SendQueue}, and past the limit it is refused. Used by one link.
 *
 * <p>A link may hold as much as is still free in the {@link SendBudget} of the node. So one slow
 * peer takes half of the budget, two take a third each, and room is always left for the others. The
 * same rule shares the room of a link among its channels.
 *
 * <p>After every 256 KiB the sender names its position in the stream, and the receiver confirms it.
 * While a position is unconfirmed, the sender repeats it four times a second. So lost frames cannot
 * close the window for good.
 *
 * <ul>
 *   <li><b>Queue:</b> The groups take turns by bytes, and a heartbeat replaces the one before it.
 *       The queue is dropped if the peer starts again, or is silent for 2 s.
 *   <li><b>Limit:</b> All links of a node share an eighth of its heap. A burst on a fast link may
 *       take three quarters. Beyond the limit, each link can still send 256 KiB and one message,
 *       and messages up to 512 bytes have a 32nd of the limit for each link.
 *   <li><b>Repeated answers:</b> A large answer is not sent again while it waits or is unconfirmed.
 *       That holds for Raft probes, chunks of snapshots and states, PBFT batches, the pages of
 *       quorum and CRDT keyspaces, and forwarded requests and their results. A gateway that asks a
 *       node again takes its answer to either attempt.
 *   <li><b>What passes:</b> Confirmations, greetings, orders of fault injection, and all that may
 *       take the express lane.
 * </ul>
 *
 * <p>The messages of Distributed Data pass beside the links, and have windows of their own within
 * the same limit.
 */
final class FlowControl {
  /**
   * The link repeats an unconfirmed position at this interval, since it may be lost. A slow node
   * repeats it later, which only delays the recovery from a loss.
   */
  static final Duration REPEAT = Duration.ofMillis(250);

  /**
   * Waiting messages are dropped if no frame has come from the peer during so many repeats. It has
   * then probably missed the messages before them, and they would be of no use. A peer that was
   * only paused loses them too, as it would in a lossy network.
   */
  static final int SILENT_REPEATS = 8;

  /**
   * A channel may queue this part of the least window although its link is full. A message up to
   * that size is not worth tracking after it has left.
   */
  private static final int SHARE_OF_SMALL_MESSAGE = 64;

  /** The notices of a link may take this part of the budget, whatever else waits. */
  private static final int SHARE_OF_NOTICES = 32;

  /**
   * A link that confirms promptly may exceed its share for this time. A slow node does not confirm
   * promptly, so a link to it keeps to its share.
   */
  private static final Duration BURST = Duration.ofSeconds(2);

  /** Names a message that the peer may ask for again. */
  private record Subject(String channel, Object content) {}

  /** A large message that has left, and the position after it. */
  private record Unconfirmed(String channel, Optional<Object> subject, long position) {}

  private final String peer;
  private final SendBudget budget;
  private final LongSupplier nanos;
  private final Consumer<byte[]> sendMessage;
  private final LongConsumer sendPosition;
  private final TransportMeters meters;
  private final FlowRule rule;
  private final long smallBytes;
  private final SendWindow window;
  private final SendQueue queue;
  private final ArrayDeque<Unconfirmed> unconfirmed = new ArrayDeque<>();
  private final Set<Subject> onTheirWay = new HashSet<>();
  private long countedBytes;
  private long queuedSinceNanos;
  private long silentRepeats;

  FlowControl(
      String peer,
      Transport.Resources resources,
      Consumer<byte[]> sendMessage,
      LongConsumer sendPosition,
      TransportMeters meters) {
    this.peer = peer;
    this.budget = resources.budget();
    this.nanos = resources.nanos();
    this.sendMessage = sendMessage;
    this.sendPosition = sendPosition;
    this.meters = meters;
    this.rule = resources.rule();
    this.smallBytes = rule.leastWindowBytes() / SHARE_OF_SMALL_MESSAGE;
    this.window = new SendWindow(rule);
    this.queue = new SendQueue(rule);
  }

  /** Tells whether a message with this subject waits, or is large and unconfirmed. */
  boolean isOnItsWay(String channel, Object subject) {
    return onTheirWay.contains(new Subject(channel, subject));
  }

  /** Tells whether a message that passes the window could overtake others of its channel. */
  boolean isBusy(String channel) {
    if (queue.bytesOf(channel) > 0) return true;
    for (Unconfirmed message : unconfirmed) if (message.channel().equals(channel)) return true;
    return false;
  }

  /** Tells whether {@link #add} may be called with a message of this length. */
  boolean hasRoom(String channel, int length) {
    long free = budget.free();
    if (queue.isEmpty() && window.hasRoom(free)) return true;
    if (length <= SendQueue.NOTICE_BYTES && queue.noticeBytes() < budget.limit() / SHARE_OF_NOTICES)
      return true;
    long ofChannel = queue.bytesOf(channel);
    if (ofChannel + length <= smallBytes) return free > 0;
    return ofChannel + countedBytes < free || (isBurst() && free > budget.limit() / 4);
  }

  private boolean isBurst() {
    long now = nanos.getAsLong();
    return window.isPrompt(now) && (queue.isEmpty() || now - queuedSinceNanos < BURST.toNanos());
  }

  void add(Message message) {
    remember(message.channel(), message.subject());
    if (queue.isEmpty() && window.hasRoom(budget.free())) {
      send(message);
    } else {
      if (queue.isEmpty()) queuedSinceNanos = nanos.getAsLong();
      queue.add(message);
    }
    count();
  }

  private void send(Message message) {
    if (message.bytes().length >= window.reportBytes() && window.awaitedBytes() == 0) {
      // Behind a long message, a position would measure that message and not the round trip.
      window.add(1);
      report();
    }
    sendMessage.accept(message.bytes());
    long position = window.add(message.bytes().length);
    if (message.bytes().length > smallBytes)
      unconfirmed.add(new Unconfirmed(message.channel(), message.subject(), position));
    else forget(message.channel(), message.subject());
    if (window.isReportDue()) report();
  }

  private void report() {
    sendPosition.accept(window.report(nanos.getAsLong()));
  }

  /** Tells whether {@link #repeat} must be called after {@link #REPEAT}. */
  boolean awaitsConfirmation() {
    return window.awaitedBytes() > 0 || !unconfirmed.isEmpty();
  }

  void repeat() {
    if (!awaitsConfirmation()) return;
    if (++silentRepeats >= SILENT_REPEATS) dropQueue();
    if (rule.repeatsPosition()) report();
    count();
  }

  void onConfirmation(long position) {
    long before = window.confirmed();
    window.confirm(position, nanos.getAsLong());
    if (window.confirmed() > before) proceed();
  }

  /** A frame has come from the peer. */
  void heard() {
    silentRepeats = 0;
  }

  private void proceed() {
    while (!unconfirmed.isEmpty() && unconfirmed.peek().position() <= window.confirmed()) {
      Unconfirmed arrived = unconfirmed.remove();
      forget(arrived.channel(), arrived.subject());
    }
    count();
    while (!queue.isEmpty() && window.hasRoom(budget.free())) {
      Message next = queue.remove();
      if (next.isOverdue(nanos.getAsLong())) drop(next);
      else send(next);
    }
    count();
  }

  private void dropQueue() {
    while (!queue.isEmpty()) drop(queue.remove());
    count();
  }

  private void drop(Message message) {
    forget(message.channel(), message.subject());
    meters.withheld();
  }

  /** The process of the peer has ended, or this link does. */
  void reset() {
    dropQueue();
    window.restart();
    proceed();
  }

  private void remember(String channel, Optional<Object> subject) {
    subject.ifPresent(content -> onTheirWay.add(new Subject(channel, content)));
  }

  private void forget(String channel, Optional<Object> subject) {
    subject.ifPresent(content -> onTheirWay.remove(new Subject(channel, content)));
  }

  private void count() {
    long bytes = queue.bytes() + window.awaitedBytes();
    if (bytes == 0 && countedBytes == 0) return;
    budget.add(bytes - countedBytes);
    countedBytes = bytes;
    budget.setFull(peer, !queue.isEmpty());
    meters.waiting(bytes);
  }
}
