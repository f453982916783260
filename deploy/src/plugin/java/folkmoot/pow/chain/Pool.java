package folkmoot.pow.chain;

import folkmoot.pow.rules.Block;
import folkmoot.pow.rules.Write;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Holds the writes that wait for a block. New ones are in memory, up to a limit. Undone ones are in
 * the ledger on disk, without a limit: their clients may have an answer already.
 */
public final class Pool {
  public static final int MAX_WRITES = 4096;

  /** All pools of a node share this. Each may hold as much as is still free, so one takes half. */
  private static final int NODE_BYTES = 16 << 20;

  private final Ledger ledger;
  private final Map<UUID, Write> fresh = new LinkedHashMap<>();
  private final AtomicLong bytesOfNode;
  private long bytes;

  /** Creates a pool that adds its bytes to those of the other pools of its node. */
  public Pool(Ledger ledger, AtomicLong bytesOfNode) {
    this.bytesOfNode = bytesOfNode;
    this.ledger = ledger;
  }

  /** Returns the number of writes in memory. */
  public int size() {
    return fresh.size();
  }

  /** An empty pool has room, so each keyspace goes on. */
  public boolean isFull() {
    return fresh.size() >= MAX_WRITES || (bytes > 0 && bytes >= NODE_BYTES - bytesOfNode.get());
  }

  /** Takes a write, unless the pool is full or the chain has it. */
  public void offer(Write write) {
    if (!isFull() && ledger.isPending(write) && fresh.putIfAbsent(write.id(), write) == null)
      count(write.size());
  }

  /** Forgets the writes that the ledger has taken over. */
  public void removeMined() {
    fresh.keySet().removeIf(id -> ledger.position(id).isPresent());
    count(fresh.values().stream().mapToLong(Write::size).sum() - bytes);
  }

  /** Leaves its room to the other pools. */
  public void clear() {
    fresh.clear();
    count(-bytes);
  }

  private void count(long more) {
    bytes += more;
    bytesOfNode.addAndGet(more);
  }

  /** Returns the writes of the next block: undone ones first, then new ones as they came. */
  public List<Write> next() {
    List<Write> waiting = new ArrayList<>(ledger.undone());
    waiting.addAll(fresh.values());
    Map<UUID, Write> chosen = new LinkedHashMap<>();
    int size = 0;
    for (Write write : waiting) {
      if (size >= Block.FULL_BYTES) break;
      if (chosen.putIfAbsent(write.id(), write) == null) size += write.size();
    }
    return List.copyOf(chosen.values());
  }
}
