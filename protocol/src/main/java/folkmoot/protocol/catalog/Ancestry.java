package folkmoot.protocol.catalog;

import folkmoot.protocol.Internal;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.split.Ancestor;
import folkmoot.protocol.split.AncestorRule;
import folkmoot.protocol.split.Division;
import folkmoot.protocol.split.Seal;
import folkmoot.protocol.split.SplitCommand;
import folkmoot.protocol.split.SplitStage;
import folkmoot.protocol.split.Splits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Relates the partitions of a keyspace to those before and after its splits. */
@Internal
public record Ancestry(Keyspace keyspace) {

  public boolean wasSplit() {
    return !keyspace.splits().former().isEmpty();
  }

  /** Returns the position up to which a split has given events to other partitions, or 0. */
  public long inherited(int partition) {
    List<Long> restored = keyspace.splits().restored().inherited();
    return Math.max(
        keyspace.groups().get(partition).parentSeal().position(),
        restored.size() == keyspace.groups().size() ? restored.get(partition) : 0);
  }

  /** Returns the keyspace with what a backup says of the splits of one partition. */
  public Keyspace restored(List<Integer> formerPartitions, int partition, long inherited) {
    List<Long> all =
        IntStream.range(0, keyspace.groups().size())
            .mapToObj(each -> each == partition ? inherited : inherited(each))
            .toList();
    return keyspace.with(keyspace.splits().with(new Splits.Restored(formerPartitions, all)));
  }

  /** Returns the ancestors of a partition, oldest first. */
  public List<Ancestor> of(int partition) {
    if (!wasSplit()) return List.of();
    List<Ancestor> ancestors = new ArrayList<>();
    for (Splits.Former former : keyspace.splits().former()) {
      int ancestor =
          division().ancestorOf(partition, keyspace.groups().size(), former.seals().size());
      ancestors.add(ancestor(former, ancestor));
    }
    return List.copyOf(ancestors);
  }

  private Ancestor ancestor(Splits.Former former, int partition) {
    return new Ancestor(
        keyspace.name() + "." + former.number() + "." + partition,
        partition,
        former.seals().get(partition));
  }

  /** Returns the ancestors of a group, or none if the keyspace does not have that group. */
  public List<Ancestor> of(String group) {
    return wasSplit() && Keyspace.numberOf(group) == keyspace.number()
        ? of(Integer.parseInt(group.substring(group.lastIndexOf('.') + 1)))
        : List.of();
  }

  /**
   * Returns the first present group that descends from a group, or nothing if that was not split.
   */
  public Optional<String> heirOf(String group) {
    long number = Keyspace.numberOf(group);
    if (keyspace.splits().former().stream().noneMatch(former -> former.number() == number))
      return Optional.empty();
    return keyspace.groups().stream()
        .map(Keyspace.Group::id)
        .filter(heir -> of(heir).stream().anyMatch(ancestor -> ancestor.group().equals(group)))
        .findFirst();
  }

  /** Returns the order of the partitions in a transaction, for one thread. */
  public Comparator<Integer> order(AncestorRule rule) {
    if (!wasSplit()) return Comparator.naturalOrder();
    Map<Integer, int[]> ranks = new HashMap<>();
    return Comparator.comparing(
        partition -> ranks.computeIfAbsent(partition, first -> rule.rank(first, of(first))),
        Arrays::compare);
  }

  /** Returns the command that takes a partition to a stage of the running split. */
  public SplitCommand command(int parent, SplitStage stage) {
    Splits.Running split = keyspace.splits().running().orElseThrow();
    List<Integer> children =
        IntStream.range(0, split.partitions())
            .filter(child -> parentOf(child, split) == parent)
            .boxed()
            .toList();
    return new SplitCommand(
        keyspace.name(), split.number(), division(), split.partitions(), children, stage);
  }

  /** Returns the partitions of each earlier layout, oldest layout first. */
  public List<List<Ancestor>> layouts() {
    return keyspace.splits().former().stream()
        .map(former ->
            IntStream.range(0, former.seals().size())
                .mapToObj(partition -> ancestor(former, partition))
                .toList())
        .toList();
  }

  /** Returns the command that has sealed an ancestor. */
  public SplitCommand sealing(Ancestor ancestor) {
    List<Splits.Former> later =
        keyspace.splits().former().stream()
            .filter(former -> former.number() >= Keyspace.numberOf(ancestor.group()))
            .toList();
    int before = later.getFirst().seals().size();
    long number = later.size() > 1 ? later.get(1).number() : keyspace.number();
    int partitions = later.size() > 1 ? later.get(1).seals().size() : keyspace.groups().size();
    List<Integer> children =
        IntStream.range(0, partitions)
            .filter(
                child -> division().ancestorOf(child, partitions, before) == ancestor.partition())
            .boxed()
            .toList();
    return new SplitCommand(
        keyspace.name(), number, division(), partitions, children, SplitStage.SEALED);
  }

  private int parentOf(int child, Splits.Running split) {
    return division().ancestorOf(child, split.partitions(), keyspace.groups().size());
  }

  /** Returns the keyspace after a split. Each child is on the disks of its parent. */
  public Keyspace swapped(Splits.Running split, List<Seal> seals) {
    List<SortedSet<Voter>> placement = new ArrayList<>();
    for (int child = 0; child < split.partitions(); child++)
      placement.add(
          new TreeSet<>(
              keyspace.groups().get(parentOf(child, split)).members().stream()
                  .map(Voter::disk)
                  .toList()));
    KeyspaceSettings now = keyspace.settings();
    KeyspaceSettings settings =
        new KeyspaceSettings(
            now.strategy(),
            now.replicas(),
            split.partitions(),
            now.members(),
            now.concern(),
            now.options());
    Keyspace created =
        Keyspace.of(keyspace.name(), split.number(), settings, placement)
            .startingAt(keyspace.groups().get(0).versionBase())
            .with(settings, keyspace.sizing(), Optional.empty());
    return new Ancestry(
            created
                .withPins(keyspace.pins())
                .withEven(keyspace.isEven())
                .with(keyspace.splits().after(new Splits.Former(keyspace.number(), seals))))
        .withSeals();
  }

  /** Returns the keyspace with the seal of its parent in each group. */
  public Keyspace withSeals() {
    if (!wasSplit()) return keyspace;
    int parents = keyspace.splits().former().size() - 1;
    List<Keyspace.Group> groups =
        keyspace.groups().stream()
            .map(group -> group.after(of(group.id()).get(parents).seal()))
            .toList();
    return new Keyspace(
        keyspace.name(),
        keyspace.number(),
        keyspace.settings(),
        groups,
        keyspace.sizing(),
        keyspace.next(),
        keyspace.splits(),
        keyspace.pins(),
        keyspace.isEven());
  }

  private Division division() {
    return switch (KeyspaceContent.of(keyspace.settings())) {
      case STREAMS -> Division.SLICE;
      case ENTITIES -> Division.ENTITY;
      case KEYS ->
          Partitioning.of(keyspace.settings()) == Partitioning.TAG ? Division.TAG : Division.KEY;
    };
  }
}
