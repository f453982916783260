package folkmoot.node.archive;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.client.StoreClient;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.raft.LogPosition;
import java.util.Optional;

/**
 * This part of the archiver looks for a {@linkplain Claims fork} three times a minute. The times of
 * files prove nothing, since an upload may arrive late, and a copied archive has new ones. It is
 * proof if another archiver has claimed this term or a later one, and a majority afterwards
 * confirms that this node still leads.
 */
final class ForkWatch {
  sealed interface Command extends Archiver.Command {}

  private record Look() implements Command {}

  private record LookLater() implements Command {}

  private record Confirmed(Answer answer, Runnable then, Archiver.Command otherwise)
      implements Command {}

  private static final Operation READ = new Operation.Read(Catalog.KEY, ReadLevel.STRONG, 0);

  private final ArchiverContext context;
  private final TargetCalls target;
  private Claims.Own claim;
  private boolean isForked;

  ForkWatch(ArchiverContext context, TargetCalls target) {
    this.context = context;
    this.target = target;
  }

  /** Takes the claim for whose rivals it looks. It must come before all calls of the target. */
  void onClaimed(Claims.Own own) {
    claim = own;
  }

  void begin() {
    target.call(Task.FORK, Claims::list, this::onListed);
  }

  /** Marks a fork and runs {@code then} if this node still leads, or else sends the message. */
  void prove(Runnable then, Archiver.Command otherwise) {
    StoreClient store = context.node().store();
    store.submit(
        Keyspace.SYSTEM,
        READ,
        RequestOptions.of(context.timeout()),
        context.replyAs(answer -> new Confirmed(answer, then, otherwise)));
  }

  void handle(Command command) {
    switch (command) {
      case Look _ -> begin();
      case LookLater _ -> lookLater();
      case Confirmed confirmed -> onConfirmed(confirmed);
    }
  }

  private void onListed(Claims claims) {
    if (!claims.ids().contains(claim.id())) {
      claimAgain();
      return;
    }
    setForked(claims.hasMarker());
    if (!isForked && claims.hasRivalOf(claim.id())) prove(this::begin, new Look());
    else lookLater();
  }

  private void lookLater() {
    context.after(Task.FORK, context.settings().forkCheck(), new Look());
  }

  /** The target has lost the claim, or a user has ended a fork by deleting this history. */
  private void claimAgain() {
    target.call(Task.FORK, claim::store, _ -> onClaimedAgain());
  }

  /**
   * If the other cluster has the lower term, it needs some time to notice that the fork goes on.
   */
  private void onClaimedAgain() {
    if (isForked) prove(this::lookLater, new LookLater());
    else lookLater();
  }

  private void onConfirmed(Confirmed confirmed) {
    if (!context.node().rule().provesFork(context.isOfOwnTerm(confirmed.answer()))) {
      context.after(Task.FORK, context.settings().tick(), confirmed.otherwise());
      return;
    }
    LogPosition id = claim.id();
    target.call(Task.FORK, files -> Claims.markFork(files, id), _ -> onMarked(confirmed.then()));
  }

  private void onMarked(Runnable then) {
    setForked(true);
    then.run();
  }

  private void setForked(boolean next) {
    if (next && !isForked)
      context.log().warn("the archive is forked: it has points that are not of these disks");
    isForked = next;
  }

  Optional<String> problem() {
    if (!isForked) return Optional.empty();
    return Optional.of(
        "the archive is forked, since a copy of this cluster has used the same target, or the disks have lost"
            + " archived writes. Nothing is deleted until"
            + " `moot archive --end-fork` has run. This cluster writes the history "
            + claim.id().term());
  }
}
