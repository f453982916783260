package folkmoot.gateway.routes.backup;

import folkmoot.gateway.Answer;
import folkmoot.gateway.hold.CutAnswers;
import folkmoot.gateway.hold.CutId;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Cursors;
import folkmoot.protocol.backup.ExportPage;
import folkmoot.protocol.backup.ExportRequest;
import folkmoot.protocol.hold.HoldRules;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Exports a partition from a cut. All copies have the same snapshot, so each page may come from
 * another one. The cursor has where the next page begins, and the node to ask first.
 */
final class CutExport {
  private final PartitionRequest request;
  private final ExportAnswer answer;
  private final CutId cut;
  private final Deque<String> copies = new ArrayDeque<>();
  private final CutAnswers others;
  private Optional<BadRequest> damage = Optional.empty();

  CutExport(PartitionRequest request, ExportAnswer answer, String cut) throws BadRequest {
    this.request = request;
    this.answer = answer;
    this.cut = CutRoute.parse(cut, request.keyspace());
    this.others = new CutAnswers(request.shared().submitter().store(), request.group());
  }

  CompletionStage<HttpResponse> page(List<String> cursor) throws BadRequest {
    if (!cursor.isEmpty()
        && (cursor.size() != 2 || !cursor.get(0).matches("([0-9a-f]{2}){1,1024}")))
      throw Cursors.refused();
    String first = cursor.isEmpty() ? request.shared().responses().self() : cursor.get(1);
    for (String node : request.group().nodes())
      if (node.equals(first)) copies.addFirst(node);
      else copies.addLast(node);
    return askNext(
        cursor.isEmpty() ? HoldRules.STANDARD.cut().firstPosition() : cursor.get(0),
        request.timeout().dividedBy(copies.size()));
  }

  private CompletionStage<HttpResponse> askNext(String from, Duration patience) throws BadRequest {
    if (copies.isEmpty()) {
      Optional<Answer> refusal = others.refusal();
      if (refusal.isPresent()) return request.failure(refusal.get());
      throw damage.orElseGet(CutRoute::lost);
    }
    String node = copies.remove();
    int partition = request.keyspace().groups().indexOf(request.group());
    return request.after(
        request.readAt(node, cut.read(partition, from, answer.pageBytes(node)), patience),
        told -> {
          ExportPage page = CutId.page(told).orElse(null);
          if (page == null) {
            others.add(node, told);
            damage = damage.or(() -> SnapshotExport.damage(told));
            return askNext(from, patience);
          }
          boolean isLast = page.next().equals(ExportRequest.END);
          return answer.page(
              page.records(),
              isLast ? List.of() : List.of(page.next(), node),
              page.index(),
              List.of());
        });
  }
}
