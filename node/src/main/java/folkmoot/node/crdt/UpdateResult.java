package folkmoot.node.crdt;

import folkmoot.crdt.update.Outcome;
import folkmoot.crdt.update.Refusal;
import folkmoot.crdt.update.ReplicatedType;
import folkmoot.protocol.merge.Shown;
import org.apache.pekko.cluster.ddata.AbstractDeltaReplicatedData;
import org.apache.pekko.cluster.ddata.ReplicatedDelta;

/** What came of one update. */
sealed interface UpdateResult {
  /** It was made, and the value is this now. */
  record Made(Shown value) implements UpdateResult {}

  /** The generation of the write is over, or was ended by it. */
  record Cleared() implements UpdateResult {}

  record Refused(Refusal why) implements UpdateResult {}

  static <T extends AbstractDeltaReplicatedData<T, T> & ReplicatedDelta> UpdateResult of(
      ReplicatedType<T> type, Outcome<T> outcome) {
    return switch (outcome) {
      case Outcome.Made<T> made -> new Made(type.show(made.value()));
      case Outcome.Refused<T> refused -> new Refused(refused.refusal());
    };
  }
}
