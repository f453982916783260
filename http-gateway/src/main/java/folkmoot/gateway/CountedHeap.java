package folkmoot.gateway;

import folkmoot.protocol.heap.Heap;
import folkmoot.protocol.heap.HeapAccount;
import folkmoot.protocol.heap.HeapShares;
import folkmoot.protocol.heap.Share;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** Keeps the accounts of a heap. The gateway and the rest of its node share one. */
public final class CountedHeap implements Heap {
  private final HeapShares shares;
  private final Map<Share, Account> accounts = new EnumMap<>(Share.class);
  private final Account work;

  public CountedHeap(HeapShares shares) {
    this.shares = shares;
    for (Share share : Share.values()) accounts.put(share, new Account(share));
    this.work = accounts.get(Share.WORK);
    account(Share.NODE).add(shares.limit(Share.NODE));
  }

  /** Returns the accounts of the smallest heap, for a part that runs without a node. */
  public static Heap smallest() {
    return new CountedHeap(HeapShares.SMALLEST);
  }

  @Override
  public HeapShares shares() {
    return shares;
  }

  @Override
  public HeapAccount account(Share share) {
    return accounts.get(share);
  }

  private final class Account implements HeapAccount {
    private final Share share;
    private final AtomicLong used = new AtomicLong();
    private volatile long limit;

    Account(Share share) {
      this.share = share;
      this.limit = shares.limit(share);
    }

    @Override
    public long used() {
      return used.get();
    }

    @Override
    public long limit() {
      return share == Share.WORK
          ? shares.work(account(Share.COPIES).used() + account(Share.CRDT_VALUES).used())
          : limit;
    }

    @Override
    public long free() {
      long own = limit() - used();
      return share.isPartOfWork() ? Math.min(own, work.free()) : own;
    }

    @Override
    public void add(long bytes) {
      if (bytes == 0) return;
      used.addAndGet(bytes);
      if (share.isPartOfWork()) work.add(bytes);
    }

    @Override
    public HeapAccount limitTo(long bytes) {
      limit = bytes;
      return this;
    }
  }
}
