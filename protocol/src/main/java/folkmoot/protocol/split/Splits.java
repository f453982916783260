package folkmoot.protocol.split;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Holds what the catalog knows of the splits of one keyspace.
 *
 * @param former its earlier layouts, oldest first
 * @param failure of the last split, until the next one begins
 * @param restored the splits that its streams had before their backup
 */
public record Splits(
    List<Former> former,
    Optional<Running> running,
    Optional<SplitFailure> failure,
    Restored restored) {
  public static final Splits NONE =
      new Splits(List.of(), Optional.empty(), Optional.empty(), new Restored(List.of(), List.of()));

  /**
   * Holds what a restore keeps of splits. The indexes and group numbers of their seals would mean
   * other things in this cluster.
   *
   * @param inherited for each partition of the backup, the last position of its parent
   */
  public record Restored(List<Integer> formerPartitions, List<Long> inherited) {
    public Restored {
      formerPartitions = List.copyOf(formerPartitions);
      inherited = List.copyOf(inherited);
    }
  }

  /** Holds an earlier number of the keyspace, and the seal of each partition that it had then. */
  public record Former(long number, List<Seal> seals) {
    public Former {
      seals = List.copyOf(seals);
    }
  }

  /**
   * Holds the number and the partitions that the keyspace will have.
   *
   * @param isSwitching true once all replicas have filled their children
   */
  public record Running(long number, int partitions, boolean isSwitching) {
    public String phase() {
      return isSwitching ? "switching" : "filling";
    }
  }

  public Splits {
    former = List.copyOf(former);
  }

  public Splits with(Running next) {
    return new Splits(former, Optional.of(next), Optional.empty(), restored);
  }

  public Splits with(Restored other) {
    return new Splits(former, running, failure, other);
  }

  /** Returns its earlier numbers of partitions, also those before a restore, oldest first. */
  public List<Integer> formerPartitions() {
    SortedSet<Integer> all = new TreeSet<>(restored.formerPartitions());
    former.forEach(layout -> all.add(layout.seals().size()));
    return List.copyOf(all);
  }

  /** Ends the running split, if there is one. */
  public Splits cancelled(SplitFailure cause) {
    return running.isEmpty()
        ? this
        : new Splits(former, Optional.empty(), Optional.of(cause), restored);
  }

  /** Ends the running split, which has replaced this layout. */
  public Splits after(Former replaced) {
    List<Former> all = new ArrayList<>(former);
    all.add(replaced);
    return new Splits(all, Optional.empty(), Optional.empty(), restored);
  }

  /** Returns the number of the running split, or 0. */
  public long runningNumber() {
    return running.map(Running::number).orElse(0L);
  }

  public boolean isSwitching() {
    return running.filter(Running::isSwitching).isPresent();
  }
}
