package folkmoot.gateway.hold;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.StoreClient;
import folkmoot.protocol.backup.DamagedCopy;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Role;
import java.util.Optional;

/**
 * Collects the answers of those copies of one partition that have not confirmed a cut, and tells
 * whether it is lost. Only a copy that says so lacks the cut: a silent one may be slow.
 */
public final class CutAnswers {
  private final StoreClient store;
  private final int voters;
  private int lacking;
  private Optional<Answer> busy = Optional.empty();

  public CutAnswers(StoreClient store, Keyspace.Group group) {
    this.store = store;
    this.voters = group.settled().size();
  }

  /** Takes the answer of a node, which has no page of the cut. */
  public void add(String nodeId, Answer answer) {
    if (CutId.isBusy(answer)) busy = Optional.of(answer);
    else if (denies(nodeId, answer)) lacking++;
  }

  /** The gateway may have asked another node instead, so the sender is checked. */
  private static boolean denies(String nodeId, Answer answer) {
    if (answer instanceof Answer.NotTheLeader noCopy) return noCopy.here().nodeId().equals(nodeId);
    if (answer instanceof Answer.CannotServe no) return DamagedCopy.isCauseOf(no.reason());
    return answer.clientReply().orElse(null) instanceof ClientReply.Page page
        && page.served().nodeId().equals(nodeId);
  }

  /** Returns why the request should be repeated, or nothing if the cut is lost. */
  public Optional<Answer> refusal() {
    if (busy.isPresent() || store.coordinator().rules().cut().isLost(lacking, voters)) return busy;
    return Optional.of(
        new Answer.CannotServe(
            "No copy of a partition has confirmed the cut in time, but one may still have it",
            new ClientReply.Served(store.self(), Role.LEARNER, Optional.empty())));
  }
}
