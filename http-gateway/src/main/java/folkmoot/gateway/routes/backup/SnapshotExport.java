package folkmoot.gateway.routes.backup;

import folkmoot.gateway.Answer;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Cursors;
import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.backup.DamagedCopy;
import folkmoot.protocol.backup.ExportPage;
import folkmoot.protocol.backup.ExportRequest;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.data.ScanRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Exports a group with a log from one snapshot. The cursor has the next request and the node that
 * has the snapshot.
 */
record SnapshotExport(PartitionRequest request, ExportAnswer answer) {

  CompletionStage<HttpResponse> page(List<String> cursor) throws BadRequest {
    if (cursor.isEmpty()) {
      ExportRequest first = ExportRequest.first(UUID.randomUUID().getLeastSignificantBits());
      if (skipsDamage() && !membersMayLie()) return askLatestCopy(first);
      return request.type().hasHolds() && request.keyspace().groups().size() > 1
          ? askAfterHolds(first)
          : askGroup(first);
    }
    ExportRequest next =
        ExportRequest.parse(cursor.get(0))
            .filter(asked -> cursor.size() == 2 && !asked.isFirst())
            .orElseThrow(Cursors::refused);
    return membersMayLie() ? askGroup(next) : askNode(cursor.get(1), next);
  }

  /** A strong scan waits for the open holds, whose transactions may already be answered. */
  private CompletionStage<HttpResponse> askAfterHolds(ExportRequest first) {
    Operation scan =
        new Operation.Scan(new ScanRange("", Optional.empty(), 1, 1), ReadLevel.STRONG);
    return request.after(
        request.submit(scan, Optional.empty(), request.left()),
        told ->
            PartitionRequest.reply(told) instanceof ClientReply.Page
                ? askGroup(first)
                : request.failure(requireIntact(told)));
  }

  /** A stopped copy may be far behind, and the group may have no leader. */
  private CompletionStage<HttpResponse> askLatestCopy(ExportRequest first) {
    Operation scan = new Operation.Scan(withPurpose(first).asScan(), ReadLevel.EVENTUAL);
    SortedMap<String, CompletableFuture<Answer>> answers = new TreeMap<>();
    for (String node : request.group().settledNodes())
      answers.put(
          node, request.readAt(node, scan, request.timeout().dividedBy(2)).toCompletableFuture());
    return request.after(
        CompletableFuture.allOf(answers.values().toArray(CompletableFuture<?>[]::new)),
        all -> {
          SortedMap<Long, ClientReply.Page> byIndex = new TreeMap<>();
          List<BackupRecord> silent = new ArrayList<>();
          answers.forEach((node, told) -> {
            if (PartitionRequest.reply(told.join()) instanceof ClientReply.Page page
                && page.served().nodeId().equals(node)
                && !page.items().isEmpty())
              byIndex.put(rank(ExportPage.of(page.items().get(0))), page);
            else silent.add(BackupRecord.gap("any writes that only " + node + " has"));
          });
          return byIndex.isEmpty()
              ? answer.busy()
              : show(first, byIndex.get(byIndex.lastKey()), silent);
        });
  }

  /** A busy copy may be the latest, so its refusal goes first. */
  private static long rank(ExportPage page) {
    return page.status() == ExportPage.Status.BUSY ? Long.MAX_VALUE : page.index();
  }

  private boolean skipsDamage() {
    return request.isFor("salvage");
  }

  private ExportRequest withPurpose(ExportRequest asked) {
    return skipsDamage() ? asked.with(ExportRequest.Purpose.SALVAGE) : asked;
  }

  private static Answer requireIntact(Answer told) throws BadRequest {
    Optional<BadRequest> damage = damage(told);
    if (damage.isPresent()) throw damage.get();
    return told;
  }

  /** Another attempt at this copy would fail as well, so the answer is no 503. */
  static Optional<BadRequest> damage(Answer told) {
    return told instanceof Answer.CannotServe no && DamagedCopy.isCauseOf(no.reason())
        ? Optional.of(
            new BadRequest(
                409, no.reason() + ". Ask another node, or use purpose=salvage", DamagedCopy.CODE))
        : Optional.empty();
  }

  private boolean membersMayLie() {
    Keyspace keyspace = request.keyspace();
    return request.type().maxFaultyNodes(keyspace.settings()) > 0;
  }

  /** All members must give the same page, so it has the usual size. */
  private CompletionStage<HttpResponse> askGroup(ExportRequest asked) {
    return request.after(
        request.submit(
            new Operation.Scan(withPurpose(asked).asScan(), ReadLevel.STRONG),
            Optional.empty(),
            request.left()),
        told ->
            PartitionRequest.reply(told) instanceof ClientReply.Page page
                ? show(asked, page, List.of())
                : request.failure(requireIntact(told)));
  }

  private CompletionStage<HttpResponse> askNode(String nodeId, ExportRequest asked)
      throws BadRequest {
    if (!request.group().isAt(nodeId)) throw ExportAnswer.lost();
    ScanRange range =
        request.isFor("hash")
            ? asked.with(ExportRequest.Purpose.HASH).asScan(ExportRequest.LARGE_HASH_BYTES)
            : withPurpose(asked).asScan(answer.pageBytes(nodeId));
    return request.after(
        request.readAt(nodeId, new Operation.Scan(range, ReadLevel.EVENTUAL), request.timeout()),
        told -> {
          ClientReply reply = PartitionRequest.reply(requireIntact(told));
          if (reply instanceof ClientReply.Page page) return show(asked, page, List.of());
          if (told instanceof Answer.TooMany || reply instanceof ClientReply.Overloaded)
            return request.failure(told);
          throw ExportAnswer.lost();
        });
  }

  private CompletionStage<HttpResponse> show(
      ExportRequest asked, ClientReply.Page scan, List<BackupRecord> gaps) throws BadRequest {
    ExportPage page = ExportPage.of(scan.items().get(0));
    if (page.status() == ExportPage.Status.BUSY) return answer.busy();
    if (page.status() == ExportPage.Status.LOST) throw ExportAnswer.lost();
    // The first page of hashes only opens the snapshot.
    if (asked.isFirst() && request.isFor("hash"))
      page = new ExportPage(page.status(), page.index(), ExportRequest.START, List.of());
    ExportRequest next = new ExportRequest(asked.id(), page.index(), page.next());
    List<String> cursor = asked.isLast() ? List.of() : List.of(next.text(), scan.served().nodeId());
    return answer.page(
        Stream.concat(gaps.stream(), page.records().stream()).toList(),
        cursor,
        page.index(),
        List.of());
  }
}
