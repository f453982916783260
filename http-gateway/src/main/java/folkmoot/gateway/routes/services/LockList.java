package folkmoot.gateway.routes.services;

import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Continuation;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.lock.LockRule;
import folkmoot.protocol.lock.QueueRule;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Shows held locks. In a scan, the keys of a queue follow the key of their lock. */
final class LockList {
  private static final int SCAN_KEYS = 10_000;
  private static final int SCAN_BYTES = 1 << 20;

  /** Sorts after the keys of a queue, and before each character of a name. */
  private static final char AFTER_QUEUE = '\3';

  private LockList() {}

  static CompletionStage<HttpResponse> show(ServiceRequest request, String name) throws BadRequest {
    request.query().allow();
    String key = LockRule.key(name);
    return scan(
        request,
        key,
        Optional.empty(),
        1,
        first ->
            first.isEmpty() || !first.get().items().get(0).key().equals(key)
                ? request.answer(404, Responses.error("Nobody holds this lock", "lock_not_held"))
                : scan(
                    request,
                    QueueRule.waiters(name),
                    Optional.empty(),
                    SCAN_KEYS,
                    waiters ->
                        request.answer(
                            200,
                            written(
                                request.wallMillis(),
                                first.get().items().get(0),
                                waiters.map(page -> page.items().size()).orElse(0)))));
  }

  static CompletionStage<HttpResponse> list(ServiceRequest request, GatewaySettings.Scans scans)
      throws BadRequest {
    NameList asked = NameList.of(request.query(), scans);
    Optional<String> after = asked.after().map(name -> LockRule.key(name) + AFTER_QUEUE);
    return scan(
        request,
        LockRule.key(asked.prefix()),
        after,
        Math.min(SCAN_KEYS, asked.limit() + 1000),
        found -> {
          Map<String, List<ScanRange.Item>> byLock =
              found.map(ClientReply.Page::items).orElse(List.of()).stream()
                  .collect(
                      Collectors.groupingBy(
                          item -> QueueRule.lockOf(item.key()),
                          LinkedHashMap::new,
                          Collectors.toList()));
          boolean isCut = found.filter(ClientReply.Page::more).isPresent();
          // The last lock of a page may have further waiters.
          List<String> keys =
              byLock.keySet().stream()
                  .limit(Math.min(asked.limit(), Math.max(1, byLock.size() - (isCut ? 1 : 0))))
                  .toList();
          List<JsonWriter> locks =
              keys.stream()
                  .map(byLock::get)
                  .filter(items -> byLock.containsKey(items.get(0).key()))
                  .map(items ->
                      written(
                          request.wallMillis(),
                          items.get(0),
                          items.stream().filter(item -> QueueRule.isWaiter(item.key())).count()))
                  .toList();
          return request.answer(
              200,
              NameList.page(
                  "locks",
                  locks,
                  isCut || keys.size() < byLock.size()
                      ? Optional.of(nameOf(keys.getLast()))
                      : Optional.empty()));
        });
  }

  /** Goes on with nothing if there is no key. */
  private static CompletionStage<HttpResponse> scan(
      ServiceRequest request,
      String prefix,
      Optional<String> after,
      int limit,
      Continuation<Optional<ClientReply.Page>> then)
      throws BadRequest {
    ScanRange range =
        new ScanRange(prefix, after, limit, SCAN_BYTES)
            .within(ScanRange.Bounds.NONE.with(ScanRange.Content.VALUES_AND_EXPIRY));
    return request.read(
        new Operation.Scan(range, ReadLevel.STRONG),
        ClientReply.Page.class,
        found -> then.apply(found.filter(page -> !page.items().isEmpty())));
  }

  private static String nameOf(String key) {
    return key.substring(LockRule.key("").length());
  }

  private static JsonWriter written(long nowMillis, ScanRange.Item lock, long waiters) {
    JsonWriter body =
        LockHolder.decode(lock.value())
            .writeTo(new JsonWriter(150).field("name", nameOf(lock.key())));
    lock.expiresAtMillis()
        .ifPresentOrElse(
            end -> body.field("remainingMs", Math.max(0, end - nowMillis)),
            () -> body.field("remainingMs", null));
    return body.field("waiters", waiters);
  }
}
