package folkmoot.node.raft;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.raft.ReadIndexRule;

/**
 * Lets a leader read keys while the round for that read is under way. The answer is held until the
 * round has confirmed the leader. Then no other leader had committed anything when the read
 * arrived, so the state of that moment lacked nothing. No clock is needed.
 *
 * <p>A scan waits for its round, since it may open an export, and its answer is often large.
 */
final class EarlyReads {
  /** The leaders of a node hold so many bytes of answers. Further ones are read again. */
  private static final int BYTES_OF_NODE = 4 << 20;

  /** An item takes about so much of the heap beside its key and value. */
  private static final int ITEM_BYTES = 100;

  private final Replica replica;
  private final ReadIndexRule rule;
  private final long term;
  private long heldBytes;

  /** The latest answer had no room, and the next would probably be read in vain, too. */
  private boolean isPaused;

  EarlyReads(Replica replica) {
    this.replica = replica;
    this.rule = replica.rules().readIndex();
    this.term = replica.term();
  }

  /** Begins a read if that pays, and returns what waits for its round. */
  ReadIndexBatches.Waiter begin(PendingRead read) {
    if (read.query() instanceof Operation.Scan
        || !rule.mayReadEarly(replica.log().terms(), replica.commitIndex(), term))
      return new LocalReadIndex(replica, read);
    if (isPaused) return new LocalReadIndex(replica, measured(read));
    EarlyRead early = new EarlyRead(read);
    replica.reads().serveAt(replica.commitIndex(), read.answeredTo(early::onAnswer));
    return early;
  }

  private PendingRead measured(PendingRead read) {
    return read.answeredTo(answer -> {
      isPaused = !hasRoom(2 * bytesOf(answer));
      read.onAnswer().accept(answer);
    });
  }

  private boolean hasRoom(long bytes) {
    return heldBytes + bytes <= BYTES_OF_NODE / Math.max(1, replica.timeouts().replicas());
  }

  private static long bytesOf(ClientReply answer) {
    long bytes = answer instanceof ClientReply.Found found ? found.value().length : 0;
    if (answer instanceof ClientReply.Page page)
      for (ScanRange.Item item : page.items())
        bytes += ITEM_BYTES + item.key().length() + item.value().length;
    return bytes;
  }

  private enum Stage {
    READING,
    HELD,
    /** The answer had no room, or was a refusal that may no longer hold after the round. */
    DROPPED,
    CONFIRMED,
    ENDED
  }

  private final class EarlyRead implements ReadIndexBatches.Waiter {
    private final PendingRead read;
    private final LocalReadIndex plain;
    private Stage stage = Stage.READING;
    private ClientReply held;
    private long bytes;

    EarlyRead(PendingRead read) {
      this.read = read;
      this.plain = new LocalReadIndex(replica, read);
    }

    void onAnswer(ClientReply answer) {
      if (stage == Stage.ENDED) return;
      if (rule.mayTellEarlyAnswer(stage == Stage.CONFIRMED)) {
        stage = Stage.ENDED;
        read.onAnswer().accept(answer);
        return;
      }
      long size = bytesOf(answer);
      isPaused = !hasRoom(size);
      stage = isPaused || answer instanceof ClientReply.Unavailable ? Stage.DROPPED : Stage.HELD;
      if (stage == Stage.DROPPED) return;
      held = answer;
      bytes = size;
      heldBytes += size;
    }

    @Override
    public void serveAt(long index) {
      if (stage == Stage.READING) {
        stage = Stage.CONFIRMED;
        return;
      }
      if (stage == Stage.HELD) read.onAnswer().accept(held);
      else if (stage == Stage.DROPPED) plain.serveAt(index);
      forget();
    }

    @Override
    public void refuse() {
      if (stage != Stage.ENDED) plain.refuse();
      forget();
    }

    @Override
    public void turnAway() {
      plain.turnAway();
      forget();
    }

    @Override
    public boolean isExpired(long nowNanos) {
      return read.isExpired(nowNanos);
    }

    @Override
    public void forget() {
      stage = Stage.ENDED;
      heldBytes -= bytes;
      bytes = 0;
      held = null;
    }
  }
}
