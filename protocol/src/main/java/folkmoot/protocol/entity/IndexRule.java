package folkmoot.protocol.entity;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Decides what makes an index complete and exact. The simulation breaks each of these decisions.
 *
 * <p>From the moment at which a name is listed, every turn that stores a state writes its entry. A
 * walk then adds the entries of the older records.
 *
 * <ul>
 *   <li><b>A new index:</b> The host lists it, and then gives the older records their entries, each
 *       in a transaction that compares the record. Commands go on meanwhile. A walk goes on at
 *       another host from its last page.
 *   <li><b>Another version:</b> The list names the version that wrote it. A host of another version
 *       replaces it, and walks again. The indexes serve meanwhile, unless a migration lies between
 *       the two versions or the version has fallen ({@code IndexList}). The entries follow a
 *       migration and its rollback. Records of newer code get the values that the present code
 *       reads in them, if it can.
 *   <li><b>Another function at the same version:</b> Each new host compares the values of all
 *       records with those of its code. At the first difference, no index serves until it has
 *       walked again.
 *   <li><b>A rollback of an index:</b> Older code takes the name off the list once no node that
 *       answers has the code of the list. The list stays, even without names. The type serves
 *       again.
 *   <li><b>{@code find}:</b> It reads the lists, scans entries and records from one state of each
 *       partition, and reads the lists again. Each list must fit the newest code, and the client
 *       compares that code with its own. It returns no part of a result while an index is built,
 *       taken off or restored, and no result by the values of another migration.
 *   <li><b>Restores:</b> A backup has the entries, but no list is restored. A list is valid only
 *       for the version of {@code paused} at the end of its walk. After a restore the hosts walk
 *       again, so a backup from before an index works, too.
 * </ul>
 */
public interface IndexRule {
  IndexRule STANDARD = new IndexRule() {};

  /** Other code would store a state without its entry, or with an entry of another meaning. */
  default boolean mayRun(IndexList list, OfferedCode code) {
    return code.indexes().containsAll(list.names()) && list.fits(code);
  }

  /** A host may not have seen that a name was listed. */
  default List<Comparison> requiresList(String type, long version) {
    return List.of(Comparison.ofVersion(IndexKeys.list(type), Comparison.Relation.EQ, version));
  }

  /** A command may have changed the record since the walk has read it. */
  default List<Comparison> requiresWalkedRecord(EntityId entity, long version) {
    return TurnRule.STANDARD.requiresRecord(entity, version);
  }

  /** Returns the steps that turn the entries of one record into those of another. */
  default List<Step> entries(EntityId entity, StoredEntity before, StoredEntity after) {
    List<Step> steps = new ArrayList<>();
    before
        .indexValues()
        .forEach((name, value) -> {
          if (!value.equals(after.indexValues().get(name)))
            steps.add(new Step.Delete(IndexKeys.entry(entity, name, value)));
        });
    after
        .indexValues()
        .forEach((name, value) -> {
          if (!value.equals(before.indexValues().get(name)))
            steps.add(
                new Step.Put(
                    IndexKeys.entry(entity, name, value),
                    EntityKeys.record(entity).getBytes(UTF_8)));
        });
    return steps;
  }

  /** Tells whether a partition has all entries of an index. */
  default boolean isComplete(IndexList list, String name, long pausedVersion) {
    return list.built().contains(name) && list.restoreVersion() == pausedVersion;
  }

  /** Tells whether the entries are of the states as the newest code reads them. */
  default boolean isCurrent(IndexList list, Collection<OfferedCode> offered) {
    return OfferedCode.newest(offered).map(list::fits).orElse(true);
  }

  /** Returns the entry after which a page goes on. Further entities may have the same value. */
  default String resumesAfter(String lastEntry) {
    return lastEntry;
  }

  /** Replaces the list, unless it has changed. */
  static Transaction replace(String type, long version, IndexList next) {
    List<Comparison> comparisons = new ArrayList<>(STANDARD.requiresList(type, version));
    comparisons.add(EntityKeys.notPaused());
    return new Transaction(
        comparisons,
        List.of(
            new Step.Put(IndexKeys.list(type), next.encode()),
            new Step.Delete(IndexKeys.walk(type))),
        List.of(),
        0);
  }

  /** Tells whether the walk may go on, and store its progress, after it has written a page. */
  default boolean isPageDone(boolean areAllWritten) {
    return areAllWritten;
  }
}
