package folkmoot.node.raft;

import folkmoot.node.store.StateStores;
import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.backup.ExportPage;
import folkmoot.protocol.backup.ExportRequest;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Exports what is intact of a copy that damage has stopped. It blocks on the disk. */
final class StoppedCopy {
  private StoppedCopy() {}

  /** A backup must learn of the damage, since all other copies may have stopped, too. */
  static boolean isExport(ClientRequest request) {
    return request.operation() instanceof Operation.Scan scan
        && ExportRequest.of(scan.range()).isPresent();
  }

  /** Returns the page that a request wants, if it is one for this actor. */
  static Optional<ExportRequest> salvageOf(ClientRequest request) {
    return request.operation() instanceof Operation.Scan scan
        ? ExportRequest.of(scan.range())
            .filter(export -> export.purpose() == ExportRequest.Purpose.SALVAGE)
        : Optional.empty();
  }

  /**
   * Creates an actor that answers one request. The state no longer changes, so it keeps no
   * snapshot.
   */
  static Behavior<Void> export(
      StateStores states, String storage, String nodeId, ClientRequest request) {
    return Behaviors.setup(context -> {
      ExportPage page = page(states, storage, salvageOf(request).orElseThrow());
      request
          .replyTo()
          .tell(
              new ClientReply.Page(
                  request.requestId(),
                  List.of(page.asItem()),
                  false,
                  page.index(),
                  new ClientReply.Given(ReadLevel.EVENTUAL),
                  new ClientReply.Served(nodeId, Role.RECOVERING, Optional.empty())));
      return Behaviors.stopped();
    });
  }

  private static ExportPage page(StateStores states, String storage, ExportRequest asked) {
    ExportPage page = states.salvage(storage, asked.from());
    if (!asked.isFirst()) return page;
    List<BackupRecord> records = new ArrayList<>(page.records());
    records.add(
        BackupRecord.gap(
            "any writes after entry " + page.index() + ", since the copy has stopped"));
    return new ExportPage(page.status(), page.index(), page.next(), records);
  }
}
