package folkmoot.node.store;

import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.heap.Heap;
import folkmoot.protocol.heap.HeapAccount;
import folkmoot.protocol.heap.Share;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Limits how many partitions transfer their state at once, since each holds a part of it in the
 * heap. Any thread may call it.
 *
 * <p>The transfers of one keyspace with one peer may hold as much as is still free in the share. So
 * a slow peer takes half of it, and leaves room for other peers and keyspaces.
 */
public final class CatchUpPlaces {
  /**
   * A transfer holds about this much: a part of a quorum partition, or the chunks of a snapshot.
   */
  public static final long PLACE_BYTES = 1 << 20;

  private record Owner(String keyspace, String peer) {}

  private final HeapAccount share;
  private final Map<Owner, Integer> taken = new HashMap<>();

  /** Counts the parts that have come from each peer, for any partition. */
  private final Map<String, Long> parts = new ConcurrentHashMap<>();

  /** The oldest comes first. */
  private final Map<Place, Owner> waiting = new LinkedHashMap<>();

  public CatchUpPlaces(Heap heap) {
    this.share = heap.account(Share.CATCH_UP);
  }

  /**
   * Returns a place that is not taken yet.
   *
   * @param wake runs on any thread when a refused place should be asked for again. It may be left
   *     out, so a transfer also asks from time to time
   */
  public Place placeFor(String group, Runnable wake) {
    return new Place(Keyspace.nameOf(group), wake);
  }

  private boolean hasRoomFor(Owner owner) {
    int places = taken.getOrDefault(owner, 0);
    if (owner.keyspace().equals(Keyspace.SYSTEM)) return true;
    return places == 0 ? share.used() < 2 * share.limit() : places * PLACE_BYTES < share.free();
  }

  private void count(Owner owner, int change) {
    taken.merge(owner, change, (before, more) -> before + more == 0 ? null : before + more);
    share.add(change * PLACE_BYTES);
  }

  private void wakeTheOldestThatFits() {
    Optional<Place> next =
        waiting.keySet().stream().filter(place -> hasRoomFor(waiting.get(place))).findFirst();
    next.ifPresent(waiting::remove);
    next.ifPresent(place -> place.wake.run());
  }

  /** The place of one transfer. It must be released when the transfer or its actor ends. */
  public final class Place {
    private final String keyspace;
    private final Runnable wake;
    private Optional<Owner> holder = Optional.empty();

    private Place(String keyspace, Runnable wake) {
      this.keyspace = keyspace;
      this.wake = wake;
    }

    /** Returns true if the transfer with this peer may go on. Otherwise it waits in line. */
    public boolean take(String peer) {
      Owner owner = new Owner(keyspace, peer);
      synchronized (CatchUpPlaces.this) {
        if (holder.filter(owner::equals).isPresent()) return true;
        if (holder.isPresent()) release();
        if (!hasRoomFor(owner)) {
          waiting.put(this, owner);
          return false;
        }
        waiting.remove(this);
        holder = Optional.of(owner);
        count(owner, 1);
        return true;
      }
    }

    /** A part has come from this peer. */
    public void onPart(String peer) {
      parts.merge(peer, 1L, Long::sum);
    }

    /** Returns how many parts this node has got from a peer, in all transfers. */
    public long partsFrom(String peer) {
      return parts.getOrDefault(peer, 0L);
    }

    /** Gives the place back, or leaves the line. */
    public void release() {
      synchronized (CatchUpPlaces.this) {
        waiting.remove(this);
        if (holder.isEmpty()) return;
        count(holder.get(), -1);
        holder = Optional.empty();
        wakeTheOldestThatFits();
      }
    }
  }
}
