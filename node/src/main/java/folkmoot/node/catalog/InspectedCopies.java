package folkmoot.node.catalog;

import folkmoot.gateway.Answer;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.raft.KeptHistory;
import folkmoot.protocol.raft.LogStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Collects what the copies of one group tell a recovery. */
final class InspectedCopies {

  /** Stands for a child without a state, whose node can make one from its ancestors. */
  record Heir(LogStatus copy, KeptHistory history) {
    String nodeId() {
      return copy.replica().nodeId();
    }

    /** Returns up to which entry it lacks nothing. Its own log begins at the seal. */
    long lastIndex() {
      long kept = history.end().index();
      return kept < copy.log().base().index() ? kept : copy.log().lastIndex();
    }
  }

  private final List<LogStatus> all = new ArrayList<>();
  private final List<Heir> heirs = new ArrayList<>();

  void add(String nodeId, Answer told) {
    if (told.clientReply().orElse(null) instanceof ClientReply.EngineAnswer answer)
      RecoveryHandler.status(nodeId, told)
          .ifPresent(copy -> {
            all.add(copy);
            KeptHistory.of(answer.headers()).ifPresent(kept -> heirs.add(new Heir(copy, kept)));
          });
  }

  List<LogStatus> all() {
    return all;
  }

  /**
   * Returns the heir with the longest history, if all other copies are heirs or empty. An inherited
   * state may lack entries, so it must never meet one that has them.
   */
  Optional<Heir> bestHeir() {
    if (all.stream().filter(copy -> copy.log().lastIndex() > 0 || !copy.votes()).count()
        > heirs.size()) return Optional.empty();
    return heirs.stream()
        .max(
            Comparator.comparing((Heir heir) -> heir.history().end())
                .thenComparing(heir -> heir.history().hasRoom())
                .thenComparing(heir -> heir.copy().replica()));
  }

  /** Returns an heir with later entries than all sound copies have, whose state it can fetch. */
  Optional<Heir> heirAhead() {
    return all.stream()
        .filter(copy -> copy.isSound() && copy.log().lastIndex() > 0)
        .map(copy -> copy.log().end())
        .max(Comparator.naturalOrder())
        .flatMap(end ->
            heirs.stream().filter(heir -> heir.copy().log().end().compareTo(end) > 0).findFirst());
  }
}
