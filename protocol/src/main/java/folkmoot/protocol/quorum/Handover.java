package folkmoot.protocol.quorum;

import folkmoot.protocol.quorum.QuorumMessage.Have;
import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * Keeps what the copies have reported in one epoch of a move. A copy that has reported an epoch
 * confirms nothing for an earlier one. So its first report names every write that it has confirmed
 * before this step.
 *
 * @param first the first report of each copy; of one that was being filled, the first complete one
 *     as soon as there is one
 * @param seen all writes that each copy has reported
 */
public record Handover(
    Roster roster, SortedMap<String, Have> first, SortedMap<String, SeenWrites> seen) {
  public Handover {
    first = Collections.unmodifiableSortedMap(new TreeMap<>(first));
    seen = Collections.unmodifiableSortedMap(new TreeMap<>(seen));
  }

  /** Begins without reports. */
  public static Handover of(Roster roster) {
    return new Handover(roster, new TreeMap<>(), new TreeMap<>());
  }

  /** Adds a report, unless it is of another epoch or of a store that is gone. */
  public Handover with(Have have) {
    Report report = have.report();
    if (report.epoch() != roster.epoch() || !roster.has(report.writer())) return this;
    String node = report.writer().nodeId();
    SortedMap<String, Have> nextFirst = new TreeMap<>(first);
    nextFirst.merge(
        node, have, (known, next) -> next.isComplete() && !known.isComplete() ? next : known);
    SortedMap<String, SeenWrites> nextSeen = new TreeMap<>(seen);
    nextSeen.merge(node, report.seen(), SeenWrites::with);
    return new Handover(roster, nextFirst, nextSeen);
  }

  public Transition move() {
    return roster.transition().orElseThrow();
  }

  /** Returns the new members that are not lost and have all of the first report of a copy. */
  public SortedSet<String> holders(String node) {
    SeenWrites owed = first.get(node).report().seen();
    SortedSet<String> holders = move().withoutLost(move().to());
    holders.removeIf(each -> !seen.containsKey(each) || !owed.minus(seen.get(each)).isEmpty());
    return holders;
  }

  /** Counts the writes that the joining copy lacks; without one, the new member that lacks most. */
  public long lag() {
    SeenWrites owed =
        first.values().stream()
            .map(have -> have.report().seen())
            .reduce(SeenWrites.NONE, SeenWrites::with);
    SortedSet<String> joining = move().joining();
    return (joining.isEmpty() ? move().withoutLost(move().to()) : joining)
        .stream()
            .mapToLong(node -> owed.minus(seen.getOrDefault(node, SeenWrites.NONE)).count())
            .max()
            .orElse(0);
  }
}
