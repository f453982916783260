package folkmoot.protocol.entity;

import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.TimeWindow;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.once.Stamps;
import java.util.List;
import java.util.Optional;

/** Decides what makes a turn safe. The simulation breaks each of these decisions. */
public interface TurnRule {
  TurnRule STANDARD = new TurnRule() {};

  /** A host may be deposed, and its state old. Only a commit shows that it is not. */
  default boolean mustCommit(boolean changesAnything) {
    return true;
  }

  /** No answer leaves before its turn is committed. */
  default boolean awaitsCommit() {
    return true;
  }

  /** Without a receipt, a delayed attempt could succeed after a rejection or a failure was told. */
  default boolean keepsReceipt(int status) {
    return true;
  }

  default List<Comparison> requiresRecord(EntityId entity, long version) {
    return List.of(
        Comparison.ofVersion(EntityKeys.record(entity), Comparison.Relation.EQ, version));
  }

  /** The answer to a question is one of the messages, also if the command is rejected. */
  default List<Message> messages(Effects effects) {
    return effects.sent();
  }

  /** A message may have been taken, and a timer may have been cancelled or replaced. */
  default List<Comparison> requires(Input input) {
    return List.of(
        input instanceof Due due
            ? due.isThere()
            : Comparison.of(input.key(), Comparison.Relation.ABSENT));
  }

  /** Returns when a command may be committed: while no receipt of another attempt can be gone. */
  default Optional<TimeWindow> window(Asked command) {
    return command.stamp().map(stamp -> Stamps.window(stamp, command.rememberMillis()));
  }

  /**
   * Returns the steps of a turn that fails. It may have met the receipt of another call with the
   * same key, which must outlast the window of this call, too.
   */
  default List<Step> onConflict(Asked command) {
    return command.stamp().isEmpty()
        ? List.of()
        : List.of(new Step.Extend(command.key(), command.rememberMillis()));
  }

  /** Tells whether a host passes on the refusal of a stamp, which says that nothing happened. */
  default boolean passesOnRefusal(boolean earlierTurnMayBeCommitted) {
    return !earlierTurnMayBeCommitted;
  }

  /** An operator must not overwrite a command that has come since the state was read. */
  default boolean allows(Repairs.Change change, long recordVersion) {
    return change.isFor(recordVersion);
  }

  /** A commit that the partition refuses, as during a freeze, is no failure of the command. */
  default boolean failsWhenRefused() {
    return false;
  }

  /** No timer, message or answer runs while an operator has paused the keyspace. */
  default List<Comparison> requiresNoPause() {
    return List.of(EntityKeys.notSuspended());
  }

  /** A command could bring the data of an erased entity back. */
  default boolean rejectsAll(StoredEntity stored) {
    return stored.isErased();
  }
}
