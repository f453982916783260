package folkmoot.node;

import folkmoot.node.catalog.ReleaseTooOldException;
import folkmoot.node.engine.LostDataException;
import folkmoot.node.journal.CorruptJournalException;
import folkmoot.node.journal.SyncRefusedException;
import folkmoot.node.journal.VoteLostException;
import folkmoot.node.store.StoreFailedException;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ChildFailed;

/** Why a node has ended, and with it what its process has to do next. */
public sealed interface ExitReason {

  /** The node was asked to stop. */
  record Stopped() implements ExitReason {}

  /** The node must start again with a new actor system, on the same disk. */
  record Restart(String reason) implements ExitReason {}

  /** The node must start again with an empty disk, because this one has lost a vote or data. */
  record RestartEmpty(String reason) implements ExitReason {}

  /** The node must start again with an empty disk, and join the cluster at these addresses. */
  record RestartJoining(SortedSet<String> addresses) implements ExitReason {}

  /**
   * The node must start again, because its database is damaged.
   *
   * @param toRebuild returns the storage names of the states to put aside, once the node has ended
   */
  record StateDamaged(String reason, Supplier<Set<String>> toRebuild) implements ExitReason {}

  /** The node must start again without its state, which differs from other copies and is kept. */
  record StateDiffers() implements ExitReason {}

  /** The node still runs. It hands its work over, and then ends for another reason. */
  record Planned(ExitReason then) implements ExitReason {}

  /** This node may not run on this disk, until an operator does what the reason says. */
  record WrongDisk(String reason) implements ExitReason {}

  /** A part of the node failed; a part that merely stopped has no cause. */
  record Failed(String part, Optional<Throwable> cause) implements ExitReason {}

  /**
   * Returns what the failure of a part means for the node. Pekko wraps an exception that is thrown
   * while an actor starts, so this looks at the causes as well.
   */
  static ExitReason of(ChildFailed failed) {
    String part = failed.getRef().path().name();
    Optional<SyncRefusedException> refused = SyncRefusedException.within(failed.cause());
    if (refused.isPresent()) return new Failed(part, Optional.of(refused.get()));
    Optional<ReleaseTooOldException> tooOld = find(ReleaseTooOldException.class, failed.cause());
    if (tooOld.isPresent()) return new WrongDisk(tooOld.get().getMessage());
    Optional<VoteLostException> voteLost = find(VoteLostException.class, failed.cause());
    if (voteLost.isPresent()) return new RestartEmpty(voteLost.get().getMessage());
    Optional<LostDataException> lost = find(LostDataException.class, failed.cause());
    if (lost.isPresent()) return new RestartEmpty(lost.get().getMessage());
    Optional<CorruptJournalException> journal = find(CorruptJournalException.class, failed.cause());
    if (journal.isPresent()) return new Restart(journal.get().getMessage());
    Optional<StoreFailedException> state =
        find(StoreFailedException.class, failed.cause()).filter(StoreFailedException::isForDamage);
    if (state.isPresent())
      return new StateDamaged(
          state.get().getMessage(),
          () -> StoreFailedException.damagedStorage(state.get()).map(Set::of).orElse(Set.of()));
    return new Failed(part, Optional.of(failed.cause()));
  }

  private static <T> Optional<T> find(Class<T> kind, Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (kind.isInstance(cause)) return Optional.of(kind.cast(cause));
    }
    return Optional.empty();
  }
}
