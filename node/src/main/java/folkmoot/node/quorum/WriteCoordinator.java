package folkmoot.node.quorum;

import folkmoot.protocol.quorum.Change;
import folkmoot.protocol.quorum.Dot;
import folkmoot.protocol.quorum.KeyState;
import folkmoot.protocol.quorum.QuorumMessage.Store;
import folkmoot.protocol.quorum.SeenWrites;
import folkmoot.protocol.quorum.Writer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/** Sends the writes of this node's clients to the other members, and waits for their copies. */
final class WriteCoordinator {
  /** Most bytes of values in one message; a larger value has one of its own. */
  private static final int MESSAGE_BYTES = 1 << 20;

  /** A write that its client waits for. */
  private static final class Pending {
    private final KeyRequest request;
    private final ValueBudget.Share share;
    private final Dot dot;
    private final KeyState after;
    private final long timeMicros;
    private final List<Writer> copies = new ArrayList<>();
    private boolean isAnswered;

    Pending(KeyRequest request, Partition.Coordinated write, ValueBudget.Share share) {
      this.share = share;
      this.request = request;
      this.dot = write.dot();
      this.after = write.changed().after().orElseThrow();
      this.timeMicros = write.timeMicros();
    }
  }

  private final Peers peers;
  private final Members members;
  private final Answers answers;
  private final LongSupplier numbers;

  /** Writes that are not on their way to the disk. */
  private List<Pending> next = new ArrayList<>();

  private List<Pending> underWay = List.of();

  /** Writes that other members were told of, by the number of the message. */
  private final SortedMap<Long, List<Pending>> told = new TreeMap<>();

  /**
   * @param numbers gives a number to each message that is answered
   */
  WriteCoordinator(Peers peers, Members members, Answers answers, LongSupplier numbers) {
    this.peers = peers;
    this.members = members;
    this.answers = answers;
    this.numbers = numbers;
  }

  /** How many clients wait. */
  int waiting() {
    return next.size() + underWay.size() + told.values().stream().mapToInt(List::size).sum();
  }

  void begin(KeyRequest request, Partition.Coordinated write, ValueBudget.Share share) {
    next.add(new Pending(request, write, share));
  }

  /** All that has begun is on its way to the disk. */
  void taken() {
    underWay = next;
    next = new ArrayList<>();
  }

  /** Tells the other members of the writes that are on their way, or were until now. */
  void replicate(List<Change> changes) {
    List<Change> some = new ArrayList<>();
    int bytes = 0;
    for (Change change : changes) {
      int size = StateValues.bytes(change.state());
      if (bytes > 0 && bytes + size > MESSAGE_BYTES) {
        send(some);
        some = new ArrayList<>();
        bytes = 0;
      }
      some.add(change);
      bytes += size;
    }
    if (!some.isEmpty()) send(some);
  }

  private void send(List<Change> changes) {
    long number = numbers.getAsLong();
    SortedSet<String> keys = new TreeSet<>();
    changes.forEach(change -> keys.add(change.key()));
    told.put(
        number,
        new ArrayList<>(
            underWay.stream().filter(each -> keys.contains(each.request.key())).toList()));
    peers.send(peers.others(), new Store(number, changes));
  }

  /** The writes that were on their way are on the disk of this node. */
  void synced(Writer self) {
    underWay.forEach(write -> copied(write, self));
    underWay = List.of();
    told.values().removeIf(List::isEmpty);
  }

  /** The disk has refused all that was not durable. */
  void refused(String reason) {
    for (List<Pending> writes : List.of(underWay, next))
      for (Pending write : writes)
        answer(write, answers.writeUnknown(write.request, reason, List.of()));
    underWay = List.of();
    next = new ArrayList<>();
  }

  /** Another member has all of a message. */
  void stored(long number, Writer member) {
    List<Pending> writes = told.get(number);
    if (writes == null) return;
    writes.forEach(write -> copied(write, member));
    writes.removeIf(write -> write.isAnswered);
    if (writes.isEmpty()) told.remove(number);
  }

  /** Another member has told what it has: also what it did not get from this one. */
  void reported(Writer member, SeenWrites seen) {
    for (List<Pending> writes : told.values())
      for (Pending write : writes)
        if (seen.has(write.dot) && !write.copies.contains(member)) copied(write, member);
  }

  private void copied(Pending write, Writer member) {
    write.copies.add(member);
    decide(write);
  }

  private void decide(Pending write) {
    if (write.isAnswered || !members.haveAnswered(write.request.level(), write.copies)) return;
    List<String> copies = members.names(write.copies).stream().distinct().sorted().toList();
    answer(write, answers.written(write.request, write.after, write.timeMicros, copies));
  }

  private static void answer(Pending write, folkmoot.protocol.client.ClientReply reply) {
    write.isAnswered = true;
    write.share.release();
    write.request.request().replyTo().tell(reply);
  }

  /** Answers the clients that can wait no longer, and those whose copies count by now. */
  void look(long nowNanos) {
    Iterator<List<Pending>> each = told.values().iterator();
    while (each.hasNext()) {
      List<Pending> writes = each.next();
      for (Pending write : writes) {
        decide(write);
        if (!write.isAnswered && write.request.deadlineNanos() - nowNanos <= 0)
          answer(
              write,
              answers.writeUnknown(
                  write.request,
                  "Not enough copies before the deadline; the write will spread",
                  members.names(write.copies).stream().distinct().sorted().toList()));
      }
      writes.removeIf(write -> write.isAnswered);
      if (writes.isEmpty()) each.remove();
    }
  }

  /** Answers all clients that still wait, because the copy closes. */
  void close() {
    String reason = "This node no longer keeps the partition";
    refused(reason);
    for (List<Pending> writes : told.values())
      for (Pending write : writes)
        if (!write.isAnswered)
          answer(write, answers.writeUnknown(write.request, reason, List.of()));
  }
}
