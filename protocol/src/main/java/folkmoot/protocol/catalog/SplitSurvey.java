package folkmoot.protocol.catalog;

import folkmoot.protocol.Internal;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.split.Seal;
import folkmoot.protocol.split.SplitProgress;
import folkmoot.protocol.split.SplitRule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Collects the latest progress of all replicas in the running split of a keyspace. One thread uses
 * it.
 */
@Internal
public final class SplitSurvey {

  /** Names one replica of a parent. */
  public record Copy(int partition, String group, Voter replica) {
    public String nodeId() {
      return replica.nodeId();
    }
  }

  private final boolean isSwitching;
  private final List<Map<Copy, SplitProgress>> parents = new ArrayList<>();

  public SplitSurvey(Keyspace keyspace) {
    this.isSwitching = keyspace.splits().isSwitching();
    for (Keyspace.Group group : keyspace.groups()) {
      Map<Copy, SplitProgress> copies = new LinkedHashMap<>();
      for (Voter member : group.members())
        copies.put(new Copy(parents.size(), group.id(), member), SplitProgress.NONE);
      parents.add(copies);
    }
  }

  public List<Copy> copies() {
    return parents.stream().flatMap(parent -> parent.keySet().stream()).toList();
  }

  public void add(Copy copy, SplitProgress progress) {
    parents.get(copy.partition()).put(copy, progress);
  }

  private Stream<SplitProgress> all() {
    return parents.stream().flatMap(parent -> parent.values().stream());
  }

  public boolean mayClose(SplitRule rule, Duration stalled, Duration waited) {
    for (Map<Copy, SplitProgress> parent : parents) {
      int filled = (int) parent.values().stream().filter(SplitProgress::isFilled).count();
      if (!rule.mayClose(filled, parent.size(), stalled, waited)) return false;
    }
    return true;
  }

  /** Returns how far the slowest replica has copied. */
  public int percent() {
    return isSwitching ? 100 : all().mapToInt(SplitProgress::percent).min().orElseThrow();
  }

  /**
   * Counts the drained parents. The word of one replica is enough, since it has applied only
   * committed entries.
   */
  public int drainedParents() {
    return (int) parents.stream().filter(SplitSurvey::isDrained).count();
  }

  private static boolean isDrained(Map<Copy, SplitProgress> parent) {
    return parent.values().stream().anyMatch(SplitProgress::isDrained);
  }

  /** Returns the seal of each parent, if enough replicas of all have finished. */
  public Optional<List<Seal>> seals(SplitRule rule, Duration sinceSeal) {
    List<Seal> seals = new ArrayList<>();
    for (Map<Copy, SplitProgress> parent : parents) {
      int finished =
          (int)
              parent.values().stream()
                  .filter(each -> each.fill() == SplitProgress.Fill.FINISHED)
                  .count();
      Optional<Seal> seal =
          parent.values().stream()
              .map(SplitProgress::seal)
              .filter(each -> each.index() > 0)
              .findFirst();
      if (seal.isEmpty() || !rule.maySwap(finished, parent.size(), sinceSeal))
        return Optional.empty();
      seals.add(seal.get());
    }
    return Optional.of(seals);
  }

  /** Returns the ids of the nodes for whose replicas the next step waits. */
  public SortedSet<String> waitsFor() {
    boolean isSealing = drainedParents() == parents.size();
    SortedSet<String> nodeIds = new TreeSet<>();
    for (Map<Copy, SplitProgress> parent : parents)
      parent.forEach((copy, progress) -> {
        boolean hasSwitched =
            isSealing ? progress.fill() == SplitProgress.Fill.FINISHED : isDrained(parent);
        if (isSwitching ? !hasSwitched : !progress.isFilled()) nodeIds.add(copy.nodeId());
      });
    return nodeIds;
  }
}
