package folkmoot.deploy.check;

import folkmoot.protocol.engine.Feature;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * What the clients do.
 *
 * @param keyspace where their keys are
 * @param writes how the keyspace treats writes
 * @param offer what else the keyspace lets clients do
 * @param concern the write concern of ordered writes; nothing for that of the keyspace
 * @param clients how many ask at once, one thing after the other each
 * @param keys how many keys they share
 * @param time how long they go on
 * @param pause longest rest of a client between two operations; half of it on average
 * @param timeout how long a node may take for one operation
 * @param levels of the reads, each as often as it stands here; of the writes, too, if they have no
 *     order
 * @param maxStaleness the bound of reads at {@code bounded_staleness}
 * @param prefix what the keys begin with: nobody else may write to these
 * @param seed draws the operations and whom the faults strike
 */
public record Workload(
    String keyspace,
    Writes writes,
    Offer offer,
    Optional<String> concern,
    int clients,
    int keys,
    Duration time,
    Duration pause,
    Duration timeout,
    List<String> levels,
    Duration maxStaleness,
    String prefix,
    long seed) {
  /** How a keyspace treats writes. */
  public enum Writes {
    /** They have one order. */
    ORDERED,
    /** They have none. Of two that did not know of each other the latest is kept. */
    LATEST,
    /** They have none. Those that did not know of each other are all kept. */
    SIBLINGS
  }

  /** So many keys to one pair. */
  private static final int KEYS_PER_PAIR = 5;

  public Workload {
    levels = List.copyOf(levels);
  }

  /** The name of one key. */
  public String key(int number) {
    return prefix + number;
  }

  /** Every second key is never deleted: who finds nothing there is told of its beginning. */
  public boolean mayDelete(int number) {
    return number % 2 == 1 && offer.has(Feature.DELETE);
  }

  /**
   * How many pairs of keys there are besides, which are written together and read together. That
   * needs an order.
   */
  public int pairs() {
    boolean areOffered =
        writes == Writes.ORDERED && offer.has(Feature.BATCH) && offer.has(Feature.SCAN);
    return areOffered ? Math.max(1, keys / KEYS_PER_PAIR) : 0;
  }

  /** Tells whether a transaction can read a pair, which shows a batch whole in any partitions. */
  boolean hasTransactions() {
    return offer.has(Feature.TRANSACTION) && offer.levels().contains("strong");
  }

  /** The level of a read that shows all that was answered. */
  public String strictestLevel() {
    return writes == Writes.ORDERED ? offeredOrFirst("strong") : "quorum";
  }

  /** The level of a read that shows what one node has. */
  public String weakestLevel() {
    return writes == Writes.ORDERED ? offeredOrFirst("eventual") : "one";
  }

  private String offeredOrFirst(String level) {
    return offer.levels().contains(level) ? level : offer.levels().get(0);
  }

  Pair pair(int number) {
    return Pair.of(prefix, number);
  }

  List<Pair> allPairs() {
    return IntStream.range(0, pairs()).mapToObj(this::pair).toList();
  }

  /** The names of all keys, without pairs. */
  public SortedSet<String> allKeys() {
    SortedSet<String> all = new TreeSet<>();
    for (int number = 0; number < keys; number++) all.add(key(number));
    return all;
  }
}
