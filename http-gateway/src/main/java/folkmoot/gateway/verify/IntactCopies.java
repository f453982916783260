package folkmoot.gateway.verify;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.StoreClient;
import folkmoot.protocol.backup.ExportPage;
import folkmoot.protocol.backup.ExportRequest;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.engine.EngineType;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Finds out whether other nodes can replace a damaged copy. It has them read their copies to the
 * end, since they may have damage that nobody has met yet.
 *
 * @param leastIndex a copy must have applied this entry
 * @param fitsLog tells of a node whether the log of the damaged copy has all that its copy lacks.
 *     Such a copy need not have applied {@code leastIndex}
 * @param exportId names the snapshots that it opens
 */
public record IntactCopies(
    StoreClient store,
    Keyspace.Group group,
    long leastIndex,
    BiConsumer<String, Consumer<Boolean>> fitsLog,
    long exportId,
    Duration timeout) {
  /** Tells the caller, on any thread, whether enough other copies are intact. */
  public void suffice(Consumer<Boolean> caller) {
    List<String> others =
        group.settledNodes().stream().filter(node -> !node.equals(store.self())).toList();
    boolean membersMayLie =
        store
            .keyspaces()
            .strategy(group.id())
            .flatMap(store.keyspaces().types()::find)
            .filter(EngineType::needsKeys)
            .isPresent();
    find(others, membersMayLie ? group.settledNodes().size() / 2 + 1 : 1, caller);
  }

  private void find(List<String> nodes, int needed, Consumer<Boolean> caller) {
    if (needed == 0 || nodes.size() < needed) {
      caller.accept(needed == 0);
      return;
    }
    String node = nodes.get(0);
    Consumer<Boolean> next =
        isIntact -> find(nodes.subList(1, nodes.size()), isIntact ? needed - 1 : needed, caller);
    fitsLog.accept(
        node, fits -> read(node, ExportRequest.first(exportId), fits ? 0 : leastIndex, next));
  }

  private void read(String node, ExportRequest request, long least, Consumer<Boolean> caller) {
    ask(
        node,
        request,
        page -> {
          if (page.isEmpty() || page.get().index() < least) caller.accept(false);
          else if (page.get().next().equals(ExportRequest.END)) caller.accept(true);
          else
            read(
                node,
                new ExportRequest(exportId, page.get().index(), page.get().next()),
                least,
                caller);
        });
  }

  private void ask(String node, ExportRequest request, Consumer<Optional<ExportPage>> caller) {
    store.submitAt(
        group.id(),
        node,
        new Operation.Scan(request.with(ExportRequest.Purpose.CHECK).asScan(), ReadLevel.EVENTUAL),
        timeout,
        answer -> caller.accept(pageOf(node, answer)));
  }

  private static Optional<ExportPage> pageOf(String node, Answer answer) {
    if (!(answer.clientReply().orElse(null) instanceof ClientReply.Page scan)
        || !scan.served().nodeId().equals(node)) return Optional.empty();
    return Optional.of(ExportPage.of(scan.items().get(0)))
        .filter(page -> page.status() == ExportPage.Status.READ);
  }
}
