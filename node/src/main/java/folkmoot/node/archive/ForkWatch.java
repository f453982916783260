package folkmoot.node.archive;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.node.archive.Archiver.Task;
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

  private record ClaimedAgain() implements Command {}

  private record Listed(Claims claims) implements Command {}

  private record Confirmed(Answer answer, Archiver.Command then, Archiver.Command otherwise)
      implements Command {}

  private record Marked(Archiver.Command then) implements Command {}

  private static final Operation READ = new Operation.Read(Catalog.KEY, ReadLevel.STRONG, 0);

  private final Archiver archiver;
  private boolean isForked;

  ForkWatch(Archiver archiver) {
    this.archiver = archiver;
  }

  void begin() {
    archiver.target.call(Task.FORK, files -> new Listed(Claims.list(files)));
  }

  /** Marks a fork if this node still leads. The archiver handles one of the messages afterwards. */
  void prove(Archiver.Command then, Archiver.Command otherwise) {
    archiver
        .node
        .store()
        .submit(
            Keyspace.SYSTEM,
            READ,
            RequestOptions.of(archiver.timeout()),
            archiver.replyAs(answer -> new Confirmed(answer, then, otherwise)));
  }

  void handle(Command command) {
    switch (command) {
      case Look _ -> begin();
      case LookLater _ -> lookLater();
      case ClaimedAgain _ -> onClaimedAgain();
      case Listed listed -> onListed(listed.claims());
      case Confirmed confirmed -> onConfirmed(confirmed);
      case Marked marked -> onMarked(marked.then());
    }
  }

  private void onListed(Claims claims) {
    if (!claims.ids().contains(archiver.claim)) {
      claimAgain();
      return;
    }
    setForked(claims.hasMarker());
    if (!isForked && claims.hasRivalOf(archiver.claim)) prove(new Look(), new Look());
    else lookLater();
  }

  private void lookLater() {
    archiver.after(Task.FORK, archiver.archive.settings.forkCheck(), new Look());
  }

  /** The target has lost the claim, or a user has ended a fork by deleting this history. */
  private void claimAgain() {
    LogPosition claim = archiver.claim;
    Claims.Content content = archiver.claimed;
    archiver.target.call(
        Task.FORK,
        files -> {
          Claims.store(files, claim, content);
          return new ClaimedAgain();
        });
  }

  /**
   * If the other cluster has the lower term, it needs some time to notice that the fork goes on.
   */
  private void onClaimedAgain() {
    if (isForked) prove(new LookLater(), new LookLater());
    else lookLater();
  }

  private void onConfirmed(Confirmed confirmed) {
    if (!archiver.node.rule().provesFork(archiver.isOfOwnTerm(confirmed.answer()))) {
      archiver.after(Task.FORK, archiver.archive.settings.tick(), confirmed.otherwise());
      return;
    }
    LogPosition claim = archiver.claim;
    archiver.target.call(
        Task.FORK,
        files -> {
          Claims.markFork(files, claim);
          return new Marked(confirmed.then());
        });
  }

  private void onMarked(Archiver.Command then) {
    setForked(true);
    archiver.handle(then);
  }

  private void setForked(boolean next) {
    if (next && !isForked)
      archiver.log().warn("the archive is forked: it has points that are not of these disks");
    isForked = next;
  }

  Optional<String> problem() {
    if (!isForked) return Optional.empty();
    return Optional.of(
        "the archive is forked, since a copy of this cluster has used the same target, or the disks have lost"
            + " archived writes. Nothing is deleted until"
            + " `moot archive --end-fork` has run. This cluster writes the history "
            + archiver.term());
  }
}
